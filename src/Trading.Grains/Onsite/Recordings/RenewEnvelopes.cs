using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Recordings;

/// <summary>
/// The next step in giving a newly appointed key-share holder access to existing recordings. One remaining holder
/// passes key shares to the other, who then creates the new holder's encrypted shares. The remaining holders keep their
/// own shares, so a mistake loses no access.
/// </summary>
/// <param name="Keys">The previous set of holders' keys, to which the affected recordings are still encrypted.</param>
/// <param name="To">The number of the key-share holder for whom this step encrypts shares.</param>
/// <param name="Shares">The encrypted key shares passed on in the first step; null if this is the first step.</param>
public sealed record RenewalStep(KeeperKeys Keys, int To, string? Shares)
{
    /// <summary>The maximum number of recording runs whose key shares are re-encrypted in one step.</summary>
    public const int MostTakes = 1_000;

    /// <summary>
    /// Returns the next step that this key-share holder must take to give a newly appointed holder access to existing
    /// recordings.
    /// </summary>
    /// <param name="sealedTo">The sets of holders' keys to which the tender's recordings are encrypted.</param>
    /// <returns>Null if no step is pending for this holder.</returns>
    public static RenewalStep? Of(IEnumerable<KeeperKeys> sealedTo, KeyShareHandover? offer, KeeperKeys currentKeys, int holder)
    {
        if (offer?.For == currentKeys)
        {
            return offer.To == holder
                ? new RenewalStep(
                    offer.Keys, Enumerable.Range(1, 3).Except(offer.Keys.SharedWith(currentKeys)).First(), offer.Shares)
                : null;
        }

        return sealedTo.Distinct()
            .OrderBy(keys => keys.Opening())
            .FirstOrDefault(keys =>
                keys.SharedWith(currentKeys) is { Length: RecordingKeyShareHolders.Needed } remaining
                && remaining.Contains(holder)) is { } old
            ? new RenewalStep(old, old.SharedWith(currentKeys).First(other => other != holder), null)
            : null;
    }

    public static RenewalStep? Of(TenderRecordings state, KeeperKeys currentKeys, int holder) =>
        Of(state.Takes.Values.Select(take => take.Keys), state.Offer, currentKeys, holder);
}

/// <summary>
/// The first step in giving a newly appointed key-share holder access to existing recordings (换封). One of the two
/// remaining holders passes its key shares to the other, who then creates the new holder's shares.
/// </summary>
/// <param name="Shares">
/// The sender's key shares, encrypted for the other remaining holder and encoded in base64; see
/// <see cref="RecordingKeyShares"/>.
/// </param>
[Act("为换封交出份额", "Passes one remaining holder's key shares to the other for re-encryption.")]
[By(Role.Attestation, Role.Supervisor, Role.Reception)]
public sealed record OfferShares(string Shares) : RecordingKeeperCommand
{
    private protected override Decision<RecordingEvent> Decide(TenderRecordings state, CommandEnvelope<RecordingCommand> act, int keeper) =>
        RenewalStep.Of(state, Keepers.Keys, keeper) is not { Shares: null } step ? RecordingRefusal.NothingToRenew
        : !RecordingKeyShares.IsEnvelopeFor(Shares, Keepers.People[step.To - 1]) ? RecordingRefusal.KeeperEnvelopeWrong
        : new SharesOffered(new KeyShareHandover(step.Keys, Keepers.Keys, step.To, Shares)) { At = act.ReceivedAt, By = act.Actor };
}

[Title("为换封交出份额", "Key shares submitted for re-encryption")]
[Visible(Visibility.Restricted)]
public sealed record SharesOffered(KeyShareHandover Offer) : RecordingEvent
{
    internal override TenderRecordings Evolve(TenderRecordings state) => state with { Offer = Offer };
}

/// <summary>
/// The second step in re-encrypting recording keys (换封): submits the encrypted key shares for the new holder. If the
/// shares from the first step were invalid, an empty list discards them so that the first step can be repeated.
/// </summary>
[Act("为新保管人换封", "Creates the new key-share holder's envelopes; sent by the second remaining holder.")]
[By(Role.Attestation, Role.Supervisor, Role.Reception)]
public sealed record RenewEnvelopes(ImmutableArray<TakeEnvelope> Envelopes) : RecordingKeeperCommand
{
    private protected override Decision<RecordingEvent> Decide(TenderRecordings state, CommandEnvelope<RecordingCommand> act, int keeper) =>
        RenewalStep.Of(state, Keepers.Keys, keeper) is not { Shares: not null } step ? RecordingRefusal.NothingToRenew
        : Envelopes.Length > RenewalStep.MostTakes || Envelopes.DistinctBy(one => one?.Take).Count() != Envelopes.Length
            || Envelopes.Any(one =>
                one is null
                || state.Takes.GetValueOrDefault(one.Take)?.Keys != step.Keys
                || !RecordingKeyShares.IsEnvelopeFor(one.Envelope, Keepers.People[step.To - 1]))
            ? RecordingRefusal.KeeperEnvelopeWrong
        : new EnvelopesRenewed(step.Keys, Keepers.Keys, step.To, Envelopes) { At = act.ReceivedAt, By = act.Actor };
}

/// <summary>
/// One share of the key to a recording run (a take), encrypted for a newly appointed key-share holder.
/// </summary>
/// <param name="Envelope">The encrypted key share, in base64.</param>
public sealed record TakeEnvelope(string Take, string Envelope);

/// <summary>Encrypted key shares for the existing recordings were created for a newly appointed key holder.</summary>
/// <param name="Keeper">The new holder's number.</param>
[Title("为新保管人换封", "Key shares re-encrypted for a new holder")]
[Visible(Visibility.Restricted)]
public sealed record EnvelopesRenewed(KeeperKeys Was, KeeperKeys Keys, int Keeper, ImmutableArray<TakeEnvelope> Envelopes) : RecordingEvent
{
    internal override TenderRecordings Evolve(TenderRecordings state) => state with
    {
        Offer = null,
        Takes = Envelopes.Aggregate(state.Takes, (takes, one) => takes.GetValueOrDefault(one.Take) is not { } take ? takes
            : takes.SetItem(one.Take, take with { Keys = Keys, Envelopes = take.Envelopes.SetItem(Keeper - 1, one.Envelope) })),
    };
}

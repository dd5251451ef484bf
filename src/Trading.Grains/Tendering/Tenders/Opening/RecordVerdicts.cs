using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Tenders;

/// <summary>Records the opening results of all bids at once.</summary>
[Act("开启唱标", "Records the opening results of all bids and publishes them together.", IsAutomatic = true)]
[Within(TenderPhase.Opening)]
[By(Role.Platform), During(LotStage.CustodianRelease)]
public sealed record RecordVerdicts(LotId Lot, ImmutableArray<BidVerdict> Verdicts, ImmutableArray<KeptSecret> Secrets)
    : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var bids = act.Lot.BidsInOpening.ToImmutableArray();
        if (OpeningVerdictRules.Released(act.Lot).Any() && !AbsentCustodianRules.IsQuorum(act.Notice, act.Lot, act.Opening.Shares.Count))
        {
            return OpeningVerdictRules.TooFewCustodians(act.Notice, act.Opening);
        }

        // Refuse to record the results while custodians can still submit missing key shares, so that no bid fails
        // prematurely.
        if (act.Opening.SharesClosed is null
            && bids.FirstOrDefault(bid => DecryptionFailureAttribution.LacksShares(act.Tender, act.Lot, bid)) is { } waiting)
        {
            return TenderRefusal.QuorumMissing.With("bidder", waiting.Bidder);
        }

        var verdicts = Verdicts.IsDefault ? [] : Verdicts;
        if (!verdicts.Select(verdict => (verdict.Bidder.Value, verdict.Version)).Order()
            .SequenceEqual(bids.Select(bid => (bid.Bidder.Value, bid.Version)).Order()))
        {
            return TenderRefusal.VerdictsIncomplete;
        }

        ImmutableArray<BidVerdict> ordered = [.. bids.Join(verdicts, bid => bid.Bidder, one => one.Bidder, (_, one) => one)];
        var wrong = bids.Zip(ordered).FirstOrDefault(pair =>
            !DecryptionFailureAttribution.MatchesEvidence(act.Tender, act.Lot, pair.First, pair.Second)
            || !ConsortiumRules.IsConsistent(act.Lot, pair.Second));
        if (wrong.First is not null)
        {
            return TenderRefusal.VerdictNotByRule.With("bidder", wrong.First.Bidder).With("cause", wrong.Second.Cause ?? "none");
        }

        var secrets = Secrets.IsDefault ? [] : Secrets;
        if (!AreSecretsComplete(secrets, act.Lot, ordered))
        {
            return TenderRefusal.VerdictsIncomplete.With("field", "secrets");
        }

        var opened = ConsortiumRules.Judge(
            act,
            new BidsOpened(
                act.Id, ordered, [.. secrets.Where(secret => secret.Part == DecryptionFailureAttribution.PublicPart)])
            {
                // Use the revision of the rules that the tender's stream last recorded, even if a newer one exists. A
                // confidential event cannot record a change of revision, so a replay would not know about the newer one.
                UnclearSizes = act.Tender.RecordedRules.ReportsUnclearFirmSize ? act.Terms.Reservation?.Unclear(ordered) : null,
                At = act.At,
                By = act.Actor,
            });
        var kept = secrets.RemoveAll(secret => secret.Part == DecryptionFailureAttribution.PublicPart);
        return kept.IsEmpty ? opened : ImmutableArray.Create<TenderEvent>(
            opened, new SecretsKept(act.Id, kept) { At = act.At, By = act.Actor });
    }

    /// <summary>
    /// Whether there is exactly one entry for each bid part that was decrypted with keys, and none for other parts.
    /// Each entry must hold both decryption secrets: the bidder's (<c>B</c>) and the custodians' (<c>T</c>).
    /// </summary>
    private static bool AreSecretsComplete(ImmutableArray<KeptSecret> secrets, Lot lot, ImmutableArray<BidVerdict> verdicts)
    {
        var needed = OpeningVerdictRules.SecretsNeeded(lot, verdicts);
        return secrets.Select(secret => (secret.Bidder, secret.Part)).ToHashSet().SetEquals(needed)
            && secrets.DistinctBy(secret => (secret.Bidder, secret.Part)).Count() == secrets.Length
            && secrets.All(secret => Digest.TryFromBase64(secret.B, out _) && Digest.TryFromBase64(secret.T, out _));
    }
}

/// <summary>
/// The bids were opened, and all decryption results and prices were announced together (电子招标投标办法 第三十条). The event
/// contains the secrets that decrypt each bid's summary form, but not those for the rest of the bid.
/// </summary>
[Title("开启唱标", "Bids opened")]
[ReplayCheck("verdicts")]
public sealed record BidsOpened(
    LotId Lot, ImmutableArray<BidVerdict> Verdicts, ImmutableArray<KeptSecret> SummarySecrets) : LotEvent(Lot), IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() =>
        Verdicts.SelectMany(verdict => verdict.Parts).Select(part => part.ContentSm3).OfType<Digest>();

    /// <summary>The consortia (联合体) named in the opened bids' agreements; null if there are none.</summary>
    public ImmutableArray<OpenedConsortium>? Consortia { get; init; }

    /// <summary>
    /// In a lot reserved for smaller enterprises, the bidders whose declared company size is unclear and must be judged
    /// by the reviewers; null if there are none.
    /// </summary>
    public ImmutableArray<PartyId>? UnclearSizes { get; init; }

    /// <summary>Bids that break the consortium rules, or null.</summary>
    public ImmutableArray<InvalidBid>? Invalid { get; init; }

    internal override Lot Evolve(Lot lot) => lot.InOpening(this, opening => opening with { Verdicts = this }) with { Stage = LotStage.Opened };

    internal override TenderCommand ToCommand(IReplayContext replay) =>
        new RecordVerdicts(Lot, Verdicts, [.. SummarySecrets, .. replay.SecretsStoredAfter(this)]);
}

/// <summary>
/// Stores the bidder's and the custodians' decryption secrets for the non-public bid parts. They are kept for the
/// supervisor, the auditor and the bidder itself.
/// </summary>
[Title("留存开启秘密", "Opening secrets stored")]
[Visible(Visibility.Restricted)]
[ReplayCheck("verdicts")]
public sealed record SecretsKept(LotId Lot, ImmutableArray<KeptSecret> Secrets) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot.InOpening(this, opening => opening with { AreSecretsKept = true });
}

using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Parties;

/// <summary>
/// Requests the replacement of a key that can no longer sign (申请密钥接替). Officers must verify the person.
/// </summary>
/// <param name="Statement">The key succession statement in the format succeed/1, signed by the new key.</param>
/// <param name="Certificate">The new key's certificate, in PEM format.</param>
/// <param name="Trust">The trusted certificate authorities; set by the server.</param>
/// <param name="IsSitting">Whether the person is on an active committee; set by the server.</param>
[Act("申请密钥接替", "Requests a successor for a key that can no longer sign; officers must verify the person.")]
[By(Role.Public)]
public sealed record AskSuccession(SignedText Statement, string Certificate, Trust Trust, bool? IsSitting = null) : PartyCommand
{
    internal override Decision<PartyEvent> Decide(Party party, CommandEnvelope<PartyCommand> act)
    {
        var (taken, refusal) = KeySuccessionRules.ValidateNewCertificate(party, act, Certificate, Trust);
        if (taken is null)
        {
            return refusal!;
        }

        var parsed = Succession.Read(Statement);
        if (parsed is null
            || parsed.Party != party.Id.Value
            || parsed.Successor != taken.Id
            || Statement.Check(taken.PublicKey) is not null)
        {
            return PartyRefusal.SuccessionMalformed.With("cause", "succeed/1");
        }

        var waiting = party.Successions.Where(one => act.ReceivedAt < one.Until).ToArray();
        if (party.Certificates.GetValueOrDefault(parsed.Former) is not { Taken: var former }
            || !former.Usage.HasFlag(CertificateUsage.Sign))
        {
            return PartyRefusal.CertificateUnknown.With("certificate", parsed.Former);
        }

        if (KeySuccessionRules.HasSuccessor(party, parsed.Former))
        {
            return PartyRefusal.CertificateUnknown.With("certificate", parsed.Former);
        }

        if (waiting.FirstOrDefault(one => one.Certificate.Id == taken.Id) is { } same)
        {
            return PartyRefusal.SuccessionWaits.With("number", same.Number);
        }

        if (waiting.Length >= KeySuccessionRules.MaxPendingRequests)
        {
            return PartyRefusal.SuccessionWaits.With("number", waiting[^1].Number);
        }

        return new SuccessionAsked(
            party.LastSuccession + 1, parsed.Former, TakenCertificate.Of(taken), Statement,
            TrustedIssuers.Of(Trust).Fingerprints, act.ReceivedAt + AskedSuccession.Stay, IsSitting)
        {
            At = act.ReceivedAt, By = act.Actor,
        };
    }
}

/// <summary>A person requested that a new key replace their old one (申请密钥接替).</summary>
/// <param name="Number">The request's sequence number, starting at 1.</param>
/// <param name="IsSitting">Whether the person is on an active committee.</param>
/// <param name="Until">The request's expiry time, exclusive.</param>
[Title("申请密钥接替", "Key replacement requested")]
[Visible(Visibility.Restricted)]
public sealed record SuccessionAsked(
    int Number, Digest Former, TakenCertificate Certificate, SignedText Statement, ImmutableArray<Digest> Issuers, DateTimeOffset Until,
    bool? IsSitting = null) : PartyEvent
{
    internal override Party Evolve(Party party) => party with
    {
        LastSuccession = Math.Max(party.LastSuccession, Number),
        Successions =
        [
            .. party.Successions.Where(one => At < one.Until && one.Number != Number),
            new AskedSuccession(Number, Former, Certificate, Statement, Issuers, IsSitting ?? false, At, Until),
        ],
    };
}

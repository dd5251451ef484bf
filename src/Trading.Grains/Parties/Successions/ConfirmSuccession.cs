using System.Collections.Immutable;
using System.Text;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Parties;

/// <summary>
/// Confirms a request to replace a person's key (确认密钥接替). The officer verifies the person's identity and then signs the
/// request's statement.
/// </summary>
/// <param name="Certificate">The confirming officer's certificate, in PEM format.</param>
[Act("确认密钥接替", "Signs a key succession request after verifying the person.")]
[By(Role.Reception, Role.Supervisor, Role.SystemAdministrator, Role.SecurityAdministrator, Role.AuditAdministrator)]
public sealed record ConfirmSuccession(int Number, RecordSignature Signature, string Certificate) : PartyCommand
{
    internal override Decision<PartyEvent> Decide(Party party, CommandEnvelope<PartyCommand> act)
    {
        if (KeySuccessionRules.Find(party, act, Number, out var request) is { } refusal)
        {
            return refusal;
        }

        // The same person may not confirm in two roles.
        var (office, certificate) = (act.Actor.Role, TrustedIssuers.Read(Certificate));
        if (!KeySuccessionRules.Awaits(party.Kind, request!, office) || act.Actor.Is(request!.Former)
            || request.Confirmed.Values.Any(one => act.Actor.Is(one.Signature.Certificate)))
        {
            return PartyRefusal.SecondOfficerNeeded;
        }

        if (certificate is null || certificate.Id != act.Actor.Certificate || Signature.Certificate != certificate.Id
            || act.ReceivedAt < certificate.NotBefore || !TakenCertificate.Of(certificate).IsGoodAt(act.ReceivedAt)
            || !certificate.PublicKey.Verify(Encoding.UTF8.GetBytes(request.Statement.Text), Signature.Value))
        {
            return PartyRefusal.SignatureInvalid.With("cause", "succeed/1");
        }

        var confirmed = new SuccessionConfirmed(Number, Signature, Certificate) { At = act.ReceivedAt, By = act.Actor };
        var all = request.Confirm(confirmed);
        if (all.Confirmed.Count < (party.Kind == PartyKind.Centre ? Succession.Needed : KeySuccessionRules.OfficesFor(party.Kind, request.IsSitting).Length))
        {
            return confirmed;
        }

        // Check again, because the state may have changed since the request.
        if (party.Certificates.ContainsKey(request.Certificate.Id))
        {
            return PartyRefusal.CertificateKnown.With("certificate", request.Certificate.Id);
        }

        if (KeySuccessionRules.HasSuccessor(party, request.Former))
        {
            return PartyRefusal.CertificateUnknown.With("certificate", request.Former);
        }

        if (!request.Certificate.IsGoodAt(act.ReceivedAt))
        {
            return PartyRefusal.CertificateEnded.With("ended", request.Certificate.NotAfter);
        }

        var statement = request.Statement with { Signatures = [.. request.Statement.Signatures, .. all.Confirmed.Values.Select(one => one.Signature)] };
        var succession = new Succession(request.Former, request.Certificate.Id, statement, [.. all.Confirmed.Values.Select(one => one.Certificate)]);
        return ImmutableArray.Create<PartyEvent>(
            confirmed,
            new SuccessionEnded(Number) { At = act.ReceivedAt, By = act.Actor })
            .AddRange(KeySuccessionRules.CompletionEvents(party, act, succession, request.Certificate, request.Issuers));
    }
}

/// <summary>An officer confirmed a key succession request (确认密钥接替).</summary>
/// <param name="Signature">The signature on the request's statement.</param>
/// <param name="Certificate">The confirming officer's certificate, in PEM format.</param>
[Title("确认密钥接替", "Key replacement confirmed")]
[Visible(Visibility.Restricted)]
public sealed record SuccessionConfirmed(int Number, RecordSignature Signature, string Certificate) : PartyEvent
{
    internal override Party Evolve(Party party) => party with
    {
        Successions = [.. party.Successions.Select(one => one.Number == Number ? one.Confirm(this) : one)],
    };
}

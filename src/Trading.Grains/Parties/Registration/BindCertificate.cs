using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Parties;

/// <summary>
/// 确认证书归属: reception confirms that a certificate without a credit code belongs to this organisation, which need not be registered yet.
/// The binding grants no access: the organisation must still register or add the certificate itself.
/// </summary>
/// <param name="Certificate">The certificate to bind, in PEM format.</param>
/// <param name="Basis">The evidence that reception checked; public.</param>
/// <param name="Trust">The trusted certificate authorities; set by the server.</param>
[Act("确认证书归属", "Confirms that a certificate without a credit code belongs to an organisation.", IsFinal = true)]
[By(Role.Reception)]
public sealed record BindCertificate(string Certificate, string Basis, Trust Trust) : PartyCommand
{
    /// <summary>
    /// How long the organisation has to register a certificate after reception staff confirm that it is theirs. After
    /// that, the confirmation lapses.
    /// </summary>
    public static readonly TimeSpan Window = TimeSpan.FromDays(7);

    /// <summary>True if another party already uses the certificate to log in; set by the server.</summary>
    public bool? IsHeldElsewhere { get; init; }

    internal override Decision<PartyEvent> Decide(Party party, CommandEnvelope<PartyCommand> act)
    {
        if (IsHeldElsewhere == true)
        {
            return PartyRefusal.BindingConflict;
        }

        if (!CreditCode.IsValid(party.Id.Value))
        {
            return PartyRefusal.CreditCodeInvalid.With("code", party.Id);
        }

        var basis = Basis.Trim();
        var certificate = TrustedIssuers.Read(Certificate);
        var isBasisMalformed = basis.Length is 0 or > PartyRules.ReasonLimit || !RecordForm.IsParagraph(basis);
        if (isBasisMalformed)
        {
            return PartyRefusal.BindingInvalid;
        }

        if (party is { IsRegistered: true, Kind: PartyKind.Centre })
        {
            return PartyRefusal.BindingInvalid;
        }

        var hasCreditCode = certificate?.CreditCode is not null;
        if (hasCreditCode)
        {
            return PartyRefusal.BindingInvalid;
        }

        var isCaCertificate = certificate?.Usage.HasFlag(CertificateUsage.Issue) == true;
        if (isCaCertificate)
        {
            return PartyRefusal.BindingInvalid;
        }

        var (taken, refusal) = TrustedIssuers.Of(Trust)
            .Validate(Certificate, CertificateUsage.None, code: null, act.ReceivedAt);
        if (taken is null)
        {
            return refusal!;
        }

        if (party.Certificates.ContainsKey(taken.Id))
        {
            return PartyRefusal.CertificateKnown.With("certificate", taken.Id);
        }

        if (party.BoundAt(act.ReceivedAt).Length >= Party.CertificateLimit)
        {
            return PartyRefusal.TooManyCertificates.With("limit", Party.CertificateLimit);
        }

        return new CertificateBound(taken.Id, basis) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>
/// Reception staff confirmed that a certificate's key belongs to the organisation. This event is included in archives
/// that rely on the key.
/// </summary>
/// <param name="Certificate">The certificate id, which is the SM3 digest of the public key.</param>
/// <param name="Basis">The evidence that reception checked.</param>
[Title("确认证书归属", "Certificate bound to an organisation")]
public sealed record CertificateBound(Digest Certificate, string Basis) : PartyEvent
{
    internal override Party Evolve(Party party) => party with { Bindings = party.Bindings.SetItem(Certificate, At) };
}

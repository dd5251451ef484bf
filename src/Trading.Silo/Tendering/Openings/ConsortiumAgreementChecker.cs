using Trading.Grains.Revocations;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;

namespace Trading.Silo.Tendering.Openings;

/// <summary>
/// Adds the consortium agreement found in a bid to its verdict, and notes which of the agreement's certificates were
/// untrusted when the bid was submitted. The domain rules decide what that means for the bid.
/// </summary>
internal sealed class ConsortiumAgreementChecker(OpeningOptions options, ICertificateRevocations revocations)
{
    public OpenedBid Add(OpenedBid opened, string? agreement, ActiveSealedBid bid)
    {
        return agreement is null
            ? opened
            : opened with { Verdict = opened.Verdict with { Agreement = FoundAgreement.Of(agreement, IsTrusted) } };

        bool IsTrusted(Certificate certificate) =>
            CertificateChain.Check(certificate, options.Issuers, bid.ReceivedAt, CertificateUsage.Sign, options.AllowTestOnly) is null
            && !(revocations.Now.Of(certificate)?.At <= bid.ReceivedAt);
    }
}

using System.Collections.Immutable;
using Trading.Grains.Revocations;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Ledgers;

/// <summary>Verifies guarantees against the centre's trusted CAs and their CRLs.</summary>
public sealed class GuaranteeLetterVerifier(ImmutableArray<Certificate> issuers, bool allowTestOnly, ICertificateRevocations revocations)
{
    /// <param name="previousExpiry">
    /// For an extension, the expiry of the previous guarantee, which the new guarantee must follow without a gap. Null
    /// for an initial guarantee.
    /// </param>
    public FoundGuarantee Verify(PartyId bidder, Digest file, string text, GuaranteeTerms terms, DateTimeOffset? previousExpiry = null) => GuaranteeCheck.Check(
        bidder, file, text, terms, issuers, allowTestOnly,
        (certificate, at) => revocations.Now.Of(certificate) is { } revoked && revoked.At <= at, previousExpiry);
}

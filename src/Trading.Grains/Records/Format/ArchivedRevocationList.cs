using Trading.Grains.Revocations;
using Trading.Proofs.Certificates;

namespace Trading.Grains.Records;

/// <summary>A CRL in an archive, with the certificate that signed it.</summary>
public sealed record ArchivedRevocationList(TakenList Taken, RevocationList List, Certificate Signer)
{
    /// <summary>
    /// Selects the CRLs to include in an archive. For each certificate, takes the CRLs in force at its expiry or at the
    /// archive's end, whichever is earlier. Older CRLs are not needed, because a CRL lists all earlier revocations.
    /// </summary>
    public static IEnumerable<TakenList> Choose(
        RevocationBook register, IEnumerable<Certificate> used, IReadOnlyCollection<Certificate> issuers, DateTimeOffset end) =>
        used.SelectMany(certificate =>
            {
                var signers = issuers.Where(issuer => CertificateChain.IsIssuedBy(certificate, issuer)).Select(issuer => issuer.Id).ToHashSet();
                var last = certificate.NotAfter < end ? certificate.NotAfter : end;
                var points = certificate.RevocationPoints;
                return register.InForceAt(last).Where(list =>
                    signers.Contains(list.Signer)
                    && (list.Points is not { } part || points.IsEmpty || part.Any(point => points.Contains(point))));
            })
            .Distinct().OrderBy(list => list.TakenAt).ThenBy(list => list.List.ToString(), StringComparer.Ordinal);
}

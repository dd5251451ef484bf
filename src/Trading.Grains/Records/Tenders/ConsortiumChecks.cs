using System.Globalization;
using System.Text.Json;
using Trading.Grains.Revocations;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Grains.Records;

/// <summary>
/// Checks that the consortium (联合体) agreements recorded at the bid opening match those inside the bids. Also checks the
/// recorded status of their signing certificates against the CAs' data. A separate check, which replays the opening,
/// verifies the signatures and which bids were declared invalid.
/// </summary>
internal static class ConsortiumChecks
{
    public static async Task<string> AgreementsMatchSealedBids(TenderArchive record)
    {
        var (agreements, restrictedOnly, unproved) = (0, 0, 0);
        foreach (var lot in record.Tender.LotsInOrder)
        {
            foreach (var verdict in (lot.Openings.FirstOrDefault()?.Verdicts?.Verdicts ?? []).Where(verdict => verdict.IsOpened))
            {
                var part = SealedConsortiumAgreement.PartOf(lot.Terms!, verdict.Parts.Select(one => one.Part));
                if (part == DecryptionFailureAttribution.PublicPart || (part is not null && record.Manifest.Restricted))
                {
                    await using var content = await record.OpenSeekableAsync(ArchivePaths.Opened(lot.Id.Value, verdict.Bidder.Value, part));
                    var file = await AgreementIn(part, content) is { } inside ? FoundAgreement.Of(inside, _ => true).File : null;
                    ArchiveAssert.That(
                        file == verdict.Agreement?.File,
                        () => $"{verdict.Bidder}: the consortium agreement recorded at the opening differs from the one in its bid");
                }
                else if (verdict.Agreement is not null)
                {
                    restrictedOnly++;
                }

                if (verdict.Agreement is { } found)
                {
                    agreements++;
                    unproved += CountUnprovedRevocations(record, lot.Bids[verdict.Bidder], found);
                }
            }
        }

        return agreements == 0 ? throw new CheckNotApplicableException("no bid visible in this archive contains a consortium agreement")
            : string.Create(CultureInfo.InvariantCulture, $"{agreements} agreements")
                + (restrictedOnly > 0
                    ? string.Create(
                        CultureInfo.InvariantCulture,
                        $"; {restrictedOnly} of them can be compared with the sealed bids only in the restricted archive")
                    : "")
                + (unproved > 0
                    ? string.Create(
                        CultureInfo.InvariantCulture,
                        $"; {unproved} certificates were treated as revoked, but no CRL in the archive confirms this: ask their CA")
                    : "");
    }

    /// <summary>
    /// Reads the consortium agreement from a decrypted bid part, or returns null if the part's JSON is invalid. A
    /// separate check compares the part with its encrypted file.
    /// </summary>
    private static async Task<string?> AgreementIn(string part, Stream content)
    {
        try
        {
            return await SealedConsortiumAgreement.ReadFrom(part, content);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>
    /// Checks the certificates of a consortium agreement. Returns how many were recorded as revoked although no CRL in
    /// the archive confirms it.
    /// </summary>
    private static int CountUnprovedRevocations(TenderArchive record, Bid bid, FoundAgreement found)
    {
        var unproved = 0;
        foreach (var certificate in ConsortiumAgreement.TryRead(found.File, out var agreement) ? agreement.Certificates : [])
        {
            var fault = ArchiveManifestChecks.FindChainError(record, certificate, bid.ReceivedAt, CertificateUsage.Sign);
            var lists = record.Revocations.Where(one => CertificateChain.IsIssuedBy(certificate, one.Signer) && one.List.Covers(certificate)).ToArray();
            if (found.Distrusted?.Contains(certificate.Id) != true)
            {
                ArchiveAssert.That(
                    fault is null,
                    () => $"{bid.Bidder}: certificate {certificate.Id} in its consortium agreement failed "
                        + $"validation: {fault}");
                ArchiveAssert.That(
                    !IsRevoked(lists.Where(one => one.Taken.TakenAt <= bid.ReceivedAt)),
                    () => $"{bid.Bidder}: the CA had revoked the certificate {certificate.Id} in its "
                        + "consortium agreement");
            }
            else if (fault is null && !IsRevoked(lists) && agreement!.Certificates.Count(one => one.Id == certificate.Id) == 1)
            {
                ArchiveAssert.That(
                    !lists.Any(one => one.Taken.ThisUpdate >= bid.ReceivedAt && one.Taken.ThisUpdate <= certificate.NotAfter),
                    () => $"{bid.Bidder}: certificate {certificate.Id} in its consortium agreement was rejected, "
                        + "although it was valid and not revoked");
                unproved++;
            }

            bool IsRevoked(IEnumerable<ArchivedRevocationList> by) =>
                new RevocationsInForce([.. by.Select(one => (one.List, one.Signer))])
                    .Of(certificate)?.At <= bid.ReceivedAt;
        }

        return unproved;
    }
}

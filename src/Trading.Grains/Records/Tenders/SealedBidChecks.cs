using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Grains.Records;

/// <summary>
/// Decrypts the sealed files on the verifier's machine with the published secrets, and checks envelopes, MAC,
/// commitment, chunks and padding (sealing.md B.3, steps 0 to 9).
/// </summary>
internal static class SealedBidChecks
{
    /// <summary>Checks that every sealed file in the archive is byte for byte the submitted one.</summary>
    public static async Task<string> FilesMatchSubmissions(TenderArchive record)
    {
        var count = 0;
        foreach (var file in Files(record))
        {
            ArchiveAssert.Same(file.Part.File, await record.Archive.DigestAsync(file.Path), file.Path + ": SM3 digest");
            ArchiveAssert.Same(file.Part.Size, record.Archive.SizeOf(file.Path), file.Path + ": size in bytes");
            count++;
        }

        return DescribeCount(count, "sealed files");
    }

    /// <summary>
    /// Checks that each bid file decrypts with its two published secrets, one from the bidder and one from the
    /// custodians. The content must match both the digest recorded at the opening and the archive's decrypted copy.
    /// </summary>
    public static async Task<string> FilesDecryptAsRecorded(TenderArchive record)
    {
        var count = 0;
        foreach (var file in Files(record).Where(file => file.Verdict.IsOpened))
        {
            var recorded = file.Verdict.Parts.Single(part => part.Part == file.Part.Part);
            var opened = ArchivePaths.Opened(file.Lot.Id.Value, file.Verdict.Bidder.Value, file.Part.Part);
            ArchiveAssert.Same(recorded.ContentSm3, await record.Archive.DigestAsync(opened), opened);
            if (file.Opening.ReleaseOf(file.Verdict.Bidder).Copy is not null)
            {
                await CheckBidderCopy(record, file, opened);
                continue;
            }

            await using var content = new ContentHashingStream(bufferContent: file.IsPublic);
            var verdict = await Decrypt(record, file, content);
            ArchiveAssert.That(
                verdict.IsOpen, () => $"{file.Path} cannot be decrypted: {verdict.Cause}, {verdict.Evidence}");
            ArchiveAssert.Same(
                recorded.PlaintextSm3, verdict.PlaintextDigest, file.Path + ": digest of the padded plaintext");
            ArchiveAssert.Same(
                recorded.ContentSm3, content.ToDigest(), file.Path + ": digest of the decrypted content");
            CheckOpeningList(file, content.Kept);
            count++;
        }

        return DescribeCount(count, "files decrypted again");
    }

    /// <summary>
    /// Decrypts each bid that was rejected for a defective file, to confirm the defect on the verifier's machine. If
    /// the defective part is not in the public archive, reports that the restricted archive is needed.
    /// </summary>
    public static async Task<string> FailuresAreProved(TenderArchive record)
    {
        var (proved, restrictedOnly) = (0, 0);
        foreach (var bid in Files(record).Where(file => !file.Verdict.IsOpened).GroupBy(file => (file.Lot.Id, file.Verdict.Bidder)))
        {
            var verdict = bid.First().Verdict;
            var isProved = false;
            foreach (var file in bid)
            {
                await using var content = new ContentHashingStream(bufferContent: file.IsPublic);
                var retried = await Decrypt(record, file, content);
                isProved |= verdict.Cause == DecryptionFailureAttribution.FileMalformed
                    ? !retried.IsOpen && retried.Cause != OpeningCause.DamagedInStorage
                    : file.IsPublic && retried.IsOpen && IsInvalidOpeningList(file.Lot, verdict, content.Kept);
            }

            var needsRestricted = !isProved && verdict.Cause == DecryptionFailureAttribution.FileMalformed && !record.Manifest.Restricted;
            ArchiveAssert.That(
                isProved || needsRestricted,
                () => $"{verdict.Bidder}: the bid is recorded as failing to open ({verdict.Cause}), "
                    + "but its files do not have this defect");
            (proved, restrictedOnly) = (proved + (isProved ? 1 : 0), restrictedOnly + (needsRestricted ? 1 : 0));
        }

        return proved > 0
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{proved} bid opening failures reproduced; {restrictedOnly} more can be checked only in the restricted archive")
            : throw new CheckNotApplicableException(restrictedOnly > 0
                ? string.Create(
                    CultureInfo.InvariantCulture,
                    $"{restrictedOnly} bids failed to open, "
                    + $"but the files needed to confirm this are only in the restricted archive")
                : "no bid failed to open because of a defect in its own files");
    }

    /// <summary>
    /// At the opening, bidders and custodians declared digests of the secrets and key shares that they released. This
    /// checks those digests against the decryption secrets published in the archive.
    /// </summary>
    public static string ReleasesMatchSecrets(TenderArchive record)
    {
        var count = 0;
        foreach (var file in Files(record).Where(
            file => file.Verdict.IsOpened && file.Opening.ReleaseOf(file.Verdict.Bidder).Copy is null))
        {
            var opening = file.Opening;
            var released = opening.ReleaseOf(file.Verdict.Bidder).Released?.Checks.Single(check => check.Part == file.Part.Part);
            ArchiveAssert.Same(
                released?.Sm3, Digest.Of(BidderMessage(file.Keys)),
                file.Path + ": digest of the decryption secret that the bidder released");
            var header = Header(file);
            var shares = Shamir.Share(
                header.MetaDigest, Convert.FromBase64String(file.Keys.T), Shamir.CustodianPurpose, header.Meta.Threshold,
                header.Meta.Custodians);
            foreach (var (custodian, act) in opening.Shares)
            {
                var check = act.ChecksOf(file.Verdict.Bidder).Single(one => one.Part == file.Part.Part);
                var message = (byte[])[(byte)StanzaRole.Custodian, (byte)custodian, .. shares[custodian - 1]];
                ArchiveAssert.That(
                    check.Cause is not null || check.Sm3 == Digest.Of(message),
                    () => $"{file.Path}: the part of the decryption key that key custodian {custodian} released does "
                        + "not match the key archived for this file");
            }

            count++;
        }

        return DescribeCount(count, "files");
    }

    /// <summary>
    /// Checks that every bid in an opening has a recorded decryption result, and that the result's digests match the
    /// submitted files and headers. Confidential parts are checked too.
    /// </summary>
    public static string EveryBidHasItsVerdict(TenderArchive record)
    {
        var verdicts = 0;
        foreach (var (lot, opening) in Opened(record))
        {
            var recorded = opening.Verdicts!.Verdicts;
            var bids = lot.BidsIn(opening).ToDictionary(bid => bid.Bidder);
            ArchiveAssert.That(
                recorded.Select(v => v.Bidder.Value).Order(StringComparer.Ordinal)
                    .SequenceEqual(bids.Keys.Select(bidder => bidder.Value).Order(StringComparer.Ordinal)),
                () => $"lot {lot.Id}: the bidders in the opening results differ from the bidders whose bids were "
                    + "due to be opened");
            foreach (var verdict in recorded)
            {
                ArchiveAssert.That(
                    verdict.IsOpened == verdict.Attribution is null,
                    () => $"{verdict.Bidder}: the opening result is inconsistent: it must name a party at fault if, "
                        + "and only if, the bid failed to open");
                var bid = bids[verdict.Bidder];
                foreach (var part in bid.Parts.Where(_ => verdict.IsOpened))
                {
                    var found = verdict.Parts.Single(one => one.Part == part.Part);
                    ArchiveAssert.Same(part.File, found.StoredSm3, $"{verdict.Bidder} {part.Part}: SM3 of the stored file");
                    ArchiveAssert.Same(
                        Header(part).Meta.PlaintextDigest, found.PlaintextSm3,
                        $"{verdict.Bidder} {part.Part}: digest of the padded plaintext");
                }

                verdicts++;
            }
        }

        return DescribeCount(verdicts, "opening results");
    }

    private static async Task<OpeningVerdict> Decrypt(TenderArchive record, SealedFile file, Stream content)
    {
        await using var input = await record.OpenSeekableAsync(file.Path);
        var verdict = await Opener.OpenAsync(Request(record, file), input, content);
        ArchiveAssert.Same(0, verdict.IsOpen ? verdict.NotChecked.Length : 0, file.Path + ": number of checks skipped during decryption");
        return verdict;
    }

    /// <summary>
    /// Handles a bid that was opened from an unencrypted copy supplied by the bidder. Checks that the copy matches the
    /// published opening list (the bid's price summary). The sealed file's decryption secrets are unavailable, so the
    /// digest of the padded content is what ties the copy to that file.
    /// </summary>
    private static async Task CheckBidderCopy(TenderArchive record, SealedFile file, string opened)
    {
        await using var content = new ContentHashingStream(bufferContent: file.IsPublic);
        await using var input = record.Archive.OpenFile(opened);
        await input.CopyToAsync(content);
        CheckOpeningList(file, content.Kept);
    }

    /// <summary>
    /// Whether the decrypted opening list (the bid's price summary form) really has the error that was recorded at the
    /// bid opening. If no specific error was recorded, any error counts. So does non-canonical JSON in that case,
    /// because older releases rejected it.
    /// </summary>
    private static bool IsInvalidOpeningList(Lot lot, BidVerdict verdict, byte[]? content)
    {
        var fault = content is null ? "length" : OpeningListJsonParser.Read(lot.Terms!.OpeningList, content).Fault;
        return verdict.Fault is null ? fault is not null || CanonicalJson.Check(content) is not null : fault == verdict.Fault;
    }

    private static void CheckOpeningList(SealedFile file, byte[]? content)
    {
        if (!file.IsPublic)
        {
            return;
        }

        ArchiveAssert.That(content is not null, () => $"{file.Path}: the opening list (bid summary form) exceeds the size limit");
        var (list, fault) = OpeningListJsonParser.Read(file.Lot.Terms!.OpeningList, content);
        ArchiveAssert.That(
            fault is null,
            () => $"{file.Path}: the opening list (bid summary form) does not have the format that the tender "
                + $"documents require: {fault}");
        ArchiveAssert.That(
            CanonicalJson.Write(list!.Value).AsSpan().SequenceEqual(CanonicalJson.Write(file.Verdict.OpeningList!.Value)),
            () => $"{file.Path}: the decrypted opening list (bid summary form) differs from the one recorded "
                + "at the opening");
    }

    private static OpeningRequest Request(TenderArchive record, SealedFile file) => new()
    {
        Receipt = new FileReceipt(file.Part.File, file.Part.Size),
        Expected = new HeaderExpectation
        {
            Tender = record.Manifest.Head.Project,
            Lot = file.Lot.Id.Value,
            Bidder = file.Verdict.Bidder.Value,
            Version = file.Verdict.Version,
            Part = SealWords.ParsePart(file.Part.Part),
            Opening = record.Tender.Notice!.PolicySm3,
            Threshold = record.Tender.Notice.Policy.Threshold.Needed,
            CustodianKeys = [.. Custodians(record).Select(c => c.Id)],
            BidderKeys = [.. file.BidderCertificates.Select(c => c.Id)],
        },
        Certificates = [.. file.BidderCertificates, .. Custodians(record)],
        BidderRelease = BidderMessage(file.Keys),
        CustodianSecret = Convert.FromBase64String(file.Keys.T),
    };

    private static byte[] BidderMessage(KeptSecret secret) => [(byte)StanzaRole.Bidder, 0, .. Convert.FromBase64String(secret.B)];

    private static IEnumerable<Certificate> Custodians(TenderArchive record) =>
        record.Tender.Notice!.Policy.Custodians.Select(custodian => Certificate.FromDer(custodian.EncryptCertificate.AsSpan()));

    private static SealedHeader Header(SealedFile file) => Header(file.Part);

    private static SealedHeader Header(SealedPart part) =>
        SealedHeader.TryParse(System.Text.Encoding.UTF8.GetBytes(part.Header), out var header, out var fault)
            ? header
            : throw new InvalidDataException($"a sealed file's header is malformed: {fault}");

    private static IEnumerable<(Lot Lot, Opening Opening)> Opened(TenderArchive record) =>
        from lot in record.Tender.LotsInOrder
        from opening in lot.Openings
        where opening.Verdicts is not null
        select (lot, opening);

    /// <summary>
    /// Returns the encrypted bid files that the archive must contain, with their decryption secrets where keys were
    /// released. It covers bids that were opened or that failed because of a defective file. The public archive has
    /// only each bid's summary part, and the restricted archive has all parts.
    /// </summary>
    private static IEnumerable<SealedFile> Files(TenderArchive record) =>
        from one in Opened(record)
        let secrets = record.SecretsOf(one.Lot.Id).ToLookup(secret => secret.Bidder)
        let bids = one.Lot.BidsIn(one.Opening).ToLookup(bid => bid.Bidder)
        from verdict in one.Opening.Verdicts!.Verdicts
        where verdict.IsOpened || DecryptionFailureAttribution.IsCausedByFile(verdict.Cause)
        let bid = bids[verdict.Bidder].First()
        from part in bid.Parts
        where part.Part == DecryptionFailureAttribution.PublicPart || record.Manifest.Restricted
        select new SealedFile(
            one.Lot, one.Opening, verdict, part, ArchivePaths.Sealed(one.Lot.Id.Value, verdict.Bidder.Value, part.Part),
            secrets[verdict.Bidder].FirstOrDefault(secret => secret.Part == part.Part),
            [.. bid.EncryptionCertificates.Select(Certificate.FromPem)]);

    private static string DescribeCount(int count, string what) => count == 0
        ? throw new CheckNotApplicableException("the archive contains no opened bid to which this check applies")
        : string.Create(CultureInfo.InvariantCulture, $"{count} {what}");

    private sealed record SealedFile(
        Lot Lot, Opening Opening, BidVerdict Verdict, SealedPart Part, string Path, KeptSecret? Secret, ImmutableArray<Certificate> BidderCertificates)
    {
        public bool IsPublic => Part.Part == DecryptionFailureAttribution.PublicPart;

        public KeptSecret Keys => Secret
            ?? throw new CheckFailedException(
                $"{Path}: the archive lacks the keys needed to decrypt this file");
    }
}

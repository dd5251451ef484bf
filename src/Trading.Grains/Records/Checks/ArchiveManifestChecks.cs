using System.Globalization;
using Trading.Documents;
using Trading.Grains.Clearings;
using Trading.Grains.Packages;
using Trading.Grains.Tenders;
using Trading.Parsing;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Records;

/// <summary>Checks the zip, its manifest and the centre's signature.</summary>
internal static class ArchiveManifestChecks
{
    private const int MaxIssuedDocumentBytes = 64 * 1024 * 1024;

    /// <summary>
    /// Checks that the manifest lists exactly the files in the archive, apart from the manifest itself.
    /// </summary>
    public static string ManifestListsTheFiles(PublishedRecord record)
    {
        var listed = record.Manifest.Files.Select(file => file.Path).ToHashSet(StringComparer.Ordinal);
        var present = record.Archive.Paths.Where(path => path != ArchivePaths.Manifest)
            .ToHashSet(StringComparer.Ordinal);
        ArchiveAssert.That(
            listed.IsSubsetOf(present),
            () => $"a file listed in the manifest is missing from the archive: {listed.Except(present).First()}");
        ArchiveAssert.That(
            present.IsSubsetOf(listed),
            () => $"a file in the archive is not listed in the manifest: {present.Except(listed).First()}");
        return string.Create(CultureInfo.InvariantCulture, $"{listed.Count} files");
    }

    public static async Task<string> FilesAreAsListed(PublishedRecord record)
    {
        foreach (var file in record.Manifest.Files)
        {
            ArchiveAssert.Same(file.Size, record.Archive.SizeOf(file.Path), file.Path + ": size in bytes");
            ArchiveAssert.Same(file.Sm3, await record.Archive.DigestAsync(file.Path), file.Path + ": SM3 digest");
        }

        return string.Create(CultureInfo.InvariantCulture, $"{record.Manifest.Files.Sum(file => file.Size):N0} bytes");
    }

    /// <summary>
    /// Checks that the trading centre signed the manifest. The archive determines which party is the centre, usually
    /// from the first action of a centre department. A signature by an officer who acted in the procedure does not
    /// count.
    /// </summary>
    public static string ManifestIsSignedByTheCentre(PublishedRecord record)
    {
        var centre = record.Centre;
        var signers = record.Certificates.Keys.Where(key => !record.IsOfficer(key) && IsCentreKey(record, key)).Select(key => record.Certificates[key][0]);
        var fault = record.SignedManifest.Check(signers.Select(c => c.PublicKey));
        ArchiveAssert.That(fault is null, () => $"the centre's signature on the manifest is invalid: {fault}");
        return centre;
    }

    /// <summary>
    /// Checks that a tender's archive contains only the files expected for its form, public or restricted.
    /// </summary>
    public static Task<string> HasNoUnexpectedFiles(TenderArchive record) => ContainsOnly(record,
    [
        .. record.Acts.Select(act => BiddingArchiveChecks.DocumentsOf(act.Event)).OfType<TenderDocuments>()
            .SelectMany(documents => documents.Files).Select(file => ArchivePaths.Document(file.Digest)),
        .. record.Acts.Select(act => act.Event).OfType<BidsCleared>().Select(cleared => cleared.Facts).OfType<Digest>().Select(ArchivePaths.Document),
        .. BidderAttachmentChecks.FilesOf(record).Select(file => ArchivePaths.Document(file.Sm3)),
        .. BidderAttachmentChecks.PagesOf(record).Select(ArchivePaths.Document),
        .. AwardArchiveChecks.ContractFilesOf(record).Select(file => ArchivePaths.Document(file.Digest)),
        ArchivePaths.Rulings, ArchivePaths.RulingProofs, .. ComplaintRulingChecks.FilesOf(record).Select(ArchivePaths.Document),
        .. from lot in record.Tender.LotsInOrder
           from opening in lot.Openings
           from bid in opening.Verdicts is null ? [] : lot.BidsIn(opening)
           from part in bid.Parts
           where record.Manifest.Restricted || part.Part == DecryptionFailureAttribution.PublicPart
           from path in new[]
           {
               ArchivePaths.Sealed(lot.Id.Value, bid.Bidder.Value, part.Part),
               ArchivePaths.Opened(lot.Id.Value, bid.Bidder.Value, part.Part),
           }
           select path,
    ]);

    /// <summary>Checks that the archive has no files other than the common ones and the given paths.</summary>
    public static async Task<string> ContainsOnly(PublishedRecord record, IEnumerable<string> extraPaths)
    {
        HashSet<string> expectedPaths =
        [
            ArchivePaths.Manifest, ArchivePaths.Events, ArchivePaths.Checkpoint, ArchivePaths.LogKey,
            ArchivePaths.Proofs, ArchivePaths.Stamps, ArchivePaths.FormerLogKeys,
            ArchivePaths.Changes, ArchivePaths.ChangeProofs, ArchivePaths.RevocationLists,
            .. record.Revocations.Select(one => ArchivePaths.Revocation(one.Taken.List)),
            .. record.Certificates.Keys.Select(ArchivePaths.Certificate), .. record.Successions.Keys.Select(ArchivePaths.Succession), .. extraPaths,
            CreditCodeRules.FileName, ArchivePaths.Missing, .. record.Notes.SelectMany(note => note.Calendar.Split('+')).Select(ArchivePaths.Calendar),
        ];
        foreach (var path in record.Archive.Paths)
        {
            ArchiveAssert.That(
                expectedPaths.Contains(path) || path.StartsWith(ArchivePaths.Issuers, StringComparison.Ordinal) || await IsIssuedDocument(record, path),
                () => $"{path} is an unexpected file: nothing in the archive refers to it");
        }

        return string.Create(CultureInfo.InvariantCulture, $"{record.Archive.Paths.Count} files");
    }

    /// <summary>
    /// Whether the key was a valid signing key of the centre when the archive was written. The archive was written some
    /// time after its last event, so the certificate is validated as of that event. A certificate that became valid
    /// later is validated as of its start date.
    /// </summary>
    public static bool IsCentreKey(PublishedRecord record, Digest key)
    {
        var last = record.Events[^1].Line.RecordedAt;
        return record.Certificates.GetValueOrDefault(key, []).Any(c => c.CreditCode == record.Centre
            && FindChainError(record, c, c.NotBefore > last ? c.NotBefore : last, CertificateUsage.Sign) is null);
    }

    /// <summary>Returns the reason why a certificate is invalid for a use at a time, or null if it is valid.</summary>
    public static CertificateFault? FindChainError(
        PublishedRecord record, Certificate certificate, DateTimeOffset at, CertificateUsage required) =>
        CertificateChain.Check(certificate, record.Issuers, at, required, record.AllowTestOnly);

    /// <summary>
    /// Whether the file is an official document with intact electronic seals and a document number that belongs to this
    /// archive's project.
    /// </summary>
    private static async Task<bool> IsIssuedDocument(PublishedRecord record, string path)
    {
        var id = Path.GetFileNameWithoutExtension(path);
        if (path != ArchivePaths.Issued(id))
        {
            return false;
        }

        using var file = new MemoryStream(record.Archive.ReadBytes(path, MaxIssuedDocumentBytes));
        var parsed = await ParserQueue.Requests.VerifySeals(file, null, ParserBudget.For(file.Length).ForReplay(), default);
        var verdict = parsed.Value ?? throw new ParserUnavailableException($"{path} cannot be verified on this machine: {parsed.Failure}.");
        return verdict.Status == SealStatus.Intact && verdict.Number == $"{record.Manifest.Head.Project}-{id}";
    }
}

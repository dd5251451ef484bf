using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using Trading.Documents;
using Trading.Evaluation.Printing;
using Trading.Grains.Documents;
using Trading.Grains.Dossiers;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Silo.AtRest;
using Trading.Silo.Records;
using Trading.Silo.Storage;

namespace Trading.Silo.Onsite.Dossiers;

/// <summary>
/// Builds one volume of a lot's archival dossier: renders and stores each document, then signs the manifest of all
/// files. An instance is single-use.
/// </summary>
internal sealed class DossierVolumeBuilder(
    IDocumentStore documents, DocumentRenderer renderer, OfdConverter converter, ArchiveOptions centre,
    InstalledCentres centres, DossierDocumentCollector collected, Digest key)
{
    /// <summary>
    /// The maximum number of documents in one volume. Each document has up to three files. Further documents go into
    /// the next volume.
    /// </summary>
    public const int MaxDocuments = 6_000;

    private static readonly ImmutableArray<(byte[] Head, string Extension)> FileSignatures =
        [([.. "%PDF"u8], "pdf"), ([0x89, .. "PNG"u8], "png"), ([0xFF, 0xD8, 0xFF], "jpg"), ([.. "PK\u0003\u0004"u8], "zip"), ([.. "{\""u8], "json")];

    private readonly SoftwareAtRestKey _key = new(key.AsSpan());
    private readonly Dictionary<string, Digest> _encryptedFiles = [];
    private bool _convertToOfd = converter.IsSet;

    /// <summary>
    /// Builds a lot's next dossier volume from the documents that can be read. Returns null if the lot already has a
    /// volume and there is nothing to add.
    /// </summary>
    public async Task<VolumeContent?> Build(LotDossier lot, IReadOnlyList<DossierDocument> unfiled, DateTimeOffset now, CancellationToken cancellation)
    {
        collected.AddGapIfMissing(DossierGaps.Continued, unfiled.Count > MaxDocuments);
        var (filed, numbers) = (new List<DossierVolumeEntry>(), new Dictionary<DossierFolder, int>());
        foreach (var document in unfiled.Take(MaxDocuments))
        {
            if (await BuildEntry(document, numbers.GetValueOrDefault(document.Folder) + 1, cancellation) is { } one)
            {
                numbers[document.Folder] = numbers.GetValueOrDefault(document.Folder) + 1;
                filed.Add(one);
            }
        }

        if (filed.Count == 0 && !lot.Volumes.IsEmpty)
        {
            return null;
        }

        var name = centres.All.FirstOrDefault(one => one.Id == collected.Tender.Registration!.Centre)?.Name ?? centre.CentreCertificate.HolderName;
        var front = new VolumeFrontMatter(collected, name, lot.Volumes.Length + 1, lot.Ended, now, lot.Volumes.LastOrDefault()?.Content.Sm3, filed);
        ManifestFile[] files =
        [
            .. filed.SelectMany(one => one.Files),
            await StoreFile(DossierPaths.Note, front.Readme(), cancellation),
            await StoreFile(DossierPaths.Catalogue, Print("招标投标现场记录卷宗　卷内目录", front.Catalogue()).Pdf, cancellation),
            await StoreFile(DossierPaths.Index, front.Index(), cancellation),
            await StoreFile(
                DossierPaths.Certificates,
                Encoding.UTF8.GetBytes(
                    string.Concat(centre.Issuers.Prepend(centre.CentreCertificate).Select(one => one.ToPem()))),
                cancellation),
        ];
        if (!centre.CodeRules.IsEmpty)
        {
            files = [.. files, await StoreFile(CreditCodeRules.FileName, Encoding.UTF8.GetBytes(centre.CodeRules.Json), cancellation)];
        }

        var signed = new DossierRecord(
            centre.CentreCertificate.CreditCode!, collected.Tender.Id.Value, lot.Lot.Value, front.Part, front.Follows, now, collected.Missing,
            [.. files.OrderBy(file => Convert.ToHexString(Encoding.UTF8.GetBytes(file.Path)), StringComparer.Ordinal)]).SignWith(centre.Centre);
        await documents.ClaimAll(
            [.. filed.Where(one => one.Paper.Bytes is null).Select(one => one.Paper.Sm3)],
            $"{IDossierGrain.Kind}/{collected.Tender.Id}",
            cancellation);
        var volumeIndex = await StoredVolume.EncryptAndStore(
            documents,
            _key,
            JsonSerializer.SerializeToUtf8Bytes(new StoredVolumeIndex(signed.Text, _encryptedFiles), GrainJson.Options),
            cancellation);
        return new VolumeContent(signed.Sm3(), signed.Signatures[0], volumeIndex, files.Length, files.Sum(file => file.Size));
    }

    /// <summary>
    /// Builds a document's entry in the volume. Returns null if its file is lost; the volume is still built, and
    /// records the gap.
    /// </summary>
    private async Task<DossierVolumeEntry?> BuildEntry(DossierDocument document, int number, CancellationToken cancellation)
    {
        string PathOf(string extension) => DossierPaths.Of(document.Folder, number, document.Title, extension);
        if (document.Bytes is null)
        {
            var found = await Inspect(document.Sm3, cancellation);
            collected.AddGapIfMissing(DossierGaps.Lost, found is null);
            return found is var (size, extension)
                ? new DossierVolumeEntry(
                    document,
                    [new ManifestFile(PathOf(document.Extension ?? extension), size, document.Sm3)],
                    Pages: null)
                : null;
        }

        var data = await StoreFile(PathOf(document.Extension!), document.Bytes, cancellation);
        if (TryPrint(document) is not var (pdf, pages))
        {
            return new DossierVolumeEntry(document, [data], Pages: null);
        }

        ImmutableArray<ManifestFile> files = [await StoreFile(PathOf("pdf"), pdf, cancellation), data];
        var ofd = _convertToOfd ? await converter.Convert(pdf, cancellation) : null;

        // Stop converting to OFD after the first failure, because every remaining document could otherwise wait for the
        // same timeout.
        collected.AddGapIfMissing(DossierGaps.Ofd, _convertToOfd && ofd is null);
        _convertToOfd = ofd is not null;
        return new DossierVolumeEntry(document, ofd is null ? files : files.Add(await StoreFile(PathOf("ofd"), ofd, cancellation)), pages);
    }

    private (byte[] Pdf, int Pages) Print(string title, IEnumerable<TextTable> tables) =>
        renderer.Print(DossierTableContent.Of(title, $"{collected.Tender.Id}-{collected.Lot.Id}", tables));

    /// <summary>
    /// Renders a document's tables as a PDF. Returns null if it has none, or if they exceed the size limits and so are
    /// filed as XML only.
    /// </summary>
    private (byte[] Pdf, int Pages)? TryPrint(DossierDocument document)
    {
        try
        {
            return document.Tables is { } tables ? Print(document.Title, tables) : null;
        }
        catch (DocumentException e) when (e.Error == DocumentError.TooLarge)
        {
            collected.AddGapIfMissing(DossierGaps.Unprinted);
            return null;
        }
    }

    /// <summary>
    /// Returns a document's size and type. Reading it to the end verifies its digest, so that the centre never signs a
    /// damaged file.
    /// </summary>
    private async Task<(long Size, string Extension)?> Inspect(Digest document, CancellationToken cancellation)
    {
        try
        {
            await using var content = await documents.Open(document, cancellation);
            if (content is null)
            {
                return null;
            }

            var head = new byte[4];
            await content.ReadAtLeastAsync(head, head.Length, throwOnEndOfStream: false, cancellation);
            await content.CopyToAsync(Stream.Null, cancellation);
            return (content.Length, FileSignatures.FirstOrDefault(one => head.AsSpan().StartsWith(one.Head)).Extension ?? "bin");
        }
        catch (Exception e) when (CorruptionErrors.IsCorruption(e))
        {
            return null;
        }
    }

    private async Task<ManifestFile> StoreFile(string path, byte[] bytes, CancellationToken cancellation)
    {
        var file = new ManifestFile(path, bytes.Length, Digest.Of(bytes));
        _encryptedFiles[file.Sm3.ToString()] = await StoredVolume.EncryptAndStore(documents, _key, bytes, cancellation);
        return file;
    }
}

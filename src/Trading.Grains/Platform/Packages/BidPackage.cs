using System.Collections.Immutable;
using System.IO.Compression;
using System.Text;
using Trading.Documents.Packages;
using Trading.Evaluation.Bills;

namespace Trading.Grains.Packages;

/// <summary>A file in a bidder's package.</summary>
/// <param name="Path">The path that the bidder gave the file, including folders.</param>
public sealed record BidPackageFile(string Path, ZipArchiveEntry Entry)
{
    /// <summary>The name without its folders.</summary>
    public string Name => Path[(Path.LastIndexOf('/') + 1)..];

    public long Length => Entry.Length;

    /// <summary>Returns where the file's bytes start in its package, or null if it is compressed, encrypted or damaged.</summary>
    internal long? OffsetIn(Stream package)
    {
        if (Entry.IsEncrypted || Entry.CompressedLength != Length || Length < 2)
        {
            return null;
        }

        try
        {
            // ZipArchive does not expose an entry's compression method or offset, so infer both by reading two bytes.
            // If the second read moves the underlying stream by exactly one byte, the entry is uncompressed.
            using var content = new ZipEntryStream(Entry);
            content.ReadByte();
            var second = package.Position;
            content.ReadByte();
            return package.Position == second + 1 ? second - 1 : null;
        }
        catch (Exception e) when (e is InvalidDataException or NotSupportedException)
        {
            return null;
        }
    }
}

/// <summary>
/// Reads a bid's zip package, skipping system and temporary files. Automated bid checking, the evaluation committee's
/// pages and the bidder's preview all use this class, so they see the same files.
/// </summary>
public sealed class BidPackage : IDisposable
{
    private readonly ZipArchive _zip;
    private readonly BidPackageFile? _manifest;

    private BidPackage(ZipArchive zip, ImmutableArray<BidPackageFile> files, BidPackageFile? manifest = null) =>
        (_zip, Files, _manifest) = (zip, files, manifest);

    /// <summary>The files in zip order, without the manifest.</summary>
    public ImmutableArray<BidPackageFile> Files { get; }

    /// <summary>
    /// Whether the zip is itself a single document: a workbook, a Word document or an OFD file (版式文件).
    /// </summary>
    public bool IsPaper => Files.Any(file => file.Path is "[Content_Types].xml" or "OFD.xml");

    /// <summary>Opens a bid package from a zip stream.</summary>
    /// <param name="package">A seekable stream, which is left open.</param>
    /// <param name="edition">
    /// The version of the parsing rules. Pass an earlier version to reproduce a result that was recorded with it.
    /// </param>
    /// <exception cref="InvalidDataException">The stream is not a zip, or has too many files for a bid.</exception>
    public static BidPackage Open(Stream package, ReaderEdition edition = ReaderEdition.Second)
    {
        ZipDirectory.Check(package);
        if (!edition.ToleratesVariations)
        {
            var plain = new ZipArchive(package, ZipArchiveMode.Read, leaveOpen: true);
            return new BidPackage(plain, [.. plain.Entries.Select(entry => new BidPackageFile(entry.FullName, entry))]);
        }

        var zip = new ZipArchive(package, ZipArchiveMode.Read, leaveOpen: true, Encoding.Latin1);
        var names = PackageNames.Read([.. zip.Entries.Select(entry => entry.FullName)]);
        var files = zip.Entries.Zip(names, (entry, name) => new BidPackageFile(name.Replace('\\', '/'), entry))
            .Where(file => !IsIgnoredEntry(file)).ToLookup(BidManifest.IsManifest);
        return new BidPackage(zip, [.. files[false]], files[true].LastOrDefault());
    }

    /// <summary>Returns true for the exceptions that a damaged or encrypted zip causes.</summary>
    public static bool IsDamage(Exception e) => e is InvalidDataException or NotSupportedException or EndOfStreamException;

    /// <summary>
    /// Returns the manifest's references from evaluation criteria to pages. They may name files or pages that do not
    /// exist.
    /// </summary>
    public ImmutableArray<CriterionPageReference> ReadPageReferences() => _manifest is null ? [] : BidManifest.PageReferencesOf(_manifest);

    /// <summary>Returns the identifier of the browser that packed the bid, or null.</summary>
    public string? ReadDevice() => _manifest is null ? null : BidManifest.DeviceOf(_manifest);

    public void Dispose() => _zip.Dispose();

    /// <summary>Whether an entry is a folder, Finder or Explorer metadata, or an Office or WPS lock file.</summary>
    private static bool IsIgnoredEntry(BidPackageFile file) =>
        file.Name.Length == 0 || file.Path.StartsWith("__MACOSX/", StringComparison.Ordinal)
        || file.Name.StartsWith("._", StringComparison.Ordinal) || file.Name.StartsWith("~$", StringComparison.Ordinal)
        || file.Name is ".DS_Store" or "Thumbs.db" or "desktop.ini";
}

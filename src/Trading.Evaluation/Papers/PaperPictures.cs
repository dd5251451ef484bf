using System.Collections.Immutable;
using System.IO.Compression;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Similarity;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Tokens;

namespace Trading.Evaluation.Papers;

/// <summary>
/// Extracts each picture's SHA-256 (without metadata) and camera from image, PDF and Office files, so that rule S12 can
/// find pictures that bids share. Documents are untrusted, and a damaged document yields an empty result.
/// </summary>
public static class PaperPictures
{
    /// <summary>
    /// The minimum size of a picture that is compared, in bytes. Smaller pictures are bullets, lines and software logos
    /// that occur in any document.
    /// </summary>
    public const int LeastBytes = 4 << 10;

    /// <summary>The maximum number of pictures read per document.</summary>
    public const int MaximumCount = 300;

    private const int MaximumBytes = 64 << 20;

    /// <summary>
    /// The minimum number of distinct characters in a real camera serial number. Cameras that have no serial number
    /// repeat a filler character.
    /// </summary>
    private const int MinDistinctCharacters = 2;

    /// <summary>Whether pictures can be extracted from a file, judging by its extension.</summary>
    public static bool Reads(string name) =>
        ExtensionOf(name) is ".pdf" or ".docx" or ".xlsx" or ".pptx" or ".jpg" or ".jpeg" or ".png";

    /// <param name="paper">The document, as a seekable stream.</param>
    /// <param name="name">The file name, whose extension determines the format.</param>
    /// <returns>The distinct picture hashes and camera ids, in document order.</returns>
    public static ImmutableArray<PackageFact> Read(Stream paper, string name)
    {
        paper.Position = 0;
        var pictures = Stored(paper, name);
        try
        {
            return [.. pictures.Where(picture => picture.Length >= LeastBytes).Take(MaximumCount).SelectMany(Facts).Distinct()];
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // Treat any exception as a file without pictures, because PdfPig does not document what it throws for
            // damaged files.
            return [];
        }
    }

    internal static IEnumerable<byte[]> Stored(Stream paper, string name) => ExtensionOf(name) switch
    {
        ".pdf" => OfPdf(paper),
        ".docx" or ".xlsx" or ".pptx" => OfPackage(paper),
        ".jpg" or ".jpeg" or ".png" => [ReadPicture(paper, paper.Length)],
        _ => [],
    };

    internal static string HashOf(byte[] picture) =>
        Convert.ToHexStringLower(SHA256.HashData(PictureMetadataCleaner.Clean(picture) is { Length: > 0 } shown ? shown : picture));

    private static IEnumerable<PackageFact> Facts(byte[] picture)
    {
        yield return new PackageFact(FactKind.Image, HashOf(picture));
        if (ExifReader.CameraOf(picture) is { Length: <= PackageFacts.MaxLength } camera
            && camera[(camera.LastIndexOf(' ') + 1)..].Distinct().Count() >= MinDistinctCharacters)
        {
            yield return new PackageFact(FactKind.Camera, camera);
        }
    }

    /// <summary>Returns each stored image object once, however many pages show it.</summary>
    private static IEnumerable<byte[]> OfPdf(Stream paper)
    {
        using var document = PdfDocument.Open(paper, PdfTextExtractor.Options);
        foreach (var place in document.Structure.CrossReferenceTable.ObjectOffsets.Keys.OrderBy(place => place.ObjectNumber))
        {
            if (document.Structure.GetObject(place).Data is StreamToken stream
                && stream.StreamDictionary.TryGet(NameToken.Subtype, out NameToken kind) && kind == NameToken.Image)
            {
                yield return ArrayOf(stream.Data);
            }
        }
    }

    /// <summary>Copies the bytes only if they are part of a larger array. A scanned bid is nearly all pictures.</summary>
    private static byte[] ArrayOf(ReadOnlyMemory<byte> bytes) =>
        MemoryMarshal.TryGetArray(bytes, out var part) && part.Array?.Length == bytes.Length ? part.Array : bytes.ToArray();

    private static IEnumerable<byte[]> OfPackage(Stream paper)
    {
        using var package = new ZipArchive(paper, ZipArchiveMode.Read, leaveOpen: true);
        if (package.Entries.Count > BillLimits.Parts * 10)
        {
            yield break;
        }

        foreach (var part in package.Entries.Where(part => part.FullName.Contains("/media/", StringComparison.Ordinal))
            .OrderBy(part => part.FullName, StringComparer.Ordinal))
        {
            using var content = new ZipEntryStream(part);
            yield return ReadPicture(content, part.Length);
        }
    }

    /// <summary>
    /// Reads a picture's bytes, or returns an empty array if its size is outside the limits. It never reads beyond the
    /// declared length, because a zip entry's length may be false.
    /// </summary>
    private static byte[] ReadPicture(Stream picture, long length)
    {
        if (length is < LeastBytes or > MaximumBytes)
        {
            return [];
        }

        var bytes = new byte[(int)length];
        return bytes[..picture.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false)];
    }

    private static string ExtensionOf(string name) => Path.GetExtension(name).ToLowerInvariant();
}

using System.Collections.Immutable;
using System.IO.Compression;
using Trading.Grains.Packages;

namespace Trading.Grains.Evaluations;

/// <summary>The files of an opened bid part, with the bidder's page references for the criteria.</summary>
/// <param name="Left">The number of files left out because the list reached its limit.</param>
internal sealed record OpenedBidFileList(ImmutableArray<OpenedBidFile> Papers, int Left, ImmutableArray<CriterionPageReference> Marks)
{
    public static OpenedBidFileList OfWhole(string name, long length) => new([new OpenedBidFile(0, name, length, IsWhole: true)], 0, []);
}

/// <summary>
/// The parsing jobs that <see cref="OpenedBidFileReader"/> runs in a worker to read the zip of a decrypted bid part.
/// </summary>
internal static class BidPartZipParser
{
    private static readonly ImmutableArray<(byte[] Head, string Kind)> MagicNumbers =
        [([.. "%PDF"u8], "pdf"), ([0x89, .. "PNG"u8], "png"), ([0xFF, 0xD8, 0xFF], "jpg")];

    public static OpenedBidFileList List(Stream stream, string part)
    {
        using var package = Unpack(stream);
        return package is null ? OpenedBidFileList.OfWhole($"{part}.{KindOf(stream)}", stream.Length) : new OpenedBidFileList(
            [.. Papers(package).Select((file, i) => new OpenedBidFile(i, file.Path, file.Length, IsWhole: false))],
            Math.Max(0, package.Files.Length - OpenedBidFileReader.MaximumFiles),
            [.. package.ReadPageReferences().Where(mark => package.Files.Any(file => file.Path == mark.File))]);
    }

    /// <summary>
    /// Returns the byte offset of a file within the zip; null if the file cannot be read directly and must be extracted
    /// first.
    /// </summary>
    public static long? OffsetOf(Stream stream, int number)
    {
        using var package = BidPackage.Open(stream);
        return Papers(package).ElementAt(number).OffsetIn(stream);
    }

    /// <summary>Unpacks a listed file. Returns false if it is damaged or encrypted.</summary>
    public static bool Extract(Stream stream, int number, Stream output)
    {
        try
        {
            using var package = BidPackage.Open(stream);
            using var content = new ZipEntryStream(Papers(package).ElementAt(number).Entry);
            content.CopyTo(output);
            return true;
        }
        catch (Exception e) when (BidPackage.IsDamage(e))
        {
            return false;
        }
    }

    private static IEnumerable<BidPackageFile> Papers(BidPackage package) => package.Files
        .OrderBy(file => file.Path, StringComparer.Ordinal)
        .Take(OpenedBidFileReader.MaximumFiles);

    /// <summary>
    /// Opens a bid part as a zip of files. Returns null if it is unreadable or is a single document, including a
    /// workbook or an OFD file (版式文件), which use the zip format themselves.
    /// </summary>
    private static BidPackage? Unpack(Stream stream)
    {
        try
        {
            var package = BidPackage.Open(stream);
            if (!package.IsPaper)
            {
                return package;
            }

            package.Dispose();
            return null;
        }
        catch (Exception e) when (BidPackage.IsDamage(e))
        {
            return null;
        }
    }

    /// <summary>Detects an unnamed file's type from its first bytes.</summary>
    public static string KindOf(Stream stream)
    {
        var head = new byte[4];
        stream.Position = 0;
        var read = stream.ReadAtLeast(head, head.Length, throwOnEndOfStream: false);
        if (read == head.Length
            && MagicNumbers.FirstOrDefault(one => head.AsSpan().StartsWith(one.Head)).Kind is { } kind)
        {
            return kind;
        }

        var hasZipSignature = read >= head.Length && head.AsSpan().SequenceEqual("PK\u0003\u0004"u8);
        if (!hasZipSignature)
        {
            return "bin";
        }

        stream.Position = 0;
        try
        {
            using var zip = new ZipArchive(stream, ZipArchiveMode.Read, leaveOpen: true);
            if (zip.GetEntry("xl/workbook.xml") is not null)
            {
                return "xlsx";
            }

            if (zip.GetEntry("word/document.xml") is not null)
            {
                return "docx";
            }

            if (zip.GetEntry("OFD.xml") is not null)
            {
                return "ofd";
            }

            return "zip";
        }
        catch (InvalidDataException)
        {
            return "bin";
        }
    }
}

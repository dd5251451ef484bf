using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using System.IO.Compression;
using System.Text;
using Trading.Evaluation.Papers;
using Trading.Grains.Clearings;
using Trading.Grains.Documents;
using Trading.Grains.Packages;
using Trading.Parsing;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Evaluations;

/// <summary>One file of a bid as its committee reads it.</summary>
/// <param name="Number">The file's zero-based index within the bid part.</param>
/// <param name="Name">
/// The file name that the bidder gave. If the bid part is a single unnamed file, the name is built from the part's name
/// and the file type.
/// </param>
/// <param name="IsWhole">Whether the bid part is just this file, rather than a zip that contains it.</param>
public sealed record OpenedBidFile(int Number, string Name, long Length, bool IsWhole)
{
    /// <summary>The lower-case extension; empty if there is none.</summary>
    public string Extension => Path.GetExtension(Name).TrimStart('.').ToLowerInvariant();
}

/// <summary>
/// Lists and opens the files of a decrypted bid part, which is either a zip or a single file. The files are untrusted:
/// their names are used only for display, and oversized files are available only by downloading the whole part.
/// </summary>
public sealed class OpenedBidFileReader(IBidCheckFileSource files) : IDisposable
{
    /// <summary>The maximum number of files listed for one part.</summary>
    public const int MaximumFiles = 2_000;

    /// <summary>The size of the largest file that is unpacked.</summary>
    public const long MaximumBytes = 1L << 30;

    /// <summary>The maximum disk space, in bytes, for cached copies of unpacked or anonymized bid files.</summary>
    public const long CachedBytes = 4L << 30;

    private const int MaxCacheEntries = 10_000;

    /// <summary>The maximum number of bytes read from a text file.</summary>
    public const int MaximumText = 200_000;

    /// <summary>The encoding that older Chinese software uses instead of UTF-8.</summary>
    private static readonly Encoding Gb18030 = CodePagesEncodingProvider.Instance.GetEncoding(54936)!;

    private readonly ConcurrentDictionary<Digest, OpenedBidFileList> _fileLists = new();
    private readonly ConcurrentDictionary<(Digest, int), long?> _offsets = new();
    private readonly SeekableCopyCache _copies = new(CachedBytes);

    /// <summary>Makes a file's copy in another process; null to make it in this one.</summary>
    internal Func<ShownBidFile, CancellationToken, Task<Stream?>>? Unpack { get; init; }

    /// <summary>Lists the files of a bid part.</summary>
    /// <param name="part">An opened part; the caller has checked the right to read it.</param>
    public async ValueTask<ImmutableArray<OpenedBidFile>> List(OpenedPart part, CancellationToken cancellation)
    {
        var bidFiles = await GetVisibleFiles(part, cancellation);
        // Rename and renumber the files for blind scoring. A file or folder name could identify the bidder, and the
        // original index would let members match files across criteria.
        return part.IsBlind != true ? bidFiles : [.. bidFiles.Select((bidFile, at) => bidFile with { Number = at, Name = BlindName(bidFile, at) })];
    }

    /// <summary>
    /// Returns the pages that the bidder cited for each criterion, with files numbered as this viewer sees them.
    /// </summary>
    public async ValueTask<ImmutableArray<(string Criterion, int Number, int Page)>> PageReferencesOf(OpenedPart part, CancellationToken cancellation) =>
        [.. (await MarksOf(part, cancellation)).Select(one => (one.Mark.Criterion, one.Number, one.Mark.Page))];

    /// <summary>Returns the bidder's marks as written, each with the number of its file as this viewer sees it.</summary>
    public async ValueTask<ImmutableArray<(CriterionPageReference Mark, int Number)>> MarksOf(OpenedPart part, CancellationToken cancellation)
    {
        var (list, shown) = (await List(part.Stored(), part.Part, cancellation), await GetVisibleFiles(part, cancellation));
        return [.. list.Marks.Join(
            shown.Index().DistinctBy(one => one.Item.Name), mark => mark.File, one => one.Item.Name, (mark, one) => (mark, one.Index))];
    }

    /// <summary>
    /// Converts a page reference as a committee member sees it to the form stored in events. The stored form uses the
    /// bid part's real digest, not its anonymous id. It also numbers the file among all the part's files, not just the
    /// visible ones. Returns null if there is no such file.
    /// </summary>
    public async ValueTask<CoveredPage?> PageOf(OpenedPart part, int number, int? page, CancellationToken cancellation) =>
        (await GetVisibleFiles(part, cancellation)).ElementAtOrDefault(number) is { } bidFile

            // Only a PDF has pages that can be blanked, so any other file is masked in full.
            ? new CoveredPage(part.Stored(), bidFile.Number, bidFile.Extension == "pdf" ? page : null)
            : null;

    /// <summary>
    /// Returns the index of the first file that cannot be anonymised and has not been hidden in full; null if there is
    /// none.
    /// </summary>
    public async ValueTask<int?> FindUnreadable(OpenedPart part, CancellationToken cancellation) => (await GetVisibleFiles(part, cancellation)).Index()
        .Where(one => !PaperCleaner.Cleans(one.Item.Extension) && CoveredIn(part, one.Item).All(page => page.Page is not null))
        .Select(one => (int?)one.Index).FirstOrDefault();

    /// <summary>Whether a listed file is of a type that cannot be anonymised.</summary>
    public async ValueTask<bool> IsUnreadable(OpenedPart part, int number, CancellationToken cancellation) =>
        (await GetVisibleFiles(part, cancellation)).ElementAtOrDefault(number) is { } listed && !PaperCleaner.Cleans(listed.Extension);

    /// <summary>Counts the files that are not listed because they exceed <see cref="MaximumFiles"/>.</summary>
    public async ValueTask<int> CountUnlisted(OpenedPart part, CancellationToken cancellation) =>
        (await List(part.Stored(), part.Part, cancellation)).Left;

    /// <summary>Opens a file as a seekable stream, which the caller must dispose.</summary>
    /// <returns>
    /// Null if the file does not exist, exceeds <see cref="MaximumBytes"/>, or cannot be anonymized for blind scoring.
    /// </returns>
    public async Task<Stream?> Open(OpenedPart part, int number, CancellationToken cancellation) =>
        await Find(part, number, cancellation) is { } file ? await Open(file, cancellation) : null;

    /// <summary>
    /// Opens a file for range requests. An uncompressed file is read directly from the stored bid. A file that must be
    /// unpacked or anonymized is processed once and cached.
    /// </summary>
    /// <returns>Null in the same cases as <see cref="Open(OpenedPart, int, CancellationToken)"/>.</returns>
    public async Task<Stream?> OpenRanges(OpenedPart part, int number, CancellationToken cancellation) =>
        await Find(part, number, cancellation) is { } file ? await OpenRanges(file, cancellation) : null;

    public void Dispose() => _copies.Dispose();

    /// <summary>Detects a document's type from its content and returns the extension; <c>bin</c> if unknown.</summary>
    public async Task<string> KindOf(Digest document, CancellationToken cancellation)
    {
        await using var stream = await OpenSeekable(document, cancellation);
        return (await ParserQueue.Requests.Run(stream, 0, static (file, _) => BidPartZipParser.KindOf(file), cancellation)).Value ?? "bin";
    }

    /// <summary>Zips all files in the anonymously scored part of a bid. The caller must dispose the stream.</summary>
    public async Task<Stream> Pack(OpenedPart part, CancellationToken cancellation)
    {
        var packed = files.Spool();
        using (var zip = new ZipArchive(packed, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var bidFile in await List(part, cancellation))
            {
                await using var content = await Open(part, bidFile.Number, cancellation);
                if (content is not null)
                {
                    await using var entry = zip.CreateEntry(bidFile.Name, CompressionLevel.Fastest).Open();
                    await content.CopyToAsync(entry, cancellation);
                }
            }
        }

        packed.Position = 0;
        return packed;
    }

    /// <summary>Reads the start of a text file, detecting its encoding.</summary>
    public static async Task<string> ReadText(Stream bidFile, CancellationToken cancellation)
    {
        var bytes = new byte[Math.Min(bidFile.Length, MaximumText)];
        await bidFile.ReadExactlyAsync(bytes, cancellation);
        if (bytes is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..])
        {
            return (bytes[0] == 0xFF ? Encoding.Unicode : Encoding.BigEndianUnicode).GetString(bytes.AsSpan(2));
        }

        var text = Encoding.UTF8.GetString(bytes);
        // Fall back to GB18030 if the text is not valid UTF-8. Ignore the last character, which truncation may have
        // split.
        return text.AsSpan(0, Math.Max(0, text.Length - 1)).Contains('\uFFFD') ? Gb18030.GetString(bytes) : text;
    }

    /// <returns>Null if the file does not exist or is covered in full.</returns>
    internal async ValueTask<ShownBidFile?> Find(OpenedPart part, int number, CancellationToken cancellation)
    {
        if ((await GetVisibleFiles(part, cancellation)).ElementAtOrDefault(number) is not { } listed
            || CoveredIn(part, listed).Any(page => page.Page is null))
        {
            return null;
        }

        var isBlind = part.IsBlind == true;
        var covered = CoveredIn(part, listed).Select(page => page.Page!.Value);
        return new(part.Stored(), listed, isBlind, isBlind ? [.. covered] : []);
    }

    /// <summary>Returns the masked pages by the number of their listed file. A null page stands for the whole file.</summary>
    internal async ValueTask<ILookup<int, int?>> MasksOf(OpenedPart part, CancellationToken cancellation) =>
        (await GetVisibleFiles(part, cancellation)).Index()
            .SelectMany(one => CoveredIn(part, one.Item), (one, mask) => (Number: one.Index, mask.Page))
            .ToLookup(one => one.Number, one => one.Page);

    internal async Task<Stream?> OpenRanges(ShownBidFile file, CancellationToken cancellation) =>
        (file.IsBlind ? null : await OpenInPlace(file.Part, file.File, cancellation))
        ?? await _copies.Open(file.Key(), () => Open(file, CancellationToken.None), cancellation);

    /// <summary>Writes a file as its reader gets it. Returns false if it cannot be unpacked or anonymized.</summary>
    internal async Task<bool> WriteTo(ShownBidFile file, Stream output, CancellationToken cancellation)
    {
        if (!file.IsBlind)
        {
            return await Extract(file, output, cancellation);
        }

        await using var original = await files.WriteTemporary(copy => Extract(file, copy, cancellation));
        return original is not null && (await ParserQueue.Requests.Write(
            original, (file.File.Extension, Covered: file.Covered.ToArray()), output,
            static (bidFile, job, copy) => PaperCleaner.Clean(bidFile, job.Extension, copy, job.Covered),
            cancellation)).Value;
    }

    private Task<Stream?> Open(ShownBidFile file, CancellationToken cancellation) =>
        Unpack?.Invoke(file, cancellation) ?? files.WriteTemporary(copy => WriteTo(file, copy, cancellation));

    private static IEnumerable<CoveredPage> CoveredIn(OpenedPart part, OpenedBidFile bidFile) =>
        (part.Source?.Covered ?? part.Covered ?? []).Where(page => page.Paper == bidFile.Number);

    /// <summary>
    /// Returns the files to show for a bid part, with their original names and indexes. In scoring by criterion, these
    /// are that criterion's files followed by the files that belong to no criterion.
    /// </summary>
    private async ValueTask<ImmutableArray<OpenedBidFile>> GetVisibleFiles(OpenedPart part, CancellationToken cancellation)
    {
        var bidFiles = (await List(part.Stored(), part.Part, cancellation)).Papers;
        return part.Source is not { Item: not null } source ? bidFiles :
        [
            .. from bidFile in bidFiles
               let item = bidFile.IsWhole ? null : ItemName.ItemOf(bidFile.Name, source.Items)
               where item is null || item == source.Item
               orderby item is null
               select bidFile,
        ];
    }

    private async ValueTask<OpenedBidFileList> List(Digest content, string part, CancellationToken cancellation)
    {
        if (_fileLists.TryGetValue(content, out var cached))
        {
            return cached;
        }

        await using var stream = await OpenSeekable(content, cancellation);
        var list = (await ParserQueue.Requests.Run(stream, part, BidPartZipParser.List, cancellation)).Value
            ?? OpenedBidFileList.OfWhole($"{part}.bin", stream.Length);
        if (_fileLists.Count >= MaxCacheEntries)
        {
            _fileLists.Clear();
        }

        return _fileLists[content] = list;
    }

    private async Task<Stream> OpenSeekable(Digest content, CancellationToken cancellation) =>
        await files.OpenInPlace(content, cancellation) ?? await files.Open(content, cancellation);

    private async Task<Stream?> OpenInPlace(Digest content, OpenedBidFile bidFile, CancellationToken cancellation)
    {
        var stream = await files.OpenInPlace(content, cancellation);
        if (stream is null || bidFile.IsWhole)
        {
            return stream;
        }

        using var shared = new SharedStream(stream);
        if (!_offsets.TryGetValue((content, bidFile.Number), out var offset))
        {
            if (_offsets.Count >= MaxCacheEntries)
            {
                _offsets.Clear();
            }

            offset = (await ParserQueue.Requests.Run(stream, bidFile.Number, BidPartZipParser.OffsetOf, cancellation)).Value;
            _offsets[(content, bidFile.Number)] = offset;
        }

        return bidFile.Length <= MaximumBytes && offset is { } start ? shared.Open(start, bidFile.Length) : null;
    }

    private async Task<bool> Extract(ShownBidFile file, Stream output, CancellationToken cancellation)
    {
        await using var stream = await OpenSeekable(file.Part, cancellation);
        if (file.File.IsWhole)
        {
            await stream.CopyToAsync(output, cancellation);
            return true;
        }

        return file.File.Length <= MaximumBytes && (await ParserQueue.Requests.Write(
            stream, file.File.Number, output, BidPartZipParser.Extract, cancellation,
            ParserBudget.For(file.File.Length))).Value;
    }

    /// <summary>Names a file by its number, adding the extension only for types that can be anonymized.</summary>
    private static string BlindName(OpenedBidFile bidFile, int at) =>
        string.Create(CultureInfo.InvariantCulture, $"{at + 1}{(PaperCleaner.Cleans(bidFile.Extension) ? $".{bidFile.Extension}" : "")}");
}

using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using System.IO.Compression;
using System.Text;
using Trading.Evaluation.Papers;
using Trading.Grains.Clearings;
using Trading.Grains.Documents;
using Trading.Grains.Packages;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Evaluations;

/// <summary>One file of a bid as its committee reads it.</summary>
/// <param name="Number">Its place in the part, from zero.</param>
/// <param name="Name">As the bidder named it; where the part is one file, whose name was not sealed, the part's name by its kind.</param>
/// <param name="IsWhole">Whether the part is this one file.</param>
public sealed record BidPaper(int Number, string Name, long Length, bool IsWhole)
{
    /// <summary>What is behind the last dot, in small letters; empty where there is none.</summary>
    public string Extension => Path.GetExtension(Name).TrimStart('.').ToLowerInvariant();
}

/// <summary>
/// The papers in an opened part: those of the zip that the bidder packed, or the part itself. They come from outside: names are only
/// shown, what is too large is left to be downloaded as a whole.
/// </summary>
public sealed class BidPapers(IClearingFiles files) : IDisposable
{
    /// <summary>Papers of one part that are listed.</summary>
    public const int MaximumPapers = 2_000;

    /// <summary>The longest paper that is unpacked.</summary>
    public const long MaximumBytes = 1L << 30;

    /// <summary>Disk space for the unpacked or cleaned copies of the files being read.</summary>
    public const long CachedBytes = 4L << 30;

    private const int MaximumKnown = 10_000;

    /// <summary>The longest beginning of a text that is read.</summary>
    public const int MaximumText = 200_000;

    /// <summary>What older Chinese programs write where they do not write UTF-8.</summary>
    private static readonly Encoding Gb18030 = CodePagesEncodingProvider.Instance.GetEncoding(54936)!;

    private static readonly ImmutableArray<(byte[] Head, string Kind)> Beginnings =
        [([.. "%PDF"u8], "pdf"), ([0x89, .. "PNG"u8], "png"), ([0xFF, 0xD8, 0xFF], "jpg")];

    private readonly ConcurrentDictionary<Digest, PaperList> _known = new();
    private readonly CopyCache _copies = new(CachedBytes);

    /// <param name="part">An opened part; the caller has checked the right to read it.</param>
    public async ValueTask<ImmutableArray<BidPaper>> List(OpenedPart part, CancellationToken cancellation)
    {
        var papers = await Shown(part, cancellation);
        // A name or a folder may be the bidder's own, and a place among the papers of other items tells which those are.
        return part.IsBlind != true ? papers : [.. papers.Select((paper, at) => paper with { Number = at, Name = BlindName(paper, at) })];
    }

    /// <summary>Returns the bidder's page marks, by the numbers under which the files are listed for this reader.</summary>
    public async ValueTask<ImmutableArray<(string Criterion, int Number, int Page)>> MarksOf(OpenedPart part, CancellationToken cancellation)
    {
        var (list, shown) = (await List(part.Stored(), part.Part, cancellation), await Shown(part, cancellation));
        return [.. list.Marks.Join(
            shown.Index().DistinctBy(one => one.Item.Name), mark => mark.File, one => one.Item.Name, (mark, one) => (mark.Criterion, one.Index, mark.Page))];
    }

    /// <summary>A page of a listed paper as the journal names it: by the stored part, and the paper's place in all of it. Null where there is no such paper.</summary>
    public async ValueTask<CoveredPage?> PageOf(OpenedPart part, int number, int? page, CancellationToken cancellation) =>
        (await Shown(part, cancellation)).ElementAtOrDefault(number) is { } paper ? new CoveredPage(part.Stored(), paper.Number, page) : null;

    /// <summary>The first listed paper that cannot be shown blind, and that nobody has covered; null where there is none.</summary>
    public async ValueTask<int?> FindUnread(OpenedPart part, CancellationToken cancellation) => (await Shown(part, cancellation)).Index()
        .Where(one => !PaperCleaner.Cleans(one.Item.Extension) && CoveredIn(part, one.Item).All(page => page.Page is not null))
        .Select(one => (int?)one.Index).FirstOrDefault();

    /// <summary>How many papers of a part go beyond <see cref="MaximumPapers"/> and are not listed.</summary>
    public async ValueTask<int> CountLeft(OpenedPart part, CancellationToken cancellation) =>
        (await List(part.Stored(), part.Part, cancellation)).Left;

    /// <summary>One paper as a stream that can seek; whoever asked disposes of it.</summary>
    /// <returns>
    /// Null where there is no such paper, it is longer than <see cref="MaximumBytes"/>, or bids are marked blind and what tells of its makers
    /// cannot be taken from it.
    /// </returns>
    public async Task<Stream?> Open(OpenedPart part, int number, CancellationToken cancellation)
    {
        if ((await Shown(part, cancellation)).ElementAtOrDefault(number) is not { } listed || CoveredIn(part, listed).Any(page => page.Page is null))
        {
            return null;
        }

        var paper = listed.IsWhole ? await files.Open(part.Stored(), cancellation) : await Extract(part.Stored(), listed.Number, cancellation);
        if (part.IsBlind != true || paper is null)
        {
            return paper;
        }

        await using (paper)
        {
            var copy = files.Spool();
            if (PaperCleaner.Clean(paper, listed.Extension, copy, [.. CoveredIn(part, listed).Select(page => page.Page!.Value)]))
            {
                copy.Position = 0;
                return copy;
            }

            await copy.DisposeAsync();
            return null;
        }
    }

    /// <summary>
    /// Opens a file for range requests. An uncompressed file is read in place. A compressed or blind one is prepared once and cached.
    /// </summary>
    /// <returns>Null in the same cases as <see cref="Open(OpenedPart, int, CancellationToken)"/>.</returns>
    public async Task<Stream?> OpenRanges(OpenedPart part, int number, CancellationToken cancellation)
    {
        if ((await Shown(part, cancellation)).ElementAtOrDefault(number) is not { } listed)
        {
            return null;
        }

        var covered = string.Join(',', CoveredIn(part, listed).Select(page => page.Page?.ToString(CultureInfo.InvariantCulture) ?? "all"));
        var key = $"{part.Stored()} {listed.Number} {part.IsBlind} {covered}";
        return (part.IsBlind != true && covered.Length == 0 ? await OpenInPlace(part.Stored(), listed, cancellation) : null)
            ?? await _copies.Open(key, () => Open(part, number, CancellationToken.None), cancellation);
    }

    public void Dispose() => _copies.Dispose();

    /// <summary>What a document is by its content, in the words of file names; <c>bin</c> where that is not known.</summary>
    public async Task<string> KindOf(Digest document, CancellationToken cancellation)
    {
        await using var stream = await OpenSeekable(document, cancellation);
        return KindOf(stream);
    }

    /// <summary>All papers of a part that is marked blind, as a zip; whoever asked disposes of it.</summary>
    public async Task<Stream> Pack(OpenedPart part, CancellationToken cancellation)
    {
        var packed = files.Spool();
        using (var zip = new ZipArchive(packed, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var paper in await List(part, cancellation))
            {
                await using var content = await Open(part, paper.Number, cancellation);
                if (content is not null)
                {
                    await using var entry = zip.CreateEntry(paper.Name, CompressionLevel.Fastest).Open();
                    await content.CopyToAsync(entry, cancellation);
                }
            }
        }

        packed.Position = 0;
        return packed;
    }

    /// <summary>The beginning of a paper that is text, in whichever of the two encodings it was written.</summary>
    public static async Task<string> ReadText(Stream paper, CancellationToken cancellation)
    {
        var bytes = new byte[Math.Min(paper.Length, MaximumText)];
        await paper.ReadExactlyAsync(bytes, cancellation);
        var text = Encoding.UTF8.GetString(bytes);
        // A text that is cut may end within a character.
        return text.AsSpan(0, Math.Max(0, text.Length - 1)).Contains('\uFFFD') ? Gb18030.GetString(bytes) : text;
    }

    private static IEnumerable<CoveredPage> CoveredIn(OpenedPart part, BidPaper paper) => (part.Source?.Covered ?? part.Covered ?? []).Where(page => page.Paper == paper.Number);

    /// <summary>The papers under their own names and places; of an item those that name it, then those that name none and so stand under each.</summary>
    private async ValueTask<ImmutableArray<BidPaper>> Shown(OpenedPart part, CancellationToken cancellation)
    {
        var papers = (await List(part.Stored(), part.Part, cancellation)).Papers;
        return part.Source is not { Item: not null } source ? papers :
        [
            .. from paper in papers
               let item = paper.IsWhole ? null : ItemName.ItemOf(paper.Name, source.Items)
               where item is null || item == source.Item
               orderby item is null
               select paper,
        ];
    }

    private async ValueTask<PaperList> List(Digest content, string part, CancellationToken cancellation)
    {
        if (_known.TryGetValue(content, out var known))
        {
            return known;
        }

        await using var stream = await OpenSeekable(content, cancellation);
        using var package = Unpack(stream);
        var list = package is null
            ? new PaperList([new BidPaper(0, $"{part}.{KindOf(stream)}", stream.Length, IsWhole: true)], 0, [])
            : new PaperList(
                [.. Papers(package).Select((file, i) => new BidPaper(i, file.Path, file.Length, IsWhole: false))],
                Math.Max(0, package.Files.Length - MaximumPapers),
                [.. package.ReadMarks().Where(mark => package.Files.Any(file => file.Path == mark.File))]);
        if (_known.Count < MaximumKnown)
        {
            _known[content] = list;
        }

        return list;
    }

    private async Task<Stream> OpenSeekable(Digest content, CancellationToken cancellation) =>
        await files.OpenInPlace(content, cancellation) ?? await files.Open(content, cancellation);

    private async Task<Stream?> OpenInPlace(Digest content, BidPaper paper, CancellationToken cancellation)
    {
        var stream = await files.OpenInPlace(content, cancellation);
        if (stream is null || paper.IsWhole)
        {
            return stream;
        }

        using var shared = new SharedStream(stream);
        using var zip = Unpack(stream);
        return zip is not null && paper.Length <= MaximumBytes && Papers(zip).ElementAt(paper.Number).OffsetIn(stream) is { } offset
            ? shared.Open(offset, paper.Length) : null;
    }

    private async Task<Stream?> Extract(Digest content, int number, CancellationToken cancellation)
    {
        await using var stream = await OpenSeekable(content, cancellation);
        using var zip = Unpack(stream);
        if (zip is null || Papers(zip).ElementAtOrDefault(number) is not { Length: <= MaximumBytes } file)
        {
            return null;
        }

        var paper = files.Spool();
        try
        {
            await using var packed = file.Entry.Open();
            await packed.CopyToAsync(paper, cancellation);
            paper.Position = 0;
            return paper;
        }
        catch (Exception e)
        {
            await paper.DisposeAsync();
            if (e is not (InvalidDataException or NotSupportedException))
            {
                throw;
            }

            // Broken, or closed by a pass phrase that nobody gave: who wants it downloads the whole part.
            return null;
        }
    }

    /// <summary>A paper by its number; by its kind too, where the kind is one of those that can be cleaned.</summary>
    private static string BlindName(BidPaper paper, int at) =>
        string.Create(CultureInfo.InvariantCulture, $"{at + 1}{(PaperCleaner.Cleans(paper.Extension) ? $".{paper.Extension}" : "")}");

    private static IEnumerable<PackedFile> Papers(BidPackage package) => package.Files
        .OrderBy(file => file.Path, StringComparer.Ordinal)
        .Take(MaximumPapers);

    /// <summary>The zip that a bidder packed; null where the part is a paper itself, as a workbook or a 版式文件 is a zip too.</summary>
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
        catch (Exception e) when (e is InvalidDataException or NotSupportedException or EndOfStreamException)
        {
            return null;
        }
    }

    /// <summary>What a paper without a name is, by how it begins.</summary>
    private static string KindOf(Stream stream)
    {
        var head = new byte[4];
        stream.Position = 0;
        var read = stream.ReadAtLeast(head, head.Length, throwOnEndOfStream: false);
        if (read == head.Length && Beginnings.FirstOrDefault(one => head.AsSpan().StartsWith(one.Head)).Kind is { } kind)
        {
            return kind;
        }

        if (read < head.Length || !head.AsSpan().SequenceEqual("PK\u0003\u0004"u8))
        {
            return "bin";
        }

        stream.Position = 0;
        try
        {
            using var zip = new ZipArchive(stream, ZipArchiveMode.Read, leaveOpen: true);
            return zip.GetEntry("xl/workbook.xml") is not null ? "xlsx" : zip.GetEntry("word/document.xml") is not null ? "docx"
                : zip.GetEntry("OFD.xml") is not null ? "ofd" : "zip";
        }
        catch (InvalidDataException)
        {
            return "bin";
        }
    }

    /// <param name="Left">How many there are beside those that are listed.</param>
    private sealed record PaperList(ImmutableArray<BidPaper> Papers, int Left, ImmutableArray<PageMark> Marks);
}

using System.Collections.Immutable;
using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;
using Trading.Evaluation.Papers;
using Trading.Grains.Shell;

namespace Trading.Grains.Packages;

/// <summary>A word that identifies the bidder, and the file that contains it.</summary>
public sealed record BidderIdentityMatch(string Name, string Word);

/// <summary>
/// The anonymity check that a bidder runs on a blind bid (暗标) before encrypting it. It lists files that committee
/// members could not open, and files that contain the bidder's names, code or staff in text, headers, comments, deleted
/// text or image metadata. The browser applies the same rules (<c>blind-papers.ts</c>); both implementations use the
/// test vectors in <c>blind-papers.json</c>.
/// </summary>
public sealed partial record BidAnonymityCheck(ImmutableArray<string> Unreadable, ImmutableArray<BidderIdentityMatch> Found)
{
    /// <summary>The size limit for searching a file. Files usually exceed it only because of their images.</summary>
    private const long MaxFileBytes = 256L << 20;

    /// <summary>
    /// The size of a decoded chunk, and the overlap between chunks that keeps a word from being split.
    /// </summary>
    private const int ChunkSize = 1 << 20, Overlap = 1 << 10;

    private static readonly ImmutableArray<Encoding> Encodings =
        [Encoding.UTF8, CodePagesEncodingProvider.Instance.GetEncoding(54936)!, Encoding.Unicode, Encoding.BigEndianUnicode];

    /// <summary>
    /// The files that could not be searched because they are too large, damaged or without text. They may still
    /// identify the bidder.
    /// </summary>
    public ImmutableArray<string> Unsearched { get; init; } = [];

    /// <summary>Searches a bid package for words that identify the bidder.</summary>
    /// <param name="package">The package to be sealed, as a seekable stream.</param>
    /// <param name="words">The bidder's names, code and staff names.</param>
    /// <param name="only">The path of the only file to search; null for all.</param>
    /// <returns>Null if the package is not a zip.</returns>
    public static BidAnonymityCheck? Read(Stream package, IEnumerable<string> words, string? only = null)
    {
        var searchWords = words.Select(Normalize).Where(word => word.Length > 1).Distinct().ToArray();
        var (unreadable, found) = (ImmutableArray.CreateBuilder<string>(), ImmutableArray.CreateBuilder<BidderIdentityMatch>());
        var unsearched = ImmutableArray.CreateBuilder<string>();
        try
        {
            using var opened = BidPackage.Open(package);
            foreach (var file in opened.Files.Where(file => only is null || file.Path == only))
            {
                var kind = Path.GetExtension(file.Name).TrimStart('.').ToLowerInvariant();
                if (!PaperCleaner.Cleans(kind))
                {
                    unreadable.Add(file.Path);
                }
                else if (file.Length <= MaxFileBytes && TextsOf(kind, file.Entry) is { } texts)
                {
                    found.AddRange(WordsIn(texts, searchWords).Select(word => new BidderIdentityMatch(file.Path, word)));
                }
                else
                {
                    unsearched.Add(file.Path);
                }
            }
        }
        catch (Exception e) when (e is InvalidDataException or NotSupportedException or EndOfStreamException)
        {
            return null;
        }

        return new BidAnonymityCheck(unreadable.ToImmutable(), found.ToImmutable()) { Unsearched = unsearched.ToImmutable() };
    }

    /// <summary>
    /// Returns the search words, adding after each company name its short form (简称) without the legal suffix.
    /// </summary>
    public static IEnumerable<string> WithShortNames(IEnumerable<string> words) =>
        words.SelectMany(word => new[] { word, LegalForm().Replace(word, "") }).Distinct();

    /// <summary>Returns the search words that occur, in their given order, followed by any mobile numbers.</summary>
    private static IEnumerable<string> WordsIn(IEnumerable<string> texts, string[] searchWords)
    {
        var (matched, numbers) = (new HashSet<string>(), new List<string>());
        foreach (var text in texts)
        {
            matched.UnionWith(searchWords.Where(word => text.Contains(word, StringComparison.Ordinal)));
            numbers.AddRange(MobileNumbers().Matches(text).Select(match => match.Value));
        }

        return searchWords.Where(matched.Contains).Concat(numbers).Distinct();
    }

    /// <summary>Extracts a file's texts; returns null if it is damaged, or is a PDF without text.</summary>
    private static IEnumerable<string>? TextsOf(string kind, ZipArchiveEntry file)
    {
        try
        {
            var document = Unpack(file);
            return kind switch
            {
                "pdf" => Normalize(PaperReader.Read(new MemoryStream(document), ".pdf")?.Text ?? "") is { Length: > 0 } text ? [text] : null,
                "docx" or "xlsx" or "pptx" => TextsOfParts(document),
                _ => DecodeAll(document),
            };
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>
    /// Returns the text of each part of an Office document. XML tags are removed, because a word may be split across
    /// several formatting elements.
    /// </summary>
    private static List<string> TextsOfParts(byte[] document)
    {
        var texts = new List<string>();
        using var parts = new ZipArchive(new MemoryStream(document));
        foreach (var part in parts.Entries.Where(part => part.Length <= MaxFileBytes))
        {
            var content = Unpack(part);
            texts.AddRange(XmlPartName().IsMatch(part.FullName) ? [Normalize(XmlTags().Replace(Encoding.UTF8.GetString(content), ""))] : DecodeAll(content));
        }

        return texts;
    }

    /// <summary>Decodes image metadata and plain text in each of the common encodings.</summary>
    internal static IEnumerable<string> DecodeAll(byte[] content) =>
        from encoding in Encodings
        from at in Enumerable.Range(0, content.Length / ChunkSize + 1)
        select Normalize(encoding.GetString(content.AsSpan(at * ChunkSize, Math.Min(ChunkSize + Overlap, content.Length - at * ChunkSize))));

    private static byte[] Unpack(ZipArchiveEntry entry)
    {
        using var content = new ZipEntryStream(entry);
        using var bytes = new MemoryStream();
        content.CopyTo(bytes);
        return bytes.ToArray();
    }

    /// <summary>Removes white space and converts full-width characters to ASCII.</summary>
    internal static string Normalize(string text) => string.Create(text.Count(IsVisible), text, (plain, from) =>
    {
        var at = 0;
        foreach (var character in from.Where(IsVisible))
        {
            plain[at++] = HalfWidthConverter.Of(character);
        }
    });

    private static bool IsVisible(char character) => !char.IsWhiteSpace(character) && character != '\uFEFF';

    [GeneratedRegex("(?<![0-9])1[3-9][0-9]{9}(?![0-9])")]
    internal static partial Regex MobileNumbers();

    [GeneratedRegex("\\.(xml|rels|vml)$", RegexOptions.IgnoreCase)]
    private static partial Regex XmlPartName();

    [GeneratedRegex("(?<=..)(集团)?(股份)?有限(责任)?公司$")]
    private static partial Regex LegalForm();

    [GeneratedRegex("<[^>]*>")]
    private static partial Regex XmlTags();
}

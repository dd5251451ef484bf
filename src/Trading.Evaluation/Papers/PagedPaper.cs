using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Trading.Evaluation.Bills;
using UglyToad.PdfPig;
using UglyToad.PdfPig.DocumentLayoutAnalysis.TextExtractor;
using UglyToad.PdfPig.Outline;

namespace Trading.Evaluation.Papers;

/// <summary>A document's text by page. Word and plain text files have no pages and are split into sections.</summary>
public sealed record PagedPaper(ImmutableArray<PaperPage> Pages, bool HasPages)
{
    public const int MaximumPages = 5_000;

    public const int SectionCharacters = 1_500;

    /// <summary>The empty result for a scanned, damaged or password-protected file.</summary>
    public static PagedPaper Unread { get; } = new([], HasPages: true);

    public bool HasText => Pages.Any(page => page.Text.Length > 0);

    public int Characters => Pages.Sum(page => page.Text.Length);

    /// <param name="paper">The document, as a seekable stream.</param>
    /// <param name="name">The file name, whose extension determines the format.</param>
    /// <param name="mostPages">The maximum number of pages to read.</param>
    public static PagedPaper Read(Stream paper, string name, int mostPages = MaximumPages) =>
        name.EndsWith(".pdf", StringComparison.OrdinalIgnoreCase) ? ReadPdf(paper, mostPages)
        : PaperReader.Extract(paper, name, EditionFor(name)).Content is { } read ? Of(read.Text, mostPages) : Unread;

    /// <summary>Splits a text into sections, at line breaks if possible.</summary>
    public static PagedPaper Of(string text, int mostPages = MaximumPages)
    {
        var pages = ImmutableArray.CreateBuilder<PaperPage>();
        for (var from = 0; from < text.Length && pages.Count < mostPages;)
        {
            var section = SearchedText.Cut(text, from, SectionCharacters);
            if (from + section.Length < text.Length && section.LastIndexOf('\n') is var end and > SectionCharacters / 2)
            {
                section = section[..(end + 1)];
            }

            pages.Add(PaperPage.Of(pages.Count + 1, section));
            from += section.Length;
        }

        return new PagedPaper(pages.ToImmutable(), HasPages: false);
    }

    /// <summary>
    /// Chooses the version of the text reader to use for searching. Word files use the fourth version, which removes
    /// field codes. Other files use the third, which keeps page headers and the dotted lines in tables of contents.
    /// </summary>
    private static ReaderEdition EditionFor(string name) =>
        name.EndsWith(".docx", StringComparison.OrdinalIgnoreCase) ? ReaderEdition.Fourth : ReaderEdition.Third;

    private static PagedPaper ReadPdf(Stream paper, int mostPages)
    {
        try
        {
            paper.Position = 0;
            using var document = PdfDocument.Open(paper, PdfTextExtractor.Options);
            var marked = (document.TryGetBookmarks(out var bookmarks) ? bookmarks.GetNodes().OfType<DocumentBookmarkNode>() : [])
                .ToLookup(node => node.PageNumber, node => SearchedText.Tidy(node.Title));
            var (pages, characters) = (ImmutableArray.CreateBuilder<PaperPage>(), 0);
            for (var number = 1; number <= Math.Min(document.NumberOfPages, mostPages) && characters < PaperReader.MaximumText; number++)
            {
                var page = document.GetPage(number);
                var text = CjkRadicalNormalizer.Normalise(ContentOrderTextExtractor.GetText(page));
                pages.Add(PaperPage.Of(number, text) with
                {
                    Bookmarks = [.. marked[number]], IsScan = PdfScanDetector.IsScan(page),
                });
                characters += pages[^1].Text.Length;
            }

            return new PagedPaper(pages.ToImmutable(), HasPages: true);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // Treat any exception as an unreadable file, because PdfPig does not document what it throws for damaged
            // files.
            return Unread;
        }
    }
}

/// <param name="Number">The page number, starting at 1.</param>
/// <param name="Text">The text, normalised by <see cref="SearchedText.Tidy"/>.</param>
/// <param name="Headings">Short lines that are neither sentences nor entries of a table of contents.</param>
/// <param name="IsContents">
/// Whether the page is a table of contents. Searches for an evaluation criterion skip such pages, because they would
/// match every criterion.
/// </param>
public sealed partial record PaperPage(int Number, string Text, ImmutableArray<string> Headings, bool IsContents)
{
    /// <summary>The share of a page that pictures must cover to count as a scan. An identity card covers 7%.</summary>
    public const double ScanShare = 0.05;

    private const int HeadingCharacters = 48;

    public ImmutableArray<string> Bookmarks { get; init; } = [];

    /// <summary>Whether the page may show words that the file does not hold as text.</summary>
    public bool IsScan { get; init; }

    public static PaperPage Of(int number, string text)
    {
        string[] lines = [.. text.Split('\n').Select(SearchedText.Tidy).Where(line => line.Length > 0)];
        var listed = lines.Count(line => ContentsEntry().IsMatch(line));
        return new PaperPage(
            number,
            SearchedText.Tidy(text),
            [
                .. lines.Where(line =>
                    line.Length <= HeadingCharacters
                    && !ContentsEntry().IsMatch(line)
                    && !SentencePunctuation().IsMatch(line))
            ],
            listed >= 2 && listed * 2 >= lines.Length);
    }

    [GeneratedRegex(@"[.…·．]{3}\s?\d{1,4}$")]
    private static partial Regex ContentsEntry();

    [GeneratedRegex("[，。；,;]")]
    private static partial Regex SentencePunctuation();
}

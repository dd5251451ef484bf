using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Trading.Evaluation.Similarity;

namespace Trading.Evaluation.Papers;

/// <param name="Margin">The line's vertical position if it lies in the top or bottom margin.</param>
internal readonly record struct TextLine(string Text, int? Margin);

internal sealed record TextPage(List<TextLine> Lines, bool HasLargePicture);

/// <summary>Reduces a document to its body text, and reports the pages that could not be read.</summary>
internal static partial class BodyTextExtractor
{
    /// <summary>A page with a picture and fewer characters than this counts as a scan with a caption.</summary>
    public const int CaptionLength = 50;

    /// <summary>
    /// The number of pages on which a margin line must appear to count as a running header or footer.
    /// </summary>
    private const int HeaderPages = 3;

    public static PaperReading Of(IEnumerable<TextPage> source, ImmutableArray<PackageFact> facts)
    {
        var (pages, length, isCut) = (new List<TextPage>(), 0, false);
        foreach (var page in source)
        {
            pages.Add(page);
            length += page.Lines.Sum(line => line.Text.Length);
            isCut = length >= PaperReader.MaximumText || pages.Count == PaperReader.MaximumPages;
            if (isCut)
            {
                break;
            }
        }

        var headers = pages.SelectMany(page => page.Lines.Where(line => line.Margin is not null).Select(WithoutNumbers).Distinct())
            .CountBy(line => line).Where(line => line.Value >= HeaderPages).Select(line => line.Key).ToHashSet();
        var bodies = pages.ConvertAll(page => string.Concat(
            page.Lines.Where(line => line.Margin is null || !headers.Contains(WithoutNumbers(line))).Select(line => line.Text)));
        var unread = pages.Zip(bodies, IsUnread).ToArray();
        var withoutText = bodies.Where((body, at) => unread[at] || string.IsNullOrWhiteSpace(body)).Count();
        var legible = bodies.FindAll(PlainTextDecoder.IsLegible);
        var hasNoText = legible.Count == 0
            || pages.TrueForAll(page => page.Lines.TrueForAll(line => string.IsNullOrWhiteSpace(line.Text)));
        if (hasNoText)
        {
            return UnreadReason.NoText;
        }

        return Of(string.Join('\n', legible) + '\n', facts, FindGap());

        UnreadReason? FindGap()
        {
            if (isCut)
            {
                return UnreadReason.TooLarge;
            }

            if (withoutText * 2 > pages.Count)
            {
                return UnreadReason.MostlyImages;
            }

            return unread.Contains(true) ? UnreadReason.PartlyImages : null;
        }
    }

    public static PaperReading Of(string text, ImmutableArray<PackageFact> facts, UnreadReason? gap = null) =>
        !PlainTextDecoder.IsLegible(text) || (gap is null && string.IsNullOrWhiteSpace(text)) ? UnreadReason.NoText : new PaperReading(
            new PaperText(WithoutLeaders(CjkRadicalNormalizer.Normalise(SearchedText.Cut(text, 0, PaperReader.MaximumText))), facts),
            text.Length >= PaperReader.MaximumText ? UnreadReason.TooLarge : gap);

    /// <summary>
    /// Removes runs of dots, dashes and underscores, such as the leaders in a table of contents and the fill-in lines
    /// of a form.
    /// </summary>
    public static string WithoutLeaders(string text) => Leader().Replace(text, "");

    private static bool IsUnread(TextPage page, string body) =>
        !PlainTextDecoder.IsLegible(body) || (page.HasLargePicture && body.Count(char.IsLetterOrDigit) < CaptionLength);

    private static TextLine WithoutNumbers(TextLine line) =>
        line with { Text = string.Concat(line.Text.Where(c => !char.IsDigit(c) && !char.IsWhiteSpace(c))) };

    [GeneratedRegex(@"[.．·…_＿\-][.．·…_＿\- ]{3,}")]
    private static partial Regex Leader();
}

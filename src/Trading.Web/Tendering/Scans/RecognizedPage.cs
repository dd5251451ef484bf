using Trading.Evaluation.Papers;
using Trading.Scans;

namespace Trading.Web.Tendering.Scans;

/// <summary>Joins the lines that OCR found on a page with the text that the page already holds.</summary>
internal static class RecognizedPage
{
    private const float LargeType = 1.3f;

    /// <summary>Drops the lines that repeat a typed header or caption, which a search would count twice.</summary>
    public static ScanLine[] WithoutTyped(ScanLine[] lines, string typed)
    {
        var repeats = new List<ScanLine>();

        // Smallest first, so that a certificate keeps its title if the caption has the same words.
        foreach (var line in lines.OrderBy(line => line.Height))
        {
            var text = SearchedText.Tidy(line.Text);
            if (text.Length > 2 && typed.IndexOf(text, StringComparison.Ordinal) is >= 0 and var at)
            {
                typed = typed.Remove(at, text.Length);
                repeats.Add(line);
            }
        }

        return [.. lines.Except(repeats)];
    }

    /// <summary>Large type is a heading, whatever stands beside it. Other rows are judged like typed lines.</summary>
    public static PaperPage Merge(PaperPage typed, ScanLine[] lines)
    {
        var usualHeight = lines.Select(line => line.Height).Order().ElementAtOrDefault((lines.Length - 1) / 2);
        var titles = Rows(lines.Where(line => line.Height >= LargeType * usualHeight));
        var scanned = PaperPage.Of(typed.Number, string.Join('\n', Rows(lines)));
        return typed with
        {
            Text = typed.Text + scanned.Text,
            Headings = [.. typed.Headings, .. titles.Union(scanned.Headings)],
            IsContents = typed.IsContents || scanned.IsContents,
        };
    }

    private static IEnumerable<string> Rows(IEnumerable<ScanLine> lines) =>
        lines.GroupBy(line => line.Row, line => line.Text).Select(row => SearchedText.Tidy(string.Join(' ', row)));
}

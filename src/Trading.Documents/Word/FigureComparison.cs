using System.Text;
using System.Text.RegularExpressions;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Content;

namespace Trading.Documents.Word;

/// <summary>The result of looking for a Word file's figures in the PDF that it was converted to.</summary>
/// <param name="IsCompared">False if either file could not be read, so that nothing is known.</param>
/// <param name="MissingCount">The number of different figures that the PDF shows less often than the Word file.</param>
/// <param name="Examples">The longest of those figures, which are the most likely to be amounts.</param>
public sealed partial record FigureComparison(bool IsCompared, int MissingCount, string[] Examples)
{
    private const int MaximumExamples = 5;

    /// <summary>The length of the longest figure that is compared. A longer run of digits is not an amount.</summary>
    private const int MaximumLength = 40;

    public static FigureComparison NotCompared { get; } = new(false, 0, []);

    /// <summary>
    /// Looks for each figure in the PDF, which may have others, such as page and list numbers. Call it only in a parser
    /// worker.
    /// </summary>
    public static FigureComparison Of(Stream pdf, string[] figures)
    {
        var wanted = figures.CountBy(figure => figure).ToDictionary();
        using var document = PdfDocument.Open(pdf, new ParsingOptions { SkipMissingFonts = true });
        foreach (var shown in document.GetPages().SelectMany(page => Readings(TextOf(page))).Where(wanted.ContainsKey))
        {
            wanted[shown]--;
        }

        var missing = wanted.Where(one => one.Value > 0).Select(one => one.Key).ToList();
        return new(true, missing.Count, [.. missing.OrderByDescending(figure => figure.Length).Take(MaximumExamples)]);
    }

    internal static IEnumerable<string> FiguresIn(string text) =>
        Figure().Matches(text).Select(match => match.Value).Where(figure => figure.Length <= MaximumLength);

    /// <summary>Returns each figure, alone and joined with the next ones, because narrow cells break figures.</summary>
    private static IEnumerable<string> Readings(string text)
    {
        var pieces = Figure().Matches(text);
        for (var first = 0; first < pieces.Count; first++)
        {
            var joined = pieces[first].Value;
            yield return joined;
            for (var next = first + 1; next < pieces.Count && joined.Length < MaximumLength; next++)
            {
                var gap = text[(pieces[next - 1].Index + pieces[next - 1].Length)..pieces[next].Index].Trim();
                if (gap is not ("" or "," or "."))
                {
                    break;
                }

                joined += gap + pieces[next].Value;
                yield return joined;
            }
        }
    }

    /// <summary>Returns the letters as drawn, with a space wherever one does not continue the last.</summary>
    private static string TextOf(Page page)
    {
        var text = new StringBuilder();
        Letter? last = null;
        foreach (var letter in page.Letters)
        {
            var continues = last is not null
                && Math.Abs(letter.StartBaseLine.X - last.EndBaseLine.X) < letter.PointSize / 5
                && Math.Abs(letter.StartBaseLine.Y - last.EndBaseLine.Y) < letter.PointSize / 10;
            text.Append(continues ? "" : " ").Append(letter.Value);
            last = letter;
        }

        return text.ToString();
    }

    [GeneratedRegex(@"\d+(?:[.,]\d+)*")]
    private static partial Regex Figure();
}

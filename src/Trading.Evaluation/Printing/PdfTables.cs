using System.Collections.Immutable;
using System.Globalization;
using System.Text;

namespace Trading.Evaluation.Printing;

/// <summary>Rows of text under a heading.</summary>
/// <param name="Heading">The table's heading, or null.</param>
/// <param name="Columns">The column titles; empty for a table of labels and values.</param>
public sealed record TextTable(string? Heading, ImmutableArray<string> Columns, ImmutableArray<string[]> Rows);

/// <summary>
/// Writes a title and tables to a multi-page A4 PDF. Cell text wraps, long rows continue on the next page, and each
/// page repeats the column titles.
/// </summary>
/// <remarks>
/// This class is part of the released API, for programs that have no font files. The server and the CLI use
/// Trading.Documents instead.
/// </remarks>
public sealed class PdfTables
{
    private const float Margin = 48, FontSize = 8.5f, Leading = 12, Padding = 3;

    /// <summary>The limit on a column's preferred width, in full-width characters. Spare space may still widen it.</summary>
    private const float WidestColumn = 32;

    /// <summary>The width of the label column in all tables of labels and values.</summary>
    private const float LabelWidth = 120;

    private const float ContentWidth = PdfFile.Width - (2 * Margin);

    private readonly PdfTextWriter _textWriter;
    private readonly List<byte[]> _pages = [];
    private readonly StringBuilder _page = new();
    private float _y = Margin;

    private PdfTables(PdfGlyphs? glyphs) => _textWriter = new PdfTextWriter(glyphs);

    /// <summary>Returns the PDF and its page count.</summary>
    /// <param name="glyphs">The glyphs of the font to embed, or null if the host has no Chinese font.</param>
    public static (byte[] Pdf, int Pages) Write(PdfGlyphs? glyphs, string title, IEnumerable<TextTable> tables)
    {
        var document = new PdfTables(glyphs);
        document.Heading(title, 15);
        foreach (var table in tables.Where(table => !table.Rows.IsEmpty))
        {
            document.Table(table);
        }

        document.EndPage();
        var pdf = new PdfFile();
        return (pdf.Finish(document._pages, document._textWriter.AddTo(pdf)), document._pages.Count);
    }

    /// <summary>
    /// Calculates the column widths. Starting with the narrowest, each column gets its preferred width, up to an equal
    /// share of the space still free. Any space left over is divided in proportion to the preferred widths.
    /// </summary>
    private static float[] AllocateWidths(float[] preferredWidths)
    {
        var (widths, left, others) = (new float[preferredWidths.Length], ContentWidth, preferredWidths.Length);
        foreach (var (column, preferred) in preferredWidths.Index().OrderBy(one => one.Item))
        {
            left -= widths[column] = Math.Min(preferred, left / others--);
        }

        var sum = preferredWidths.Sum();
        return [.. widths.Zip(preferredWidths, (width, preferred) => width + (left * preferred / sum))];
    }

    private void Heading(string text, float size)
    {
        foreach (var line in Wrap(text, ContentWidth, size))
        {
            // Avoid an orphaned heading at the foot of a page.
            BreakPageIfNeeded(size + (5 * Leading));
            Text(Margin, line, size);
            _y += size * 1.6f;
        }
    }

    private void Table(TextTable table)
    {
        _y += Leading;
        Heading(table.Heading ?? "", 11);
        string[][] all = table.Columns.IsEmpty ? [.. table.Rows] : [[.. table.Columns], .. table.Rows];
        var widths = table.Columns.IsEmpty ? [LabelWidth, ContentWidth - LabelWidth]
            : AllocateWidths([.. all[0].Select((_, column) => (Math.Min(WidestColumn, all.Max(row => WidthOf(row[column]))) * FontSize) + (2 * Padding) + 1)]);
        BreakPageIfNeeded(4 * Leading);
        Head();
        foreach (var row in table.Rows)
        {
            Row(row, widths, Head);
        }

        void Head()
        {
            DrawRule(0.8f);
            if (!table.Columns.IsEmpty)
            {
                Row(all[0], widths, onNewPage: () => DrawRule(0.8f));
                DrawRule(0.8f);
            }
        }
    }

    private void Row(string[] cells, float[] widths, Action onNewPage)
    {
        var lines = cells.Zip(widths, (cell, width) => Wrap(cell, width - (2 * Padding), FontSize)).ToArray();
        var height = Math.Max(1, lines.Max(cell => cell.Count));
        for (var line = 0; line < height; line++)
        {
            // Keep a short row on one page.
            if (BreakPageIfNeeded((Leading * (line == 0 ? Math.Min(height, 6) : 1)) + (2 * Padding)))
            {
                onNewPage();
            }

            _y += line == 0 ? Padding : 0;
            var x = Margin + Padding;
            foreach (var (cell, width) in lines.Zip(widths))
            {
                Text(x, cell.ElementAtOrDefault(line) ?? "", FontSize);
                x += width;
            }

            _y += Leading;
        }

        _y += Padding;
        DrawRule(0.2f);
    }

    private float WidthOf(string text) => text.EnumerateRunes().Where(letter => !Rune.IsControl(letter)).Sum(_textWriter.WidthOf);

    private List<string> Wrap(string text, float width, float size)
    {
        var (lines, line, lineWidth) = (new List<string>(), new StringBuilder(), 0f);
        foreach (var letter in text.EnumerateRunes().Where(letter => letter.Value == '\n' || !Rune.IsControl(letter)))
        {
            var isBreak = letter.Value == '\n';
            var letterWidth = isBreak ? 0 : _textWriter.WidthOf(letter) * size;
            if (isBreak || (line.Length > 0 && lineWidth + letterWidth > width))
            {
                lines.Add(line.ToString());
                line.Clear();
                lineWidth = 0;
            }

            line.Append(isBreak ? "" : letter.ToString());
            lineWidth += letterWidth;
        }

        return line.Length == 0 ? lines : [.. lines, line.ToString()];
    }

    /// <summary>Starts a new page if the height does not fit, and returns whether it did.</summary>
    private bool BreakPageIfNeeded(float height)
    {
        var isFull = _y + height > PdfFile.Height - Margin;
        if (isFull)
        {
            EndPage();
        }

        return isFull;
    }

    private void EndPage()
    {
        _y = PdfFile.Height - Margin + Leading;
        Text((PdfFile.Width / 2) - (2 * FontSize), FormattableString.Invariant($"第 {_pages.Count + 1} 页"), FontSize);
        _pages.Add(PdfFile.Stream(_page.ToString()));
        _page.Clear();
        _y = Margin;
    }

    private void Text(float x, string text, float size)
    {
        if (text.Length > 0)
        {
            _page.Append(
                CultureInfo.InvariantCulture,
                $"BT {PdfFile.Number(x)} {PdfFile.Number(PdfFile.Height - _y - size)} Td {_textWriter.Show(text, size)} ET\n");
        }
    }

    private void DrawRule(float weight)
    {
        var y = PdfFile.Number(PdfFile.Height - _y);
        _page.Append(CultureInfo.InvariantCulture, $"{weight} w {Margin} {y} m {Margin + ContentWidth} {y} l S\n");
    }
}

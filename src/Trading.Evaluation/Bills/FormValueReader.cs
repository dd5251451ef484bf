using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation.Bills.Display;

namespace Trading.Evaluation.Bills;

/// <summary>Reads the current row's values by heading or column, and records an error for each invalid cell.</summary>
/// <param name="columns">The column of each heading that was found.</param>
internal sealed class FormValueReader(
    ReaderEdition edition, short number, string sheet, WorksheetRowReader rows, CellFormatKinds formats, BillErrorList faults, Dictionary<string, int> columns)
{
    private const int CodeLength = 12;

    // A string cache: the same units, kinds and names recur in thousands of rows.
    private readonly string?[] _stringCache = new string?[1024];

    private readonly bool _isStrict = !edition.ToleratesVariations;

    /// <summary>The number of codes whose leading zero was restored, and the first such cell.</summary>
    public (int Count, CellPlace First) Mended { get; private set; }

    public ReaderEdition Edition => edition;

    public BillText Text(string heading)
    {
        if (!columns.TryGetValue(heading, out var column))
        {
            return _isStrict ? default : BillText.Unknown;
        }

        if (!_isStrict && heading == ItemFormLabels.Code)
        {
            return Code(Text(column));
        }

        return Text(column);
    }

    public BillNumber Number(string heading, bool percent = false) =>
        columns.TryGetValue(heading, out var column) ? Number(column, percent) : _isStrict ? default : BillNumber.Unknown;

    public BillText Text(int column)
    {
        var (content, at) = (rows[column].Content, Place(column));
        var text = rows.Text(column);
        if (rows.MergedAt(column) is { } range && range.Left < column && columns.ContainsValue(range.Left))
        {
            return BillText.Unknown with { At = at };
        }

        if (content == CellValueKind.Number)
        {
            // For a code typed as a number, return its digits without padding.
            return new BillText(CellText.TryNumberCell(text, out var value) ? BillNumber.Text(value) : text.ToString(), at);
        }

        if (content == CellValueKind.Blank)
        {
            return new BillText(null, at);
        }

        text = text.Trim();
        if (text.Length > BillLimits.TextLength)
        {
            faults.Add(BillFaultKind.TextTooLong, DescribeLocation(at), at);
            text = text[..BillLimits.TextLength];
        }

        return new BillText(Intern(text), at);
    }

    public BillNumber Number(int column, bool percent)
    {
        ref readonly var cell = ref rows[column];
        var (at, format) = (Place(column), formats[cell.Style]);
        var text = rows.Text(column);
        if (rows.MergedAt(column) is { } range && IsShared(range, column))
        {
            // Mark a number in a cell merged across rows or columns as uncertain, because it cannot be assigned to one
            // of them. FormWarningCollector reports the merged range once.
            return new BillNumber(null, at, text.ToString()) { IsUncertain = true };
        }

        switch (cell.Content)
        {
            case CellValueKind.Blank when cell.IsFormula:
                return ReportUnreadable(BillFaultKind.FormulaWithoutValue, at, "=");
            case CellValueKind.Blank:
                return new BillNumber(null, at);
            case CellValueKind.Number when format == CellFormatKind.Date:
                return ReportUnreadable(BillFaultKind.DateForNumber, at, text);
            case CellValueKind.Date:
                return ReportUnreadable(BillFaultKind.DateForNumber, at, text);
            case CellValueKind.Number when CellText.TryNumberCell(text, out var value):
                return new BillNumber(percent && format == CellFormatKind.Percent ? value * 100 : value, at);
            case CellValueKind.Text when text.IsWhiteSpace():
                return new BillNumber(null, at);
            case CellValueKind.Text when !_isStrict && CellText.IsNone(text):
                return new BillNumber(null, at);
            case CellValueKind.Text when _isStrict
                ? CellText.TryText(text.ToString(), percent, out var value) : CellText.TryAmount(text.ToString(), percent, out value):
                return new BillNumber(value, at);
            default:
                return ReportUnreadable(BillFaultKind.NotANumber, at, text);
        }
    }

    public T Choice<T>(string heading, ImmutableArray<(string, T)> words, T fallback)
        where T : struct, Enum
    {
        var text = Text(heading);
        if (text.IsBlank)
        {
            return fallback;
        }

        if ((BillColumnLabels.Find(words, text.Text) ?? (_isStrict ? null : BillColumnLabels.FindLike(words, text.Text))) is { } value)
        {
            return value;
        }

        faults.Add(BillFaultKind.UnknownWord, DescribeLocation(text.At), text.At, text.Text);
        return fallback;
    }

    /// <summary>Restores the leading zero that a standard item code loses in a numeric cell.</summary>
    public BillText Code(BillText code)
    {
        if (code.Text.Length != CodeLength - 1 || code.Text.AsSpan().ContainsAnyExceptInRange('0', '9') || code.Text[0] == '0')
        {
            return code;
        }

        Mended = (Mended.Count + 1, Mended.Count == 0 ? code.At : Mended.First);
        return code with { Written = "0" + code.Text };
    }

    /// <summary>Returns the row's words outside the known columns; null if there are none.</summary>
    /// <param name="headings">The headings of an exported table; null for the centre's template.</param>
    public RowRemark[]? Remarks(Forms.FormHeadings? headings = null)
    {
        List<RowRemark>? remarks = null;
        for (var column = 1; column <= rows.LastColumn; column++)
        {
            if (rows[column] is not { Content: CellValueKind.Text, Length: > 1 }
                || (headings?.IsCompared(column) ?? columns.ContainsValue(column)))
            {
                continue;
            }

            var text = rows.Text(column).Trim();
            var words = Intern(text[..Math.Min(text.Length, BillLimits.TextLength)]);
            if (words.Count(char.IsLetter) > 1)
            {
                remarks ??= [];
                remarks.Add(new RowRemark(headings?.LabelAt(column) ?? "", new BillText(words, Place(column))));
            }
        }

        return remarks?.ToArray();
    }

    public string DescribeLocation(CellPlace at) => string.Create(CultureInfo.InvariantCulture, $"{sheet}!{at}");

    /// <summary>
    /// Whether a merged cell range spans several rows or reaches into another of the form's columns. Always false on a
    /// cover sheet, which has no columns.
    /// </summary>
    private bool IsShared(MergedCells range, int column) => columns.Count > 0
        && (range.Bottom > range.Top || columns.Values.Any(other => other != column && other >= range.Left && other <= range.Right));

    private string Intern(ReadOnlySpan<char> text)
    {
        if (text.IsEmpty)
        {
            return "";
        }

        ref var cached = ref _stringCache[((text[0] * 31) + (text[text.Length / 2] * 7) + text[^1] + text.Length) & (_stringCache.Length - 1)];
        return cached is not null && text.SequenceEqual(cached) ? cached : cached = text.ToString();
    }

    public BillNumber ReportUnreadable(BillFaultKind kind, CellPlace at, ReadOnlySpan<char> found)
    {
        faults.Add(kind, DescribeLocation(at), at, found.ToString());
        return new BillNumber(null, at, found.Length > 60 ? $"{found[..60]}…" : found.ToString()) { IsUncertain = !_isStrict };
    }

    public CellPlace Place(int column) => new(number, rows.Row, (short)column);
}

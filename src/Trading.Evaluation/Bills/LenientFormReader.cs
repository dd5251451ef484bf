using System.Collections.Immutable;
using Trading.Evaluation.Tables;

namespace Trading.Evaluation.Bills;

/// <summary>
/// The second, more tolerant version of the reader for the standard forms in a bill of quantities. It accepts synonyms
/// for titles and headings, repeated page headers, several forms on one sheet, and sums and notes between the rows.
/// </summary>
internal sealed class LenientFormReader : FormReader
{
    private const int MaxTitleRow = 30;
    private const int MaxHeadingRows = 20;
    private const int MinCodeLength = 9; // the national part of an item's code; divisions have two to six digits

    private static readonly ImmutableArray<string> SumWords = ["合计", "小计", "总计", "共计", "累计"];

    private readonly BillErrorList _faults;
    private readonly Dictionary<string, int> _columnByHeading;
    private TableHeadings? _headings;
    private FormWarningCollector? _warnings;
    private (int Column, FormColumn What)[] _columns = [];
    private (FormLayout Form, ItemKind Items)? _next;
    private string _label = "";
    private bool _hasFigures;

    public LenientFormReader(short number, string sheet, WorksheetRowReader rows, CellFormatKinds formats, BillErrorList faults)
        : this(new Dictionary<string, int>(StringComparer.Ordinal), number, sheet, rows, formats, faults)
    {
    }

    private LenientFormReader(
        Dictionary<string, int> places, short number, string sheet, WorksheetRowReader rows, CellFormatKinds formats, BillErrorList faults)
        : base(rows, new FormValueReader(ReaderEdition.Second, number, sheet, rows, formats, faults, places)) =>
        (_columnByHeading, _faults) = (places, faults);

    /// <summary>The unrecognised headings; empty until the headings have been read.</summary>
    public ImmutableArray<string> Unknown => _headings?.Unknown ?? [];

    /// <summary>Whether another form begins below the one that has ended.</summary>
    public bool GoesOn => _next is not null;

    /// <summary>
    /// The error detail for the first required column heading that is missing; null if none is missing. It lists
    /// accepted spellings of that heading, then the sheet's unrecognised headings.
    /// </summary>
    public string? Lacks => MissingHeading is not { } missing ? null
        : string.Join("、", HeadingSynonyms.SynonymsOf(missing).Insert(0, missing).Take(3)) + (Unknown.IsEmpty ? "" : $" ≠ {string.Join("、", Unknown)}");

    private string? MissingHeading => Layout?.Columns.FirstOrDefault(column => column.IsKey && !_columnByHeading.ContainsKey(column.Heading))?.Heading;

    public override bool IsTotal => IsSum && SumLabel == FormLayout.Sum;

    public override string SumLabel => _label;

    public override bool FindTitle()
    {
        if (_next is { } next)
        {
            (Layout, Otherwise, _next) = (next.Form, next.Items, null);
            return true;
        }

        while (Rows.Row < MaxTitleRow && Rows.Next())
        {
            if (TitleOfRow() is { } title)
            {
                (Layout, Otherwise) = title;
                return true;
            }

            _hasFigures |= HoldsFigures();
            for (var column = 1; column <= WorksheetRowReader.MaxColumns; column++)
            {
                if (Rows[column] is { Content: CellValueKind.Text, Length: > 0 and < 60 } && HeadingSynonyms.CoverOf(Rows.Text(column).ToString()) is { } cover)
                {
                    Cover = cover;
                    return true;
                }
            }
        }

        return false;
    }

    /// <summary>Tries to recognise an untitled sheet as the item form by its headings.</summary>
    public bool FindItems()
    {
        Layout = FormLayout.All.First(form => form.Kind == BillFormKind.Items);
        return FindHeadings();
    }

    public override bool FindHeadings()
    {
        _headings = new TableHeadings(HeadingSynonyms.Of(Layout!), _columnByHeading);
        for (var read = 0; read < MaxHeadingRows && Rows.Next(); read++)
        {
            if (_headings.MatchRow(Rows) == 0)
            {
                for (var column = 1; column <= WorksheetRowReader.MaxColumns; column++)
                {
                    if (Rows[column] is { Content: CellValueKind.Text, Length: > 0 })
                    {
                        ReadPreambleLine(column, Rows.Text(column).ToString());
                    }
                }
            }

            if (MissingHeading is null)
            {
                _warnings = new FormWarningCollector(Rows, Values, _faults, _columnByHeading, IsNumericColumn);
                MapColumns();
                return true;
            }
        }

        return false;
    }

    public override bool NextData()
    {
        while (_next is null && Rows.Next())
        {
            if (IsDataOrSum())
            {
                _warnings!.RecordRow(IsSum, _columns[^1].Column);
                return true;
            }
        }

        _warnings!.Report();
        return false;
    }

    /// <summary>Whether a skipped sheet contains figures, which may be part of the price.</summary>
    public bool HasFigures()
    {
        for (var read = 0; !_hasFigures && read < BillLimits.SearchedRows && Rows.Next(); read++)
        {
            _hasFigures = HoldsFigures();
        }

        return _hasFigures;
    }

    private bool HoldsFigures()
    {
        for (var column = 1; column <= WorksheetRowReader.MaxColumns; column++)
        {
            if (Rows[column].Content == CellValueKind.Number)
            {
                return true;
            }
        }

        return false;
    }

    protected override bool IsLine(string text, string heading) => HeadingSynonyms.IsCoverLine(text, heading);

    private void MapColumns() => _columns =
    [
        .. Layout!.Columns.Where(column => _columnByHeading.ContainsKey(column.Heading))
            .Select(column => (_columnByHeading[column.Heading], column))
            .OrderBy(one => one.Item1),
    ];

    private bool IsNumericColumn(int column) => _columns.Any(one => one.Column == column && one.What.Kind != ColumnKind.Text);

    /// <summary>Whether the current row is data or a sum. Other rows are skipped.</summary>
    private bool IsDataOrSum()
    {
        var (isFilled, hasFigure, isData, hasSumLabel) = (false, false, false, false);
        foreach (var (column, what) in _columns)
        {
            if (IsBlank(column))
            {
                continue;
            }

            isFilled = true;
            if (what.Kind != ColumnKind.Text)
            {
                var isFigure = IsFigure(column);
                hasFigure |= isFigure;
                isData |= isFigure && IsDataOnlyColumn(what);
            }
            else if (what.Heading is ItemFormLabels.Unit or "单位")
            {
                isData = true;
            }
            else
            {
                hasSumLabel |= IsSumWord(column);
            }
        }

        if (!hasFigure && TryReadLayoutRow())
        {
            return false;
        }

        var code = Layout!.Kind == BillFormKind.Items ? Values.Text(_columnByHeading[ItemFormLabels.Code]).Text : "";
        isData |= code.Length >= MinCodeLength && !code.AsSpan().ContainsAnyExceptInRange('0', '9');
        IsSum = hasSumLabel && !isData;
        return IsSum || (isFilled && (isData || IsNamed(hasFigure)));
    }

    /// <summary>
    /// Whether the row has a name or a number, and so counts as a data row. Always false on the form that lists the
    /// bill's items, where data rows are recognised by their unit, quantity or code.
    /// </summary>
    private bool IsNamed(bool hasFigure) => Layout!.Kind != BillFormKind.Items
        && Layout.Columns.Where(column => column.IsKey && column.Kind == ColumnKind.Text)
            .All(column => hasFigure || !IsBlank(_columnByHeading[column.Heading]));

    /// <summary>Whether a column is filled in data rows but not in sums: a quantity, unit price or rate.</summary>
    private bool IsDataOnlyColumn(FormColumn column) => column.Kind is ColumnKind.Quantity or ColumnKind.Percent
        || (Layout!.Kind != BillFormKind.Analyses && column.Heading is ItemFormLabels.UnitPrice or "综合单价（元）" or "单价（元）");

    private bool IsBlank(int column) =>
        Rows[column] is { Length: 0, IsFormula: false } || (Rows[column].Content == CellValueKind.Text && CellText.IsNone(Rows.Text(column)));

    private bool IsFigure(int column)
    {
        ref readonly var cell = ref Rows[column];
        return cell.Content is CellValueKind.Number or CellValueKind.Date || cell.IsFormula
            || (cell.Content == CellValueKind.Text && CellText.TryAmount(Rows.Text(column).ToString(), percent: true, out _));
    }

    private bool IsSumWord(int column)
    {
        if (Rows[column] is not { Content: CellValueKind.Text, Length: >= 2 and <= 30 } || !Rows.Text(column).Contains('计'))
        {
            return false;
        }

        var text = CellText.Heading(Rows.Text(column).ToString());
        if (!SumWords.Any(word => text.Contains(word, StringComparison.Ordinal)))
        {
            return false;
        }

        _label = text.TrimEnd(':');
        return true;
    }

    /// <summary>
    /// Handles rows that only structure the sheet. Returns true if the row is a form title or repeats the column
    /// headings. A section heading sets the kind of the items below it, but returns false.
    /// </summary>
    private bool TryReadLayoutRow()
    {
        if (TitleOfRow() is { } title)
        {
            _next = title.Form == Layout && title.Items == Otherwise ? null : title;
            return true;
        }

        if (_headings!.Repeats(Rows))
        {
            MapColumns();
            return true;
        }

        foreach (var (column, what) in _columns)
        {
            if (Layout!.Kind == BillFormKind.Items && what.Kind == ColumnKind.Text && Rows[column] is { Content: CellValueKind.Text, Length: > 0 and < 40 })
            {
                var text = Rows.Text(column);
                Otherwise = text.Contains("措施", StringComparison.Ordinal) ? ItemKind.Measure
                    : text.Contains("分部分项", StringComparison.Ordinal) ? ItemKind.Works : Otherwise;
            }
        }

        return false;
    }

    private (FormLayout Form, ItemKind Items)? TitleOfRow()
    {
        for (var column = 1; column <= WorksheetRowReader.MaxColumns; column++)
        {
            if (Rows[column] is { Content: CellValueKind.Text, Length: >= 4 and < 60 } && HeadingSynonyms.TitleOf(Rows.Text(column).ToString()) is { } title)
            {
                return title;
            }
        }

        return null;
    }
}

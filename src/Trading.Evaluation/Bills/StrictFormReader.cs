namespace Trading.Evaluation.Bills;

/// <summary>
/// The first version of the parser for bill of quantities forms. It needs exact titles and headings, and recognises
/// only four labels for sum rows. It is kept so that earlier reports can be reproduced.
/// </summary>
internal sealed class StrictFormReader : FormReader
{
    private const int MaxTitleRow = 30;
    private const int MaxHeadingRows = 20;
    private const int MinCodeLength = 9; // the national part of an item's code; divisions have two to six digits

    private readonly FormWarningCollector _warnings;
    private readonly Dictionary<string, int> _columns;
    private int[] _dataColumns = [];
    private int _unitColumn;
    private int _lastColumn;

    public StrictFormReader(short number, string sheet, WorksheetRowReader rows, CellFormatKinds formats, BillErrorList faults)
        : this(rows, new Dictionary<string, int>(StringComparer.Ordinal), number, sheet, formats, faults)
    {
    }

    private StrictFormReader(
        WorksheetRowReader rows,
        Dictionary<string, int> columns,
        short number,
        string sheet,
        CellFormatKinds formats,
        BillErrorList faults)
        : base(rows, new FormValueReader(ReaderEdition.First, number, sheet, rows, formats, faults, columns))
    {
        _columns = columns;
        _warnings = new FormWarningCollector(rows, Values, faults, columns);
    }

    /// <summary>Advances to the title of a form or cover; false if the sheet has none.</summary>
    public override bool FindTitle()
    {
        while (Rows.Next() && Rows.Row <= MaxTitleRow)
        {
            for (var column = 1; column <= WorksheetRowReader.MaxColumns; column++)
            {
                if (Rows[column] is not { Content: CellValueKind.Text, Length: > 0 and < 60 })
                {
                    continue;
                }

                var title = CellText.Heading(Rows.Text(column).ToString());
                Layout = FormLayout.All.FirstOrDefault(form => CellText.Heading(form.Title) == title);
                Cover = FormLayout.CoverTitles.IndexOf(title) is var kind and >= 0 ? (BillKind)kind : null;
                if (Layout is not null || Cover is not null)
                {
                    return true;
                }
            }
        }

        return false;
    }

    /// <summary>Advances to the headings; false if a required one is missing.</summary>
    public override bool FindHeadings()
    {
        for (var read = 0; read < MaxHeadingRows && Rows.Next(); read++)
        {
            for (var column = 1; column <= WorksheetRowReader.MaxColumns; column++)
            {
                if (Rows[column] is { Content: CellValueKind.Text, Length: > 0 })
                {
                    MatchHeading(column, Rows.Text(column).ToString());
                }
            }

            if (Layout!.Columns.All(column => !column.IsKey || _columns.ContainsKey(column.Heading)))
            {
                _unitColumn = _columns.GetValueOrDefault("单位工程编码");
                _dataColumns =
                [
                    .. Layout.Columns.Where(IsDataColumn).Select(column => _columns.GetValueOrDefault(column.Heading))
                        .Where(column => column > 0),
                ];
                return true;
            }
        }

        return false;
    }

    /// <summary>Advances to the next data row or total (合计); false at the end.</summary>
    public override bool NextData()
    {
        while (Rows.Next())
        {
            if (FirstWord() is not { } first)
            {
                continue;
            }

            IsSum = first == FormLayout.Sum;
            if (IsSum || (!FormLayout.Subtotals.Contains(first) && IsData()))
            {
                _warnings.RecordRow(IsSum, _lastColumn);
                return true;
            }
        }

        _warnings.Report();
        return false;
    }

    protected override bool IsLine(string text, string heading) => CellText.Heading(text).TrimEnd(':') == CellText.Heading(heading);

    private void MatchHeading(int column, string text)
    {
        var heading = CellText.Heading(text);
        foreach (var wanted in Layout!.Columns)
        {
            if (CellText.Heading(wanted.Heading) == heading && _columns.TryAdd(wanted.Heading, column))
            {
                _lastColumn = Math.Max(_lastColumn, column);
                return;
            }
        }

        ReadPreambleLine(column, text);
    }

    /// <summary>
    /// Reads the row's first non-empty cell, skipping the unit code column. Returns its normalised text if it could be
    /// the label of a total or subtotal (合计, 小计). Returns an empty string for any other text, and null for a blank row.
    /// </summary>
    private string? FirstWord()
    {
        for (var column = 1; column <= _lastColumn; column++)
        {
            if (Rows[column] is { Content: not CellValueKind.Blank, Length: > 0 } && column != _unitColumn)
            {
                var text = Rows.Text(column);
                return text.Length <= 8 && text.Contains('计') ? CellText.Heading(text.ToString()) : "";
            }
        }

        return null;
    }

    private static bool IsDataColumn(FormColumn column) =>
        column.Kind != ColumnKind.Text || column.Heading is ItemFormLabels.Unit or "类别";

    // Whether the current row holds data rather than a section heading. A section heading has only a short code or a
    // name, and no unit or numeric value.
    private bool IsData()
    {
        foreach (var column in _dataColumns)
        {
            if (Rows[column].Length > 0 || Rows[column].IsFormula)
            {
                return true;
            }
        }

        var key = Values.Text(Layout!.Columns.First(column => column.IsKey).Heading).Text;
        return Layout.Kind == BillFormKind.Items ? key.Length >= MinCodeLength && key.All(char.IsDigit) : key.Length > 0;
    }
}

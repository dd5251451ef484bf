namespace Trading.Evaluation.Bills.Forms;

/// <summary>A cell's column number and its text, normalised by <see cref="CellText.Heading"/>.</summary>
internal readonly record struct TextCell(int Column, string Text);

/// <summary>
/// The current row of a worksheet. Its cells can be read by column number or by meaning, such as quantity or unit
/// price.
/// </summary>
internal sealed class FormRow(WorksheetRowReader rows, FormValueReader values, BillErrorList faults)
{
    private const int MaxLabel = 200;
    private const decimal MaxWan = 1_000_000_000;

    public FormValueReader Values => values;

    /// <summary>
    /// Whether the parser checks its interpretation of the columns and rows by testing that the workbook's figures add
    /// up. It does so from <c>ReaderEdition.Fourth</c> on.
    /// </summary>
    public bool IsTested => values.Edition.TestsReading;

    /// <summary>The headings of the table that the row belongs to.</summary>
    public FormHeadings? Headings { get; set; }

    /// <summary>Returns the filled cells, without those that merely continue a merged cell above.</summary>
    public List<TextCell> Cells()
    {
        var cells = new List<TextCell>();
        for (var column = 1; column <= WorksheetRowReader.MaxColumns; column++)
        {
            if (rows[column].Length > 0 && !IsInherited(column) && rows.Text(column).Trim() is { IsEmpty: false } text
                && CellText.Heading(text[..Math.Min(text.Length, MaxLabel)].ToString()) is { Length: > 0 } label)
            {
                cells.Add(new TextCell(column, label));
            }
        }

        return cells;
    }

    public bool IsFigure(int column) => rows[column].Content == CellValueKind.Number
        || (rows[column] is { Content: CellValueKind.Text, Length: > 0 and < 40 }
            && rows.Text(column) is var text && (text.ContainsAnyInRange('0', '9') || text.ContainsAnyInRange('０', '９'))
            && (text.IndexOfAnyInRange('\u4E00', '\u9FFF') is not (>= 0 and var word) || text[word] is '人' or '元')
            && CellText.TryAmount(text.ToString(), percent: true, out _));

    public bool IsFigure(BillColumnRole field) =>
        Headings!.IsSplit(field) ? Headings.Parts(field).Any(part => IsFigure(part.Column)) : IsFigure(Headings[field]);

    /// <summary>Returns the number in a cell, or zero if it has none. Never records a reading error.</summary>
    public decimal Figure(int column) => rows[column].Content switch
    {
        CellValueKind.Number when CellText.TryNumberCell(rows.Text(column), out var value) => value,
        CellValueKind.Text when IsFigure(column) && CellText.TryAmount(rows.Text(column).ToString(), percent: true, out var value) => value,
        _ => WithUnit(column)?.Value ?? 0,
    };

    /// <summary>
    /// Returns the row's numbers, including those inside a text such as "in figures: 1,200 yuan" (小写：1,200元).
    /// </summary>
    public IEnumerable<BillNumber> Figures(IEnumerable<TextCell> cells) =>
        from cell in cells
        from digits in RowLabelClassifier.Digits().Matches(cell.Text)
        select new BillNumber(
            CellText.TryNumberCell(digits.Value.Replace(",", "", StringComparison.Ordinal), out var value) ? value : 0, values.Place(cell.Column));

    /// <summary>The row's tax rate in percent, whether it is written as 13, 13% or 0.13.</summary>
    public BillNumber TaxRate() => Headings!.LabelOf(BillColumnRole.Rate).Has("税") && Figure(Headings[BillColumnRole.Rate]) is > 0 and < 100 and var rate
        ? new BillNumber(rate < 1 ? rate * 100 : rate, values.Place(Headings[BillColumnRole.Rate])) : default;

    public bool IsFilled(BillColumnRole field) => rows.Text(Headings![field]) is var text && !text.IsWhiteSpace() && !CellText.IsNone(text);

    /// <summary>Whether a cell is marked as intentionally empty with a dash or slash.</summary>
    public bool IsMarkedEmpty(BillColumnRole field) => CellText.IsNone(rows.Text(Headings![field]));

    public bool IsInherited(BillColumnRole field) => IsInherited(Headings![field]);

    public bool ContinuesBelow(BillColumnRole field) => rows.MergedAt(Headings![field])?.Bottom > rows.Row;

    public BillText Text(BillColumnRole field) => Headings![field] is > 0 and var column ? values.Text(column) : BillText.Unknown;

    /// <summary>Reads a cell that must be a number or blank; anything else is recorded as a fault.</summary>
    public BillNumber Number(BillColumnRole field)
    {
        if (Headings![field] is not (> 0 and var column))
        {
            return BillNumber.Unknown;
        }

        if (rows.MergedAt(column) is { } range && IsShared(range)
            && !(IsTested && field == BillColumnRole.Quantity && range.Left == range.Right))
        {
            if (IsTested && range.Top == rows.Row && field == BillColumnRole.Amount && IsFigure(range.Left) && !Headings.IsInWan(field))
            {
                return values.Number(range.Left, percent: false); // A merged amount counts once towards the total, in its top row.
            }

            // A number in a cell that is merged across several items or columns cannot be assigned to any of them.
            var at = values.Place(column);
            if (range.Top == rows.Row && range.Left == column)
            {
                faults.Add(BillFaultKind.MergedCells, $"{values.DescribeLocation(at)}:{at with { Row = range.Bottom, Column = (short)range.Right }}", at);
            }

            return BillNumber.Unknown with { At = at, Unreadable = rows.Text(column).ToString() };
        }

        var number = Headings.IsSplit(field)
            ? BillNumber.Sum(Headings.Parts(field).Select(part => values.Number(part.Column, percent: false)))
            : IsTested && field is BillColumnRole.Quantity or BillColumnRole.Price && WithUnit(column) is { } figure ? figure
            : values.Number(column, percent: field == BillColumnRole.Rate);
        return number.Value is not { } value || !Headings.IsInWan(field) ? number
            : Math.Abs(value) < MaxWan ? number with { Value = value * 10_000 }
            : values.ReportUnreadable(BillFaultKind.NotANumber, number.At, rows.Text(column));
    }

    /// <summary>
    /// Reads an optional number. Text such as "as actually incurred" (按实计算) is usual here and counts as a blank.
    /// </summary>
    public BillNumber OptionalNumber(BillColumnRole field) => IsFigure(field) ? Number(field)
        : Headings!.Has(field) ? new BillNumber(null, values.Place(Headings[field])) : default;

    /// <summary>
    /// Returns the first number in this row to the right of the given column, which holds a label. Returns a blank
    /// value if there is none.
    /// </summary>
    public BillNumber FigureAfter(int column) =>
        Enumerable.Range(column + 1, WorksheetRowReader.MaxColumns - column).FirstOrDefault(IsFigure) is > 0 and var found
            ? values.Number(found, percent: false) : default;

    /// <summary>
    /// Returns the value that belongs to a label: the text after its colon, or otherwise the next cell's text unless
    /// that cell is also a label.
    /// </summary>
    public BillText ValueOf(IReadOnlyList<TextCell> cells, int label)
    {
        var own = values.Text(cells[label].Column);
        if (own.Text.IndexOfAny([':', '：']) is >= 0 and var colon && own.Text[(colon + 1)..].Trim() is { Length: > 0 } rest)
        {
            return own with { Written = rest };
        }

        return label + 1 < cells.Count && cells[label + 1] is var next && !next.Text.Contains(':') && !RowLabelClassifier.Footnote().IsMatch(next.Text)
            ? values.Text(next.Column) : default;
    }

    /// <summary>Records an error for a cell whose text is not one of its column's allowed values.</summary>
    public void ReportUnknown(BillText word) => faults.Add(BillFaultKind.UnknownWord, values.DescribeLocation(word.At), word.At, word.Text);

    /// <summary>Reads a number that was typed with its unit, such as "2 sets" (2台) or "35 yuan/m" (35元/米).</summary>
    private BillNumber? WithUnit(int column) => rows[column] is { Content: CellValueKind.Text, Length: < 20 }
        && RowLabelClassifier.FigureWithUnit().Match(CellText.Heading(rows.Text(column).ToString())) is { Success: true } match
        && (match.Groups[2].Value != "%" || Headings?.Has(BillColumnRole.Code) == false)
        && CellText.Normalize(rows.Text(column).ToString()).Has(match.Groups[1].Value)
        && CellText.TryText(match.Groups[1].Value, percent: false, out var value)
            ? new BillNumber(match.Groups[2].Value == "%" ? value / 100 : value, values.Place(column)) : null;

    private bool IsShared(MergedCells range)
    {
        return (range.Bottom > range.Top && rows.MergedAt(Headings![BillColumnRole.Name])?.Bottom != range.Bottom)
            || (Covers(BillColumnRole.Price) && (Covers(BillColumnRole.Quantity) || Covers(BillColumnRole.Amount)) && IsFigure(range.Left));

        bool Covers(BillColumnRole field) => Headings![field] >= range.Left && Headings[field] <= range.Right;
    }

    private bool IsInherited(int column) => rows.MergedAt(column)?.Top < rows.Row;
}

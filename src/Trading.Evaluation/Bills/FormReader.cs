namespace Trading.Evaluation.Bills;

/// <summary>
/// Reads the bill of quantities tables (forms) on one worksheet: finds the title and headings, then iterates over the
/// data rows.
/// </summary>
internal abstract class FormReader(WorksheetRowReader rows, FormValueReader values)
{
    /// <summary>The values of the row just read.</summary>
    public FormValueReader Values { get; } = values;

    public FormLayout? Layout { get; protected set; }

    /// <summary>The kind of bill that a cover sheet's title names; null if the sheet is not a cover.</summary>
    public BillKind? Cover { get; protected set; }

    /// <summary>Whether the current row is a sum rather than data.</summary>
    public bool IsSum { get; protected set; }

    /// <summary>Whether the current row is the form's total (合计).</summary>
    public virtual bool IsTotal => IsSum;

    /// <summary>
    /// The label of the current total or subtotal row. If the label appeared earlier, this row's sum might cover just
    /// the rows in between.
    /// </summary>
    public virtual string SumLabel => "";

    /// <summary>The default kind for items whose row states none.</summary>
    public ItemKind Otherwise { get; protected set; } = ItemKind.Works;

    /// <summary>The project name (工程名称) from the lines below the title.</summary>
    public BillText Project { get; private set; }

    public BillText Section { get; private set; }

    protected WorksheetRowReader Rows { get; } = rows;

    public static FormReader Of(
        ReaderEdition edition, short number, string sheet, WorksheetRowReader rows, CellFormatKinds formats, BillErrorList faults) =>
        !edition.ToleratesVariations ? new StrictFormReader(number, sheet, rows, formats, faults) : new LenientFormReader(number, sheet, rows, formats, faults);

    /// <summary>Advances to the title of a form or cover; false if the sheet has none.</summary>
    public abstract bool FindTitle();

    /// <summary>Advances to the headings; false if a required one is missing.</summary>
    public abstract bool FindHeadings();

    /// <summary>Advances to the next data row or sum; false at the end of the form.</summary>
    public abstract bool NextData();

    /// <summary>Advances to the next row of the bill's cover page.</summary>
    public bool NextLine() => Rows.Next();

    /// <summary>
    /// Finds a label in the current row of the bill's cover sheet, and returns the column of the value to its right.
    /// Returns zero if the row lacks the label.
    /// </summary>
    public int ValueColumn(string heading)
    {
        for (var column = 1; column < WorksheetRowReader.MaxColumns; column++)
        {
            if (Rows[column].Content == CellValueKind.Text && IsLine(Rows.Text(column).ToString(), heading))
            {
                do
                {
                    column++;
                }
                while (column < WorksheetRowReader.MaxColumns && Rows[column].Length == 0);

                return column;
            }
        }

        return 0;
    }

    protected abstract bool IsLine(string text, string heading);

    /// <summary>
    /// Reads the project name or lot name, if present, from a cell between the form's title and its column headings.
    /// </summary>
    protected void ReadPreambleLine(int column, string text)
    {
        Project = ValueAfterLabel(text, "工程名称") is { } project ? new BillText(project, Values.Place(column)) : Project;
        Section = ValueAfterLabel(text, "标段") is { } section ? new BillText(section, Values.Place(column)) : Section;
    }

    private static string? ValueAfterLabel(string text, string name) =>
        text.StartsWith(name, StringComparison.Ordinal) && text.AsSpan(name.Length).TrimStart() is ['：' or ':', .. var value]
            ? value.Trim().ToString()
            : null;
}

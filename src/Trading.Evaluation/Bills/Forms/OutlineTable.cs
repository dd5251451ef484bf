namespace Trading.Evaluation.Bills.Forms;

/// <summary>A row of an <see cref="OutlineTable"/> with the rows that break it down.</summary>
/// <param name="Label">The row's name, normalised by <see cref="CellText.Heading"/>.</param>
internal sealed record OutlineRow(Charge Charge, string Label, int Depth)
{
    public List<OutlineRow> Parts { get; } = [];

    /// <summary>
    /// Whether the row is numbered as a top-level row, although its label "of which" (其中) marks it as part of another
    /// row.
    /// </summary>
    public bool HasTopNumber { get; init; }

    /// <summary>The stated amount or, if that is blank, the sum of the parts.</summary>
    public BillNumber Amount => Charge.Amount.IsBlank && PartsSum is { Value: not null } sum ? sum : Charge.Amount;

    public BillNumber PartsSum => OutlineTable.Sum(Parts);

    public IEnumerable<OutlineRow> Descendants => Parts.SelectMany(part => part.Descendants.Prepend(part));
}

/// <summary>
/// Reads a table of named amounts into a tree. The row numbering gives the hierarchy: row 1.1 is part of row 1, and a
/// following row (1) is part of row 1.1.
/// </summary>
internal sealed class OutlineTable(FormType type)
{
    private const int Deepest = 30;

    private readonly Stack<OutlineRow> _ancestors = [];

    public FormType Type => type;

    public void MakeSummary() => type = FormType.Summary;

    /// <summary>The top-level rows.</summary>
    public List<OutlineRow> Rows { get; } = [];

    public BillNumber Total { get; private set; }

    public static BillNumber Sum(IEnumerable<OutlineRow> rows) =>
        BillNumber.Sum(rows.Where(row => !RowLabelClassifier.IsMaterialEstimate(row.Label)).Select(row => row.Amount));

    public void Read(FormRow row, ReaderEdition edition)
    {
        var name = row.Text(BillColumnRole.Name);
        var label = name.IsBlank ? row.Cells().Find(cell => !row.IsFigure(cell.Column)).Text ?? "" : CellText.Heading(name.Text);
        var depth = name.IsBlank ? null : RowLabelClassifier.Depth(row.Text(BillColumnRole.Serial));
        if (IsSum(label, depth))
        {
            var isMemo = row.IsTested && Total.Value is not null && RowLabelClassifier.Memo().IsMatch(RowLabelClassifier.StripRemarks(label));

            // A total's formula may name a partial sum, as in 合计=税前造价+税金.
            var isPartial =
                RowLabelClassifier.PartialSum().IsMatch(edition.ProvesReadingFirst ? label.Split('=')[0] : label);
            Total = isMemo || isPartial || !row.IsFigure(BillColumnRole.Amount)
                ? Total : row.Number(BillColumnRole.Amount);
            return;
        }

        // In highway summaries and daywork forms, the last rows have their name in a merged cell that starts in the
        // first column.
        var isMerged = type == FormType.Overview || (row.IsTested && type == FormType.Dayworks && RowLabelClassifier.Surcharge().IsMatch(label));
        name = name.IsBlank && isMerged && row.IsFilled(BillColumnRole.Serial) ? name with { Written = label } : name;
        if (name.IsBlank || row.IsInherited(BillColumnRole.Name))
        {
            return;
        }

        var isPart = label.Has("其中") || row.Text(BillColumnRole.Serial).Text.Has("其中");
        var (level, parent) = Place(isPart, depth);
        var kind = KindOf(row.IsFilled(BillColumnRole.Category) ? row.Text(BillColumnRole.Category).Text : label, parent);
        if (type == FormType.Others && kind == ChargeKind.Other && row.IsFilled(BillColumnRole.Category))
        {
            row.ReportUnknown(row.Text(BillColumnRole.Category));
        }

        Attach(new OutlineRow(ChargeOf(row, kind, name), label, level) { HasTopNumber = isPart && depth <= 3 }, parent);
    }

    /// <summary>
    /// Adds a row from a bill of quantities in XML format. The kind of charge is derived from this table's form type
    /// and the charge's name.
    /// </summary>
    public void Add(BillText serial, Charge charge)
    {
        var (label, depth) = (CellText.Heading(charge.Name.Text), RowLabelClassifier.Depth(serial));
        if (IsSum(label, depth))
        {
            Total = RowLabelClassifier.PartialSum().IsMatch(label) ? Total : charge.Amount;
            return;
        }

        // XML bills write zero for an amount that the tenderee leaves open, so treat zero as blank.
        var (level, parent) = Place(label.Has("其中"), depth);
        var amount = charge.Amount.Value == 0 ? charge.Amount with { Value = null } : charge.Amount;
        Attach(new OutlineRow(charge with { Kind = KindOf(label, parent), Amount = amount }, label, level), parent);
    }

    private (int Level, OutlineRow? Parent) Place(bool isPart, int? depth)
    {
        var level = isPart && !(depth > 3) ? Deepest : depth ?? (Rows.Count == 0 ? 0 : Rows[^1].Depth);
        while (_ancestors.TryPeek(out var last) && last.Depth >= level)
        {
            _ancestors.Pop();
        }

        return (level, _ancestors.TryPeek(out var parent) ? parent : null);
    }

    private void Attach(OutlineRow added, OutlineRow? parent)
    {
        var isProtected = added.Charge.IsNonCompetitive || type == FormType.NonCompetitive;
        added = added with { Charge = added.Charge with { IsNonCompetitive = isProtected, PartOf = parent?.Label } };
        (parent?.Parts ?? Rows).Add(added);
        _ancestors.Push(added);
    }

    private bool IsSum(string label, int? depth) => RowLabelClassifier.Sum().IsMatch(label) && type switch
    {
        FormType.Summary => SummaryForm.PartOf(label) is null && !(depth > 3),
        FormType.Overview => RowLabelClassifier.ChargeOf(label) is not (ChargeKind.Daywork or ChargeKind.ProvisionalSum),
        _ => depth is null || RowLabelClassifier.ChargeOf(label) is null,
    };

    private ChargeKind KindOf(string label, OutlineRow? parent) => type switch
    {
        FormType.Measures or FormType.NonCompetitive => ChargeKind.LumpMeasure,
        FormType.ProvisionalSums => ChargeKind.ProvisionalSum,
        FormType.ProvisionalWorks => ChargeKind.ProvisionalWorks,
        FormType.Dayworks => ChargeKind.Daywork,
        FormType.Services => ChargeKind.MainContractorService,
        FormType.Tax => ChargeKind.Tax,
        FormType.Fees => parent?.Charge.Kind ?? (RowLabelClassifier.ChargeOf(label) == ChargeKind.Tax ? ChargeKind.Tax : ChargeKind.StatutoryFee),
        _ => RowLabelClassifier.ChargeOf(label) ?? parent?.Charge.Kind ?? ChargeKind.Other,
    };

    private static Charge ChargeOf(FormRow row, ChargeKind kind, BillText name) => new(
        kind, row.Text(BillColumnRole.Code), name, row.Text(BillColumnRole.Unit),
        row.OptionalNumber(BillColumnRole.Quantity), row.OptionalNumber(BillColumnRole.Price),
        row.Text(BillColumnRole.Basis),
        row.OptionalNumber(
            row.IsFigure(BillColumnRole.Basis) && !row.IsFigure(BillColumnRole.Base)
                ? BillColumnRole.Basis
                : BillColumnRole.Base),
        row.Headings!.Has(BillColumnRole.Rate) ? row.OptionalNumber(BillColumnRole.Rate) : BillNumber.Unknown, row.Number(BillColumnRole.Amount));
}

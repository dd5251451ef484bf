namespace Trading.Evaluation.Bills.Forms;

/// <summary>
/// Collects the forms that have the same project name (工程名称), and assembles them into the bill for one part of the
/// project (a "unit works").
/// </summary>
internal sealed class UnitWorksForms(BillText name)
{
    public BillText Name => name;

    public ItemTable Table { get; } = new();

    public List<OutlineTable> Outlines { get; } = [];

    public List<Resource> Resources { get; } = [];

    public List<PriceAnalysis> Analyses { get; } = [];

    /// <summary>
    /// Adds the forms of another group to this one. The other group was collected under a different project name and
    /// has no bill items of its own.
    /// </summary>
    public void Merge(UnitWorksForms other)
    {
        var hasSummary = Of(FormType.Summary).Any();
        Outlines.AddRange(other.Outlines.Where(table => !hasSummary || table.Type != FormType.Summary));
        Resources.AddRange(other.Resources);
        Analyses.AddRange(other.Analyses);
    }

    /// <summary>
    /// If no table has the title of a cost summary, treats the table whose first row is "work items" (分部分项) as the
    /// summary.
    /// </summary>
    public void FindSummary()
    {
        if (Table.Items.Count > 0 && !Of(FormType.Summary).Any())
        {
            Of(FormType.Overview, FormType.Rates)
                .FirstOrDefault(table => table.Rows is [var first, ..] && SummaryForm.PartOf(first.Label) == SummaryForm.Part.Items)?.MakeSummary();
        }
    }

    public IEnumerable<OutlineTable> Of(params FormType[] types) => Outlines.Where(table => types.Contains(table.Type));

    /// <summary>
    /// Builds one part of the project (unit works, 单位工程) as <see cref="Build"/> does, then adds two kinds of charge.
    /// These are the tax in the item table's tax columns, and the fees that appear only in a summary or rate table.
    /// </summary>
    /// <param name="total">The total if no summary states one.</param>
    public UnitWorks BuildReconciled(List<BillSubtotal> subtotals, BillNumber total = default)
    {
        Table.Finish();
        Outlines.ForEach(OutlineLevelCorrector.Correct);
        var unit = Build(subtotals);
        var kinds = unit.AllCharges.Select(charge => charge.Kind).ToHashSet();
        if (Table.Taxes.Count > 0 && !kinds.Contains(ChargeKind.Tax))
        {
            var tax = BillNumber.Sum(Table.Taxes.Select(row => row.Amount));
            var charge = new Charge(ChargeKind.Tax, default, new BillText("税额", tax.At), Amount: tax);
            unit = unit with { Charges = unit.Charges.Add(charge), Details = unit.Details.AddRange(Table.Taxes) };
        }

        var summaries = Of(FormType.Summary, FormType.Rates).ToArray();
        var names = unit.AllCharges.Select(charge => charge.Name.Text).ToHashSet(StringComparer.Ordinal);
        var printed = summaries.SelectMany(table => table.Rows).SelectMany(row => row.Descendants.Prepend(row)).Select(row => row.Charge)
            .Where(charge => charge.Kind == ChargeKind.Other ? !names.Contains(charge.Name.Text) : !kinds.Contains(charge.Kind));
        var stated = unit.Stated.Total.IsBlank ? unit.Stated with { Total = total } : unit.Stated;
        var repeatsPart = Of(FormType.Summary).Any(table => table.Rows.GroupBy(row => SummaryForm.PartOf(row.Label))
            .Any(part => part.Key is not null && part.Count() > 1));
        var repeatedCodes = unit.Analyses.IsEmpty ? []
            : unit.Items.CountBy(item => item.Code.Text).Where(code => code.Value > 1).Select(code => code.Key).ToHashSet();
        var fees = SummaryFees.Of(stated.Total.Value, [unit], summaries);
        return unit with
        {
            Stated = stated with { HasFurtherParts = stated.HasFurtherParts || repeatsPart || (summaries.Length == 0 && !total.IsBlank) },
            Costs = [.. Table.Costs.Select(cost => new CostColumn(cost.Key.Kind, cost.Key.Heading, cost.Value))],
            SummaryRows = [.. printed],
            PrintedSummary =
            [
                .. Of(FormType.Summary).SelectMany(table => table.Rows).SelectMany(row => row.Descendants.Prepend(row))
                    .Select(row => row.Charge),
            ],
            Carried = fees.Amount,
            IsTotalUnclear = fees.ReplacesForms,
            Analyses = unit.Analyses.RemoveAll(analysis => repeatedCodes.Contains(analysis.Code.Text)),
        };
    }

    /// <param name="subtotals">
    /// Receives each subtotal printed in the forms, together with the actual sum of the rows that it covers.
    /// </param>
    public UnitWorks Build(List<BillSubtotal> subtotals)
    {
        var (charges, details) = (new List<Charge>(Table.Charges), new List<Charge>());
        subtotals.AddRange(Table.Subtotals.Select(sum => sum with { Unit = name }));
        foreach (var table in Of(FormType.Measures, FormType.NonCompetitive, FormType.Others, FormType.Fees, FormType.Tax))
        {
            Expect(table.Total, OutlineTable.Sum(table.Rows));
            foreach (var row in table.Rows)
            {
                (RowLabelClassifier.IsMaterialEstimate(row.Label) ? details : charges).Add(row.Charge with { Amount = row.Amount });
                details.AddRange(row.Descendants.Select(part => part.Charge));
                if (!row.Parts.Exists(part => part.Label.Has("其中")))
                {
                    Expect(row.Charge.Amount, row.PartsSum);
                }
            }
        }

        foreach (var form in Of(FormType.ProvisionalSums, FormType.ProvisionalWorks, FormType.Dayworks, FormType.Services)
            .SelectMany(table => table.Rows).GroupBy(row => row.Charge.Kind))
        {
            // Costs such as provisional sums and dayworks each have their own form. The summary of other items (form
            // 12) normally repeats each form's total in one row. If that row is missing, add it from the form's total.
            var sum = OutlineTable.Sum(form);
            var carried = (charges.Exists(one => one.Kind == form.Key) ? charges : details).FindAll(one => one.Kind == form.Key);
            if (carried.Count == 0)
            {
                charges.Add(new Charge(form.Key, default, new BillText(BillColumnLabels.Of(BillColumnLabels.Others, form.Key), sum.At), Amount: sum));
            }

            Expect(BillNumber.Sum(carried.Select(one => one.Amount)), sum);
            details.AddRange(form.SelectMany(row => row.Descendants.Prepend(row)).Select(row => row.Charge));
        }

        // Keep a unit price breakdown only if its code matches an item of the bill. The breakdown forms also list lines
        // of the standard cost norms (定额) and measures priced as a lump sum.
        var codes = Analyses.Count == 0 ? [] : Table.Items.Select(item => item.Code.Text).ToHashSet(StringComparer.Ordinal);
        var summaries = Of(FormType.Summary).ToArray();
        return new UnitWorks(
            name, name, SummaryForm.Read(summaries), [.. Table.Items], [.. charges], [.. Resources],
            [.. Analyses.Where(analysis => codes.Contains(analysis.Code.Text))])
        {
            Details = [.. details],
            IsCombined = summaries.Length > 1 || Of(FormType.Fees).Count() > 1,
        };

        void Expect(BillNumber stated, BillNumber rows)
        {
            if (stated.Value is not null && rows is { Value: { } value, IsUncertain: false })
            {
                subtotals.Add(new BillSubtotal(BillFormKind.Others, name, stated, [value]));
            }
        }
    }
}

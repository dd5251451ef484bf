using System.Collections.Immutable;
using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Clearing;

/// <summary>
/// Checks that a bill's rows add up to its subtotals and total (bid checking rule C2). Also checks the amount on which
/// tax is calculated (rule C9).
/// </summary>
internal sealed class SumArithmeticChecker(ProjectBill bid, BidCheckFindingCollector collector)
{
    private readonly decimal _tolerance = collector.SumTolerance;
    private readonly ILookup<CellPlace, BillSubtotal> _subtotals = bid.Subtotals.ToLookup(part => part.Amount.At);

    public void Check()
    {
        collector.SkipIf(bid.Summary is null && bid.Units.Any(unit => unit.Stated.Total.Value is null), "no_summary");
        collector.SkipIf(bid.IsPartial || bid.RowsSum().IsUncertain, "partial");
        collector.SkipIf(
            bid.IsExported && bid.Units.SelectMany(unit => unit.Charges).Any(HasDeductions), "tax_deductions");
        collector.SkipIf(bid.HasCarried, "carried");
        foreach (var unit in bid.Units)
        {
            CheckUnit(unit);
        }

        foreach (var sum in bid.Sums.Where(sum => sum.Form is not (BillFormKind.Units or BillFormKind.Resources) && !IsValidSubtotal(sum.Amount)))
        {
            var units = bid.Units.Where(unit => sum.Unit.IsBlank || unit.Code.Text == sum.Unit.Text);
            var rows = bid.IsExported ? _subtotals[sum.Amount.At].First().Over[0] : Sum(units.Select(unit => Rows(unit, sum.Form)));
            ReportIfDifferent("C2", "form", sum.Amount, rows, sum.Unit.Text);
        }

        var totals = bid.Sums.Select(sum => sum.Amount.At).ToHashSet();
        foreach (var part in bid.Subtotals.Where(part =>
            part.Form != BillFormKind.Resources && !totals.Contains(part.Amount.At) && !IsValidSubtotal(part.Amount)))
        {
            collector.Add("C2", "part", part.Amount.At, unit: part.Unit.Text, found: part.Amount.ToString());
        }

        if (bid.IsExported)
        {
            CheckExportedTotal();
            return;
        }

        // A bill is divided into separately priced sub-projects (unit works). Compare the bill's total with the sum of
        // their totals, but only if a summary states those totals.
        if (bid.Units.Any(unit => unit.Stated.Total.Value is not null))
        {
            var total = Sum(bid.Units.Select(unit => unit.Stated.Total));
            ReportIfDifferent("C2", "total", bid.Cover.Total, total);
            foreach (var sum in bid.Sums.Where(sum => sum.Form == BillFormKind.Units && !IsValidSubtotal(sum.Amount)))
            {
                ReportIfDifferent("C2", "total", sum.Amount, total);
            }
        }
    }

    /// <summary>Adds up the rows of a unit works before tax.</summary>
    public static UnitSums Of(UnitWorks unit) => new(
        Items(unit, ItemKind.Works), Sum(Items(unit, ItemKind.Measure), Charges(unit, ChargeKind.LumpMeasure)), Rows(unit, BillFormKind.Others),
        Charges(unit, ChargeKind.StatutoryFee));

    /// <summary>
    /// Whether a tax's calculation base subtracts something, such as equipment supplied by the owner. The bill's forms
    /// do not state the subtracted amounts.
    /// </summary>
    public static bool HasDeductions(Charge charge) =>
        charge.Kind == ChargeKind.Tax && BillEquality.Key(charge.Basis).AsSpan().ContainsAny("-扣减");

    private void CheckExportedTotal()
    {
        var project = bid.AsOneUnit();
        CheckUnit(project);
        foreach (var unit in bid.IsPartial ? [] : bid.Units.Where(unit => !HasSummaryFees(unit)))
        {
            CheckExportedTaxBase(unit, unit.Items.IsEmpty && bid.Summary is not null ? project : unit);
        }

        if (bid.IsPartial && collector.Reader.ProvesReadingFirst)
        {
            return; // TotalReading has reported any gap between the rows and the total.
        }

        var total = bid.Summary is { Total.Value: not null } summary ? summary.Total
            : Sum(bid.Units.Select(unit => unit.Stated.Total.Value is null ? unit.RowsSum() : unit.Stated.Total));
        var stated = bid.Sums.Where(sum => sum.Form == BillFormKind.Units).Select(sum => sum.Amount).Append(bid.Cover.Total);
        foreach (var amount in stated.DistinctBy(amount => amount.At).Where(amount => bid.IsPartial || !_subtotals.Contains(amount.At)))
        {
            ReportIfDifferent("C2", bid.IsPartial ? "unexplained" : "total", amount, total);
        }

        // If the bill was only partly read and its summaries match its total, also compare that total with the rows,
        // because a summary may include amounts that no row accounts for.
        if (bid.IsPartial && bid.Cover.Total.Value is { } cover && Math.Abs(cover - total.Value!.Value) <= _tolerance)
        {
            ReportIfDifferent("C2", "unexplained", bid.Cover.Total, Sum(bid.RowsSum()));
        }
    }

    /// <param name="taxed">
    /// The rows that are taxed. These are the rows of <c>unit</c>, or those of the whole project if the bill states the
    /// tax only once.
    /// </param>
    private void CheckExportedTaxBase(UnitWorks unit, UnitWorks taxed)
    {
        if (unit.Charges.Where(charge => charge.Kind == ChargeKind.Tax).ToArray() is not [{ Rate.Value: < 100 } tax] || HasDeductions(tax))
        {
            collector.SkipIf(
                unit.Charges.Any(charge => charge.Kind == ChargeKind.Tax && !HasDeductions(charge)), "tax_base");
            return;
        }

        // Under GB/T 50500-2024, the provisional price for specialist works (专业工程暂估价) already includes tax.
        var rows = Of(taxed);
        var net = Sum(rows.Items, rows.Measures, rows.Others, rows.Fees);
        var reduced = net.Value - Charges(taxed, ChargeKind.ProvisionalWorks).Value;
        if (bid.Cover.Standard != BillStandard.Gb2024 || Math.Abs((tax.Base.Value - reduced) ?? 0) > _tolerance)
        {
            ReportIfDifferent("C9", "base", tax.Base, net, unit.Code.Text);
        }
    }

    private void CheckUnit(UnitWorks unit)
    {
        var (stated, rows, code) = (unit.Stated, Of(unit), unit.Code.Text);

        // Skip the fee subtotals if the item sum and the total are both correct, because each province groups the fees
        // differently.
        if (collector.TestsReading && stated.HasFurtherParts && Agrees(stated.Items, rows.Items.Value)
            && Agrees(stated.Total, unit.RowsSum().Value + unit.Carried))
        {
            return;
        }

        // In an exported bill, check work items and measures (措施项目) separately only if their combined sum is wrong.
        // Exported forms do not always mark the boundary between the two.
        if (!bid.IsExported || Math.Abs(Sum(stated.Items, stated.Measures).Value!.Value - Sum(rows.Items, rows.Measures).Value!.Value) > _tolerance)
        {
            CheckPart(stated.Items, rows.Items);
            CheckPart(stated.Measures, rows.Measures);
        }

        CheckPart(stated.Others, rows.Others);
        CheckPart(stated.Fees, rows.Fees);
        CheckPart(stated.Tax, Charges(unit, ChargeKind.Tax));
        ReportIfDifferent(
            "C2", "unit_total", stated.HasFurtherParts ? default : stated.Total,
            Sum(stated.Items, stated.Measures, stated.Others, stated.Fees, stated.Tax), code);
        foreach (var tax in unit.Charges.Where(charge => charge.Kind == ChargeKind.Tax && !bid.IsPartial && !bid.IsExported))
        {
            ReportIfDifferent("C9", "base", tax.Base, Sum(rows.Items, rows.Measures, rows.Others, rows.Fees), code);
        }

        // If only part of the bill was read, the rows may add up to less than the summary because a sheet was skipped.
        // Rows that add up to more than the summary are still an error.
        void CheckPart(BillNumber summary, BillNumber sum)
        {
            if (!(bid.IsPartial || HasSummaryFees(unit)) || summary.Value < sum.Value)
            {
                ReportIfDifferent("C2", "unit", summary, sum, code);
            }
        }
    }

    private bool HasSummaryFees(UnitWorks unit) => collector.Reader.ProvesReadingFirst && unit.Carried != 0;

    private bool Agrees(BillNumber stated, decimal? sum) => stated.Value - sum is { } difference && Math.Abs(difference) <= _tolerance;

    private static BillNumber Rows(UnitWorks unit, BillFormKind form) => form switch
    {
        BillFormKind.Items => Sum(unit.Items.Select(item => item.Amount)),
        BillFormKind.Measures => Charges(unit, ChargeKind.LumpMeasure),
        BillFormKind.Others => Charges(
            unit, ChargeKind.ProvisionalSum, ChargeKind.ProvisionalWorks, ChargeKind.Daywork, ChargeKind.MainContractorService, ChargeKind.Other),
        BillFormKind.FeesAndTax => Charges(unit, ChargeKind.StatutoryFee, ChargeKind.Tax),
        BillFormKind.Analyses => Sum(unit.Analyses.Select(analysis => analysis.UnitPrice)),
        BillFormKind.Uses => Sum(unit.Analyses.SelectMany(analysis => analysis.Uses.Select(use => use.Amount))),
        _ => new BillNumber(0),
    };

    private static BillNumber Items(UnitWorks unit, ItemKind kind) => Sum(unit.Items.Where(item => item.Kind == kind).Select(item => item.Amount));

    private static BillNumber Charges(UnitWorks unit, params ImmutableArray<ChargeKind> kinds) =>
        Sum(unit.Charges.Where(charge => kinds.Contains(charge.Kind)).Select(charge => charge.Amount));

    private static BillNumber Sum(params ImmutableArray<BillNumber> numbers) => Sum(numbers.AsEnumerable());

    /// <summary>Adds numbers, counting blanks as zero. The sum is unknown if any of them is.</summary>
    private static BillNumber Sum(IEnumerable<BillNumber> numbers)
    {
        var (sum, isUncertain) = (0m, false);
        foreach (var number in numbers)
        {
            (sum, isUncertain) = (sum + (number.Value ?? 0), isUncertain || number.IsUncertain);
        }

        return new BillNumber(sum) { IsUncertain = isUncertain };
    }

    /// <summary>
    /// Whether a subtotal equals the sum of one of the groups of rows that it could refer to. A subtotal that cannot be
    /// checked counts as valid.
    /// </summary>
    private bool IsValidSubtotal(BillNumber sum) =>
        _subtotals[sum.At].Any(part => part.Over.IsEmpty || part.Over.Any(value => Math.Abs(sum.Value!.Value - value) <= _tolerance));

    private void ReportIfDifferent(string rule, string @case, BillNumber stated, BillNumber sum, string? unit = null)
    {
        collector.Compared(rule, stated.Value is null || sum.IsUncertain ? 0 : 1);
        if (stated.Value is { } value && !sum.IsUncertain && Math.Abs(value - sum.Value!.Value) > _tolerance)
        {
            collector.Add(rule, @case, stated.At, unit: unit, expected: sum.ToString(), found: stated.ToString(),
                correction: sum.ToString());
        }
    }
}

using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Clearing.Replay;

/// <summary>
/// Reproduces reports of pack revision 11, which replaced doubtful findings by one reading problem (R1). It must not
/// change. Later revisions use <see cref="BillReadingProof"/>.
/// </summary>
internal sealed class ReadingReliabilityCheck(ProjectBill tender, ProjectBill bid, Money? openingPrice, BidCheckFindingCollector collector)
{
    private const int ManyFailures = 5;

    private readonly RowArithmeticChecker _rows = collector.Rows;
    private readonly decimal? _price = openingPrice?.Fen / 100m;

    public void Apply()
    {
        TestItems();
        var hasColumns = TestColumns();
        TestFactors();
        TestBlanks();
        var isConfirmed = hasColumns && TestTotal();
        TestCharges();
        TestAnalyses();
        if (!isConfirmed)
        {
            UnprovenFindingFilter.Downgrade(bid, _price, collector);
        }
    }

    /// <summary>
    /// Whether failures are too frequent to be isolated mistakes: at least two and over half of the rows, or at least
    /// five and over a quarter.
    /// </summary>
    private static bool IsSystematic(int failed, int all) => (failed >= 2 && failed * 2 > all) || (failed >= ManyFailures && failed * 4 > all);

    private void TestItems()
    {
        var sizes = tender.Units.ToDictionary(unit => unit.Code.Text, unit => unit.Items.Length, StringComparer.Ordinal);
        var frequent = collector.Findings.Where(one => one.Rule is "F3" or "F5" or "F6").CountBy(one => (one.Unit, one.Case))
            .Where(one => one.Value >= ManyFailures && one.Value * 2 > sizes[one.Key.Unit ?? ""]).Select(one => one.Key).ToHashSet();
        var isBidUnread = HasUnreadTable(bid) && !bid.AddsUp();
        var isTenderUnread = HasUnreadTable(tender);
        collector.ReplaceWithReadingProblem("items", one => (one.Rule is "F3" or "F5" or "F6" && frequent.Contains((one.Unit, one.Case)))
            || (one is { Rule: "F2", Case: "missing" } && isBidUnread) || (one is { Rule: "F2", Case: "extra" } && isTenderUnread)
            || (one is { Rule: "F8" or "F10" or "F11", Case: "missing" } && bid.IsXml && !tender.IsXml));

        static bool HasUnreadTable(ProjectBill bill) =>
            bill.Faults.Any(fault => fault.Kind is BillFaultKind.FiguresLeftOut or BillFaultKind.NoHeadings);
    }

    private bool TestColumns()
    {
        var sheets = bid.Units.SelectMany(unit => unit.Items).Where(item => item.Quantity.Value is not (null or 0) && item.Amount.Value is not (null or 0))
            .GroupBy(item => item.Amount.At.Sheet)
            .Select(sheet => (sheet.Key, All: sheet.Count(), Failed: sheet.Where(_rows.Fails).ToArray()))
            .Where(sheet => IsSystematic(sheet.Failed.Length, sheet.All)).ToArray();
        if (sheets.Length == 0)
        {
            return true;
        }

        collector.Remove((at, one) => DependsOnTotal(one) || one.Rule == "C6"
            || (one is { Rule: "C1" or "C5" } or { Rule: "R1", Case: "row" } && Array.Exists(sheets, sheet => sheet.Key == at.Sheet)));
        collector.Add("R1", "reading", sheets[0].Failed[0].Amount.At, subject: bid.Columns?.UnitPrice,
            found: FormattableString.Invariant($"{sheets.Sum(sheet => sheet.Failed.Length)}/{sheets.Sum(sheet => sheet.All)}"));
        return false;
    }

    /// <summary>
    /// If several rows' amounts are off by the same ratio, reports a reading problem instead of arithmetic errors. Such
    /// rows use a multiplier that is not printed, such as an allowance for waste.
    /// </summary>
    private void TestFactors()
    {
        var cells = (from item in bid.Units.SelectMany(unit => unit.Items)
                     let fault = _rows.Of(item)
                     where fault is { SlippedPrice: null, Amount: not 0 }
                     group item by decimal.Round(item.Amount.Value!.Value / fault.Amount, 4) into same
                     where same.Count() > 1
                     from item in same
                     select bid.Where(item.Amount.At)).ToHashSet<string?>();
        collector.ReplaceWithReadingProblem("row", one => one.Rule == "C1" && cells.Contains(one.Cell));
    }

    /// <summary>
    /// Replaces doubtful findings about blank or negative prices with a "could not be read" finding, in lists without
    /// item codes. A list with many blank prices may not be meant to be priced, and negative rows may be rebates.
    /// </summary>
    private void TestBlanks()
    {
        var items = bid.Units.SelectMany(unit => unit.Items).Where(item => item.Key is not null && item.Quantity.Value > 0).ToArray();
        var cells = items.GroupBy(item => item.Name.At.Sheet).Where(sheet => IsSystematic(sheet.Count(IsBlank), sheet.Count()))
            .SelectMany(sheet => sheet.Where(IsBlank)).Concat(items.Where(item => item is { Code.IsBlank: true, Amount.Value: < 0 }))
            .SelectMany(item => new[] { item.UnitPrice.At, item.Amount.At }).Select(bid.Where).ToHashSet<string?>();
        collector.ReplaceWithReadingProblem("row", one => one.Rule == "C5" && cells.Contains(one.Cell));

        static bool IsBlank(BillItem item) => item.UnitPrice.Value is null or 0 && item.Amount.Value is null or 0;
    }

    /// <summary>Checks the rows against the bill's total.</summary>
    /// <returns>True if the rows add up to the total, or if there is no total to compare with.</returns>
    private bool TestTotal()
    {
        var (total, rows, corrected) = (bid.Cover.Total.Value, bid.ExplainedSum(), _rows.Corrected(bid).ExplainedSum());

        // If the bill has no cover sheet, its total was inferred. Detect when the wrong figure may have been picked,
        // such as a sum before tax or before a discount.
        var isOtherTotal = bid.OtherFigures is { } figures && total is not null && _price is not null && !Agree(total, _price)
            && (bid.IsPartial || figures.Any(figure => Agree(figure, _price)) || Agree(total, _price / 10_000)
                || bid.FigureRows.Any(row => row.At.Sheet == bid.Cover.Total.At.Sheet && row.At.Row >= bid.Cover.Total.At.Row
                    && row.Figures.Any(figure => figure.At != bid.Cover.Total.At
                        && Agree(Math.Abs(figure.Value!.Value), Math.Abs(total.Value - _price.Value)))));
        if (isOtherTotal || ((total ?? _price) is not null && !Explains(total) && (!Explains(_price) || (total is not null && bid.IsPartial))))
        {
            // If most unit prices appear blank although the bid has a total, drop the blank-price findings (C5),
            // because the prices are probably in another column.
            var isPriced = bid.Units.SelectMany(unit => unit.Items).Where(item => item.Quantity.Value is not (null or 0))
                .Sum(item => item.UnitPrice.Value > 0 ? 1 : -1) >= 0;
            collector.Remove((_, one) => DependsOnTotal(one) || (one.Rule == "C5" && !isPriced));
            collector.Add("R1", "total", bid.Cover.Total.At, subject: isOtherTotal ? $"清单总价 {Yuan(total!.Value)} ≠ 开标报价" : null,
                expected: Yuan((isOtherTotal ? _price : total ?? _price)!.Value), found: Yuan(rows));
            return false;
        }

        collector.Remove((_, one) => one is { Rule: "C2", Case: "unexplained" } or { Rule: "F14", Case: "rows" });
        var unclear = bid.Units.FirstOrDefault(unit => unit.IsTotalUnclear);
        if (bid.IsTotalUnclear || unclear is not null)
        {
            var stated = unclear?.Stated.Total ?? bid.Cover.Total;
            collector.Remove((_, one) => one is { Rule: "C2", Severity: Severity.Red });
            collector.Add("R1", "sum", stated.At, unit: unclear?.Code.Text,
                expected: Yuan((unclear?.RowsSum() ?? bid.RowsSum()).Value ?? 0), found: Yuan(stated.Value ?? rows));
            return false;
        }

        if (total is null || Explains(total))
        {
            // The rows add up to the bid price, so a summary table that disagrees may just have been parsed wrongly.
            // Hold the mismatch against the bidder only if the summary also contradicts itself.
            var contradictory = collector.Findings.Where(one => one is { Rule: "C2", Case: "unit" or "unit_total", Expected: not "0" })
                .GroupBy(one => one.Unit).Where(unit => !bid.HasCarried && unit.Count() == 2 && unit.DistinctBy(one => one.Case).Count() == 2)
                .SelectMany(unit => unit).ToHashSet();
            collector.ReplaceWithReadingProblem("sum", one => one is { Rule: "C2", Severity: Severity.Red } && !contradictory.Contains(one)
                && (one.Case != "form" || total is null || bid.Carried != 0 || (CellText.TryNumberCell(one.Found, out var stated) && Explains(stated))));
        }

        return true;

        bool Explains(decimal? stated) => Agree(rows, stated) || Agree(corrected, stated);
    }

    private void TestCharges()
    {
        var rated = bid.Units.SelectMany(unit => unit.AllCharges).Where(charge => charge is { Base.Value: > 0, Rate.Value: > 0 }).ToArray();
        var failed = Array.FindAll(rated, charge => _rows.Of(charge).Any());

        // If a fee does not equal its base times its rate, the bill may have been misread. Assume so if the mismatch
        // recurs in several unit works or the fee's basis is a formula. The fee then probably includes a multiplier
        // that is not printed.
        var doubtful = failed.GroupBy(charge => charge.Name.Text)
            .Where(same => IsSystematic(failed.Length, rated.Length) || same.Count() > 1 || same.First().Basis.Text.AsSpan().ContainsAny("*×%"))
            .Select(same => same.Key).ToHashSet<string?>();

        // For a fee that bidders price freely, an amount that differs from base times rate may be no error. Pricing
        // programs print the base and rate even for optional items that are not charged, and print zero for an amount
        // left open. Report the mismatch only if another row of the same sheet does equal base times rate.
        var proven = rated.Where(charge => !_rows.Of(charge).Any()).Select(charge => charge.Amount.At.Sheet).ToHashSet();
        var uncharged = rated.Where(charge => charge.Kind is ChargeKind.LumpMeasure or ChargeKind.Other or ChargeKind.MainContractorService)
            .Where(charge => !proven.Contains(charge.Amount.At.Sheet) || charge is { Kind: not ChargeKind.MainContractorService, Amount.Value: null or 0 })
            .Concat(bid.Units.SelectMany(unit => unit.Details).Where(charge => charge.Amount.Value < 0))
            .Where(charge => !charge.IsNonCompetitive && !FeeConformityChecker.IsProtected($"{charge.PartOf} {charge.Name}", collector))
            .Select(charge => bid.Where(charge.Amount.At)).ToHashSet<string?>();
        var wrongBases = failed.Select(charge => bid.Where(charge.Base.At)).ToHashSet<string?>();
        collector.ReplaceWithReadingProblem(
            "fee",
            one =>
                (one is { Rule: "C4", Case: "rate" } or { Rule: "C9", Case: "amount" }
                    && doubtful.Contains(one.Subject))
                    || (one.Rule is "C4" or "C5" && uncharged.Contains(one.Cell)) || one is { Rule: "F7", Case: "amount", Expected: "0" }
                    || (one is { Rule: "C9", Case: "base" } && !wrongBases.Contains(one.Cell)));
    }

    private void TestAnalyses()
    {
        var failed = collector.Findings.Where(IsAnalysisError).DistinctBy(one => (one.Unit, one.Subject)).Count();
        var isSystematic = failed >= ManyFailures || IsSystematic(failed, bid.Units.Sum(unit => unit.Analyses.Length));

        // If either compared value is zero, report a problem with reading the bill instead of a bidder's error. A unit
        // price that was typed in directly has an empty price breakdown.
        collector.ReplaceWithReadingProblem("analyses", one => IsAnalysisError(one) && (isSystematic || one.Expected == "0" || one.Found == "0"));

        static bool IsAnalysisError(Finding one) => one is { Rule: "C3" or "C6", Severity: Severity.Red };
    }

    /// <summary>
    /// Whether a finding would be unreliable if the reader picked the wrong number as the bill's total. A total that is
    /// labelled on the cover sheet is always compared with the price announced at the opening and with the price
    /// ceiling.
    /// </summary>
    private bool DependsOnTotal(Finding one) => one is { Rule: "C2" } or { Rule: "C9", Case: "base" } or { Rule: "F14", Case: "rows" }
        || (bid.OtherFigures is not null && one.Rule is "F13" or "F14" && !Agree(bid.Cover.Total.Value, _price));

    private bool Agree(decimal? one, decimal? other) => one - other is { } difference && Math.Abs(difference) <= collector.SumTolerance;

    private static string Yuan(decimal amount) => BillNumber.Text(decimal.Round(amount, 2, MidpointRounding.AwayFromZero));
}

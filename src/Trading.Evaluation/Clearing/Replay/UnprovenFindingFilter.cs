using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Clearing.Replay;

/// <summary>
/// Filters out arithmetic findings that may result from misreading a bill whose columns or total are unconfirmed. A
/// finding is kept only if most lines of its sheet are correct, or if it exactly explains the gap between the rows and
/// the total.
/// </summary>
internal static class UnprovenFindingFilter
{
    /// <summary>
    /// Downgrades severe (red) arithmetic findings that nothing else in the bill confirms. They are reported as
    /// problems in reading the file instead.
    /// </summary>
    public static void Downgrade(ProjectBill bid, decimal? openingPrice, BidCheckFindingCollector collector)
    {
        var proven = (from item in bid.Units.SelectMany(unit => unit.Items)
                      group item by item.Name.At.Sheet into sheet
                      where sheet.Sum(item => collector.Rows.Fails(item) ? -1 : item.Product > 0 && item.Amount.Value > 0 ? 1 : 0) > 0
                      from item in sheet
                      where collector.Rows.Of(item) is not null || (!item.Code.IsBlank && !(item.Amount.Value > 0))
                      from cell in new[] { item.UnitPrice.At, item.Amount.At }
                      select bid.Where(cell)).ToHashSet<string?>();
        var gap = ((bid.Cover.Total.Value ?? openingPrice) - bid.RowsSum().Value) ?? 0;
        collector.ReplaceWithReadingProblem("row", one => one.Rule is "C1" or "C5" && IsUnproven(one) && !proven.Contains(one.Cell));
        collector.ReplaceWithReadingProblem("fee", one => one.Rule is "C4" or "C9" && IsUnproven(one));
        collector.ReplaceWithReadingProblem("analyses", one => one.Rule[0] == 'C' && one.Rule is not ("C1" or "C5") && IsUnproven(one));

        bool IsUnproven(Finding one) => one.Severity == Severity.Red && !(Math.Abs(gap) > collector.SumTolerance
            && CellText.TryNumberCell(one.Expected, out var expected) && CellText.TryNumberCell(one.Found, out var found)
            && Math.Abs(expected - found - gap) <= collector.SumTolerance);
    }
}

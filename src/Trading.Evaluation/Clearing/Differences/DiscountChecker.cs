using Trading.Evaluation.Bills;
using Trading.Evaluation.Bills.Forms;

namespace Trading.Evaluation.Clearing.Differences;

/// <summary>
/// Asks about a deduction that a bidder added outside the items. It does not say which amounts it reduces, so it takes
/// its share of the provisional sums and protected fees too.
/// </summary>
internal static class DiscountChecker
{
    public static void Check(PrintedBill bid, PrintedRowPairer rows, BidCheckFindingCollector collector)
    {
        var deductions = bid.Sheets.SelectMany(sheet => sheet)
            .Where(line => !rows.IsTaken(line) && line.Role is LineRole.Other or LineRole.Charge && !line.Table.IsBreakdown)
            .Select(line => (Line: line, Cell: line.Cells.LastOrDefault(cell => cell.Words is null && !line.IsSerial(cell))))
            .Where(one => one.Cell.Figure < 0 || (one.Cell.Figure > 0 && RowLabelClassifier.IsDeduction(one.Line.Key)));
        if (deductions.FirstOrDefault() is not { Line: not null } deduction || bid.Bill.Cover.Total.Value is not (> 0 and var price))
        {
            return;
        }

        var protectedSum = bid.Bill.Units.Sum(unit => ProtectedSumOf(unit, collector));
        if (protectedSum > 0)
        {
            var left = (double)protectedSum * (double)price / ((double)price + Math.Abs(deduction.Cell.Figure));
            collector.Add(
                "R1", "discount", deduction.Line.PlaceOf(deduction.Cell), subject: deduction.Line.Label?.Words,
                expected: new BillNumber(protectedSum).InFen().ToString(),
                found: new BillNumber(CellText.ToDecimal(left)).InFen().ToString());
        }
    }

    private static decimal ProtectedSumOf(UnitWorks unit, BidCheckFindingCollector collector)
    {
        var charges = unit.Charges.Concat(unit.SummaryRows).Where(charge => charge.IsSetByTender || charge.IsNonCompetitive
            || charge.Kind is ChargeKind.StatutoryFee or ChargeKind.Tax || FeeConformityChecker.IsProtected(charge.Name.Text, collector));
        var items = unit.Items.Where(item => item.Name.Text.Contains('暂') || FeeConformityChecker.IsProtected(item.Name.Text, collector));
        return charges.Select(charge => charge.Amount).Concat(items.Select(item => item.Amount)).Sum(amount => Math.Max(0, amount.Value ?? 0));
    }
}

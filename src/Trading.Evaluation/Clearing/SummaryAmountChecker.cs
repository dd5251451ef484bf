using System.Text.RegularExpressions;
using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Clearing;

/// <summary>
/// Checks that the summary of a unit works, from which the price is added up, agrees with the forms on provisional
/// sums, safety fees and the taxed amount.
/// </summary>
/// <param name="nameOf">Returns the name by which a charge is recognised in another table.</param>
internal sealed partial class SummaryAmountChecker(
    UnitWorks bid, Func<Charge, string> nameOf, BidCheckFindingCollector collector)
{
    public void Check()
    {
        if (bid.IsCombined || bid.PrintedSummary.IsEmpty)
        {
            return;
        }

        var provisional = bid.Charges.Where(charge => charge.IsSetByTender).Sum(charge => charge.Amount.Value);
        var listedApart = bid.PrintedSummary.Where(row => row is { IsSetByTender: true, PartOf: null })
            .Sum(row => row.Amount.Value);
        var isPriceShort = IsBelow(bid.Stated.Others.Value + listedApart, provisional);
        var shortRows = ShortRows().ToList();
        foreach (var (row, due) in shortRows)
        {
            var (rule, @case) = row.IsSetByTender && isPriceShort ? ("F7", "amount") : ("R1", "protected");
            Add(rule, @case, row.Name.Text, row.Amount, due);
        }

        if (isPriceShort && !shortRows.Exists(one => one.Row.IsSetByTender))
        {
            Add("R1", "protected", "其他项目", bid.Stated.Others, provisional);
        }

        CheckTaxDeductions();
    }

    private IEnumerable<(Charge Row, decimal? Due)> ShortRows() =>
        from rows in bid.PrintedSummary.Where(IsProtected).GroupBy(nameOf)
        join forms in bid.Charges.Where(IsProtected).GroupBy(nameOf) on rows.Key equals forms.Key
        let printed = BillNumber.Sum(rows.Select(row => row.Amount))
        let due = forms.Sum(charge => charge.Amount.Value)
        where !printed.IsUncertain && IsBelow(printed.Value, due)
        select (rows.First(), due);

    /// <summary>Asks about a tax base that deducts more than the bill shows to be exempt.</summary>
    private void CheckTaxDeductions()
    {
        var taxes = bid.Charges.Where(charge => charge.Kind == ChargeKind.Tax).ToArray();
        var hasOwnerSupplies = bid.Resources.Any(resource => resource.Supply == Supply.Owner);
        if (hasOwnerSupplies || taxes is not [{ Rate.Value: < 100 } tax] || !SumArithmeticChecker.HasDeductions(tax))
        {
            return;
        }

        var exempt = bid.PrintedSummary.Where(row => Exempt().IsMatch(row.Name.Text))
            .Concat(bid.Charges.Where(charge => charge.Kind == ChargeKind.ProvisionalWorks))
            .Sum(row => Math.Abs(row.Amount.Value ?? 0));
        var due = SumArithmeticChecker.Of(bid).PartsSum - exempt;
        if (IsBelow(tax.Base.Value, due))
        {
            Add("R1", "protected", tax.Name.Text, tax.Base, due);
        }
    }

    private bool IsProtected(Charge charge) =>
        charge.IsSetByTender || FeeConformityChecker.IsProtected(charge.Name.Text, collector);

    private bool IsBelow(decimal? amount, decimal? due) => amount < due - collector.SumTolerance;

    private void Add(string rule, string @case, string subject, BillNumber found, decimal? due) => collector.Add(
        rule, @case, found.At, unit: bid.Code.Text, subject: subject,
        expected: new BillNumber(due).InFen().ToString(), found: found.ToString());

    [GeneratedRegex("甲供|发包人|设备费|不计税")]
    private static partial Regex Exempt();
}

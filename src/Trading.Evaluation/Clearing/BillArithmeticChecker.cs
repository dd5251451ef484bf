using Trading.Evaluation.Bills;
using Trading.Evaluation.Bills.Forms;

namespace Trading.Evaluation.Clearing;

/// <summary>
/// Checks the arithmetic (计算性) of a bill of quantities. It applies the bid checking rules numbered C1 to C9, with the
/// tolerances set by rule C10. It reports corrections but does not change the bill.
/// </summary>
internal sealed class BillArithmeticChecker(ProjectBill bid, BidCheckFindingCollector collector)
{
    private const decimal SmallestQuantity = 0.000001m;

    private readonly RowArithmeticChecker _rows = collector.Rows;
    private readonly PriceAnalysisChecker _analyses = new(bid, collector);

    /// <summary>Whether a blank or zero price is a finding; false for the tender's own bill.</summary>
    public bool ChecksBlanks { get; init; } = true;

    /// <summary>
    /// Whether a mismatch in a line is resolved by keeping the amount and correcting the unit price. If false, the
    /// amount is corrected.
    /// </summary>
    public bool TotalStands { get; init; }

    public void Check()
    {
        foreach (var unit in bid.Units)
        {
            foreach (var item in unit.Items)
            {
                CheckItem(unit, item);
            }

            foreach (var charge in unit.AllCharges)
            {
                CheckCharge(unit, charge);
            }
        }

        if (collector.Reader.FollowsCorrectedRows && !TotalStands && _rows.Corrected(bid) is var corrected && !ReferenceEquals(corrected, bid))
        {
            // Report a wrong sum only if it matches neither the stated nor the corrected line amounts.
            collector.AddCommon(own => new SumArithmeticChecker(bid, own).Check(), own => new SumArithmeticChecker(corrected, own).Check());
        }
        else
        {
            new SumArithmeticChecker(bid, collector).Check();
        }

        _analyses.Check();
        if (collector.Reader.AllowsForRounding)
        {
            collector.Merge("C5", "decimals", finding => finding.Case == "decimals");
            collector.Merge("R2", "rounding", finding => finding.Case == "rounding");
            collector.ReplaceWithReadingProblem("row", finding => finding.Case == "row");
        }
    }

    private void CheckItem(UnitWorks unit, BillItem item)
    {
        collector.SkipIf(item.Quantity.IsUncertain, "unread_quantities");
        collector.SkipIf(item.UnitPrice.IsUncertain || item.Amount.IsUncertain, "unread_prices");
        collector.Compared(
            "C1", item is { Quantity.Value: not null, UnitPrice.Value: not null, Amount.Value: not null } ? 1 : 0);
        collector.Compared("C5");

        // An item without a quantity may have no price, and a deduction may have a negative amount. A quantity that the
        // bidder changed is reported separately, by rule F6.
        var isOptional = (collector.TrustsTender && item.Quantity.Value is null or 0) || item.IsPricedElsewhere || item.HasOtherFormula;
        var isDeduction = collector.TestsReading && item.Amount.Value < 0 && RowLabelClassifier.Deduction().IsMatch(item.Name.Text);
        if (!isDeduction)
        {
            CheckPrice(unit, item.UnitPrice, item.Label, isOptional || (collector.TestsReading && item.Amount.Value > 0));
        }

        if (!isDeduction && !(collector.TrustsTender && item.Quantity.Value < 0 && item.Amount.Value < 0))
        {
            CheckPrice(unit, RoundAsDisplayed(item.Amount), item.Label, isOptional);
        }

        switch (_rows.Of(item))
        {
            case null when _rows.IsRounded(item):
                collector.Add("R2", "rounding", item.Amount.At, unit: unit.Code.Text, subject: item.Label, found: item.Amount.ToString());
                break;
            case null when collector.TestsReading && (ChecksBlanks || item.Amount.Value > 0) && _rows.Fails(item):
                collector.Add("R1", "row", item.Amount.At, unit: unit.Code.Text, subject: item.Label, found: item.Amount.ToString());
                break;
            case { SlippedPrice: { } price }:
                collector.Add(
                    "C1", "decimal", item.UnitPrice.At, unit: unit.Code.Text, subject: item.Label,
                    expected: BillNumber.Text(price), found: item.UnitPrice.ToString(), correction: BillNumber.Text(price));
                break;
            case not null when TotalStands && Math.Abs(item.Quantity.Value!.Value) >= SmallestQuantity:
                var adjusted = BillNumber.Text(decimal.Round(item.Amount.Value!.Value / item.Quantity.Value.Value, 2, MidpointRounding.AwayFromZero));
                collector.Add(
                    "C1", "amount_stands", item.UnitPrice.At, unit: unit.Code.Text, subject: item.Label, expected: adjusted,
                    found: item.UnitPrice.ToString(), correction: adjusted);
                break;
            case { Amount: var exact }:
                collector.Add(
                    "C1", "line", item.Amount.At, unit: unit.Code.Text, subject: item.Label,
                    expected: BillNumber.Text(exact), found: item.Amount.ToString(), correction: BillNumber.Text(exact));
                break;
        }
    }

    private void CheckCharge(UnitWorks unit, Charge charge)
    {
        var hasFactors = charge is { Base.Value: not null, Rate.Value: not null }
            or { Quantity.Value: not null, UnitPrice.Value: not null };
        collector.Compared(
            charge.Kind == ChargeKind.Tax ? "C9" : "C4", hasFactors && charge.Amount.Value is not null ? 1 : 0);
        collector.SkipIf(charge is { Rate.Value: > 0, Base.Value: null }, "no_base");

        // The national standard's forms list every possible charge, and most stay empty. So unless the bill uses the
        // centre's template, require an amount only if the charge's quantity or rate implies one.
        var isDue = (charge.Kind == ChargeKind.Daywork && charge.Quantity.Value > 0)
            || (charge.Rate.Value > 0 && (charge.Base.Value > 0 || (charge.Kind == ChargeKind.Tax && charge.Base.IsBlank)));
        var isDiscountOrHeading = collector.TestsReading && (charge is { Kind: ChargeKind.Other, Amount.Value: < 0 } || charge.Rate.Value == 100);
        if (!isDiscountOrHeading)
        {
            CheckPrice(unit, RoundAsDisplayed(charge.Amount), charge.Name.Text, isOptional: bid.IsExported && !isDue);
        }

        foreach (var (@case, exact) in _rows.Of(charge))
        {
            var (rule, named) = (charge.Kind, @case) is (ChargeKind.Tax, RowArithmeticChecker.Rate) ? ("C9", "amount") : ("C4", @case);
            collector.Add(
                rule, named, charge.Amount.At, unit: unit.Code.Text, subject: charge.Name.Text,
                expected: BillNumber.Text(exact), found: charge.Amount.ToString(), correction: BillNumber.Text(exact));
        }
    }

    /// <summary>
    /// Rounds an amount to the two decimals that the spreadsheet displays, if the bill is not in the centre's template.
    /// Pricing software and project owners' formulas store unrounded amounts.
    /// </summary>
    private BillNumber RoundAsDisplayed(BillNumber amount) => bid.IsExported && amount.Value is { } value
        ? amount with { Value = decimal.Round(value, 2, MidpointRounding.AwayFromZero) } : amount;

    private void CheckPrice(UnitWorks unit, BillNumber price, string subject, bool isOptional)
    {
        // An unreadable cell is reported as a reading problem (R1) instead.
        var @case = price.Unreadable is not null || price.IsUncertain ? null
            : price.Value switch
            {
                null or 0 when isOptional || !ChecksBlanks => null,
            null => "blank",
                0 => "zero",
                < 0 => "negative",
                { } value when decimal.Round(value, 2) != value => "decimals",
                _ => null,
            };
        if (@case is not null)
        {
            collector.Add("C5", @case, price.At, unit: unit.Code.Text, subject: subject, found: price.ToString());
        }
    }
}

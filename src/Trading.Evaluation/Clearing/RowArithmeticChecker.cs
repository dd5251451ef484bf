using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Clearing;

/// <summary>
/// Checks the arithmetic within one row of a bill of quantities, such as quantity times unit price. The rule pack sets
/// the tolerances (bid checking rule C10).
/// </summary>
internal sealed class RowArithmeticChecker(ClearingPack pack, bool isExported)
{
    /// <summary>The finding's <c>Case</c> code when an amount differs from quantity times unit price.</summary>
    public const string Quantity = "quantity";

    /// <summary>
    /// Identifies the error in which a row's amount differs from its base amount multiplied by its rate.
    /// </summary>
    public const string Rate = "rate";

    public const int NotedPercent = 5;

    /// <summary>The most that a rounding note may excuse in one line, in yuan.</summary>
    public const int NotedYuan = 1_000;

    // A rounded unit price makes quantity times price differ from the line amount. These limits on that difference are
    // fractions of the line amount. Up to PassedShare it is ignored, and up to NotedShare it is reported only as a
    // note.
    private const decimal PassedShare = 0.01m;
    private const decimal NotedShare = NotedPercent / 100m;

    private readonly decimal _tolerancePerUnit = ExactArithmetic.ToDecimal(pack.Parameters.LineTolerancePerUnit);
    private readonly decimal _lineTolerance = ExactArithmetic.ToDecimal(pack.Parameters.LineTolerance);
    private readonly bool _usesPrecision = pack.Reader.AllowsForRounding;

    /// <summary>Returns an item's arithmetic error; null if it is correct or a figure is missing.</summary>
    public RowAmountError? Of(BillItem item) => Deviation(item) is { } fault && !IsRounding(item, fault.Amount) && !item.HasOtherFormula ? fault : null;

    /// <summary>
    /// Whether an item's amount differs from quantity times unit price, but only by as much as rounding of the printed
    /// figures explains.
    /// </summary>
    public bool IsRounded(BillItem item) => Deviation(item) is { } fault && IsRounding(item, fault.Amount);

    /// <summary>
    /// Whether an item's amount cannot be reproduced as quantity times unit price, allowing for rounding. This also
    /// covers causes other than arithmetic errors, such as a missing unit price.
    /// </summary>
    public bool Fails(BillItem item) => Deviation(item) is { } fault ? !IsRounding(item, fault.Amount)
        : item is { HasOtherFormula: true, Amount.Value: null or 0 }
            or { UnitPrice: { Value: null, IsUncertain: false }, Amount.Value: not (null or 0), Quantity.Value: not (null or 0 or 1) };

    /// <summary>Whether a row is close enough to quantity times unit price to confirm its columns.</summary>
    public bool MultipliesOut(BillItem item) =>
        !Fails(item) || (Deviation(item) is { } fault && IsRounding(item, fault.Amount, isLimited: false));

    /// <summary>
    /// Returns the bill with its amounts recomputed from the unit prices; the same instance if all are correct.
    /// </summary>
    public ProjectBill Corrected(ProjectBill bill)
    {
        var changes = (from unit in bill.Units
                       from item in unit.Items
                       where Change(item) != 0
                       select (Unit: unit.Code.Text, item.Amount.At, By: Change(item))).ToLookup(one => one.Unit);
        return changes.Count == 0 ? bill : bill.WithUnits(unit => unit with { Items = [.. unit.Items.Select(Item)] }) with
        {
            Subtotals = [.. bill.Subtotals.Select(sum => sum.Form == BillFormKind.Items ? Subtotal(sum) : sum)],
        };

        decimal Change(BillItem item) => Of(item) is { SlippedPrice: null } fault ? fault.Amount - item.Amount.Value!.Value : 0;

        BillItem Item(BillItem item) => item with { Amount = item.Amount with { Value = item.Amount.Value + Change(item) } };

        BillSubtotal Subtotal(BillSubtotal sum)
        {
            var above = changes[sum.Unit.Text].Where(one => one.At.CompareTo(sum.Amount.At) < 0).Sum(one => one.By);
            return sum with { Over = [.. sum.Over.Select(value => value + above)] };
        }
    }

    /// <summary>
    /// Returns the tolerance for a bill's sums, in yuan. It allows for pricing programs that add unrounded amounts but
    /// print rounded ones.
    /// </summary>
    public decimal SumTolerance(ProjectBill bill) => ExactArithmetic.ToDecimal(pack.Parameters.SumTolerance) + (!_usesPrecision || !isExported ? 0
        : bill.SumRounding + bill.Units.SelectMany(unit => unit.Items).Sum(
            item => item.IsInWan ? 50 : item.Amount.Value % 1 == 0 && IsRounded(item) ? 0.5m : 0.005m));

    private RowAmountError? Deviation(BillItem item)
    {
        if (item.Quantity.Value is not { } quantity || item.UnitPrice.Value is not { } price || item.Amount.Value is not { } amount)
        {
            return null;
        }

        price = item.Factor is { IsApplied: true, Figure.Value: { } factor } ? price * factor : price;
        var exact = ExactArithmetic.Product(quantity, item.TaxRate == 0 ? price : price * (1 + (item.TaxRate / 100)));
        var isRounded = item.MayRoundToYuan && amount == decimal.Round(exact, MidpointRounding.AwayFromZero);
        return amount == exact || isRounded || Math.Abs(amount - exact) <= Tolerance(quantity, exact)
            ? null
            : new RowAmountError(exact, FindDecimalShift(quantity, price, amount));
    }

    /// <summary>
    /// Recalculates a charge's amount as base × rate and as quantity × unit price. Returns each result that differs
    /// from the stated amount by more than the tolerance.
    /// </summary>
    public IEnumerable<(string Case, decimal Exact)> Of(Charge charge)
    {
        if (charge.Amount.Value is not { } amount)
        {
            yield break;
        }

        if (charge is { Base.Value: { } baseAmount, Rate.Value: { } rate }
            && ExactArithmetic.Percent(baseAmount, rate) is var share && Math.Abs(amount - share) > _lineTolerance
            && !(_usesPrecision && isExported && (IsRateAsPrinted(baseAmount, rate, amount) || IsTaxedPerUnit(charge, share))))
        {
            yield return (Rate, share);
        }

        if (charge is { Quantity.Value: { } quantity, UnitPrice.Value: { } price }
            && ExactArithmetic.Product(quantity, price) is var product && Math.Abs(amount - product) > Tolerance(quantity, product))
        {
            yield return (Quantity, product);
        }
    }

    private decimal Tolerance(decimal quantity, decimal exact, decimal share = PassedShare) =>
        _lineTolerance + (_usesPrecision ? Math.Min(_tolerancePerUnit * Math.Abs(quantity), share * Math.Abs(exact)) : _tolerancePerUnit * Math.Abs(quantity));

    private bool IsRounding(BillItem item, decimal exact, bool isLimited = true)
    {
        var (quantity, amount) = (item.Quantity.Value!.Value, item.Amount.Value!.Value);
        var isMeasured = quantity % 1 != 0 || item.Unit.Text.AsSpan().ContainsAny("mMtTg㎡吨米方");
        var printed = !isExported ? 0
            : (isMeasured ? HalfStep(quantity, 2) * Math.Abs(item.UnitPrice.Value!.Value) : 0) + (item.IsInWan ? 50 : 2 * HalfStep(amount, 0));
        var noted = Tolerance(quantity, exact, NotedShare);
        noted = isLimited && pack.Reader.LimitsRoundingNotes ? Math.Min(noted, NotedYuan) : noted;
        return _usesPrecision && Math.Abs(amount - exact) <= noted + printed;
    }

    /// <summary>
    /// Whether an amount is consistent with its printed base and rate. The check allows for the habits of pricing
    /// software: rounding rates and amounts, writing 9% as 0.09, and printing zero or 100% for a charge that has no
    /// rate.
    /// </summary>
    private bool IsRateAsPrinted(decimal baseAmount, decimal rate, decimal amount) => baseAmount == 0 || rate is 0 or 100
        || Math.Abs(amount - ExactArithmetic.Percent(baseAmount, rate))
            <= _lineTolerance + HalfStep(amount, 0) + (rate % 1 == 0 ? 0 : HalfStep(rate, 2) * Math.Abs(baseAmount) / 100)
        || (rate <= 1 && Math.Abs(amount - ExactArithmetic.Product(baseAmount, rate)) <= _lineTolerance + HalfStep(amount, 0));

    /// <summary>
    /// Whether a tax amount's deviation is explained by rounding the tax-inclusive unit price before multiplying.
    /// </summary>
    private bool IsTaxedPerUnit(Charge charge, decimal exact) => charge is { Kind: ChargeKind.Tax, Quantity.Value: { } quantity }
        && Math.Abs(charge.Amount.Value!.Value - exact) <= 2 * Tolerance(quantity, exact);

    /// <summary>
    /// Returns a printed number's maximum rounding error: half a unit of its last decimal place, such as 0.005 for
    /// 1.23. The number is assumed to have been printed with at least the given number of decimals.
    /// </summary>
    private static decimal HalfStep(decimal figure, int decimals)
    {
        while (decimals < CellText.SignificantDigits && decimal.Round(figure, decimals) != figure)
        {
            decimals++;
        }

        return new decimal(5, 0, 0, isNegative: false, (byte)(decimals + 1));
    }

    // Detects a misplaced decimal point: returns the unit price shifted by one to three places, if that gives the amount.
    private decimal? FindDecimalShift(decimal quantity, decimal price, decimal amount)
    {
        foreach (var factor in (ReadOnlySpan<decimal>)[10m, 100m, 1000m, 0.1m, 0.01m, 0.001m])
        {
            var moved = price * factor;
            if (moved != 0 && Math.Abs(amount - ExactArithmetic.Product(quantity, moved)) <= _lineTolerance)
            {
                return moved;
            }
        }

        return null;
    }
}

/// <summary>An item whose amount is not its quantity times its unit price.</summary>
/// <param name="Amount">The correct product, in yuan.</param>
/// <param name="SlippedPrice">The corrected unit price if its decimal point was misplaced, in which case the amount prevails; otherwise null.</param>
internal sealed record RowAmountError(decimal Amount, decimal? SlippedPrice);

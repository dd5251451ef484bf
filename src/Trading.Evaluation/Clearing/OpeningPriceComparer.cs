using System.Collections.Immutable;
using Trading.Evaluation.Bills;
using Trading.Evaluation.PriceMethods;

namespace Trading.Evaluation.Clearing;

/// <summary>
/// Compares a bid's priced bill of quantities with the price announced at the bid opening, as input for arithmetic
/// correction (算术修正). The bill's total is recomputed from its unit prices. Differences within the tolerances of bid
/// checking rule C10 are ignored.
/// </summary>
internal sealed class OpeningPriceComparer(ProjectBill bid, ImmutableArray<CorrectionRule> rules, ClearingPack pack)
{
    private const int MaxCells = 5;

    private readonly RowArithmeticChecker _rows = new(pack, bid.IsExported);
    private readonly decimal _tolerance = new RowArithmeticChecker(pack, bid.IsExported).SumTolerance(bid);
    private readonly SortedSet<CellPlace> _correctedCells = [];
    private bool _isUncertain;
    private int _decimalPointErrors;

    /// <summary>
    /// Returns the bill's totals that contradict the price recorded at the bid opening, or null if there is nothing to
    /// correct.
    /// </summary>
    /// <param name="price">The bid price recorded at the bid opening.</param>
    public StatedPrice? FindConflictingTotals(Money price)
    {
        var total = bid.Cover.Total.Money is { Fen: > 0 } stated && !BillEquality.MatchesRoundedTotal(bid, price, pack.Reader) ? stated : price;
        var sum = bid.IsExported ? ExportedSum() : bid.Units.Sum(Sum);

        // Report the recomputed sum only if all amounts were readable and the sum conflicts with a stated price. A
        // conflict with the bill's own total always counts. A conflict with the price announced at the opening counts
        // unless the correction rules give that price priority.
        var isSummed = !_isUncertain
            && !(bid.IsPartial && (bid.IsExported || sum < total.Fen / 100m))
            && (Differs(sum, total) || (!rules.Contains(CorrectionRule.OpeningListFirst) && Differs(sum, price)));
        var otherPrices = new StatedPrice
        {
            Words = BillWording.TryReadAmount(bid.Cover.TotalInWords.Text, pack.Reader, out var words) && words.Fen > 0
                && words != total
                && !BillEquality.MatchesRoundedTotal(bid, words, pack.Reader)
                ? words.ToChinese() : null,
            Elsewhere = total == price ? null : total,
            Sum = isSummed ? AmountOf(sum) : null,
            Slipped = _decimalPointErrors,
            Cells = !pack.Reader.DetailsFindings || !isSummed ? null : Cells(),
        };
        return PriceCorrection.Of(price, otherPrices, rules).Steps.IsEmpty ? null : otherPrices;
    }

    /// <summary>
    /// Returns the spreadsheet locations of the bill rows that needed an arithmetic correction. If no row did, returns
    /// the location of the bill's total.
    /// </summary>
    private ImmutableArray<string> Cells() =>
        [.. (_correctedCells.Count > 0 ? _correctedCells.Take(MaxCells) : [bid.Cover.Total.At]).Select(bid.Where).Where(cell => cell.Length > 0)];

    private bool Differs(decimal sum, Money stated) => Math.Abs(sum - (stated.Fen / 100m)) > _tolerance;

    /// <summary>
    /// Converts a sum in yuan to money. Returns null if the sum is not positive or is out of range, which other checks
    /// report.
    /// </summary>
    private static Money? AmountOf(decimal yuan) =>
        yuan > 0 && yuan <= Money.MaxFen / 100m ? Money.FromYuan(ExactArithmetic.ToRational(yuan)) : null;

    /// <summary>Recomputes the total of a unit works. Tax is based on the corrected net amount.</summary>
    private decimal Sum(UnitWorks unit)
    {
        var net = unit.Items.Sum(Amount)
            + unit.Charges.Where(charge => charge.Kind != ChargeKind.Tax).Sum(Amount);
        return net + unit.Charges.Where(charge => charge.Kind == ChargeKind.Tax).Sum(tax => Tax(tax, net));
    }

    /// <summary>
    /// Recomputes the total of a bill that is not in the centre's template. The tax base differs by province, so the
    /// tax is not recomputed from the rows. The stated tax is kept unless its own row is miscalculated, and the tax on
    /// the corrections is added to it.
    /// </summary>
    private decimal ExportedSum()
    {
        var projectRate = bid.Units.Where(unit => unit.Items.IsEmpty).Select(TaxRate).FirstOrDefault(rate => rate is not null);
        return bid.Units.Sum(unit =>
        {
            var isTax = unit.Charges.ToLookup(charge => charge.Kind == ChargeKind.Tax);
            var net = unit.Items.Sum(Amount) + isTax[false].Sum(Amount);
            var stated = (unit.RowsSum().Value ?? 0) - isTax[true].Sum(tax => tax.Amount.Value ?? 0);

            if (pack.Reader.ProvesReadingFirst && unit.Carried != 0)
            {
                // Fees that only the summary lists count as stated, and the summary may also hold the tax rate.
                var rate = TaxRate(unit with { Details = unit.Details.AddRange(unit.SummaryRows) });
                _isUncertain |= net != stated && rate is null;
                return net + unit.Carried + isTax[true].Sum(Amount) + ExactArithmetic.Percent(net - stated, rate ?? 0);
            }

            // Mark the sum as uncertain if amounts were corrected but the unit works has no single tax rate, because
            // the tax on the correction is then unknown.
            var rates = unit.AllCharges.Where(charge => charge is { Kind: ChargeKind.Tax, Rate.Value: >= 1 and < 100 });
            _isUncertain |= pack.Reader.FollowsCorrectedRows && net != stated && isTax[true].Any(tax => tax.Amount.Value > 0)
                && rates.DistinctBy(tax => tax.Rate.Value).Count() != 1;
            return net + isTax[true].Sum(Amount) + ExactArithmetic.Percent(net - stated, TaxRate(unit) ?? projectRate ?? 0);
        });

        static decimal? TaxRate(UnitWorks unit) =>
            unit.AllCharges.FirstOrDefault(charge => charge is { Kind: ChargeKind.Tax, Rate.Value: > 0 and < 100 })?.Rate.Value;
    }

    private decimal Amount(Charge charge)
    {
        TrackUncertainty(charge.Amount, charge.UnitPrice);
        var stated = charge.Amount.Value ?? 0;
        return TrackCorrection(charge.Amount, _rows.Of(charge).Select(fault => fault.Exact).LastOrDefault(stated));
    }

    /// <summary>Marks the sum as unknown if an amount is unreadable, or is blank although it has a unit price.</summary>
    private void TrackUncertainty(BillNumber amount, BillNumber price) =>
        _isUncertain |= amount.IsUncertain || (pack.Reader.KeepsUnknownValues && amount.Value is null && price.Value is not (null or 0));

    private decimal TrackCorrection(BillNumber stated, decimal exact)
    {
        if (stated.Value != exact && stated.Value is not null && _correctedCells.Count <= MaxCells)
        {
            _correctedCells.Add(stated.At);
        }

        return exact;
    }

    private decimal Amount(BillItem item)
    {
        TrackUncertainty(item.Amount, item.UnitPrice);
        var fault = _rows.Of(item);
        if (fault?.SlippedPrice is null || !rules.Contains(CorrectionRule.SlippedUnitPrice))
        {
            return TrackCorrection(item.Amount, fault?.Amount ?? item.Amount.Value ?? 0);
        }

        _decimalPointErrors++;
        return item.Amount.Value!.Value;
    }

    private decimal Tax(Charge tax, decimal net)
    {
        TrackUncertainty(tax.Amount, default);
        var amount = tax.Amount.Value ?? 0;
        return TrackCorrection(
            tax.Amount,
            tax.Rate.Value is { } rate
                && ExactArithmetic.Percent(net, rate) is var exact
                && Math.Abs(amount - exact) > _tolerance
                ? exact
                : amount);
    }
}

/// <summary>A bid that states inconsistent prices (报价前后不一致).</summary>
/// <param name="Stated">The prices in the bid's documents, other than the price recorded at the bid opening.</param>
public sealed record ContradictoryPrice(string Bidder, StatedPrice Stated);

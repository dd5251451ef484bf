using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation.Clearing;

namespace Trading.Web.Tendering.Clearings;

/// <summary>The filter and sort order of a price comparison.</summary>
/// <param name="Words">The text to search for in item codes and names; empty for all items.</param>
/// <param name="Unit">
/// The code of the unit works (单位工程), a section of the bill of quantities, to filter by; null for all.
/// </param>
/// <param name="IsMarkedOnly">Whether to list only items with a flagged price.</param>
/// <param name="IsByWorth">
/// Whether to list first the items whose price differences between bids amount to the most money. If false, items are
/// sorted by section of the bill and then by code.
/// </param>
internal sealed record PriceComparisonFilter(string Words = "", string? Unit = null, bool IsMarkedOnly = false, bool IsByWorth = false);

/// <summary>One bidder's unit price of an item.</summary>
/// <param name="Price">The unit price; null if the bid does not price this item.</param>
/// <param name="Off">The relative deviation from the median if it exceeds the threshold; otherwise null.</param>
/// <param name="Quantity">The bid's quantity if it differs from the tender's; otherwise null.</param>
internal sealed record ItemPrice(decimal? Price, decimal? Off, string? Quantity)
{
    public bool IsMarked => Price is null || Off is not null || Quantity is not null;
}

/// <summary>A bill item with the compared bidders' prices, in column order.</summary>
/// <param name="Name">
/// The item's name. Like <paramref name="MeasuredIn"/> and <paramref name="Quantity"/>, it comes from the tender's bill
/// of quantities, even if a bid changed it.
/// </param>
/// <param name="Median">The median over all bids that price the item.</param>
internal sealed record ComparedItem(PriceSpread Spread, string Name, string MeasuredIn, string Quantity, decimal Median, ImmutableArray<ItemPrice> Prices);

/// <summary>
/// Compares a checked lot's bids item by item. Prices are flagged against the median, which resists a single outlier. A flag is only a
/// visual aid: bid checking decides which prices are unbalanced.
/// </summary>
/// <param name="bids">The indexes in the report of the bids to compare.</param>
internal sealed class BillItemPriceComparison(ClearedLot lot, ImmutableArray<int> bids)
{
    /// <summary>Prices are clamped to this limit when computing deviations, because a bid may state any number.</summary>
    private const decimal MaxPrice = 1e15m;

    /// <summary>
    /// The findings that a bid changed a bill item's text or quantity. They are used to look up the tender's original
    /// values. <c>PriceSpread</c> cannot supply those, because it copies its values from the first bid that prices the
    /// item, and that bid may have changed them.
    /// </summary>
    private readonly ILookup<(string? Unit, string? Code), (int Bid, Finding Finding)> _changes = lot.Bids
        .SelectMany((report, bid) => report.Findings.Where(one => one.Rule is "F5" or "F6").Select(one => (Bid: bid, Finding: one)))
        .ToLookup(one => (one.Finding.Unit, one.Finding.Subject));

    /// <summary>
    /// How far a price may differ from the median, as a fraction of it, before it is flagged. This is the tender's
    /// threshold for unbalanced prices, or the default threshold if the tender sets none.
    /// </summary>
    public decimal Threshold { get; } = decimal.TryParse(
        (lot.Report.Method.Unbalanced ?? UnbalancedMethod.Customary).Share.ToString(),
        CultureInfo.InvariantCulture,
        out var share)
        ? Math.Min(share, MaxPrice)
        : MaxPrice;

    public ImmutableArray<PriceSpread> Find(PriceComparisonFilter filter)
    {
        var found = lot.Spreads.Where(spread => (filter.Unit is null || spread.Unit == filter.Unit)
            && (spread.Code.Contains(filter.Words, StringComparison.OrdinalIgnoreCase)
                || NameOf(spread).Contains(filter.Words, StringComparison.OrdinalIgnoreCase))
            && (!filter.IsMarkedOnly || Compare(spread).Prices.Any(price => price.IsMarked)));
        return filter.IsByWorth
            ? [.. found]
            : [
                .. found.OrderBy(spread => spread.Unit, StringComparer.Ordinal)
                    .ThenBy(spread => spread.Code, StringComparer.Ordinal)
            ];
    }

    public ComparedItem Compare(PriceSpread spread)
    {
        var sorted = spread.Prices.OfType<decimal>().Order().ToArray();
        var median = (sorted[(sorted.Length - 1) / 2] / 2) + (sorted[sorted.Length / 2] / 2);
        var quantities = _changes[(spread.Unit, spread.Code)]
            .Where(one => one.Finding.Case == "quantity")
            .ToLookup(one => one.Bid, one => one.Finding.Found ?? "");
        return new ComparedItem(
            spread, NameOf(spread), TenderValueOf(spread, "unit") ?? spread.MeasuredIn,
            TenderValueOf(spread, "quantity") ?? FormattableString.Invariant($"{spread.Quantity}"), median,
            [.. bids.Select(bid => new ItemPrice(spread.Prices[bid], DeviationOf(spread.Prices[bid], median), quantities[bid].FirstOrDefault()))]);
    }

    /// <summary>
    /// Returns a price's relative deviation from the median if it exceeds the threshold. If the median is below one fen
    /// a ratio is meaningless, so any other price counts as a 100% deviation.
    /// </summary>
    private decimal? DeviationOf(decimal? price, decimal median)
    {
        if (price is not { } own || own == median)
        {
            return null;
        }

        var (bounded, middle) = (Math.Clamp(own, -MaxPrice, MaxPrice), Math.Clamp(median, -MaxPrice, MaxPrice));
        var deviation = Math.Abs(middle) < 0.01m ? Math.Sign(bounded - middle) : (bounded - middle) / Math.Abs(middle);
        return Math.Abs(deviation) > Threshold ? deviation : null;
    }

    private string NameOf(PriceSpread spread) => TenderValueOf(spread, "name") ?? spread.Name;

    private string? TenderValueOf(PriceSpread spread, string @case) =>
        _changes[(spread.Unit, spread.Code)].Select(one => one.Finding).FirstOrDefault(one => one.Case == @case)?.Expected;
}

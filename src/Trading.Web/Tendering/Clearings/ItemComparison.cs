using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation.Clearing;

namespace Trading.Web.Clearings;

/// <summary>Which items one wants to see, and in which order.</summary>
/// <param name="Words">Part of a code or of a name; empty for all.</param>
/// <param name="Unit">The code of one 单位工程; null for all.</param>
/// <param name="IsMarkedOnly">Only items of which a price is marked.</param>
/// <param name="IsByWorth">The heaviest spread first; else by 单位工程 and code.</param>
internal sealed record ItemFilter(string Words = "", string? Unit = null, bool IsMarkedOnly = false, bool IsByWorth = false);

/// <summary>One bidder's unit price of an item.</summary>
/// <param name="Price">Null where the bid has none.</param>
/// <param name="Off">Its distance from the median as a share of it, where that is beyond the threshold; else null.</param>
/// <param name="Quantity">The quantity that the bid states in the place of the tender's; null where it is the same.</param>
internal sealed record ItemPrice(decimal? Price, decimal? Off, string? Quantity)
{
    public bool IsMarked => Price is null || Off is not null || Quantity is not null;
}

/// <summary>One item of the bill with the prices of the bidders who are compared, in their order.</summary>
/// <param name="Name">The tender's, whatever a bid made of it; so are <paramref name="MeasuredIn"/> and <paramref name="Quantity"/>.</param>
/// <param name="Median">Of all bids that price it.</param>
internal sealed record ComparedItem(PriceSpread Spread, string Name, string MeasuredIn, string Quantity, decimal Median, ImmutableArray<ItemPrice> Prices);

/// <summary>
/// The bids of a cleared lot side by side, item by item. Prices are marked against the median, which one outlier does not move. A mark is a help to
/// the eye: what counts as unbalanced is the clearing's finding.
/// </summary>
/// <param name="bids">The bids to compare, by their places in the report.</param>
internal sealed class ItemComparison(ClearedLot lot, ImmutableArray<int> bids)
{
    /// <summary>The largest price whose distance is worked out: a bid may state any figure.</summary>
    private const decimal Reckonable = 1e15m;

    /// <summary>A spread has the words and the quantity of the first bid that prices it; where bids changed them, findings have the tender's.</summary>
    private readonly ILookup<(string? Unit, string? Code), (int Bid, Finding Finding)> _changes = lot.Bids
        .SelectMany((report, bid) => report.Findings.Where(one => one.Rule is "F5" or "F6").Select(one => (Bid: bid, Finding: one)))
        .ToLookup(one => (one.Finding.Unit, one.Finding.Subject));

    /// <summary>Beyond this share of the median a price is marked: the documents' share for unbalanced prices, or the customary one.</summary>
    public decimal Threshold { get; } = decimal.TryParse(
        (lot.Report.Method.Unbalanced ?? UnbalancedMethod.Customary).Share.ToString(), CultureInfo.InvariantCulture, out var share) ? Math.Min(share, Reckonable) : Reckonable;

    public ImmutableArray<PriceSpread> Find(ItemFilter filter)
    {
        var found = lot.Spreads.Where(spread => (filter.Unit is null || spread.Unit == filter.Unit)
            && (spread.Code.Contains(filter.Words, StringComparison.OrdinalIgnoreCase) || NameOf(spread).Contains(filter.Words, StringComparison.OrdinalIgnoreCase))
            && (!filter.IsMarkedOnly || Compare(spread).Prices.Any(price => price.IsMarked)));
        return filter.IsByWorth ? [.. found] : [.. found.OrderBy(spread => spread.Unit, StringComparer.Ordinal).ThenBy(spread => spread.Code, StringComparer.Ordinal)];
    }

    public ComparedItem Compare(PriceSpread spread)
    {
        var sorted = spread.Prices.OfType<decimal>().Order().ToArray();
        var median = (sorted[(sorted.Length - 1) / 2] / 2) + (sorted[sorted.Length / 2] / 2);
        var quantities = _changes[(spread.Unit, spread.Code)].Where(one => one.Finding.Case == "quantity").ToLookup(one => one.Bid, one => one.Finding.Found ?? "");
        return new ComparedItem(
            spread, NameOf(spread), Wanted(spread, "unit") ?? spread.MeasuredIn, Wanted(spread, "quantity") ?? FormattableString.Invariant($"{spread.Quantity}"), median,
            [.. bids.Select(bid => new ItemPrice(spread.Prices[bid], OffOf(spread.Prices[bid], median), quantities[bid].FirstOrDefault()))]);
    }

    /// <summary>Of a median of less than a fen no share says anything: a price beside it is off by the whole.</summary>
    private decimal? OffOf(decimal? price, decimal median)
    {
        if (price is not { } own || own == median)
        {
            return null;
        }

        var (bounded, middle) = (Math.Clamp(own, -Reckonable, Reckonable), Math.Clamp(median, -Reckonable, Reckonable));
        var off = Math.Abs(middle) < 0.01m ? Math.Sign(bounded - middle) : (bounded - middle) / Math.Abs(middle);
        return Math.Abs(off) > Threshold ? off : null;
    }

    private string NameOf(PriceSpread spread) => Wanted(spread, "name") ?? spread.Name;

    private string? Wanted(PriceSpread spread, string @case) =>
        _changes[(spread.Unit, spread.Code)].Select(one => one.Finding).FirstOrDefault(one => one.Case == @case)?.Expected;
}

using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Auctions;
using Trading.Grains.Law;

namespace Trading.Web.Auctions;

/// <summary>Totals of the finished auctions of one kind.</summary>
/// <param name="Sold">The number of auctions that ended in a sale.</param>
/// <param name="Unsold">The number of auctions that ended without a sale, including sales that fell through.</param>
/// <param name="Start">
/// The total start price of the sold auctions, in yuan. It is a decimal because the sum can exceed the limit of a
/// <c>Money</c> value.
/// </param>
/// <param name="Price">The total sale price of the sold auctions, in yuan.</param>
/// <param name="Offers">The average number of offers per sold auction.</param>
internal sealed record AuctionTotals(AuctionRulePack Pack, int Sold, int Unsold, decimal Start, decimal Price, decimal Offers)
{
    /// <summary>The percentage by which sale prices exceed start prices (undercut them, in a reverse auction); a dash if nothing was sold.</summary>
    public string Premium => Start == 0 ? "—" : string.Create(
        CultureInfo.InvariantCulture, $"{100 * Math.Abs(Price - Start) / Start:0.00}%");

    /// <summary>Returns the totals of each auction kind that has a finished auction, ordered by kind.</summary>
    public static ImmutableArray<AuctionTotals> Of(IEnumerable<AuctionRoom> rooms)
    {
        var byKind = rooms.Where(room => room.Outcome is not null).ToLookup(room => room.Terms.Pack);
        return [.. AuctionRulePack.All.Where(pack => byKind.Contains(pack.Name)).Select(pack => Of(pack, [.. byKind[pack.Name]]))];
    }

    private static AuctionTotals Of(AuctionRulePack pack, ImmutableArray<AuctionRoom> rooms)
    {
        var sold = rooms.Where(room => room.Outcome!.IsSold).ToList();
        return new AuctionTotals(
            pack, sold.Count, rooms.Length - sold.Count,
            sold.Sum(room => room.Terms.TotalOf(room.Terms.Ladder.Start).Fen / 100m),
            sold.Sum(room => room.Outcome!.Price!.Value.Fen / 100m),
            sold.Count == 0 ? 0 : sold.Average(room => (decimal)room.Height));
    }
}

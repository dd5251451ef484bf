using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Identity;

namespace Trading.Web.Bidder;

/// <summary>The published lots with what only this bidder may see of each.</summary>
internal static class OwnTenders
{
    /// <summary>Lots that are looked through, the last published first: years of a busy centre.</summary>
    private const int MostPages = 20;

    public static async Task<ImmutableArray<BidRow>> Find(
        INotices notices, IGrainFactory grains, Visitor visitor, DateTimeOffset now)
    {
        var rows = ImmutableArray.CreateBuilder<BidRow>();
        foreach (var tender in Lots(notices, now).GroupBy(row => row.Tender))
        {
            var grain = grains.GetGrain<ITenderGrain>(tender.Key.Value);
            var mine = await grain.ViewFor(visitor.As(Role.Bidder));
            var own = (mine?.OwnBids ?? []).Select(bid => bid.Lot).ToHashSet();
            var view = tender.Any(row => own.Contains(row.Lot) && row.State is NoticeState.Candidates or NoticeState.Awarded or NoticeState.Closed)
                ? await grain.View() : null;
            rows.AddRange(tender.Select(row => new BidRow(
                row,
                mine?.OwnBids.FirstOrDefault(bid => bid.Lot == row.Lot),
                Has(mine, row.Lot, "release_bid"),
                Has(mine, row.Lot, "confirm_amendment"))
                {
                    HasEnquired = mine?.OwnEnquiries.IsEmpty == false,
                    WasAsked = mine?.Clarifications.Any(one => one.Lot == row.Lot) == true,
                    HasTalks = mine?.Talks.Any(one => one.Lot == row.Lot) == true,
                    Outcome = own.Contains(row.Lot) && view?.Lots.FirstOrDefault(lot => lot.Id == row.Lot) is { } lot ? OwnOutcome.Of(view, lot, visitor.Id) : null,
                }));
        }

        return rows.ToImmutable();
    }

    private static bool Has(TenderViewForActor? mine, LotId lot, string command) =>
        mine?.Tasks.Any(task => task.Lot == lot && task.Command == command) == true;

    private static IEnumerable<LotRow> Lots(INotices notices, DateTimeOffset now)
    {
        for (var number = 1; number <= MostPages; number++)
        {
            var page = notices.FindLots(new LotQuery(now, Page: number, Count: NoticeQuery.MaximumCount));
            foreach (var row in page.Rows)
            {
                yield return row;
            }

            if (number >= page.Pages)
            {
                yield break;
            }
        }
    }
}

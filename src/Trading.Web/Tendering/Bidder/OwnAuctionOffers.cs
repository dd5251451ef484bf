using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Grains.Acts;
using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Web.Tendering.Bidder;

/// <summary>A party's accepted offers in one auction, the newest first.</summary>
/// <param name="Number">The bidder number (竞买号).</param>
internal sealed record OwnAuctionOffers(AuctionRoom Room, int Number, ImmutableArray<AcceptedOffer> Offers)
{
    private static readonly string AppliedEventType = GrainJson.NameOf(typeof(BidderApplied));

    /// <summary>Returns a party's accepted offers in one auction; null if the party did not apply.</summary>
    public static async Task<OwnAuctionOffers?> ForAuction(PublishedAuctionView shown, IGrainFactory grains, CurrentUser visitor) =>
        await grains.GetGrain<IAuctionGrain>(shown.Room.Id.Value).ActionsOf(visitor.As(Role.Bidder)) is { Number: { } number }
            ? new OwnAuctionOffers(shown.Room, number, [.. (shown.Top?.Down() ?? []).Where(offer => offer.Number == number)]) : null;

    /// <summary>Returns a page of the auctions to which the party applied, and the cursor of the next page.</summary>
    public static async Task<(ImmutableArray<OwnAuctionOffers> Rows, ActPlace? Next)> Page(
        IAuctionIndex auctions, IAuditTrail history, IGrainFactory grains, CurrentUser visitor, DateTimeOffset now, ActPlace? before)
    {
        var past = history.Find(new AuditTrailQuery(
            AuditTrailScope.Supervision, Type: AppliedEventType, Party: visitor.Id, Before: before,
            Count: BidderLotsQuery.PageSize));
        var current = before is null ? auctions.Recent.Where(room => IsRunningOrRecent(room, now)).Select(room => room.Id) : [];
        var found = ImmutableArray.CreateBuilder<OwnAuctionOffers>();
        foreach (var id in current.Union(past.Rows.Select(row => AuctionId.Create(StreamId.Create(row.Source.Stream).KeyOf(AuctionGrain.Kind)!))))
        {
            if (auctions.Find(id) is { } live && await ForAuction(live.Shown, grains, visitor) is { } own)
            {
                found.Add(own);
            }
        }

        return (found.ToImmutable(), past.Next);
    }

    /// <summary>
    /// Whether an auction is running or ended less than a day ago. Such auctions are queried directly, because the
    /// audit history omits applications until an auction is over, and lags behind the journal.
    /// </summary>
    private static bool IsRunningOrRecent(AuctionRoom room, DateTimeOffset now) => room.Outcome is null || now - room.Outcome.At < TimeSpan.FromDays(1);
}

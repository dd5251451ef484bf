using System.Collections.Immutable;
using Trading.Application.Auctions;
using Trading.Grains.Auctions;
using Trading.Grains.Supervision;

namespace Trading.Web.Supervision;

/// <summary>An auction that runs, as the supervisor's desk shows it.</summary>
/// <param name="Refused">Offers that were refused in it since this process began.</param>
internal sealed record AuctionTile(AuctionRoom Room, long Refused, ImmutableArray<AuctionWarning> Warnings)
{
    /// <summary>Those without a result whose listing has begun, the soonest end first.</summary>
    public static ImmutableArray<AuctionTile> Of(IAuctions auctions, RefusedOffers refused, ClockReading? clock, DateTimeOffset now) =>
    [
        .. auctions.Recent.Where(room => room.Outcome is null && room.Stage != AuctionStage.Announced).OrderBy(room => room.Until ?? DateTimeOffset.MinValue)
            .Select(room => new AuctionTile(room, refused.Of(room.Id).Sum(one => one.Count), AuctionWarnings.Of(room, clock, now))),
    ];
}

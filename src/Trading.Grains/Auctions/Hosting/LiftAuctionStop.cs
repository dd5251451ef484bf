using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Auctions;

/// <summary>
/// Lifts an authority's suspension (解除暂停) and restores the lost bidding time. If the host had paused the auction before
/// the suspension, that pause continues.
/// </summary>
/// <param name="Notice">The number of the written notice that lifts the suspension.</param>
/// <param name="From">The resumption time; null for the earliest allowed.</param>
[Act("解除竞价暂停", "Lifts the authority's suspension and restores the bidders' remaining time.", IsFinal = true)]
[By(Role.Supervisor)]
public sealed record LiftAuctionStop(string Notice, DateTimeOffset? From = null) : AuctionCommand
{
    internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act)
    {
        if (auction.Stop is not { } stop)
        {
            return AuctionRefusal.AuctionNotStopped;
        }

        var lifted = new AuctionStopLifted(stop.Ordered.Number, Notice, From?.ToUniversalTime())
        {
            At = act.ReceivedAt, By = act.Actor,
        };
        if (act.Actor.Party != stop.Ordered.By.Party)
        {
            return AuctionRefusal.AuctionStopOfAnother;
        }

        if (!AuctionStop.IsNumber(Notice))
        {
            return AuctionRefusal.AuctionStopNumberNeeded;
        }

        if (stop.HeldFrom is not { } since)
        {
            return lifted;
        }

        return ResumeAuction.After(auction, act, since, From) switch
        {
            Decision<AuctionEvent>.Accepted resumed => resumed.Events.Insert(0, lifted),
            var refused => refused,
        };
    }
}

/// <summary>The suspension was lifted.</summary>
/// <param name="Stop">The suspension's number in this auction.</param>
/// <param name="From">The resumption time set by the authority, or null.</param>
[Title("解除竞价暂停", "Auction suspension lifted")]
[ReplayCheck("time")]
public sealed record AuctionStopLifted(int Stop, string Notice, DateTimeOffset? From) : AuctionEvent
{
    internal override Auction Evolve(Auction auction) =>
        auction with { Stops = [.. auction.Stops.Select(stop => stop.Ordered.Number == Stop ? stop with { Lifted = this } : stop)] };

    internal override LiftAuctionStop ToCommand() => new(Notice, From);
}

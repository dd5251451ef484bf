using Trading.Grains.Shell;

namespace Trading.Grains.Auctions;

/// <summary>The total time for which the host has paused an auction since its last day began.</summary>
/// <param name="At">When the host last announced a resumption.</param>
public sealed record HostPauses(long Seconds, DateTimeOffset At)
{
    /// <summary>Adds the pause that a resumption ends, unless an outage or the supervisor caused it.</summary>
    internal static HostPauses? After(Auction auction, AuctionResumed resumed)
    {
        if (auction is not { Moments: not null, Paused: { Pause: null, By.Role: not Role.Supervisor } paused })
        {
            return auction.HostPauses;
        }

        var since = auction.GoesOnAt ?? paused.At;
        var added = (long)((resumed.From ?? resumed.At) - since).TotalSeconds;
        return ResumeAuction.HasDaysLeft(auction, resumed.At, since)
            ? auction.HostPauses
            : new((auction.HostPauses?.Seconds ?? 0) + added, resumed.At);
    }
}

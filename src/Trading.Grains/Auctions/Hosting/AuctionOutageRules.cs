using Trading.Grains.Outages;

namespace Trading.Grains.Auctions;

/// <summary>Calculates how a service outage moves an auction's deadlines.</summary>
internal static class AuctionOutageRules
{
    public static DateTimeOffset?[] Deadlines(Auction auction) => auction is { Result: null, Moments: { } moments }
        ? [moments.Applications, moments.Deposits, moments.Quiet, moments.Bidding, moments.End, auction.Lottery.Deadline]
        : [];

    /// <summary>Returns the pause that an outage causes; null if the auction can continue by itself.</summary>
    public static ProcedurePause? PauseOf(Auction auction, ServiceOutage outage, DateTimeOffset now)
    {
        var (moments, since) = (auction.Moments!, LostSince(auction, outage));
        var keepsRunning = !auction.Terms!.Times.PausesWhenDown && outage.IsRestore != true;
        if (keepsRunning || since > outage.Until || auction.Sealed.Halves.Count > 0)
        {
            return null;
        }

        var stage = auction.StageAt(since);
        var isAffected = AuctionRules.Open.Contains(stage)
            ? new[] { moments.ApplyUntil, moments.PayUntil, moments.Quiet }.Any(outage.Affects)
            : AuctionRules.Running.Contains(stage);
        return isAffected && ProcedurePause.After(outage, now, auction.Law) is { } pause ? pause with { Since = since } : null;
    }

    /// <summary>
    /// Returns the schedule after an announced resumption. A countdown starts again in full. A listing regains at
    /// least the time that it lost, and ends on a working day at its published time of day.
    /// </summary>
    public static AuctionMoments Resume(Auction auction, AuctionStage stage, DateTimeOffset since, DateTimeOffset from)
    {
        var moments = auction.Moments!;
        var shifted = moments.After(since, from);
        if (!AuctionRules.Open.Contains(stage) && stage != AuctionStage.Quiet)
        {
            return shifted.WithWholeTime(stage, from, auction.Terms!.Times);
        }

        var end = WorkingHours.Postpone(auction.Law.Calendar, moments.Asking, shifted.Asking);
        return moments.After(since, since + (end - moments.Asking));
    }

    public static AuctionMoments Restore(Auction auction, ServiceOutage outage, DateTimeOffset now)
    {
        var (moments, times) = (auction.Moments!, auction.Terms!.Times);
        var since = LostSince(auction, outage);
        var resumed = ServiceOutage.Later(outage.Until, now);

        // Bidding cannot restart once the lottery or the opening of sealed prices has begun.
        if (!times.PausesWhenDown || since > outage.Until || auction.Lottery.LastStep is not null || auction.Sealed.Halves.Count > 0)
        {
            return moments;
        }

        return auction.StageAt(since) switch
        {
            AuctionStage.Announced or AuctionStage.Listing when outage.Endangers(moments.Quiet) =>
                moments.After(since, since + (outage.Extend(moments.Quiet, now) - moments.Quiet)) with { Listing = moments.Listing },
            AuctionStage.Announced or AuctionStage.Listing =>
                moments with { Applications = Extended(moments.Applications), Deposits = Extended(moments.Deposits) },
            AuctionStage.Quiet => moments.After(since, resumed),
            var stage when AuctionRules.Timed.Contains(stage) => moments.After(since, resumed).WithWholeTime(stage, resumed, times),
            _ => moments,
        };

        DateTimeOffset? Extended(DateTimeOffset? deadline) =>
            deadline is { } at && outage.Endangers(at) ? new[] { outage.Extend(at, now), moments.Quiet }.Min() : deadline;
    }

    private static DateTimeOffset LostSince(Auction auction, ServiceOutage outage) =>
        ServiceOutage.Later(ServiceOutage.Later(outage.Since, auction.Top?.At), auction.GoesOnAt);
}

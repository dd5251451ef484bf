using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Schedules;
using Trading.Silo.Schedules;

namespace Trading.Silo.Auctions;

/// <summary>
/// Schedules the timers that run an auction's automatic steps at the end of each phase. An offer that extends the
/// auction does not reschedule a timer, which saves a write per offer. Instead, the existing timer fires, finds that
/// the end has moved, and schedules the next timer.
/// </summary>
internal sealed class AuctionTimers(LiveAuctionRegistry rooms, AuctionStepRunner steps, FollowUpTimers timers, TimeProvider time)
    : ITimerPlan, ITimerHandler
{
    private static readonly TimeSpan DepositCheckInterval = TimeSpan.FromSeconds(30);

    public string Kind => AuctionGrain.Kind;

    public string StreamKind => Kind;

    public IEnumerable<Type> EventTypes =>
    [
        typeof(AuctionAnnounced), typeof(AuctionResumed), typeof(AuctionStopLifted), typeof(ServiceInterrupted),
        typeof(LotDrawn), typeof(PricesReleased), typeof(PricesOpened), typeof(AssetSold), typeof(AssetUnsold),
        typeof(AuctionTerminated), typeof(AuctionAmended), typeof(OfferRestored),
    ];

    public IEnumerable<PlannedTimer> Of(RecordedEvent @event)
    {
        var changed = new PlannedTimer(Kind, @event.Stream.KeyOf(Kind)!, "changed", @event.RecordedAt);
        var running = changed with { Name = "running", At = @event.RecordedAt.AddYears(100), IsOpenWork = true };
        return @event.Type is "asset_sold" or "asset_unsold" or "auction_terminated" ? [running with { At = null }]
            : @event.Version == 1 ? [running, changed]
            : [changed];
    }

    public async Task OnTimer(string key, CancellationToken cancellation = default)
    {
        var (id, now) = (AuctionId.Create(key), time.GetUtcNow());
        try
        {
            await steps.RunDueStep((await rooms.Read(id)).Auction, now, cancellation);
        }
        finally
        {
            // Schedule the next timer even after a failure, so that an unreachable bank does not delay the result.
            if (Next((await rooms.Read(id)).Auction, now) is { } next)
            {
                await timers.Add(Kind, key, next, cancellation);
            }
        }
    }

    private static DateTimeOffset? Next(Auction auction, DateTimeOffset now)
    {
        if (auction is not { Result: null, Moments: { } moments, Terms: { } terms })
        {
            return null;
        }

        DateTimeOffset?[] times =
        [
            moments.Asking, moments.Bidding, moments.End, auction.GoesOnAt,
            terms.Deposit == Money.Zero ? null : NextMultiple(DepositCheckInterval),

            // An offer at the ceiling price moves the auction's end earlier. Bidders then still get the Asking period
            // to confirm that they will continue. Checking once per such period therefore finds the new end in time.
            terms.Ladder.Ceiling is null ? null : NextMultiple(terms.Times.Asking),
        ];
        return times.Where(at => at > now).Min();

        DateTimeOffset? NextMultiple(TimeSpan interval) =>
            now < moments.End ? now.AddTicks(interval.Ticks - (now.UtcTicks % interval.Ticks)) : null;
    }
}

using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Grains.Auctions;

/// <summary>
/// Records a service outage and adjusts the auction's deadlines. An interrupted countdown restarts in full, regardless
/// of the auction's rule for resuming after a pause. A long outage pauses the auction instead.
/// </summary>
/// <param name="Since">The last time at which the server is known to have been running.</param>
[Act("记录系统中断", "Records a system outage and restores the time lost.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record NoteInterruption(DateTimeOffset Since) : AuctionCommand
{
    /// <summary>
    /// The outage's cause and period; null when replaying events of earlier releases, which recorded only server
    /// restarts.
    /// </summary>
    public ServiceOutage? Outage { get; init; }

    internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act)
    {
        if (Outage is { } outage)
        {
            return Interrupt(auction, act, outage);
        }

        var lost = auction.LostSince(Since, act.ReceivedAt);
        return !AuctionRules.Running.Contains(auction.StageAt(lost)) ? AuctionRefusal.AuctionStageOther.With("stage", auction.StageAt(lost))
            : Since > act.ReceivedAt || Since < auction.Top?.At ? AuctionRefusal.InterruptionUnknown
            : new ServiceInterrupted(
                Since,
                auction.Terms!.Times.PausesWhenDown
                    ? AuctionRules.ScheduleAfterPause(auction, lost, act.ReceivedAt, ResumeRule.WholeTimer)
                    : auction.Moments!)
            {
                At = act.ReceivedAt, By = act.Actor,
            };
    }

    private static ImmutableArray<AuctionEvent> Interrupt(Auction auction, CommandEnvelope<AuctionCommand> act, ServiceOutage outage)
    {
        if (auction.Result is not null || auction.Announced!.At >= outage.Until)
        {
            return [];
        }

        var interrupted = new ServiceInterrupted(outage.Since, auction.Moments!) { At = act.ReceivedAt, By = act.Actor, Outage = outage };
        if (outage.IsProven == true)
        {
            return ProvenLossRules.Pause(auction, interrupted);
        }

        return AuctionOutageRules.PauseOf(auction, outage, act.ReceivedAt) is { } pause
            ? [interrupted, new AuctionPaused(OutageLabels.Of(outage).Chinese) { At = act.ReceivedAt, By = act.Actor, Pause = pause }]
            : [interrupted with { Moments = AuctionOutageRules.Restore(auction, outage, act.ReceivedAt) }];
    }
}

/// <summary>A service outage occurred, and the auction's deadlines were adjusted as its terms require.</summary>
/// <param name="Since">The last time at which the server is known to have been running.</param>
/// <param name="Moments">The new phase boundaries.</param>
[Title("系统中断", "Service interrupted")]
[ReplayCheck("time")]
public sealed record ServiceInterrupted(DateTimeOffset Since, AuctionMoments Moments) : AuctionEvent, IInterruptionEvent
{
    /// <summary>
    /// The outage's cause and period; null in events of earlier releases, which recorded only server restarts.
    /// </summary>
    public ServiceOutage? Outage { get; init; }

    public ServiceOutage Period() => Outage ?? new(OutageCause.Down, Since, At);

    internal override Auction Evolve(Auction auction) => auction with
    {
        // Show an outage in the auction room only if it moved a deadline, or if the terms keep the clock running during
        // outages.
        Interrupted = Outage is null or { IsRestore: true } || Moments != auction.Moments || auction.Terms?.Times.PausesWhenDown == false
            ? this : auction.Interrupted,
        Moments = Moments,
        Lottery = Outage is null ? auction.Lottery : auction.Lottery.After(new(Outage, At)),
    };

    internal override NoteInterruption ToCommand() => new(Since) { Outage = Outage };
}

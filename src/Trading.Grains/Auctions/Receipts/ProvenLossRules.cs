using System.Collections.Immutable;
using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Grains.Auctions;

/// <summary>The pause of an auction in which a receipt has proved a loss.</summary>
public static class ProvenLossRules
{
    /// <summary>
    /// Whether only the supervisor may end the pause. Once the supervisor is overdue the host may too, so that silence
    /// cannot end an auction.
    /// </summary>
    public static bool AwaitsSupervisor(ProcedurePause? pause, DateTimeOffset now) =>
        pause is { Cause: PauseCause.Restore, Owner: Role.Supervisor } && now < pause.Due;

    internal static Refusal? Check(Auction auction, CommandEnvelope<AuctionCommand> act)
    {
        var endsPause = act.Command is ResumeAuction or AmendAuction && act.Actor.Role != Role.Supervisor;
        return endsPause && auction.GoesOnAt is null && AwaitsSupervisor(auction.Paused?.Pause, act.ReceivedAt)
            ? AuctionRefusal.AuctionLossUnconfirmed.With("until", UtcText.Of(auction.Paused!.Pause!.Due)) : null;
    }

    /// <summary>Stops the clock from now on. The lost period itself was already given back as an outage.</summary>
    internal static ImmutableArray<AuctionEvent> Pause(Auction auction, ServiceInterrupted noted)
    {
        if (auction.Stop is not null || auction.Sealed.Halves.Count > 0)
        {
            return [noted];
        }

        var pause = ProcedurePause.Of(noted.Period(), Role.Supervisor, noted.At, auction.Law.Calendar);
        return
        [
            noted,
            new AuctionPaused(OutageLabels.Of(noted.Period()).Chinese)
            {
                At = noted.At, By = noted.By, Pause = pause with { Since = ClockOf(auction, noted.At) },
            },
        ];
    }

    /// <summary>Returns the time at which the auction's clock stands.</summary>
    internal static DateTimeOffset ClockOf(Auction auction, DateTimeOffset now) =>
        auction.Stop?.HeldFrom ?? (auction.IsPausedAt(now) ? auction.GoesOnAt ?? auction.Paused!.At : now);
}

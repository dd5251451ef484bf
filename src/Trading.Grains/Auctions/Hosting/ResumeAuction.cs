using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Grains.Auctions;

/// <summary>
/// Resumes a paused auction (恢复). If a countdown was running, bidders get at least one countdown period of advance
/// notice, and the countdown then restarts in full. After long pauses they get 30 minutes of working time.
/// </summary>
/// <param name="From">The resumption time; null for the earliest allowed.</param>
[Act("恢复竞价", "Resumes the auction under the notice's rules; a timed auction needs advance notice to bidders. Among companies, only the named auctioneer may.")]
[By(Role.Organisation, Role.Supervisor, Role.Bidder, Role.Agency), During(AuctionStage.Paused)]
public sealed record ResumeAuction(DateTimeOffset? From = null) : AuctionCommand
{
    private const int MaxDelayDays = 366;

    private static readonly TimeSpan LongestBreak = TimeSpan.FromHours(1);

    internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act) =>
        After(auction, act, auction.GoesOnAt ?? auction.Paused!.At, From);

    /// <param name="since">The start of the pause.</param>
    /// <param name="requested">The resumption time; null for the earliest allowed.</param>
    internal static Decision<AuctionEvent> After(Auction auction, CommandEnvelope<AuctionCommand> act, DateTimeOffset since, DateTimeOffset? requested)
    {
        var stage = auction.StageBehindPause(act.ReceivedAt);
        if (MayCatchBiddersAway(auction, act, since, requested))
        {
            return Announce(auction, act, since, requested);
        }

        if (IsAfterLongPauses(auction, act.ReceivedAt, since, requested))
        {
            var start = FairTime.Start(auction.Law.Calendar, act.ReceivedAt, requested ?? act.ReceivedAt);
            return Announce(auction, act, since, start);
        }

        if (!auction.RulesAtAnnouncement.RestartsCountdownAfterPause)
        {
            return new AuctionResumed(AuctionRules.ScheduleAfterPause(
                auction, since, act.ReceivedAt, auction.Terms!.Times.Resume)) { At = act.ReceivedAt, By = act.Actor };
        }

        var earliest = AuctionRules.Timed.Contains(stage) ? act.ReceivedAt + auction.Terms!.Times.Timer : act.ReceivedAt;
        var from = requested ?? earliest;
        return from < earliest ? AuctionRefusal.ResumedTooSoon.With("earliest", UtcText.Of(earliest))
            : from > act.ReceivedAt.AddDays(MaxDelayDays) ? AuctionRefusal.AuctionTermsMalformed.With("field", "from")
            : new AuctionResumed(
                auction.Moments!.After(since, from).WithWholeTime(stage, from, auction.Terms!.Times),
                from == act.ReceivedAt && auction.Paused?.Pause is null ? null : from.ToUniversalTime())
            {
                At = act.ReceivedAt, By = act.Actor,
            };
    }

    /// <summary>Whether the resumption needs notice in working hours, unlike a break that bidders wait out.</summary>
    private static bool MayCatchBiddersAway(
        Auction auction, CommandEnvelope<AuctionCommand> act, DateTimeOffset since, DateTimeOffset? requested)
    {
        if (auction.Paused is not { } paused || !auction.Rules.PausesUntilAnnounced)
        {
            return false;
        }

        var (now, start) = (act.ReceivedAt, requested ?? act.ReceivedAt);
        var isLong = now - paused.At > ProcedurePause.LongestWait || ServiceOutage.Later(since, requested) - now > LongestBreak;
        if (paused.Pause is { } pause)
        {
            return isLong || pause.NeedsNotice(now);
        }

        var isValid = start >= now && start <= now.AddDays(MaxDelayDays);
        if (!isLong || !isValid || !auction.RulesAtAnnouncement.RestartsCountdownAfterPause)
        {
            return false;
        }

        if (HasDaysLeft(auction, now, since))
        {
            return !WorkingHours.Include(auction.Law.Calendar, auction.Moments!.After(since, start).Asking);
        }

        var isSameWorkingDay = BeijingDay.Of(start) == BeijingDay.Of(paused.At) && WorkingHours.Include(auction.Law.Calendar, start);
        return !isSameWorkingDay || IsBroughtForwardByHost(auction, act, start);
    }

    /// <summary>The host's pauses add up, so that it cannot wait out a bidder with many short ones.</summary>
    private static bool IsAfterLongPauses(
        Auction auction, DateTimeOffset now, DateTimeOffset since, DateTimeOffset? requested)
    {
        var hasRule = auction.Rules.GivesFairTime && auction.RulesAtAnnouncement.RestartsCountdownAfterPause;
        if (auction.Paused is not { Pause: null } paused || !hasRule || requested < now)
        {
            return false;
        }

        var length = now - paused.At + TimeSpan.FromSeconds(auction.HostPauses?.Seconds ?? 0);
        return length > ProcedurePause.LongestWait && !HasDaysLeft(auction, now, since);
    }

    private static bool IsBroughtForwardByHost(Auction auction, CommandEnvelope<AuctionCommand> act, DateTimeOffset start) =>
        start < auction.GoesOnAt && act.Actor.Role != Role.Supervisor;

    internal static bool HasDaysLeft(Auction auction, DateTimeOffset now, DateTimeOffset since) =>
        AuctionRules.Open.Contains(auction.StageBehindPause(now))
        && !AuctionOutageRules.Deadlines(auction).Any(at => at > since && at < since.AddDays(1));

    private static Decision<AuctionEvent> Announce(
        Auction auction, CommandEnvelope<AuctionCommand> act, DateTimeOffset since, DateTimeOffset? requested)
    {
        var (now, start, stage) = (act.ReceivedAt, (requested ?? act.ReceivedAt).ToUniversalTime(), auction.StageBehindPause(act.ReceivedAt));
        var needsNoNotice = HasDaysLeft(auction, now, since) && (start == now || auction.Paused!.Pause is null);
        if (!needsNoNotice && ProcedurePause.CheckResumption(requested, auction.Law.Calendar, now, out start) is { } refusal)
        {
            var isTooSoon = start < FairTime.Earliest(auction.Law.Calendar, now);
            return isTooSoon ? refusal with { Code = AuctionRefusal.ResumedTooSoon.Code } : refusal;
        }

        if (IsBroughtForwardByHost(auction, act, start))
        {
            return AuctionRefusal.ResumedTooSoon.With("earliest", UtcText.Of(since)) with
            {
                English =
                    "Only the supervisor can resume the auction earlier than announced, because bidders rely on "
                    + "the announced time.",
                Chinese = "竞买人已按公告的恢复时间作出安排，只有监督人员可以提前。",
            };
        }

        return new AuctionResumed(AuctionOutageRules.Resume(auction, stage, since, start), start) { At = now, By = act.Actor };
    }
}

/// <summary>The auction was resumed (恢复).</summary>
/// <param name="Moments">The new phase boundaries.</param>
/// <param name="From">The resumption time; null if immediate.</param>
[Title("恢复竞价", "Auction resumed")]
[ReplayCheck("time")]
public sealed record AuctionResumed(AuctionMoments Moments, DateTimeOffset? From = null) : AuctionEvent
{
    internal override Auction Evolve(Auction auction) => auction with
    {
        Paused = From is null ? null : auction.Paused, GoesOnAt = From, Moments = Moments, VoidProposal = null,
        Lottery = auction.Paused?.Pause is null ? auction.Lottery : auction.Lottery.Resume(From ?? At),
        HostPauses = HostPauses.After(auction, this),
    };

    internal override ResumeAuction ToCommand() => new(From);
}

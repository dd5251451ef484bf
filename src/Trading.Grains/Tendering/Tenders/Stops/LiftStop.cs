using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Lifts a tender's suspension (恢复招标投标活动). The suspending authority sends it, or the server when the suspension
/// expires.
/// </summary>
/// <param name="Stop">The suspension's number in this tender.</param>
/// <param name="Notice">
/// The reference number of the written notice that lifts the suspension; null if the suspension expired.
/// </param>
[Act("恢复招标投标活动", "Lifts a suspension and reschedules the deadlines it affected.", IsFinal = true)]
[By(Role.Supervisor, Role.Platform)]
public sealed record LiftStop(int Stop, string? Notice, string? Reason = null) : TenderCommand
{
    /// <summary>When the stopped time limits start again in full; null for the earliest time allowed.</summary>
    public DateTimeOffset? From { get; init; }

    internal override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act)
    {
        var stop = tender.Stops.FirstOrDefault(one => one.Ordered.Number == Stop && one.Lifted is null);
        if (stop is null)
        {
            return TenderRefusal.StopUnknown.With("stop", Stop);
        }

        var isExpiry = act.Actor.Role == Role.Platform;
        var refusal = isExpiry ? CheckExpiry(stop, act.ReceivedAt) : CheckWrittenNotice(stop, act.Actor);
        if (refusal is not null)
        {
            return refusal;
        }

        var (now, from, pause) = (act.ReceivedAt, act.ReceivedAt, stop.Ordered.Pause);

        // A brief suspension needs no notice, unless it could cut short the notice of another pause.
        var hasOtherPause = tender.Stops.Length > 1 || tender.Outages is not null;
        var namesOtherTime = From is not null && From != now;
        var isAnnounced = pause is not null && (pause.NeedsNotice(now) || hasOtherPause || namesOtherTime);
        if (isAnnounced && ProcedurePause.CheckResumption(From, tender.Law.Calendar, now, out from) is { } wrongTime)
        {
            return wrongTime;
        }

        var moved = SuspensionRules.ExtendedDeadlines(ResponseConfidentialityRules.PublicOf(tender), stop, now, from);
        return new StopLifted(Stop, Notice, Reason, moved) { At = now, By = act.Actor, From = pause is null ? null : from };
    }

    private Refusal? CheckExpiry(TenderStop stop, DateTimeOffset now)
    {
        var hasExpired = stop.Ordered.Ends is { } ends && now >= ends;
        return hasExpired && Notice is null ? null : TenderRefusal.StopRunning;
    }

    private Refusal? CheckWrittenNotice(TenderStop stop, Actor actor)
    {
        if (actor.Party != stop.Ordered.By.Party)
        {
            return TenderRefusal.StopOfAnother;
        }

        if (!SuspensionRules.IsValidNoticeNumber(Notice))
        {
            return TenderRefusal.NameMissing.With("field", "notice");
        }

        if (Reason is not null && !EnquiryRules.IsValidText(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        return null;
    }
}

/// <summary>The tender resumed.</summary>
/// <param name="Notice">
/// The reference number of the written notice that lifted the suspension; null if the suspension expired.
/// </param>
/// <param name="Moved">The deadlines that the suspension extended.</param>
[Title("恢复招标投标活动", "Tender resumed")]
[ReplayCheck("stops")]
public sealed record StopLifted(int Stop, string? Notice, string? Reason, ImmutableArray<MovedEnd> Moved) : TenderEvent
{
    /// <summary>When the stopped time limits start again; null if the suspension was ordered without a pause.</summary>
    public DateTimeOffset? From { get; init; }

    internal override Tender Evolve(Tender tender)
    {
        if (tender.Stops.FirstOrDefault(one => one.Ordered.Number == Stop) is not { } stop)
        {
            return tender;
        }

        var lifted = tender with { Stops = tender.Stops.Replace(stop, stop with { Lifted = this }), ResumesAt = From ?? tender.ResumesAt };
        return lifted.WithLots(lot => Resume(lifted, stop, lot).WithNoticeEnd(Moved));
    }

    internal override TenderCommand ToCommand(IReplayContext replay) => new LiftStop(Stop, Notice, Reason) { From = From };

    private Lot Resume(Tender tender, TenderStop stop, Lot lot)
    {
        if (From is not { } start)
        {
            var isAffected = stop.Covers(lot.Id, TenderPhase.Evaluation) || Moved.Any(moved => moved.Lot == lot.Id);
            return isAffected ? lot.Resume(stop, At) : lot;
        }

        var wasStopped = lot.Outages.Any(one => one.AwaitsResumption && one.Pause!.Cause == PauseCause.Suspension);
        return wasStopped ? LotClocks.Restart(tender, lot, start, At) : lot;
    }
}

/// <summary>A deadline extended by a suspension.</summary>
/// <param name="At">The new deadline, exclusive.</param>
public sealed record MovedEnd(LotId Lot, StoppedClock Clock, DateTimeOffset At);

public enum StoppedClock
{
    /// <summary>The public notice period for the candidates (候选人公示期).</summary>
    Publicity,

    /// <summary>The bidders' decryption window (投标人解密时限).</summary>
    Window,
}

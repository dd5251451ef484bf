using System.Collections.Immutable;
using Trading.Grains.Acts;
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
    internal override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act)
    {
        var stop = tender.Stops.FirstOrDefault(one => one.Ordered.Number == Stop && one.Lifted is null);
        var isExpiry = act.Actor.Role == Role.Platform;
        var refusal = stop is null ? TenderRefusal.StopUnknown.With("stop", Stop)
            : isExpiry ? stop.Ordered.Ends is not { } ends || act.ReceivedAt < ends || Notice is not null ? TenderRefusal.StopRunning : null
            : act.Actor.Party != stop.Ordered.By.Party ? TenderRefusal.StopOfAnother
            : !SuspensionRules.IsValidNoticeNumber(Notice) ? TenderRefusal.NameMissing.With("field", "notice")
            : Reason is not null && !EnquiryRules.IsValidText(Reason) ? TenderRefusal.ReasonMissing
            : null;
        return refusal is not null ? refusal : new StopLifted(Stop, Notice, Reason, SuspensionRules.ExtendedDeadlines(ResponseConfidentialityRules.PublicOf(tender), stop!, act.ReceivedAt))
        {
            At = act.ReceivedAt,
            By = act.Actor,
        };
    }
}

/// <summary>The tender resumed.</summary>
/// <param name="Notice">
/// The reference number of the written notice that lifted the suspension; null if the suspension expired.
/// </param>
/// <param name="Moved">The deadlines that the suspension extended.</param>
[Title("恢复招标投标活动", "Tender resumed")]
public sealed record StopLifted(int Stop, string? Notice, string? Reason, ImmutableArray<MovedEnd> Moved) : TenderEvent
{
    internal override Tender Evolve(Tender tender)
    {
        if (tender.Stops.FirstOrDefault(one => one.Ordered.Number == Stop) is not { } stop)
        {
            return tender;
        }

        var lots = tender.Lots;
        foreach (var lot in lots.Values.Where(lot => stop.Covers(lot.Id, TenderPhase.Evaluation) || Moved.Any(moved => moved.Lot == lot.Id)))
        {
            lots = lots.SetItem(lot.Id, lot.Resume(stop, At, Moved));
        }

        return tender with { Lots = lots, Stops = tender.Stops.Replace(stop, stop with { Lifted = this }) };
    }

    internal override TenderCommand ToCommand(IReplayContext replay) => new LiftStop(Stop, Notice, Reason);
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

using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

[Act("记录系统中断", "Applies an outage: extends or stops the running time limits, and holds the lots if it endangered the bid deadline.",
    IsAutomatic = true)]
[By(Role.Platform)]
public sealed record InterruptTender(ServiceOutage Outage) : TenderCommand
{
    /// <summary>The time in which a client repeats a request that a brief outage cut off.</summary>
    private static readonly TimeSpan RetryTime = TimeSpan.FromSeconds(1);

    internal override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act)
    {
        var (now, pauses) = (act.ReceivedAt, tender.Rules.PausesUntilAnnounced);
        var lots = ResponseConfidentialityRules.PublicOf(tender).LotsInOrder.ToList();
        var isRunning = tender.Registration!.At < Outage.Until
            && lots.Exists(lot => lot.Stage is > LotStage.Registered and <= LotStage.CandidatesPublished);
        var drawsInvitees = tender.Lots.Values.Any(lot => lot.Invitation.Draw.Rounds.Deadline > Outage.Since);
        ImmutableArray<LotId> objections =
            [.. lots.Where(lot => pauses && LostObjectionPeriods.IsLost(tender, lot, Outage)).Select(lot => lot.Id)];
        var isProven = Outage.IsProven == true;
        var isKnown = isProven && tender.Outages?.Contains(Outage) == true;
        if (isKnown || (!isRunning && !drawsInvitees && objections.IsEmpty))
        {
            return ImmutableArray<TenderEvent>.Empty;
        }

        var holds = AffectsBidding(tender) && TenderOutages.IsUnopened(tender);

        // The time limits regained a proven period when it was recorded as an ordinary outage.
        var stopsClocks = pauses && Outage.IsLong && !isProven
            && (drawsInvitees || lots.Exists(lot => MayHaveRunningLimit(tender, lot)));
        return new TenderInterrupted(Outage, holds)
        {
            At = now,
            By = act.Actor,
            Hold = holds && pauses ? ProcedurePause.Of(Outage, Role.Tenderee, now, tender.Law.Calendar) : null,
            Pause = stopsClocks || !objections.IsEmpty ? ProcedurePause.Of(Outage, Role.Organisation, now, tender.Law.Calendar) : null,
            ObjectionLots = objections.IsEmpty ? null : objections,
            Review = isProven && isRunning ? ProcedurePause.Of(Outage, Role.Supervisor, now, tender.Law.Calendar) : null,
        };
    }

    private bool AffectsBidding(Tender tender)
    {
        if (tender.Notice is not { Schedule.Deadline: var deadline })
        {
            return false;
        }

        if (Outage.IsRestore == true)
        {
            return deadline > Outage.Since || SuspensionRules.IsDeadlineSuspended(tender)
                || LostHistory.HoldsBidding(tender, Outage.Since) || TenderOutages.IsDeadlineHeld(tender);
        }

        var margin = tender.Rules.IgnoresBriefEarlyOutage ? RetryTime : ServiceOutage.Grace;
        return Outage.Endangers(deadline, margin, tender.Outages ?? []);
    }

    /// <summary>Judges by the public stage, because the event must not reveal what the committee is doing.</summary>
    private bool MayHaveRunningLimit(Tender tender, Lot lot) => lot.Award.Draw.Rounds.Deadline > Outage.Since
        || (lot.Stage <= LotStage.Evaluated && tender.Notice?.Schedule.Deadline <= Outage.Since && !TenderOutages.IsDeadlineHeld(tender));
}

/// <summary>
/// A service outage affected the tender. The event omits the extended deadlines, because some belong to the
/// confidential evaluation.
/// </summary>
/// <param name="HoldsDeadline">
/// Whether bid opening is blocked until the tenderee decides either to extend the bid deadline or to keep it.
/// </param>
[Title("系统中断（招标项目）", "Service interrupted (tender)", InDossier = "系统中断")]
[ReplayCheck("stops")]
public sealed record TenderInterrupted(ServiceOutage Outage, bool HoldsDeadline) : TenderEvent, IInterruptionEvent
{
    /// <summary>The wait for the tenderee's decision on the bid deadline, or null.</summary>
    public ProcedurePause? Hold { get; init; }

    /// <summary>The pause that stopped the running time limits; null if they were only extended.</summary>
    public ProcedurePause? Pause { get; init; }

    /// <summary>The lots whose period for objections must be repeated, or null.</summary>
    public ImmutableArray<LotId>? ObjectionLots { get; init; }

    /// <summary>The wait for the supervisor's decision on a loss that a receipt has proved, or null.</summary>
    public ProcedurePause? Review { get; init; }

    public ServiceOutage Period() => Outage;

    internal override Tender Evolve(Tender tender) => tender.WithLots(lot => Interrupt(tender, lot)) with
    {
        Outages = [.. tender.Outages ?? [], Outage],
        HeldDeadline = HoldsDeadline ? tender.Notice?.Schedule.Deadline : tender.HeldDeadline,
        Hold = tender.Hold is not null && tender.HeldDeadline == tender.Notice?.Schedule.Deadline ? tender.Hold : Hold,
        LostPeriods = [.. tender.LostPeriods.Select(Extend), .. NewLostPeriods()],
    };

    internal override TenderCommand ToCommand(IReplayContext replay) => new InterruptTender(Outage);

    private Lot Interrupt(Tender tender, Lot lot)
    {
        var isProven = Outage.IsProven == true;
        if (Pause is null)
        {
            return isProven ? lot : TenderOutages.Apply(lot, new(Outage, At));
        }

        var paused = isProven ? lot : TenderOutages.Pause(tender, lot, new(Outage, At) { Pause = Pause });
        return ObjectionLots?.Contains(lot.Id) == true
            ? paused with { Award = paused.Award with { ObjectionPause = paused.Award.ObjectionPause ?? Pause } } : paused;
    }

    private LostPeriod Extend(LostPeriod period) =>
        period.RestoreUntil is { } until && until > Outage.Since && Outage.IsProven != true
        ? period with { RestoreUntil = ServiceOutage.Later(Outage.Extend(until, At), Pause?.Due) } : period;

    private IEnumerable<LostPeriod> NewLostPeriods() => (Review ?? Hold) is { Cause: PauseCause.Restore } pause
        ? [new(Outage.Since, Outage.Until, pause with { Owner = Role.Supervisor }) { IsProven = Outage.IsProven }] : [];
}

using Trading.Grains.Acts;
using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>The supervisor's decision on a period that a database restore or a rollback lost.</summary>
/// <param name="Until">The end of the period, which identifies it.</param>
/// <param name="IsConfirmed">Whether the loss is real. Only then can receipts from the period be restored.</param>
/// <param name="Reason">The public reason, in up to 2,000 characters.</param>
/// <param name="AllowsExtension">
/// Whether a bid deadline within the period may be extended. Allow it only if no bid was opened before the loss.
/// </param>
[Act("核实数据丢失时段", "Confirms or rejects the period that a restore lost. Bidders can then restore their acts from receipts.",
    IsFinal = true)]
[By(Role.Supervisor)]
public sealed record DecideLostPeriod(DateTimeOffset Until, bool IsConfirmed, string Reason, bool AllowsExtension = false)
    : TenderCommand
{
    internal override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act)
    {
        if (LostHistory.Undecided(tender)?.Until != Until)
        {
            return TenderRefusal.LostPeriodUnknown;
        }

        if (!DecryptionWindowRules.IsValidReason(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        DateTimeOffset? restoreUntil =
            IsConfirmed ? WorkingHours.Add(tender.Law.Calendar, act.ReceivedAt, ProcedurePause.ResponseTime) : null;
        return new LostPeriodDecided(Until, restoreUntil, Reason, AllowsExtension)
        {
            At = act.ReceivedAt,
            By = act.Actor,
            AllowsBlame = !IsConfirmed && tender.Rules.RejectedLossExcusesNobody ? true : null,
        };
    }
}

/// <param name="RestoreUntil">The time before which bidding cannot close; null if the period was rejected.</param>
[Title("核实数据丢失时段", "Lost period decided")]
[ReplayCheck("stops")]
public sealed record LostPeriodDecided(DateTimeOffset Until, DateTimeOffset? RestoreUntil, string Reason, bool AllowsExtension)
    : TenderEvent
{
    /// <summary>True if the rejected period excuses no bidder for leaving its bid sealed.</summary>
    public bool? AllowsBlame { get; init; }

    internal override Tender Evolve(Tender tender) => tender with
    {
        LostPeriods =
        [
            .. tender.LostPeriods.Select(one => one.Until != Until ? one : one with
            {
                Reason = Reason, RestoreUntil = RestoreUntil, AllowsExtension = AllowsExtension, AllowsBlame = AllowsBlame,
                DecidedAt = At,
            }),
        ],
    };

    internal override TenderCommand ToCommand(IReplayContext replay) =>
        new DecideLostPeriod(Until, RestoreUntil is not null, Reason, AllowsExtension);
}

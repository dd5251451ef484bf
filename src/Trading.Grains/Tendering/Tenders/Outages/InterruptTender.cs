using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

[Act("记录系统中断", "Applies an outage: extends the running time limits, and holds the lots if it endangered the bid deadline.",
    IsAutomatic = true)]
[By(Role.Platform)]
public sealed record InterruptTender(ServiceOutage Outage) : TenderCommand
{
    internal override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act)
    {
        var isRunning = tender.Registration!.At < Outage.Until && ResponseConfidentialityRules.PublicOf(tender).Lots.Values
            .Any(lot => lot.Stage is > LotStage.Registered and <= LotStage.CandidatesPublished);
        var holds = tender.Notice is { } notice && Outage.Endangers(notice.Schedule.Deadline, tender.Outages ?? [])
            && TenderOutages.IsUnopened(tender);
        return isRunning || tender.Lots.Values.Any(lot => lot.Invitation.Draw.Rounds.Deadline > Outage.Since)
            ? new TenderInterrupted(Outage, holds) { At = act.ReceivedAt, By = act.Actor }
            : ImmutableArray<TenderEvent>.Empty;
    }
}

/// <summary>
/// A service outage affected the tender. The event omits the extended deadlines, because some belong to the
/// confidential evaluation.
/// </summary>
/// <param name="HoldsDeadline">
/// Whether bid opening is blocked until the tenderee decides either to extend the bid deadline or to keep it.
/// </param>
[Title("系统中断（招标项目）", "Service interrupted (tender)", InDossier = "系统中断")]
public sealed record TenderInterrupted(ServiceOutage Outage, bool HoldsDeadline) : TenderEvent, IInterruptionEvent
{
    public ServiceOutage Period() => Outage;

    internal override Tender Evolve(Tender tender) => tender with
    {
        Outages = [.. tender.Outages ?? [], Outage],
        HeldDeadline = HoldsDeadline ? tender.Notice?.Schedule.Deadline : tender.HeldDeadline,
        Lots = tender.Lots.ToImmutableDictionary(pair => pair.Key, pair => TenderOutages.Apply(pair.Value, new(Outage, At))),
    };

    internal override TenderCommand ToCommand(IReplayContext replay) => new InterruptTender(Outage);
}

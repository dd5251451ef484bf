using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Tenders;

/// <summary>
/// The authority suspends a tender by written notice (暂停招标投标活动). Withdrawals, objections, questions and refunds
/// continue, and so do bids unless the order names the bidding phase.
/// </summary>
/// <param name="Notice">The number of the written notice.</param>
/// <param name="Reason">The reason for the suspension. It is published, so it must not name a complainant.</param>
/// <param name="Lots">The lots to suspend; null suspends all lots.</param>
/// <param name="Phases">
/// The phases to suspend; null suspends every phase except bid submission (<see cref="TenderStop.Usual"/>).
/// </param>
/// <param name="Until">
/// The last day of the suspension according to the written notice; null if the notice gives no end date.
/// </param>
/// <param name="File">
/// The digest of the attached written notice, which its addressees can read; null if no file is attached.
/// </param>
[Act("暂停招标投标活动",
    "Suspends a tender by a written notice of the authority; bids, withdrawals, objections and refunds are still accepted.",
    IsFinal = true)]
[By(Role.Supervisor)]
public sealed record OrderStop(
    string Notice, string Reason, ImmutableArray<LotId>? Lots = null, ImmutableArray<TenderPhase>? Phases = null, DateOnly? Until = null, Digest? File = null)
    : TenderCommand
{
    internal override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act)
    {
        var maxSuspension = TenderTimeLimitCalculator.MaximumSuspension(tender, act.ReceivedAt);
        if (tender.Notice is null)
        {
            return TenderRefusal.NotPublished;
        }

        if (Lots?.FirstOrDefault(lot => !tender.Lots.ContainsKey(lot)) is { Value: { } unknown })
        {
            return TenderRefusal.LotUnknown.With("lot", unknown);
        }

        var coversUnarchivedLot = tender.LotsInOrder.Any(lot =>
            lot.Stage != LotStage.RecordClosed && Lots?.Contains(lot.Id) != false);
        if (!coversUnarchivedLot)
        {
            return TenderRefusal.WrongStage.With("stage", LotStage.RecordClosed);
        }

        if (!SuspensionRules.IsValidNoticeNumber(Notice))
        {
            return TenderRefusal.NameMissing.With("field", "notice");
        }

        if (tender.Stops.Any(stop => stop.Ordered.Notice == Notice))
        {
            return TenderRefusal.StopKnown.With("notice", Notice);
        }

        if (tender.Stops.Length >= SuspensionRules.MaxSuspensions)
        {
            return TenderRefusal.StopKnown.With("maximum", SuspensionRules.MaxSuspensions) with
            {
                English = $"A tender can be suspended at most {SuspensionRules.MaxSuspensions} times.",
                Chinese = $"一个项目最多暂停 {SuspensionRules.MaxSuspensions} 次。",
            };
        }

        var arePhasesMalformed = Phases is { } phases
            && (phases.IsEmpty || phases.Distinct().Count() != phases.Length || !phases.All(Enum.IsDefined));
        if (arePhasesMalformed)
        {
            return TenderRefusal.NameMissing.With("field", "phases");
        }

        if (!EnquiryRules.IsValidText(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        if (Until < BeijingDay.Of(act.ReceivedAt))
        {
            return TenderRefusal.StopEndImpossible;
        }

        if (maxSuspension is { LastDay: { } last } && Until > last)
        {
            return (TenderRefusal.StopEndImpossible with { Article = maxSuspension.Article }).With("latest", last);
        }

        var ends = TenderTimeLimitCalculator.SuspensionExpiry(tender, Until, maxSuspension)?.ToUniversalTime();
        return new StopOrdered(tender.Stops.Length + 1, Notice, Reason, Lots, Phases, Until, ends, File)
        {
            At = act.ReceivedAt, By = act.Actor, Pause = ProcedurePause.OfSuspension(act.ReceivedAt, ends, tender.Law),
        };
    }
}

/// <summary>
/// The authority suspended the tender, which blocks all manual and automatic steps in the given lots and phases.
/// </summary>
/// <param name="Number">The suspension's number within the tender.</param>
/// <param name="Ends">
/// The time at which the suspension expires automatically, at the end of a working day; null if only the authority can
/// lift it.
/// </param>
[Title("暂停招标投标活动", "Tender suspended")]
[ReplayCheck("stops")]
public sealed record StopOrdered(
    int Number,
    string Notice,
    string Reason,
    ImmutableArray<LotId>? Lots,
    ImmutableArray<TenderPhase>? Phases,
    DateOnly? Until,
    DateTimeOffset? Ends,
    Digest? File)
    : TenderEvent, IReferencesDocuments
{
    /// <summary>The pause that stopped the running time limits; null in events of earlier releases.</summary>
    public ProcedurePause? Pause { get; init; }

    public IEnumerable<Digest> ReferencedDocuments() => File is { } notice ? [notice] : [];

    internal override Tender Evolve(Tender tender)
    {
        var stop = new TenderStop(this, null);
        var period = Pause?.AsOutage(until: PausedClock.Origin);
        var paused = tender.WithLots(lot =>
            period is not null && stop.Covers(lot.Id, LotClocks.PhaseOf(lot)) ? LotClocks.Stop(tender, lot, period) : lot);
        return paused with { Stops = tender.Stops.Add(stop) };
    }

    internal override TenderCommand ToCommand(IReplayContext replay) => new OrderStop(Notice, Reason, Lots, Phases, Until, File);
}

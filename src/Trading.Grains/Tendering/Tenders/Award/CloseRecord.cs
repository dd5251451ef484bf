using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>The attestation department archives the lot (归档).</summary>
/// <param name="NoContract">
/// The reason why an awarded lot has no contract on file; null if it has one or needs none.
/// </param>
[Act("归档", "Closes and archives the tender.", IsFinal = true)]
[Within(TenderPhase.Record)]
[By(Role.Attestation, IsOfDesk = true), During(LotStage.Awarded, LotStage.Failed, LotStage.Shortlisted)]
public sealed record CloseRecord(LotId Lot, string? NoContract = null) : LotCommand(Lot)
{
    /// <summary>
    /// The end of the period covered by the holiday calendar that shipped with the product's first release.
    /// </summary>
    private static readonly DateTimeOffset EndOfFirstCalendar = BeijingDay.EndOf(new DateOnly(2026, 12, 31));

    /// <summary>
    /// Archives the lot once the objection period has ended and all objections are answered. If a contract is signed,
    /// the bid bonds must be refunded first, because nobody would track the refund after archiving. Archiving without a
    /// contract requires a reason, which is public.
    /// </summary>
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var refusal = (act.Lot.Award.Published is { } published ? CheckResultObjectionPeriod(act, published.Until) : null)
            ?? (act.Lot.Failed is { } failed && act.Tender.Rules.AwaitsObjectionsToFailure ? CheckFailureObjectionPeriod(act, failed.At) : null)
            ?? (act.Lot.Award is { Published: null, Notified: { } notified } ? CheckFailureObjectionPeriod(act, notified.At) : null)
            ?? AwardLifecycle.Check(act, AwardStep.Close)
            ?? (act.Lot.Award.Contract is not null && BondRefundRules.Due(act.Tender, act.Lot).Any() ? TenderRefusal.BondsOutstanding : null)
            ?? CheckContract(act);
        return refusal is not null ? refusal : new RecordClosed(act.Id, IsReasonRequired(act) ? NoContract : null) { At = act.At, By = act.Actor };
    }

    /// <summary>Whether archiving the awarded lot requires a reason for its missing contract.</summary>
    private static bool IsReasonRequired(LotCommandContext act) =>
        act.Lot.Stage == LotStage.Awarded
        && ContractSigningRules.IsContractRequired(act.Tender)
        && !ContractSigningRules.IsOnFile(act.Lot);

    private Refusal? CheckContract(LotCommandContext act)
    {
        if (IsReasonRequired(act))
        {
            if (NoContract is null)
            {
                return TenderRefusal.ContractMissing;
            }

            return EnquiryRules.IsValidText(NoContract) ? null : TenderRefusal.ReasonMissing;
        }

        if (act.Lot.Stage == LotStage.Awarded
            && ContractSigningRules.IsContractRequired(act.Tender)
            && ContractSigningRules.RequiresPublication(act.Tender)
            && act.Lot.Award.Signing!.Published is null)
        {
            return TenderRefusal.ContractUnpublished;
        }

        return null;
    }

    /// <summary>
    /// Refuses to archive the lot while the objection period is running or its end cannot be computed. The exception is
    /// rules revision 0, under which a period that runs past 2026 counts as ended. The first release had only the 2026
    /// calendar and archived such lots, and replaying their events must still succeed.
    /// </summary>
    private static Refusal? CheckResultObjectionPeriod(LotCommandContext act, DateTimeOffset until)
    {
        // A paused period has no end to report.
        if (LostObjectionPeriods.IsPaused(act.Lot))
        {
            return AwardLifecycle.Check(act, AwardStep.Close);
        }

        if (TenderTimeLimitCalculator.ResultObjectionsEnd(act.Tender, until) is not { } end)
        {
            return TenderRefusal.BeyondCalendar.With("clock", EnquiryTimeLimitIds.LateObjection);
        }

        var acceptedUntil = end.TakenUntil ?? end.At;
        var countsAsEnded = !act.Tender.Rules.AwaitsObjectionsBeyondFirstCalendar
            && end.At > EndOfFirstCalendar && act.At >= until;
        if (countsAsEnded || act.At >= acceptedUntil)
        {
            return null;
        }

        var refusal = TenderRefusal.ObjectionsRunning.With("until", UtcText.Of(acceptedUntil));
        var isPastShownEnd = act.At >= TenderDeadlines.ResultObjectionsEnd(act.Tender, until)?.At;
        return !isPastShownEnd ? refusal : refusal with
        {
            English =
                "The tender cannot be archived yet, because challenges are still accepted. The published period "
                + "has ended, but another way of counting its working days gives a later deadline.",
            Chinese = "公布的质疑期限已满，但工作日另有较晚的算法；为免供应商丧失权利，平台受理质疑至较晚之日，此后才能归档。",
        };
    }

    /// <summary>
    /// Refuses while suppliers in a government procurement can still object to the lot's failure or to a
    /// prequalification result (政府采购法 第五十二条).
    /// </summary>
    private static Refusal? CheckFailureObjectionPeriod(LotCommandContext act, DateTimeOffset failed)
    {
        if (!TenderTimeLimitCalculator.AllowsProcessObjections(act.Tender))
        {
            return null;
        }

        if (TenderTimeLimitCalculator.FailureObjectionsEnd(act.Tender, failed) is not { } end)
        {
            return TenderRefusal.BeyondCalendar.With("clock", EnquiryTimeLimitIds.FailureObjection);
        }

        var until = end.TakenUntil ?? end.At;
        if (act.At < until)
        {
            return TenderRefusal.ObjectionsRunning.With("until", UtcText.Of(until));
        }

        return null;
    }
}

/// <summary>The lot was archived. This is its last event.</summary>
/// <param name="NoContract">
/// The reason for a missing contract; null if there is a contract, for failed lots and in older events.
/// </param>
[Title("归档", "Tender archived")]
[ReplayCheck("closed")]
public sealed record RecordClosed(LotId Lot, string? NoContract = null) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with { Stage = LotStage.RecordClosed, Award = lot.Award with { NoContract = NoContract } };

    internal override TenderCommand ToCommand(IReplayContext replay) => new CloseRecord(Lot, NoContract);
}

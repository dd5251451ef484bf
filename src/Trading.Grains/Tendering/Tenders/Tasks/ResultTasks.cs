using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>The tasks after an evaluation: publishing the candidates, the award, its follow-up and archiving.</summary>
internal static class ResultTasks
{
    /// <summary>Returns the task to publish the candidates. Only the tenderee may rank tied candidates.</summary>
    public static IEnumerable<OpenTask> OfPublisher(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        var mayPublish = CandidateListRules.ToPublish(tender, lot) is { } next
            && (actor.Role == Role.Tenderee || TieRules.ToOrder(tender, next).IsEmpty);
        return mayPublish && HasPublicationTask(tender, lot, now) ? [PublicationTask(tender, lot)] : [];
    }

    public static IEnumerable<OpenTask> OfTenderee(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        foreach (var task in ProcurementMethodDefinition.Of(tender).HasPublicOpening ? OpeningTasks.OfObjections(lot) : [])
        {
            yield return task;
        }

        foreach (var task in OfPublisher(tender, lot, actor, now))
        {
            yield return task;
        }

        if (AwardPanelRules.IsAwaited(lot))
        {
            yield break;
        }

        // The winner's check counts only on the day of the award, so it is not asked for while the award must wait.
        if (lot.Stage == LotStage.CandidatesPublished && CreditCheckRules.IsDueFromTenderee(tender, lot, now)
            && AuthorityReportRules.CheckAward(tender, lot, now) is null
            && (!TenderTimeLimitCalculator.FindRulePack(tender).AwardsAfterPublicity || now >= lot.Award.Published!.Until))
        {
            yield return new(lot.Id, "look_up_credit", null, null, CreditCheckRules.RuleOn(tender, now)!.Source);
        }

        if (lot is { Stage: LotStage.CandidatesPublished, Award.Report: null }
            && AuthorityReportRules.PrecedesAward(tender, lot)
            && now >= lot.Award.Published!.Until)
        {
            yield return new(lot.Id, "note_written_report", null, null, TenderRefusal.ReportFirst.Article);
        }

        if (lot.Stage == LotStage.CandidatesPublished && actor.Role == Role.Tenderee && !TieRules.NeedsDraw(tender, lot)
            && (lot.Award.Report is not null || !AuthorityReportRules.PrecedesAward(tender, lot))
            // The award task is still listed while an objection, a hearing or an earlier lot is undecided, but it is
            // marked as waiting.
            && AwardLifecycle.Check(tender, lot, AwardStep.Award, now)?.Code
                is null or nameof(TenderRefusal.WrittenObjectionUnanswered) or nameof(TenderRefusal.HearingPending)
                    or nameof(TermsRefusal.EarlierLotFirst))
        {
            var awardDue = TenderTimeLimitCalculator.FindRulePack(tender).AwardsAfterPublicity
                ? TenderDeadlines.NoticeEnd(lot) : AwardNoticeDue(tender, lot);
            yield return new(lot.Id, "award_lot", null, awardDue,
                TenderTimeLimitCalculator.FindRulePack(tender).AlwaysTakesFirst
                    ? TenderTimeLimitCalculator.FindRulePack(tender).Limit(RuleIds.Candidates).Source
                    : "招标投标法实施条例 第五十五条");
        }
    }

    /// <summary>
    /// Returns the tasks to record the written report (书面报告), the contract (合同) and the refunds of bid bonds (退还投标保证金).
    /// </summary>
    public static IEnumerable<OpenTask> AfterAward(Tender tender, Lot lot, DateTimeOffset now)
    {
        if (lot is { Stage: LotStage.Awarded, Award: { Report: null, Awarded: { } award } }
            && TenderDeadlines.Due(tender, RuleIds.SupervisorReport, award.At) is { } report)
        {
            yield return new(lot.Id, "note_written_report", null, report.At, report.Article);
        }

        // If the archive must contain the contract, the tenderee gets the contract-signing tasks instead. Otherwise it
        // only has to record that the contract was signed.
        if (!ContractSigningRules.IsContractRequired(tender) && AwardLifecycle.Allows(tender, lot, AwardStep.Sign, now))
        {
            var due = TenderDeadlines.ContractDue(tender, lot);
            yield return new(lot.Id, "note_contract", null, due?.At, due?.Article);
        }

        if (BondRefundRules.Due(tender, lot).Where(one => one.Clock is not null).MinBy(one => one.Due) is { } refund)
        {
            yield return new(lot.Id, "note_refund", null, refund.Due, refund.Clock!.Article);
        }
    }

    /// <summary>
    /// Returns the deadline for an award notice that is issued together with the result. Returns null for older events
    /// that do not record the day on which the winner was determined.
    /// </summary>
    private static DateTimeOffset? AwardNoticeDue(Tender tender, Lot lot) =>
        lot.Award.Published?.Determined is { } day ? TenderTimeLimitCalculator.Due(tender, RuleIds.PublicityStart, BeijingDay.StartOf(day), lot.Id)?.At : null;

    /// <summary>
    /// Returns the time limit for publishing a result. It starts when the winner is determined, either by the purchaser
    /// or by the report of an authorised committee.
    /// </summary>
    public static LegalTime? PublicationDue(Tender tender, Lot lot) => WinnerConfirmation.DayOf(tender, lot) is { } day
        ? TenderTimeLimitCalculator.Due(tender, RuleIds.PublicityStart, BeijingDay.StartOf(day), lot.Id)
        : TenderTimeLimitCalculator.Due(tender, RuleIds.Determination, lot.Award.Completed!.At, lot.Id)
            ?? TenderTimeLimitCalculator.Due(tender, RuleIds.PublicityStart, lot.Award.Completed!.At, lot.Id);

    private static OpenTask PublicationTask(Tender tender, Lot lot)
    {
        if (lot.Stage == LotStage.CandidatesPublished)
        {
            return new(lot.Id, "publish_candidates", null, null, LotLimit.Article);
        }

        var due = PublicationDue(tender, lot);
        return new(lot.Id, "publish_candidates", null, due?.At, due?.Article);
    }

    /// <summary>
    /// Whether the lot gets a task to publish its candidates. If the only obstacle is that an earlier lot must be
    /// decided first or the supervisor must answer, the task is still listed, marked as waiting.
    /// </summary>
    private static bool HasPublicationTask(Tender tender, Lot lot, DateTimeOffset now) =>
        AwardLifecycle.Check(tender, lot, AwardStep.Publish, now)?.Code
            is null or nameof(TermsRefusal.EarlierLotFirst) or nameof(TenderRefusal.StepAwaitsSupervisor);

    /// <summary>
    /// Returns the task to archive a finished lot. A missing contract does not block the task, because the user can
    /// give a reason for archiving without one.
    /// </summary>
    public static IEnumerable<OpenTask> OfArchiving(Tender tender, Lot lot, Actor actor, DateTimeOffset now) =>
        tender.IsHandedOverForArchiving && lot.Stage is LotStage.Awarded or LotStage.Shortlisted or LotStage.Failed
            ? [new(lot.Id, "close_record", null, null, null) { Wait = TaskWait.Of(tender, actor, new CloseRecord(lot.Id, NoContract: "无"), now) }]
            : [];
}

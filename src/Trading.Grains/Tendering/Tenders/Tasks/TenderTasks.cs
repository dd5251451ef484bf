using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// Lists a user's next tasks in a tender. If a task requires signing a server-generated text, the task includes that
/// text. Tasks are only guidance: they grant no permission and reveal no more about bids than their commands need.
/// </summary>
public static class TenderTasks
{
    public static ImmutableArray<OpenTask> Of(Tender tender, Actor actor, DateTimeOffset now)
    {
        if (tender.Registration is null)
        {
            return actor.Role == Role.Reception ? [new OpenTask(null, "register_tender", null, null, null)] : [];
        }

        return [.. Of(tender, [.. tender.LotsInOrder], actor, now)];
    }

    /// <summary>Returns the user's tasks in the whole tender and in the given lots.</summary>
    internal static IEnumerable<OpenTask> Of(Tender tender, ImmutableArray<Lot> lots, Actor actor, DateTimeOffset now)
    {
        if (!TenderPreconditions.IsOpenTo(tender, actor))
        {
            return [];
        }

        var tasks = TenderWideTasks(tender, actor, now).Concat(lots.SelectMany(lot => TasksForLot(tender, lot, actor, now)))
            .Concat(MandateTasks.Of(tender, actor, now)).Concat(TenderPauses.TasksOf(tender, actor, now))
            .Concat(actor.Role == Role.Bidder ? LostHistory.TasksOf(tender, actor.Party, now) : []);
        return Offer(tender, actor, tasks, now);
    }

    /// <summary>Returns only the tasks that the user has as a member of the lot's committee.</summary>
    internal static IEnumerable<OpenTask> OfMember(Tender tender, Lot lot, Actor actor, DateTimeOffset now) =>
        Offer(tender, actor, EvaluationTasks.OfMember(tender, lot, actor, now), now);

    internal static OpenTask NewOpeningTime(Lot lot) => new(lot.Id, "call_opening", null, null, TenderRefusal.DeadlineSuspended.Article);

    internal static OpenTask BeginOpening(Tender tender, Lot lot) =>
        new(lot.Id, "begin_opening", null, lot.Called?.Opening ?? tender.Notice!.Schedule.Opening, "招标投标法 第三十四条");

    private static IEnumerable<OpenTask> Offer(Tender tender, Actor actor, IEnumerable<OpenTask> tasks, DateTimeOffset now) =>
        from task in tasks
        where !IsBlocked(tender, task)
        select task with { Wait = task.Wait ?? TaskWait.Of(tender, actor, task, now) };

    /// <summary>Whether a suspension blocks the task or the procurement method excludes it.</summary>
    private static bool IsBlocked(Tender tender, OpenTask task) => TenderCommandDefinition.Find(task.Command) is { } act
        && (ShortlistRules.ExcludesCommand(tender, act.Command) || SuspensionRules.FindActive(tender, task.Lot is { } lot ? tender.Lots[lot] : null, act) is not null);

    private static IEnumerable<OpenTask> TenderWideTasks(Tender tender, Actor actor, DateTimeOffset now)
    {
        if (actor.Role == tender.Desk && !tender.IsHandedOverForArchiving && (actor.Role == Role.Reception || tender.AreLotsFinished))
        {
            var (from, to) = actor.Role == Role.Reception
                ? (Department.Reception, Department.Organisation)
                : (Department.Organisation, Department.Attestation);
            yield return new(
                null, "hand_over", new HandoverRecord(tender.Id.Value, from, to, actor.Certificate, null, now).ToText(), null, null);
        }

        if (actor.Role == Role.Custodian && tender.Notice is { } notice && now < notice.Schedule.Deadline
            && notice.CustodianOf(actor) is { } custodian && Custody.Of(tender.Custody, custodian.Number).Accepted is null)
        {
            yield return new(null, "accept_custody", null, notice.Schedule.Deadline, "docs/sealing.md C.3");
        }

        if (AnswerEnquiriesTask(tender, actor, now) is { } answers)
        {
            yield return answers;
        }

        if (actor.Role == Role.Organisation && tender.Desk == Role.Organisation && tender.Notice is null && InvitationRules.CheckNotice(tender) is null)
        {
            yield return new(null, "publish_tender", null, null, null);
        }

        foreach (var stop in tender.Stops.Where(stop => stop.Lifted is null))
        {
            if (actor.Role == Role.Supervisor && actor.Party == stop.Ordered.By.Party)
            {
                yield return new(null, "lift_stop", null, stop.Ordered.Pause?.Due ?? stop.Ordered.Ends, ProcurementCitations.For(tender, TenderRefusal.Stopped.Article))
                {
                    IsOptional = true,
                };
            }
        }

        if (actor.Role == Role.Organisation && tender.Desk == actor.Role && now >= tender.Notice?.Schedule.Deadline && SuspensionRules.IsDeadlineSuspended(tender)
            && SuspensionRules.FindActive(tender, null, TenderPhase.Opening) is null)
        {
            yield return new(null, "amend_documents", null, null, TenderRefusal.DeadlineSuspended.Article);
        }
    }

    /// <summary>
    /// Returns a single task for answering all pending questions and objections. The task shows the earliest of their
    /// deadlines and the legal article that sets it.
    /// </summary>
    private static OpenTask? AnswerEnquiriesTask(Tender tender, Actor actor, DateTimeOffset now)
    {
        if (EnquiryViews.Queue(tender, actor) is not { } queue || tender.Lots.Values.All(lot => lot.Stage == LotStage.RecordClosed))
        {
            return null;
        }

        var deadline = tender.Notice?.Schedule.Deadline;
        var due = queue.Objections.Select(one => one.Due ?? new LegalTime(one.At, "招标投标法实施条例 第二十二条"))
            .Concat(queue.Questions.Select(one => one.Due).OfType<LegalTime>())
            .Concat(queue.Questions.All(one => one.Due is not null) || now >= deadline ? [] : [new LegalTime(deadline!.Value, "招标投标法 第二十三条")])
            .MinBy(one => one.At);
        return due is null ? null : new(null, "publish_answers", null, due.At, due.Article);
    }

    private static IEnumerable<OpenTask> TasksForLot(Tender tender, Lot lot, Actor actor, DateTimeOffset now) =>
        [.. TasksForRole(tender, lot, actor, now), .. IncidentTasks.Of(tender, lot, actor, now), .. InvitationRules.TasksOf(tender, lot, actor), .. SingleSourceRules.TasksOf(tender, lot, actor, now), .. ShortlistViews.TasksOf(tender, lot, actor, now),
            .. AgencyHostTasks(tender, lot, actor, now),
            .. AwardTasks.Of(tender, lot, actor, now)];

    private static IEnumerable<OpenTask> TasksForRole(Tender tender, Lot lot, Actor actor, DateTimeOffset now) => actor.Role switch
    {
        Role.Bidder => BidderTasks(tender, lot, actor, now),
        Role.Custodian => CustodianTasks(tender, lot, actor),
        Role.Organisation => [.. HostTasks(tender, lot, actor, now), .. TasksForDraw(tender, lot, actor, now), .. ConfirmOpeningTasks(tender, lot, actor, now)],
        Role.Attestation => [.. ConfirmOpeningTasks(tender, lot, actor, now), .. ArchivingTasks(tender, lot, actor, now)],
        Role.Supervisor => [.. DecryptionFailureTasks(lot, actor, now), .. TasksForDraw(tender, lot, actor, now)],
        Role.Tenderee or Role.Agency =>
            [.. TasksForDraw(tender, lot, actor, now), .. EvaluationTasks.OfPurchaser(tender, lot, now), .. TendereeTasks(tender, lot, actor, now), .. PostAwardTasks(tender, lot, now), .. ContractTasks.Of(tender, lot, actor, now), .. EvaluationTasks.OfMember(tender, lot, actor, now)],
        Role.Expert => EvaluationTasks.OfMember(tender, lot, actor, now),
        _ => [],
    };

    private static IEnumerable<OpenTask> BidderTasks(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        // The withheld actor stands for all bidders while nobody may know who they are.
        if (tender.Notice is { } notice && now < notice.Schedule.Deadline && lot.Stage == LotStage.Bidding
            && !BiddingRules.IsBarred(tender, actor.Party) && (actor == Actor.Withheld || InvitationRules.MayBid(tender, lot, actor)))
        {
            yield return new OpenTask(lot.Id, "submit_bid", null, notice.Schedule.Deadline, "招标投标法 第二十八条")
                .OptionalIf(lot.Bids.ContainsKey(actor.Party));
            if (AmendmentImpact.IsOutdated(tender, lot, actor.Party))
            {
                yield return new(lot.Id, "replace_bid", null, notice.Schedule.Deadline, null);
            }
            else if (notice.Schedule.Number > 1 && lot.Confirmed.GetValueOrDefault(actor.Party) != notice.DocumentsSm3)
            {
                var text = new ConfirmRecord(
                    tender.Id.Value, actor.Party.Value, notice.Schedule.Number, notice.DocumentsSm3, now).ToText();
                yield return new OpenTask(lot.Id, "confirm_amendment", text, notice.Schedule.Deadline, null)
                    .OptionalIf(lot.LiveBidOf(actor.Party) is null);
            }
        }

        if (lot is { Stage: LotStage.BidderRelease, Opening: { } opening } && lot.BidInOpening(actor.Party) is not null
            && !opening.ReleaseOf(actor.Party).IsReleased)
        {
            yield return new(lot.Id, "release_bid", null, opening.WindowEndsFor(actor.Party), "电子招标投标办法 第三十条")
            {
                MayBeObsolete = LostHistory.RulesOutBlame(tender, lot, actor.Party) ? true : null,
            };
        }

        if (lot.Stage == LotStage.CustodianRelease && lot.BidInOpening(actor.Party) is { } bid
            && lot.Opening!.SharesClosed is null && CustodySecretRemedyRules.HaveSharesFailed(tender, lot, bid))
        {
            yield return new(
                lot.Id, "hand_in_secret", null, OpeningVerdictRules.WaitEnds(tender.Notice!, lot), "docs/sealing.md C.3");
        }

        if (lot.LiveBidOf(actor.Party) is not null)
        {
            foreach (var task in ConfirmOpeningTasks(tender, lot, actor, now).Concat(EvaluationTasks.OfBidder(tender, lot, actor, now)).Concat(ContractTasks.Of(tender, lot, actor, now)))
            {
                yield return task;
            }
        }
    }

    private static IEnumerable<OpenTask> CustodianTasks(Tender tender, Lot lot, Actor actor)
    {
        if (tender.Notice?.CustodianOf(actor) is not { } custodian)
        {
            yield break;
        }

        if (lot.Stage == LotStage.Closed && !lot.LiveSetSignatures.ContainsKey(custodian.Number))
        {
            var due = TenderPauses.OpeningDue(tender, tender.Notice.Schedule.Opening);
            yield return new(lot.Id, "sign_live_set", lot.Closed?.LiveSet, due, "招标投标法 第三十四条");
        }

        if (lot.Stage == LotStage.WindowShutting && !lot.Opening!.ShutSignatures.ContainsKey(custodian.Number))
        {
            yield return new(lot.Id, "sign_window_shut", lot.Opening.Closed?.Text, null, null);
        }

        if (lot.Stage == LotStage.CustodianRelease
            && lot.Opening!.Shares.GetValueOrDefault(custodian.Number)?.Checks.All(check => check.Cause is null) != true)
        {
            yield return new(lot.Id, "release_shares", null, null, null);
        }
    }

    /// <summary>
    /// Returns the tasks of an agency that is authorised to host the bid opening. It gets the same opening tasks as the
    /// centre's staff, except those that only the centre may perform.
    /// </summary>
    private static IEnumerable<OpenTask> AgencyHostTasks(Tender tender, Lot lot, Actor actor, DateTimeOffset now) =>
        actor.Role != Role.Agency || !Mandate.Grants(tender, MandatePower.Opening) ? []
        : HostTasks(tender, lot, actor, now).Concat(ConfirmOpeningTasks(tender, lot, actor, now))
            .Where(task => TenderCommandDefinition.Find(task.Command)?.Power == MandatePower.Opening);

    private static IEnumerable<OpenTask> HostTasks(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        if (SuspensionRules.NeedsNewOpeningTime(tender, lot))
        {
            yield return NewOpeningTime(lot);
        }
        else if (lot.Stage == LotStage.Closed && EnquiryRules.CheckNotPaused(tender, lot: null) is null
            && AbsentCustodianRules.IsQuorum(tender.Notice!, lot, lot.LiveSetSignatures.Count))
        {
            yield return BeginOpening(tender, lot).OptionalIf(IsLeftToAgency(tender, actor));
        }

        if (lot is { Stage: LotStage.Evaluating, AwaitsSecondOpening: true } && EnquiryRules.CheckNotPaused(tender, lot: null) is null)
        {
            yield return new OpenTask(lot.Id, "call_opening", null, null, "docs/specification.md 双信封").OptionalIf(lot.Called is not null);
            if (lot.Called is { } called && !SuspensionRules.NeedsNewOpeningTime(tender, lot))
            {
                yield return new OpenTask(lot.Id, "begin_opening", null, called.Opening, "docs/specification.md 双信封")
                    .OptionalIf(IsLeftToAgency(tender, actor));
            }
        }

        if (lot is { Stage: LotStage.BidderRelease, Opening: { IsExtended: false } window } && now < window.WindowEnds
            && !Outages.PausedClock.IsStopped(window.WindowEnds) && tender.Notice!.Policy.Remedies.Contains(Remedy.ExtendOnce))
        {
            yield return new(lot.Id, "extend_window", null, window.WindowEnds, "电子招标投标办法 第三十一条") { IsOptional = true };
        }

        if (lot.Stage == LotStage.BidderRelease)
        {
            yield return new(lot.Id, "close_window", null, lot.Opening!.WindowEnds, "电子招标投标办法 第三十条");
        }

        if (lot is { Stage: LotStage.CustodianRelease, Opening: { SharesClosed: null } opening }
            && AbsentCustodianRules.IsQuorum(tender.Notice!, lot, opening.Shares.Count)
            && lot.BidsInOpening.Any(bid => DecryptionFailureAttribution.LacksShares(tender, lot, bid))
            && (lot.Opening!.SuspendedAt ?? now) >= OpeningVerdictRules.WaitEnds(tender.Notice!, lot))
        {
            yield return new(lot.Id, "close_shares", null, null, "电子招标投标办法 第三十一条");
        }

        foreach (var task in DecryptionFailureTasks(lot, actor, now).Concat(AnswerObjectionTasks(lot)).Concat(EvaluationTasks.OfHost(tender, lot, now)))
        {
            yield return task;
        }

        if (CandidateListRules.ToPublish(tender, lot) is { } next && TieRules.ToOrder(tender, next).IsEmpty && HasPublicationTask(tender, lot, now))
        {
            yield return PublicationTask(tender, lot);
        }
    }

    private static IEnumerable<OpenTask> TendereeTasks(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        foreach (var task in ProcurementMethodDefinition.Of(tender).HasPublicOpening ? AnswerObjectionTasks(lot) : [])
        {
            yield return task;
        }

        // If tied candidates must be ranked at publication, the agency gets no publication task, because only the
        // tenderee may rank them.
        if (CandidateListRules.ToPublish(tender, lot) is { } next && (actor.Role == Role.Tenderee || TieRules.ToOrder(tender, next).IsEmpty)
            && HasPublicationTask(tender, lot, now))
        {
            yield return PublicationTask(tender, lot);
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

        if (lot is { Stage: LotStage.CandidatesPublished, Award.Report: null } && AuthorityReportRules.PrecedesAward(tender, lot) && now >= lot.Award.Published!.Until)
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
                TenderTimeLimitCalculator.FindRulePack(tender).AlwaysTakesFirst ? TenderTimeLimitCalculator.FindRulePack(tender).Limit(RuleIds.Candidates).Source : "招标投标法实施条例 第五十五条");
        }
    }

    /// <summary>
    /// Returns the tasks to record the written report (书面报告), the contract (合同) and the refunds of bid bonds (退还投标保证金).
    /// </summary>
    private static IEnumerable<OpenTask> PostAwardTasks(Tender tender, Lot lot, DateTimeOffset now)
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

    private static OpenTask PublicationTask(Tender tender, Lot lot)
    {
        if (lot.Stage == LotStage.CandidatesPublished)
        {
            return new(lot.Id, "publish_candidates", null, null, LotLimit.Article);
        }

        // The time limit for publishing the result starts when the winner is determined, either by the purchaser or by
        // the report of an authorised committee.
        var due = WinnerConfirmation.DayOf(tender, lot) is { } day
            ? TenderTimeLimitCalculator.Due(tender, RuleIds.PublicityStart, BeijingDay.StartOf(day), lot.Id)
            : TenderTimeLimitCalculator.Due(tender, RuleIds.Determination, lot.Award.Completed!.At, lot.Id)
                ?? TenderTimeLimitCalculator.Due(tender, RuleIds.PublicityStart, lot.Award.Completed!.At, lot.Id);
        return new(lot.Id, "publish_candidates", null, due?.At, due?.Article);
    }

    /// <summary>
    /// Whether the lot gets a task to publish its candidates. If the only obstacle is that an earlier lot must be
    /// decided first, the task is still listed, marked as waiting.
    /// </summary>
    private static bool HasPublicationTask(Tender tender, Lot lot, DateTimeOffset now) =>
        AwardLifecycle.Check(tender, lot, AwardStep.Publish, now)?.Code is null or nameof(TermsRefusal.EarlierLotFirst);

    private static bool IsLeftToAgency(Tender tender, Actor actor) =>
        actor.Role == Role.Organisation && Mandate.Grants(tender, MandatePower.Opening);

    /// <summary>The task is optional for a role that has given its opinions and awaits the other's.</summary>
    private static IEnumerable<OpenTask> DecryptionFailureTasks(Lot lot, Actor actor, DateTimeOffset now)
    {
        var undecided = lot.Stage == LotStage.BidderRelease ? DecryptionWindowRules.UndecidedFailures(lot, now).ToArray() : [];
        var hasAnswered = undecided.All(release => release.Proposals.Keys.SequenceEqual([actor.Role]));
        return undecided is [] ? [] : [new OpenTask(lot.Id, "decide_failure", null, null, "电子招标投标办法 第三十一条").OptionalIf(hasAnswered)];
    }

    private static IEnumerable<OpenTask> AnswerObjectionTasks(Lot lot) =>
        lot.Opening is { } opening && lot.Stage <= LotStage.Opened && opening.Objections.Any(one => one.Answered is null)
            ? [new(lot.Id, "answer_objection", null, null, "招标投标法实施条例 第四十四条")]
            : [];

    private static IEnumerable<OpenTask> TasksForDraw(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        if (LotDrawRules.Of(tender, lot) is not { } draw)
        {
            return [];
        }

        var command = draw.Rounds.NextOf(DrawParties.NumberOf(actor.Role), now);
        return command is null ? [] :
        [
            new OpenTask(lot.Id, command, null, null, $"docs/sealing.md D.2 {draw.IdOf(tender.Id, lot.Id)}")
                .OptionalIf(draw.Rounds.IsEarlyRecovery(command, now)),
        ];
    }

    private static IEnumerable<OpenTask> ConfirmOpeningTasks(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        if (lot.Stage != LotStage.Opened || OpeningConfirmationRules.NeedsDraw(lot) || (actor.Role == Role.Bidder && !ProcurementMethodDefinition.Of(tender).HasPublicOpening)
            || lot.Opening!.Objections.Any(one => one.Answered is null))
        {
            return [];
        }

        var recordDigest = OpeningViewCache.Of(lot).GetRecordDigest(tender, lot);
        if (OpeningConfirmationRules.HasConfirmed(lot.Opening, recordDigest, actor))
        {
            return [];
        }

        Role[] office = actor.Role == Role.Attestation ? [Role.Attestation] : [Role.Organisation, Role.Agency];
        var isOptional = actor.Role == Role.Bidder || IsLeftToAgency(tender, actor) || TenderViews.HasConfirmedOpening(tender, lot, office);
        var text = new OpeningRecord(tender.Id.Value, lot.Id.Value, recordDigest, now).ToText();
        return [new OpenTask(lot.Id, "confirm_opening", text, null, null).OptionalIf(isOptional)];
    }

    /// <summary>
    /// Returns the task to archive a finished lot. A missing contract does not block the task, because the user can
    /// give a reason for archiving without one.
    /// </summary>
    private static IEnumerable<OpenTask> ArchivingTasks(Tender tender, Lot lot, Actor actor, DateTimeOffset now) =>
        tender.IsHandedOverForArchiving && lot.Stage is LotStage.Awarded or LotStage.Shortlisted or LotStage.Failed
            ? [new(lot.Id, "close_record", null, null, null) { Wait = TaskWait.Of(tender, actor, new CloseRecord(lot.Id, NoContract: "无"), now) }]
            : [];
}

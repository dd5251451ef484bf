using System.Collections.Immutable;
using Trading.Grains.Evaluations;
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

    private static IEnumerable<OpenTask> Offer(Tender tender, Actor actor, IEnumerable<OpenTask> tasks, DateTimeOffset now) =>
        from task in tasks
        where !IsBlocked(tender, task)
        select task with { Wait = task.Wait ?? TaskWait.Of(tender, actor, task, now) };

    /// <summary>Whether a suspension blocks the task or the procurement method excludes it.</summary>
    private static bool IsBlocked(Tender tender, OpenTask task) => TenderCommandDefinition.Find(task.Command) is { } act
        && (ShortlistRules.ExcludesCommand(tender, act.Command)
            || SuspensionRules.FindActive(tender, task.Lot is { } lot ? tender.Lots[lot] : null, act) is not null);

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
            yield return new(null, "accept_custody", null, notice.Schedule.Deadline, "docs/spec/sealing.md C.3");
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
                yield return new(
                    null, "lift_stop", null, stop.Ordered.Pause?.Due ?? stop.Ordered.Ends,
                    ProcurementCitations.For(tender, TenderRefusal.Stopped.Article));
            }
        }

        if (actor.Role == Role.Organisation
            && tender.Desk == actor.Role
            && now >= tender.Notice?.Schedule.Deadline
            && SuspensionRules.IsDeadlineSuspended(tender)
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
    [
        .. TasksForRole(tender, lot, actor, now),
        .. IncidentTasks.Of(tender, lot, actor, now),
        .. LostDrawRules.TasksOf(tender, lot, actor.Role),
        .. InvitationRules.TasksOf(tender, lot, actor),
        .. SingleSourceRules.TasksOf(tender, lot, actor, now),
        .. ShortlistViews.TasksOf(tender, lot, actor, now),
        .. OpeningTasks.OfAgencyHost(tender, lot, actor, now),
        .. AwardTasks.Of(tender, lot, actor, now),
    ];

    private static IEnumerable<OpenTask> TasksForRole(Tender tender, Lot lot, Actor actor, DateTimeOffset now) => actor.Role switch
    {
        Role.Bidder => BidderTasks.Of(tender, lot, actor, now),
        Role.Custodian => OpeningTasks.OfCustodian(tender, lot, actor),
        Role.Organisation =>
        [
            .. OpeningTasks.OfHost(tender, lot, actor, now),
            .. OpeningTasks.OfDraw(tender, lot, actor, now),
            .. OpeningTasks.OfConfirmation(tender, lot, actor, now),
        ],
        Role.Attestation =>
            [.. OpeningTasks.OfConfirmation(tender, lot, actor, now), .. ResultTasks.OfArchiving(tender, lot, actor, now)],
        Role.Supervisor =>
            [.. OpeningTasks.OfDecryptionFailures(lot, actor, now), .. OpeningTasks.OfDraw(tender, lot, actor, now)],
        Role.Tenderee or Role.Agency =>
        [
            .. OpeningTasks.OfDraw(tender, lot, actor, now),
            .. EvaluationTasks.OfPurchaser(tender, lot, now),
            .. ResultTasks.OfTenderee(tender, lot, actor, now),
            .. ResultTasks.AfterAward(tender, lot, now),
            .. ContractTasks.Of(tender, lot, actor, now),
            .. EvaluationTasks.OfMember(tender, lot, actor, now),
        ],
        Role.Expert => EvaluationTasks.OfMember(tender, lot, actor, now),
        _ => [],
    };
}

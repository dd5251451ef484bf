using System.Collections.Frozen;
using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// Shows a reader the tasks that a tender is waiting for. Each view is computed from a state without the facts that
/// the reader may not know, so a missing task reveals as little as a listed one.
/// </summary>
public static class PendingTaskViews
{
    /// <summary>Commands whose events are not public. In the public state, their tasks would never be done.</summary>
    private static readonly FrozenSet<string> _unseenCommands = FrozenSet.Create(
        StringComparer.Ordinal,
        "request_draw", "look_up_credit", "confirm_winner", "sign_decision_report", "answer_validity_extension");

    /// <summary>Whether the user runs or supervises the tender, and so may know its confidential progress.</summary>
    public static bool IsOfficial(Tender tender, Actor actor) =>
        actor.Role is Role.Organisation or Role.Attestation or Role.Supervisor or Role.Tenderee or Role.Agency
        && tender.Registration is not null && TenderPreconditions.IsOpenTo(tender, actor);

    /// <summary>Returns the pending tasks that anybody may know.</summary>
    /// <param name="visible">The tender's state, built from its visible events only.</param>
    public static ImmutableArray<PendingTask> ForPublic(Tender visible, DateTimeOffset now)
    {
        var masks = visible.LotsInOrder.ToDictionary(lot => lot.Id, lot => MaskOf(visible, lot, now));
        var shown = PendingTasks.Of(visible, [.. visible.LotsInOrder.Where(lot => masks[lot.Id] is null)], now);
        return
        [
            .. shown.Where(pending => !_unseenCommands.Contains(pending.Task.Command)),
            .. masks.Values.OfType<PendingTask>(),
        ];
    }

    /// <summary>Returns the task that keeps bidding from closing after an outage or a restore; null if none does.</summary>
    public static PendingTask? BiddingHold(Tender visible, DateTimeOffset now)
    {
        var isOverdue = now >= visible.Notice?.Schedule.Deadline && visible.Lots.Values.Any(lot => lot.Stage == LotStage.Bidding);
        return !isOverdue || !(TenderOutages.IsDeadlineHeld(visible) || LostHistory.HoldsBidding(visible, now))
            ? null
            : ForPublic(visible, now).Where(pending => TenderPauses.HoldingCommands.Contains(pending.Task.Command))
                .MinBy(pending => TenderPauses.HoldingCommands.IndexOf(pending.Task.Command));
    }

    /// <summary>Returns the pending tasks that an official may know; empty for anybody else.</summary>
    internal static ImmutableArray<PendingTask> For(Tender tender, Actor reader, DateTimeOffset now)
    {
        if (!IsOfficial(tender, reader))
        {
            return [];
        }

        var known = tender;
        if (reader.Role is not (Role.Tenderee or Role.Agency))
        {
            known = known with { Enquiries = known.Enquiries with { Questions = known.Enquiries.Questions.Clear() } };
        }

        if (Tender.IsDepartment(reader.Role))
        {
            known = known.WithLots(lot => lot with { Hearings = [] });
        }

        var all = PendingTasks.Of(known, now);
        return reader.Role == Role.Supervisor ? all : [.. all.Select(pending => WithoutCommittee(known, pending)).Distinct()];
    }

    /// <summary>Hides what the committee does, and what it asks of bidders (招标投标法 第三十八条).</summary>
    private static PendingTask WithoutCommittee(Tender tender, PendingTask pending)
    {
        var isCommitteeWork = pending.Role is Role.Expert or Role.Bidder or Role.Platform;
        return isCommitteeWork && pending.Task.Lot is { } id && tender.Lots[id] is { Stage: LotStage.Evaluating } lot
            ? PendingTask.Placeholder(Role.Expert, lot, PendingTask.Evaluation)
            : pending with { Bidder = null };
    }

    /// <summary>Returns the task to show while a lot's events are withheld; null while they are public.</summary>
    private static PendingTask? MaskOf(Tender visible, Lot lot, DateTimeOffset now)
    {
        var stage = TenderViews.StageAt(visible, lot, now);
        if (stage == LotStage.Closed && ProcurementMethodDefinition.Of(visible).HasPublicOpening)
        {
            return OpeningOf(visible, lot with { Stage = LotStage.Closed });
        }

        var isEvaluated = stage == LotStage.Evaluating && !lot.AwaitsSecondOpening;
        return stage == LotStage.Closed || isEvaluated || (stage == LotStage.CandidatesPublished && IsAwardWithheld(visible, lot, now))
            ? PendingTask.Placeholder(Role.Public, lot, PendingTask.Confidential)
            : null;
    }

    /// <summary>Whether the award depends on a panel's vote, or on a ranking that is not public.</summary>
    private static bool IsAwardWithheld(Tender visible, Lot lot, DateTimeOffset now)
    {
        var isBeforePanel = AwardPanelRules.IsAwaited(lot) && now >= lot.Award.Published!.Until;
        var mayBeRevised = ProcurementMethodDefinition.Of(visible).HasPublicOpening
            ? CandidateListRules.IsOutdated(visible, lot)
            : CandidateListRules.FollowsOtherLots(visible, lot) || !lot.Award.PassedOver.IsEmpty;
        return isBeforePanel || mayBeRevised;
    }

    /// <summary>Names the host, because the custodians' signatures stay secret until the opening.</summary>
    private static PendingTask OpeningOf(Tender visible, Lot lot)
    {
        var host = Mandate.Grants(visible, MandatePower.Opening) ? Role.Agency : Role.Organisation;
        if (SuspensionRules.NeedsNewOpeningTime(visible, lot))
        {
            return new(host, TenderTasks.NewOpeningTime(lot));
        }

        return SuspensionRules.FindActive(visible, lot.Id, TenderPhase.Opening) is null
            ? new(host, TenderTasks.BeginOpening(visible, lot))
            : PendingTask.Placeholder(Role.Public, lot, PendingTask.Confidential);
    }
}

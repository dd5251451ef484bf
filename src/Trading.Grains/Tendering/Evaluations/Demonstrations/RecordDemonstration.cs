using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Records that an invited bidder demonstrated or was absent. The chair can replace the record until a member submits
/// scores. Another member's opposite record is a vote to overturn the chair's.
/// </summary>
[Act("记录演示情况", "The chair records a bidder's demonstration or its absence.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record RecordDemonstration(LotId Lot, PartyId Bidder, DemonstrationOutcome Outcome) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var invited = DemonstrationRules.Of(act.Lot.Evaluation, Bidder);
        if (MemberActs.Opposed(act, MemberActKind.Demonstration, Bidder) is { } record
            && IsComplete(invited!, act.At) && Outcome.IsAbsent != invited!.Outcome!.IsAbsent)
        {
            return new SupportMotion(Lot, record.Id, Outcome.Note ?? "记录与实际情况不符。").Decide(act, Outcome);
        }

        var member = MemberCommandContext.Of(act, null, EvaluationStage.Scoring);
        if (member.Refusal is { } early)
        {
            return early;
        }

        var evaluation = act.Lot.Evaluation!;
        if (MemberCommandContext.CheckLeader(evaluation, member.Seat) is { } notLeader)
        {
            return notLeader;
        }

        var isScored = evaluation.Seats.Any(seat => seat.Committed is not null || seat.Kept is not null);
        if (invited is null)
        {
            return EvaluationRefusal.DemonstrationNotAwaited;
        }

        var isOutcomeFinal = invited.Outcome is not null && isScored;
        if (isOutcomeFinal)
        {
            return EvaluationRefusal.DemonstrationNotAwaited;
        }

        if (!IsComplete(invited, act.At))
        {
            return EvaluationRefusal.DemonstrationRecordMalformed;
        }

        if (Outcome.IsAbsent && act.At < invited.End())
        {
            return EvaluationRefusal.DemonstrationRunning;
        }

        if (MemberActs.WasOverturned(evaluation, MemberActs.DemonstrationId(invited, Outcome.IsAbsent)))
        {
            return EvaluationRefusal.ActOverturned;
        }

        return new DemonstrationRecorded(act.Id, Bidder, Outcome) { At = act.At, By = act.Actor };
    }

    /// <summary>
    /// Whether the record of a bidder's demonstration is complete. It must either state that the bidder was absent, or
    /// give the presenters and a start time between the invitation and now. Times are entered in whole minutes, so the
    /// minute in which the invitation was sent is accepted.
    /// </summary>
    private bool IsComplete(Demonstration invited, DateTimeOffset now) => Outcome is not null
        && (Outcome.Note is null || EnquiryRules.IsValidText(Outcome.Note))
        && (Outcome.IsAbsent ? Outcome is { HeldAt: null, Presenters: null }
            : EnquiryRules.IsValidText(Outcome.Presenters) && Outcome.HeldAt > invited.InvitedAt.AddMinutes(-1) && Outcome.HeldAt <= now);
}

[Title("记录演示情况", "Demonstration recorded")]
[ReplayCheck("closed-sheets")]
public sealed record DemonstrationRecorded(LotId Lot, PartyId Bidder, DemonstrationOutcome Outcome) : CommitteeEvent(Lot)
{
    internal override Evaluation Evolve(Evaluation evaluation) => DemonstrationRules.Change(evaluation, Bidder, one => one with { Outcome = Outcome });

    internal override TenderCommand ToCommand(IReplayContext replay) => new RecordDemonstration(Lot, Bidder, Outcome);
}

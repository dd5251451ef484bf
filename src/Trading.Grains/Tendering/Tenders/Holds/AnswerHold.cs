using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// The supervisor answers a held step. Approval lets it go on. An objection never names a winner: a committee evaluates
/// again and prints the objection in its report, the lot is annulled, or other experts are appointed.
/// </summary>
/// <param name="Number">The hold's number.</param>
/// <param name="Decision">The number of the written decision. It is needed only if the objection annuls the lot.</param>
[Act("答复待核事项", "Approves or objects to one person's act on which a result or a committee depends.", IsFinal = true)]
[Within]
[By(Role.Supervisor), During(LotStage.Evaluating, LotStage.Evaluated)]
public sealed record AnswerHold(LotId Lot, int Number, bool IsApproved, string Reason, string? Decision = null) : CommitteeCommand(Lot)
{
    private const string Cause = "supervisor_objected";

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (HoldRules.Unanswered(act.Lot).FirstOrDefault(one => one.Held.Number == Number) is not { } hold)
        {
            return TenderRefusal.HoldUnknown;
        }

        if (!EnquiryRules.IsValidText(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        var answered = new HoldAnswered(act.Id, Number, IsApproved, Reason) { At = act.At, By = act.Actor };
        var objection = HoldRules.ObjectionTo(act.Lot, hold);
        if (IsApproved || objection == HoldObjection.OtherMembers)
        {
            return answered;
        }

        if (objection == HoldObjection.Annulment)
        {
            var annulment = LotAnnulled.ByDecision(act, Decision ?? "", Reason);
            return annulment is Decision<TenderEvent>.Accepted { Events: var events }
                ? events.Insert(0, answered with { Decision = Decision }) : annulment;
        }

        var order = new ReevaluationOrder(Cause, EvaluationThresholdIds.PlatformDefault, objection == HoldObjection.NewCommittee, Reason);
        return ImmutableArray.Create<TenderEvent>(answered, new ReevaluationOrdered(act.Id, order) { At = act.At, By = act.Actor });
    }
}

/// <summary>The supervisor answered a held step.</summary>
[Title("答复待核事项", "Held step answered")]
[ReplayCheck("report")]
public sealed record HoldAnswered(LotId Lot, int Number, bool IsApproved, string Reason) : CommitteeEvent(Lot)
{
    /// <summary>The number of the decision that annuls the lot; otherwise null.</summary>
    public string? Decision { get; init; }

    internal override Lot Evolve(Lot lot) =>
        lot with { Holds = [.. lot.Holds.Select(one => one.Held.Number == Number ? one with { Answer = this } : one)] };

    internal override TenderCommand ToCommand(IReplayContext replay) => new AnswerHold(Lot, Number, IsApproved, Reason, Decision);
}

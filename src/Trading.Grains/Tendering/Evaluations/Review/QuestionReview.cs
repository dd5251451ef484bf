using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>A member asks to reopen the review for a newly found ground of rejection. A majority decides.</summary>
[Act("要求重新初步评审", "Asks to reopen the preliminary review on a new ground of rejection; a majority of members must ask.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record QuestionReview(LotId Lot, string Reason) : CommitteeCommand(Lot)
{
    /// <summary>
    /// Records the member's request. Reopens the preliminary review when a majority of the committee has asked.
    /// </summary>
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var member = MemberCommandContext.Of(
            act, MemberCommandContext.CheckText(Reason), EvaluationStage.Scoring, EvaluationStage.Summary,
            EvaluationStage.Signing);
        var evaluation = act.Lot.Evaluation;
        var refusal = member.Refusal
            ?? (evaluation!.Review is null ? EvaluationRefusal.EvaluationStageOther.With("stage", evaluation.Stage)
            : evaluation.Questioned.Any(one => one.Member == member.Seat.Number) ? EvaluationRefusal.QuestionedAlready
            : PartialReevaluation.CheckReviewReopened(act.Lot));
        if (refusal is not null)
        {
            return refusal;
        }

        var asked = new ReviewQuestioned(act.Id, member.Seat.Number, Reason) { At = act.At, By = act.Actor };
        return (evaluation!.Questioned.Length + 1) * 2 <= evaluation.Seats.Length ? asked
            : ImmutableArray.Create<TenderEvent>(asked, new ReviewReopened(act.Id) { At = act.At, By = act.Actor });
    }
}

/// <summary>A member asked to reopen the review, stating the new ground.</summary>
[Title("提出重新初步评审", "New preliminary review proposed")]
[ReplayCheck("review")]
public sealed record ReviewQuestioned(LotId Lot, int Member, string Reason) : CommitteeEvent(Lot)
{
    internal override Evaluation Evolve(Evaluation evaluation) => evaluation with { Questioned = evaluation.Questioned.Add(this) };

    internal override TenderCommand ToCommand(IReplayContext replay) => new QuestionReview(Lot, Reason);
}

/// <summary>A majority of members reopened the review.</summary>
[Title("重新初步评审", "Preliminary review reopened")]
[ReplayCheck("review")]
public sealed record ReviewReopened(LotId Lot) : CommitteeEvent(Lot)
{
    internal override Evaluation Evolve(Evaluation evaluation) => evaluation.ReviewAgain();
}

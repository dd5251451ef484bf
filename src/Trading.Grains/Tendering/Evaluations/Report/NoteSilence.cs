using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The chair records that a member neither signs nor dissents in writing, which counts as agreement
/// (评标委员会和评标方法暂行规定 第四十三条).
/// </summary>
[Act("记载拒签", "The leader records that a member neither signs nor dissents in writing.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record NoteSilence(LotId Lot, int Member, string Explanation) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var member = MemberCommandContext.Of(
            act, MemberCommandContext.CheckSeat(act.Lot, Member) ?? MemberCommandContext.CheckText(Explanation), EvaluationStage.Signing);
        if (member.Refusal is { } early)
        {
            return early;
        }

        var evaluation = act.Lot.Evaluation!;
        var refusal = MemberCommandContext.CheckLeader(evaluation, member.Seat)
            ?? (EvaluationReportRules.HasSignedOrRefused(evaluation.Seats[Member - 1]) ? EvaluationRefusal.ReportSignedAlready
            : EvaluationReportRules.SigningEnds(act.Tender, act.Lot) is { } end && act.At < end ? EvaluationRefusal.SigningRuns.With("until", UtcText.Of(end))
            : evaluation.Seats.Count(seat => seat.Signed is not null) * 2 <= evaluation.Seats.Length ? EvaluationRefusal.TooFewSigned
            : null);
        return refusal is not null ? refusal
            : EvaluationReportRules.Finish(act, new SilenceNoted(act.Id, Member, Explanation) { At = act.At, By = act.Actor });
    }
}

[Title("记载拒签", "Refusal to sign recorded")]
public sealed record SilenceNoted(LotId Lot, int Member, string Explanation) : CommitteeEvent(Lot)
{
    internal override Evaluation Evolve(Evaluation evaluation) => evaluation.UpdateSeat(Member, seat => seat with { Silence = this });

    internal override TenderCommand ToCommand(IReplayContext replay) => new NoteSilence(Lot, Member, Explanation);
}

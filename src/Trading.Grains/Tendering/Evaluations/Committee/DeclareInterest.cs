using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>A member signs a conflict-of-interest declaration (回避声明, recusal/1) before any bid is shown.</summary>
[Act("回避声明", "A member declares whether it has an interest, before it sees a bid.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record DeclareInterest(LotId Lot, SignedText Statement, string Certificate) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var member = MemberCommandContext.Of(act, Statement, Certificate, RecusalRecord.Parse, EvaluationStage.Recusal);
        var refusal = member.Refusal
            ?? (member.Seat.Declared is not null ? EvaluationRefusal.AlreadyDeclared : null)
            ?? (HoldRules.AwaitsApproval(act.Lot, member.Seat) ? TenderRefusal.StepAwaitsSupervisor : null)
            // Check conflicts again: the facts about a member may have changed since the appointment.
            ?? (member.Record.HasInterest ? null : CommitteeRules.CheckConflicts(act.Tender, act.Lot, [member.Seat.Member]));
        return refusal is not null ? refusal : new InterestDeclared(
            act.Id, member.Seat.Number, member.Record.HasInterest, Statement, Certificate)
            {
                At = act.At, By = act.Actor,
            };
    }
}

[Title("回避声明", "Conflict of interest declaration signed")]
[ReplayCheck("committee-seats")]
public sealed record InterestDeclared(
    LotId Lot, int Member, bool HasInterest, SignedText Statement, string Certificate) : CommitteeEvent(Lot)
{
    internal override Evaluation Evolve(Evaluation evaluation) =>
        (HasInterest ? Election.Leave(evaluation, Member) : evaluation).UpdateSeat(Member, seat => seat with { Declared = this });

    internal override TenderCommand ToCommand(IReplayContext replay) => new DeclareInterest(Lot, Statement, Certificate);
}

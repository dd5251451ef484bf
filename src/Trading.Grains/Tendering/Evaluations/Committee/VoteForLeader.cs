using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Casts a member's vote for the committee's chair (推举组长), identified by seat number. A candidate is elected by more
/// than half of all members.
/// </summary>
[Act("推举组长", "A member votes for the committee's leader.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record VoteForLeader(LotId Lot, int Leader) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var member = MemberCommandContext.Of(act, MemberCommandContext.CheckSeat(act.Lot, Leader));
        var evaluation = act.Lot.Evaluation;
        var refusal = member.Refusal
            ?? (evaluation!.Leader is not null ? EvaluationRefusal.LeaderIsElected
            // Bar the purchaser's representative from chairing only where the law requires experts on the panel,
            // because other panels may consist entirely of the purchaser's staff.
            : evaluation.Seats[Leader - 1].Member.Kind == MemberKind.TendereeRepresentative
                && TenderTimeLimitCalculator.FindRulePack(act.Tender).HasLimit(RuleIds.CommitteeExpertShare)
                && CommitteeRules.RulePackOf(act.Tender).LeadingRepresentative is { } limit
                    ? EvaluationRefusal.RepresentativeCannotLead with { Article = limit.Source }
            : !evaluation.Rules.VotesForPeople ? null
            : evaluation.Seats[Leader - 1].Declared is { HasInterest: true } ? EvaluationRefusal.MemberWithdrew.With("member", Leader)
            : member.Seat.Vote == Leader ? EvaluationRefusal.VotedAlready
            : null);
        if (refusal is not null)
        {
            return refusal;
        }

        var votes = evaluation!.Seats.Count(seat => (seat.Number == member.Seat.Number ? Leader : seat.Vote) == Leader);
        var voted = new LeaderVoted(act.Id, member.Seat.Number, Leader) { At = act.At, By = act.Actor };
        return votes * 2 <= evaluation.Seats.Length ? voted : ImmutableArray.Create<TenderEvent>(
            voted, new LeaderElected(act.Id, Leader) { At = act.At, By = act.Actor });
    }
}

[Title("推举组长", "Vote for the chair cast")]
[ReplayCheck("committee-seats")]
public sealed record LeaderVoted(LotId Lot, int Member, int Leader) : CommitteeEvent(Lot)
{
    internal override Evaluation Evolve(Evaluation evaluation) => Election.Count(evaluation.UpdateSeat(Member, seat => seat with { Vote = Leader }));

    internal override TenderCommand ToCommand(IReplayContext replay) => new VoteForLeader(Lot, Leader);
}

[Title("选出组长", "Chair elected")]
[ReplayCheck("committee-seats")]
public sealed record LeaderElected(LotId Lot, int Leader) : CommitteeEvent(Lot)
{
    internal override Evaluation Evolve(Evaluation evaluation) => evaluation with { Leader = Leader };
}

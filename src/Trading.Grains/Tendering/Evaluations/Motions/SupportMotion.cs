using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// A member votes to overturn one member's act, or to adopt a proposed mask. More than half of the members carry the
/// motion. The supervisor can lift a mask alone, because that only gives the members more to read.
/// </summary>
/// <param name="Motion">The id of one of the acts that the evaluation room lists as <c>overturnable</c>.</param>
/// <param name="Reason">The reason, which the report prints.</param>
[Act("表决个人作出的处理", "Votes to overturn one member's act, or to adopt a proposed mask; a majority decides.")]
[By(Role.Expert, Role.Tenderee, Role.Supervisor), During(LotStage.Evaluating)]
public sealed record SupportMotion(LotId Lot, string Motion, string Reason) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act) => Decide(act, outcome: null);

    /// <param name="act">The command and its context.</param>
    /// <param name="outcome">The record of a demonstration that the member proposes instead of the chair's.</param>
    internal Decision<TenderEvent> Decide(LotCommandContext act, DemonstrationOutcome? outcome)
    {
        var isSupervisor = act.Actor.Role == Role.Supervisor;
        var member = MemberCommandContext.Of(act, MemberCommandContext.CheckText(Reason));
        if ((isSupervisor ? MemberCommandContext.CheckText(Reason) : member.Refusal) is { } early)
        {
            return early;
        }

        var open = MemberActs.For(act.Tender, act.Lot, isSupervisor ? null : member.Seat);
        if (open.FirstOrDefault(one => one.Id == Motion) is not { } subject)
        {
            return EvaluationRefusal.MotionUnknown;
        }

        var carried = new MotionCarried(act.Id, subject, Reason) { At = act.At, By = act.Actor };
        if (isSupervisor)
        {
            return carried;
        }

        var motion = new CommitteeMotion(Bidder: subject.Bidder) { Act = Motion, Outcome = outcome };
        var proposed = motion.VotesIn(act.Lot.Evaluation!).Select(vote => vote.Motion.Outcome).Append(outcome);
        var earlier = motion.VotesIn(act.Lot.Evaluation!).Select(vote => new MemberOpinion(vote.Member, vote.Reason));
        return motion.Vote(act, member.Seat, Reason, first => carried with
        {
            Reason = first.Reason,
            Opinions = [.. earlier, new(member.Seat.Number, Reason)],
            Outcome = proposed.FirstOrDefault(one => one is not null),
        });
    }
}

/// <summary>One member's act was overturned, or a proposed mask was adopted. A filed report is discarded.</summary>
[Title("个人作出的处理经表决改变", "Motion carried")]
[ReplayCheck("review")]
public sealed record MotionCarried(LotId Lot, MemberAct Act, string Reason) : CommitteeEvent(Lot)
{
    /// <summary>The reasons of the members who carried the motion; null if the supervisor decided.</summary>
    public ImmutableArray<MemberOpinion>? Opinions { get; init; }

    /// <summary>The majority's own record of a demonstration; null if the chair must record it again.</summary>
    public DemonstrationOutcome? Outcome { get; init; }

    internal override Lot Evolve(Lot lot)
    {
        var since = lot.Evaluation?.Seats.ElementAtOrDefault(Act.Number - 1)?.Since;
        return base.Evolve(Act.Kind != MemberActKind.Credit ? lot
            : lot with { Credit = lot.Credit.RemoveAll(one => one.Member == Act.Number && one.At >= since) });
    }

    internal override Evaluation Evolve(Evaluation evaluation) => Apply(evaluation) with
    {
        Report = null,
        Carried = evaluation.Carried.Add(this),
        MotionVotes = evaluation.MotionVotes.RemoveAll(one => one.Motion.Act == Act.Id),
    };

    // Only the supervisor's decision has no vote before it.
    internal override TenderCommand? ToCommand(IReplayContext replay) =>
        By.Role == Role.Supervisor ? new SupportMotion(Lot, Act.Id, Reason) : null;

    private Evaluation Apply(Evaluation evaluation) => Act.Kind switch
    {
        MemberActKind.Request => VoidRequest(evaluation),
        MemberActKind.Demonstration => DemonstrationRules
            .Change(evaluation, Act.Bidder.GetValueOrDefault(), one => one with { Outcome = Outcome })
            .ScoreAgain(Act.Bidder.GetValueOrDefault()),
        MemberActKind.Competition => evaluation.ReviewAgain(),
        MemberActKind.Mask => evaluation.DiscardSealedSheets() with
        {
            Covered = [.. evaluation.Covered.Except(BlindMasks.GroupOf(evaluation, Act.Number).Select(one => one.Page))],
        },
        MemberActKind.MaskProposal => evaluation with
        {
            Covered = [.. evaluation.Covered.Union(evaluation.Masks.Skip(Act.Number - 1).Take(1).Select(one => one.Page))],
        },
        MemberActKind.Credit => evaluation.Readmit(one => one.Grounds.All(found => found.Ground == CreditCheckRules.Ground)),
        MemberActKind.LastOffers => evaluation.DiscardSealedSheets() with { Talks = evaluation.Talks?.Reopen() },
        _ => evaluation with
        {
            Leader = null, Election = Election.First, Seats = [.. evaluation.Seats.Select(seat => seat with { Vote = null })],
        },
    };

    private Evaluation VoidRequest(Evaluation evaluation)
    {
        var voided = evaluation.VoidRequests([Act.Number]);
        var hasDecided = evaluation.Review is not null || evaluation.StandingRejections.Any(one => one.Bidder == Act.Bidder);
        return hasDecided ? voided.Readmit(one => one.Bidder == Act.Bidder) : voided;
    }
}

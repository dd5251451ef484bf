using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>The tenderee, agency or trading centre records the fee (评审费) to be paid to each committee member.</summary>
[Act("登记评审费", "Records each member's fee for a finished evaluation.")]
[Within]
[By(Role.Tenderee, Role.Agency, Role.Organisation), During(
    LotStage.Evaluated, LotStage.CandidatesPublished, LotStage.Awarded, LotStage.Failed, LotStage.Shortlisted)]
public sealed record NoteFees(LotId Lot, ImmutableArray<MemberFee> Fees) : CommitteeCommand(Lot)
{
    /// <summary>The maximum fee per member, in yuan. A higher amount is taken as a typing error.</summary>
    public const long Highest = 100_000;

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var (fees, seats) = (Fees, act.Lot.Evaluation?.Seats ?? []);
        return fees.IsDefaultOrEmpty || fees.Any(one => one is null || one.Amount < Money.Zero || one.Amount > Money.FromYuan(Highest))
            || fees.DistinctBy(one => one.Member).Count() != fees.Length || fees.Any(one => seats.All(seat => seat.Number != one.Member))
                ? EvaluationRefusal.FeesMalformed
            : PaysRepresentative(act) ? EvaluationRefusal.RepresentativeUnpaid
            : new FeesNoted(act.Id, fees) { At = act.At, By = act.Actor };
    }

    private bool PaysRepresentative(LotCommandContext act) =>
        act.Tender.Rules.RefusesRepresentativeFee && TenderTimeLimitCalculator.FindRulePack(act.Tender).IsProcurement
            && Fees.Any(fee => fee.Amount > Money.Zero && act.Lot.Evaluation!.Seats[fee.Member - 1].Member.Kind != MemberKind.Expert);
}

/// <summary>The committee members' fees were recorded (评审费发放表), replacing any earlier list.</summary>
[Title("登记评审费", "Evaluation fees recorded")]
[ReplayCheck("report")]
public sealed record FeesNoted(LotId Lot, ImmutableArray<MemberFee> Fees) : CommitteeEvent(Lot)
{
    internal override Evaluation Evolve(Evaluation evaluation) => evaluation with { Fees = this };

    internal override TenderCommand ToCommand(IReplayContext replay) => new NoteFees(Lot, Fees);
}

/// <summary>The fee (评审费) of one committee member, who is identified by seat number.</summary>
public sealed record MemberFee(int Member, Money Amount);

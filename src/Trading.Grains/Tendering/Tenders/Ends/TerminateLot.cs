using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// The tenderee terminates a lot (终止招标), only on a statutory ground and before an award (实施条例 第三十一条, 政府采购货物和服务招标投标管理办法
/// 第二十九条). Unopened bids stay sealed.
/// </summary>
/// <param name="Ground">
/// The id of the statutory ground for termination, from <see cref="LotTerminationRulePack.Grounds"/>.
/// </param>
/// <param name="Reason">The facts that justify the termination. This text is published.</param>
/// <param name="Objection">The upheld objection, if that is the ground.</param>
[Act("终止招标", "Terminates a lot on a statutory ground before the award; bonds are refunded.", IsFinal = true)]
[Within(TenderPhase.Opening, TenderPhase.Award)]
[By(Role.Tenderee)]
[During(
    LotStage.Bidding, LotStage.Closed, LotStage.BidderRelease, LotStage.WindowShutting, LotStage.CustodianRelease, LotStage.Opened, LotStage.Evaluating,
    LotStage.Evaluated, LotStage.CandidatesPublished)]
public sealed record TerminateLot(LotId Lot, string Ground, string Reason, int? Objection = null) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var pack = LotTerminationRulePack.For(TenderTimeLimitCalculator.FindRulePack(act.Tender).Kind);
        if (pack.FindGround(Ground) is not { } ground)
        {
            return TenderRefusal.EndingUnknown.With("ground", Ground)
                .With("known", string.Join(' ', pack.Grounds.Select(one => one.Id)));
        }

        if (!IsMet(act, ground))
        {
            return (TenderRefusal.EndingNotMet with { Article = ground.Source }).With("ground", Ground);
        }

        if (!EnquiryRules.IsValidText(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        if (AwardLifecycle.Check(act, AwardStep.Terminate) is { } refusal)
        {
            return refusal;
        }

        return ImmutableArray.Create<TenderEvent>(
            new LotTerminated(act.Id, Ground, Reason, Objection) { At = act.At, By = act.Actor },
            new LotFailed(act.Id, ground.Source) { At = act.At, By = act.Actor });
    }

    private bool IsMet(LotCommandContext act, LotTerminationGround ground) => ground.Needs switch
    {
        TerminationPrecondition.UpheldObjection =>
            Objection is { } number
                && act.Tender.Enquiries.Objections.GetValueOrDefault(number)
                    is { UpheldAt: not null, Lodged: { } lodged }
                && (lodged.Lot is null || lodged.Lot == act.Id),
        TerminationPrecondition.PassedOverWinner => act.Lot.Award.HasLostWinner,
        _ => Objection is null,
    };
}

/// <summary>The tenderee terminated the lot. A <c>LotFailed</c> event follows.</summary>
[Title("终止招标", "Tender terminated by the tenderee")]
[ReplayCheck("award-signed")]
public sealed record LotTerminated(LotId Lot, string Ground, string Reason, int? Objection = null) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with { Ending = new LotEnding(FailureCause.Terminated, Reason) };

    internal override TenderCommand ToCommand(IReplayContext replay) => new TerminateLot(Lot, Ground, Reason, Objection);
}

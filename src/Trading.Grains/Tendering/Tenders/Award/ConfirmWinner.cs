using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// The purchaser confirms the winning supplier (确定中标（成交）供应商) before the result notice (政府采购法实施条例 第四十三条).
/// </summary>
/// <param name="Winner">
/// The top-ranked remaining candidate. If several are tied, name any of them, and the tie is then settled as the tender
/// documents prescribe.
/// </param>
[Act("确认采购结果", "Confirms the winner of a government procurement, so that the result can be published.", IsFinal = true)]
[Within(TenderPhase.Award)]
[By(Role.Tenderee), During(LotStage.Evaluated, LotStage.CandidatesPublished)]
public sealed record ConfirmWinner(LotId Lot, PartyId Winner) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (CandidateListRules.ToPublish(act.Tender, act.Lot) is not { } due)
        {
            return TenderRefusal.WrongStage.With("stage", act.Lot.Stage);
        }

        if (!WinnerConfirmation.Applies(act.Tender))
        {
            return TenderRefusal.NotOfThisMethod;
        }

        if (AwardLifecycle.Check(act with { Lot = due }, AwardStep.Publish) is { } blocked)
        {
            return blocked;
        }

        if (WinnerConfirmation.DayOf(act.Tender, act.Lot) is not null)
        {
            return TenderRefusal.NotedAlready;
        }

        if (!WinnerConfirmation.TopCandidates(act.Tender, act.Lot).Contains(Winner))
        {
            return TenderRefusal.NotFirstRanked with { Article = TenderRefusal.WinnerNotConfirmed.Article };
        }

        return new WinnerConfirmed(act.Id, Winner) { At = act.At, By = act.Actor };
    }
}

/// <summary>The purchaser confirmed the winner. The result stays confidential until it is published.</summary>
[Title("确认采购结果", "Winner confirmed")]
[Visible(Visibility.Restricted)]
[ReplayCheck("award-signed")]
public sealed record WinnerConfirmed(LotId Lot, PartyId Winner) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with { Award = lot.Award with { Confirmed = this } };

    internal override TenderCommand ToCommand(IReplayContext replay) => new ConfirmWinner(Lot, Winner);
}

using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Annuls a lot (认定无效): the authority found the result beyond remedy, so the lot is tendered again (实施条例 第八十一条,
/// 政府采购法实施条例 第七十一条).
/// </summary>
/// <param name="Decision">The number of the written decision.</param>
[Act("依决定认定标段无效", "Ends a lot by a decision of the authority; it is tendered again.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency, Role.Supervisor), During(
    LotStage.Opened,
    LotStage.Evaluating,
    LotStage.Evaluated,
    LotStage.CandidatesPublished,
    LotStage.Awarded,
    LotStage.Shortlisted)]
public sealed record AnnulLot(LotId Lot, string Decision, string Reason) : LotCommand(Lot)
{
    private const string WorksArticle = "招标投标法实施条例 第八十一条";

    private const string ProcurementArticle = "政府采购法实施条例 第七十一条";

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (AwardLifecycle.Check(act, AwardStep.Annul) is { } blocked)
        {
            return blocked;
        }

        if (!SuspensionRules.IsValidNoticeNumber(Decision))
        {
            return TenderRefusal.NameMissing.With("field", "decision");
        }

        if (!EnquiryRules.IsValidText(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        if (ResultWithdrawalRules.Check(act) is { } unproven)
        {
            return unproven;
        }

        var annulled = new LotAnnulled(act.Id, Decision, Reason)
        {
            IsUnproven = ResultWithdrawalRules.IsProofMissing(act), At = act.At, By = act.Actor,
        };
        var article = TenderTimeLimitCalculator.FindRulePack(act.Tender).Article(WorksArticle, ProcurementArticle);
        return ImmutableArray.Create<TenderEvent>(
            annulled, new LotFailed(act.Id, article) { At = act.At, By = act.Actor });
    }
}

/// <summary>The lot was annulled by a decision of the authority. A <c>LotFailed</c> event follows.</summary>
[Title("依决定认定标段无效", "Lot annulled by decision")]
[ReplayCheck("award-signed")]
public sealed record LotAnnulled(LotId Lot, string Decision, string Reason) : LotEvent(Lot)
{
    /// <summary>True if the only evidence for the annulment is the tenderee's statement; otherwise null.</summary>
    public bool? IsUnproven { get; init; }

    internal override Lot Evolve(Lot lot) => lot with
    {
        Ending = new LotEnding(FailureCause.Annulled, Reason),
        UnprovenSteps = IsUnproven == true ? lot.UnprovenSteps.Add(At) : lot.UnprovenSteps,
    };

    /// <summary>Annuls the lot as the consequence of another command of the authority.</summary>
    internal static Decision<TenderEvent> ByDecision(LotCommandContext act, string decision, string reason) =>
        new AnnulLot(act.Id, decision, reason).Decide(act);

    internal override TenderCommand ToCommand(IReplayContext replay) => new AnnulLot(Lot, Decision, Reason);
}

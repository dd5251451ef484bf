using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Scoring;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Finds abnormally low prices (异常低价), but rejects no bid. The bidder is asked to explain its price and costs, and
/// the committee decides by majority (财库〔2026〕2号, 评标委员会和评标方法暂行规定 第二十一条).
/// </summary>
internal static class AbnormallyLowPriceRules
{
    /// <summary>
    /// Returns the id of the legal ground for rejecting an abnormally low price. Works tenders use one ground both for
    /// such prices and for prices above the ceiling. Bids above the ceiling never reach the committee, however.
    /// </summary>
    public static string GroundOf(EvaluationRulePack pack) => pack.Kind.IsProcurement() ? "law.low_price" : "law.price";

    /// <summary>Returns the low-price findings of the ranked bids; empty if nothing is ranked.</summary>
    public static ImmutableArray<EvaluationFinding> Of(Tender tender, Lot lot)
    {
        var evaluation = lot.Evaluation!;
        if (!evaluation.Rules.ExplainsLowPricesInReview)
        {
            return Find(tender, lot);
        }

        if (!evaluation.IsScored)
        {
            return [];
        }

        var ranked = EvaluatedBidSelector.Of(tender, lot).Select(bid => bid.Bidder).ToHashSet();
        return [.. Compare(tender, lot, evaluation.Review?.Rejections ?? []).Where(finding => ranked.Contains(finding.Bidders[0]))];
    }

    /// <summary>
    /// Returns the low-price findings during the review. Once all reviews are in, bids rejected on other grounds are
    /// omitted.
    /// </summary>
    public static ImmutableArray<EvaluationFinding> InReview(Tender tender, Lot lot)
    {
        var evaluation = lot.Evaluation!;
        return !evaluation.Rules.ExplainsLowPricesInReview || evaluation.Stage != EvaluationStage.Review ? []
            : Compare(tender, lot, evaluation.Seats.Any(seat => seat.Reviewed is null) ? [] : PreliminaryReviewRules.RejectionsOf(tender, lot));
    }

    /// <summary>
    /// Returns the low-price findings for the final offers of a negotiation. Final offers are known only after the
    /// review, so suppliers must explain them in the summary stage, before the report.
    /// </summary>
    public static ImmutableArray<EvaluationFinding> InSummary(Tender tender, Lot lot) =>
        lot.Evaluation is { Stage: EvaluationStage.Summary, Talks: not null } ? Of(tender, lot) : [];

    /// <summary>
    /// Refuses the evaluation report if the supplier of an abnormally low final offer has not been asked to explain it,
    /// or still has time to answer.
    /// </summary>
    public static Refusal? CheckFinalOffers(Tender tender, Lot lot, DateTimeOffset now) =>
        InSummary(tender, lot).FirstOrDefault(one => !IsExplained(lot.Evaluation!, one.Bidders[0], now)) is { } low
            ? (EvaluationRefusal.LowPriceNotExplained with { Article = low.Article }).With("bidder", low.Bidders[0]) : null;

    /// <summary>
    /// Refuses to close the review if a bidder with an abnormally low price has not been asked to explain it, or still
    /// has time to answer.
    /// </summary>
    /// <param name="isScored">Whether bids will be ranked. If not, only prices that cause a rejection matter.</param>
    public static Refusal? Check(Tender tender, Lot lot, ImmutableArray<Rejection> rejections, bool isScored, DateTimeOffset now)
    {
        var evaluation = lot.Evaluation!;
        if (!evaluation.Rules.ExplainsLowPricesInReview)
        {
            return null;
        }

        var pack = CommitteeRules.RulePackOf(tender, lot);

        // The committee may reject a bid for a low price only after asking the bidder to explain it. This applies even
        // if the system did not flag the price as abnormally low.
        var rejected =
            from rejection in rejections
            from found in rejection.Grounds
            where IsLowPriceRejection(pack, found) && !CorrectionsAboveCeiling.IsGroundOf(rejection)
            select (rejection.Bidder, Article: found.Source);
        var low =
            from finding in isScored ? Compare(tender, lot, rejections) : []
            select (Bidder: finding.Bidders[0], finding.Article);
        return rejected.Concat(low).FirstOrDefault(one => !IsExplained(evaluation, one.Bidder, now)) is { Article: { } article } unexplained
            ? (EvaluationRefusal.LowPriceNotExplained with { Article = article }).With("bidder", unexplained.Bidder) : null;
    }

    /// <summary>Whether a bidder was asked to explain its price, and answered or missed the deadline.</summary>
    public static bool IsExplained(Evaluation evaluation, PartyId bidder, DateTimeOffset now) =>
        evaluation.Clarifications.Any(one => one is { IsVoid: false, Asked.AboutPrice: true } && one.Asked.Bidder == bidder && one.IsOver(now));

    /// <summary>
    /// Whether the committee voted to reject a bid for its low price. The rejection ground alone does not show this:
    /// the same ground is used, without a vote, when a corrected price exceeds the ceiling.
    /// </summary>
    private static bool IsLowPriceRejection(EvaluationRulePack pack, RejectionGround found) => found.Ground == GroundOf(pack) && !found.For.IsEmpty;

    /// <summary>
    /// Finds abnormally low prices among the bids that are compliant apart from their price (财库〔2026〕2号). Bids rejected
    /// only for a low price stay in the comparison, so that rejecting one does not make another look abnormal.
    /// </summary>
    private static ImmutableArray<EvaluationFinding> Compare(Tender tender, Lot lot, ImmutableArray<Rejection> rejections)
    {
        var pack = CommitteeRules.RulePackOf(tender, lot);
        var others = rejections.RemoveAll(one => one.Grounds.All(found => IsLowPriceRejection(pack, found)));
        return
        [
            .. Find(tender, StepMethodRules.AsIfClosed(tender, lot, others)),
            .. FindingsOf(lot, StepMethodRules.Preview(tender, lot, rejections)),
        ];
    }

    /// <summary>
    /// Finds abnormally low prices. Applies the statutory threshold first, then the test defined by the evaluation
    /// method in the tender documents.
    /// </summary>
    private static ImmutableArray<EvaluationFinding> Find(Tender tender, Lot lot)
    {
        ImmutableArray<(PartyId Bidder, Money Price)> bids = EvaluatedBidSelector.AwaitsFinalOffers(tender, lot)
            ? []
            : [.. EvaluatedBidSelector.Of(tender, lot)];
        return [.. FindByStatutoryShare(CommitteeRules.RulePackOf(tender, lot), bids), .. bids.IsEmpty ? [] : FindByMethod(tender, lot)];
    }

    /// <summary>
    /// Finds prices that are below a set fraction of the other bids' mean price. Finds none if the applicable law sets
    /// no such fraction.
    /// </summary>
    private static IEnumerable<EvaluationFinding> FindByStatutoryShare(EvaluationRulePack pack, ImmutableArray<(PartyId Bidder, Money Price)> bids)
    {
        var sum = bids.Aggregate(Rational.Zero, (total, bid) => total + bid.Price.Fen);
        foreach (var (bidder, price) in bids.Length < 2 ? [] : bids)
        {
            var others = (sum - price.Fen) / (bids.Length - 1);
            if (pack.CheckIfDefined(EvaluationThresholdIds.PriceShare, price.Fen / others) is { IsKept: false } low)
            {
                yield return new EvaluationFinding(
                    $"price {bidder}", FindingWeight.Grave, null, [bidder], low.Article,
                    $"投标报价 {price} 元明显低于其他有效报价的平均值，须核查是否低于成本。",
                    $"The price of {price} yuan lies far below the mean of the others: examine whether it is below cost.");
            }
        }
    }

    /// <summary>
    /// Finds the prices that bidders must explain under the tender's evaluation method. The comprehensive evaluation
    /// method (综合评估法), which adds technical, commercial and price scores, flags none.
    /// </summary>
    private static IEnumerable<EvaluationFinding> FindByMethod(Tender tender, Lot lot) =>
        lot is { Terms.OtherMethod: { } method and not StepMethod, Evaluation: { IsScored: true, First: not { ArePricesOpen: false } } }
            ? FindingsOf(lot, method.Score(EvaluationResultCalculator.BidsOf(tender, lot)))
            : [];

    private static IEnumerable<EvaluationFinding> FindingsOf(Lot lot, MethodResult? result) =>
        from bid in result?.Bids ?? []
        from review in bid.Reviews
        select new EvaluationFinding(
            $"{review.Name} {bid.Bidder}", FindingWeight.Grave, null, [new PartyId(bid.Bidder)],
            lot.Terms!.Evaluation.Transaction.IsProcurement() ? "财库〔2026〕2号" : "招标投标法实施条例 第五十一条",
            review.Zh, review.En);
}

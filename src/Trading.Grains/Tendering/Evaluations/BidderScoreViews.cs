using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Scoring;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Shows an unsuccessful bidder its own score and the score that it needed (政府采购货物和服务招标投标管理办法
/// 第六十九条).
/// </summary>
internal static class BidderScoreViews
{
    public static OwnScore? Of(Lot lot, PartyId bidder) => lot.Award.Published is { } published
            ? OfResult(lot, lot.Award.Determined is null ? published.Result : lot.Award.Completed!.Result, bidder)
                ?? OfFirstEnvelope(lot, bidder)
            : OfFirstEnvelope(lot, bidder);

    private static OwnScore? OfResult(Lot lot, EvaluationResult result, PartyId bidder) =>
        result.Ranking.FirstOrDefault(one => one.Bid.Bidder == bidder.Value) is not { } own || PointsOf(result, bidder) is not { } points ? null
        : lot.Terms!.Decision is not null ? new OwnScore(ItemsOf(lot, points), own.Total, null, null, IsFirstEnvelope: false)
        // If offers stay confidential, show only the total score. From the total and the criterion scores, a bidder
        // could derive its price score and thus the lowest offer.
        : new OwnScore(lot.Award.Determined is null ? ItemsOf(lot, points) : [], own.Total, result.Ranking[0].Total, own.Rank, IsFirstEnvelope: false);

    /// <summary>
    /// Returns the score of a bid eliminated at the first (non-price) stage of a two-envelope evaluation; null for any
    /// other bid.
    /// </summary>
    private static OwnScore? OfFirstEnvelope(Lot lot, PartyId bidder)
    {
        if (lot.Admitted is null
            || lot.IsAdmitted(bidder)
            || lot.Evaluation?.First?.Report.Report.Result is not { } result
            || PointsOf(result, bidder) is not { } points)
        {
            return null;
        }

        Rational CountedPoints(BidderPoints one) => lot.Terms!.Evaluation is TechnicalThenLowestPrice ? one.Technical : one.Technical + one.Business;
        var needed = lot.Terms!.Evaluation is TwoEnvelope method ? method.PassPoints
            : result.Points.Where(one => lot.IsAdmitted(new PartyId(one.Bidder))).Select(CountedPoints).DefaultIfEmpty().Min();
        return new OwnScore(ItemsOf(lot, points), CountedPoints(points), lot.Terms.OtherMethod is StepMethod ? null : needed, null, IsFirstEnvelope: true);
    }

    private static BidderPoints? PointsOf(EvaluationResult result, PartyId bidder) => result.Points.FirstOrDefault(one => one.Bidder == bidder.Value);

    private static ImmutableArray<OwnItem> ItemsOf(Lot lot, BidderPoints points) =>
    [
        .. from row in lot.Terms!.Evaluation.Marking!.Rows()
           where row.Depth == 0
           join one in points.ByRow() on row.Id equals one.Key
           select new OwnItem(row.Id, row.Label, one.Value.Points, row.Maximum),
    ];
}

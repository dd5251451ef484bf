using System.Globalization;
using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Flags committee members who scored too quickly (评分过快, 发改法规规〔2022〕1117号). The rule pack sets the minimum average time
/// for scoring one group of criteria for one bid. The member sees the finding and may answer it.
/// </summary>
internal static class HastyScoringDetector
{
    /// <summary>Returns the hasty-scoring findings for members whose score sheets have been opened.</summary>
    public static IEnumerable<EvaluationFinding> Of(EvaluationRulePack pack, Tender tender, Lot lot) =>
        Find(pack, tender, lot).Where(one => one.Seat.Sheets.Any()).Select(one => one.Finding);

    /// <summary>
    /// Finds the members who scored too quickly, even if their score sheets are still sealed. Each result includes the
    /// average minutes that the member spent on one group of criteria for one bid.
    /// </summary>
    public static IEnumerable<(Seat Seat, Rational Average, EvaluationFinding Finding)> Find(EvaluationRulePack pack, Tender tender, Lot lot)
    {
        var evaluation = lot.Evaluation!;
        if (!evaluation.Rules.FlagsHastyScoring || !evaluation.IsMarked || evaluation.Seats.All(seat => seat.MarkedIn is null))
        {
            yield break;
        }

        var form = ScoreSheetSchema.Of(tender, lot);
        var groups = form.Items.Items.Select(item => item.Group).Distinct().Count();
        foreach (var seat in evaluation.Seats)
        {
            if (seat is { MarkedIn: { } time } && form.Bidders.Length * groups is > 0 and var parts
                && new Rational(time.Ticks, TimeSpan.TicksPerMinute) / parts is var average
                && pack.CheckIfDefined(EvaluationThresholdIds.MarkingMinutes, average) is { IsKept: false } fast)
            {
                var minutes = (time.Ticks / (decimal)TimeSpan.TicksPerMinute).ToString("0.0", CultureInfo.InvariantCulture);
                yield return (seat, average, new EvaluationFinding(
                    $"speed {ScoreSheetSchema.Number(seat.Number)}", FindingWeight.Notice, seat.Number, [], fast.Article,
                    $"第 {seat.Number} 号评委用时 {minutes} 分钟评完 {form.Bidders.Length} 份投标、{groups} 类评分项，平均每份每类不足一分钟。",
                    $"Member {seat.Number} marked {form.Bidders.Length} bids by {groups} groups of items in {minutes} minutes: less than one for each."));
            }
        }
    }
}

using System.Globalization;
using Trading.Evaluation.Scoring;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Flags scores so high or so low that the tender documents require the committee member to give a reason. If the
/// member already gave one with the score sheet, no further answer is needed.
/// </summary>
internal static class ScoreReasonThresholds
{
    public static IEnumerable<EvaluationFinding> Findings(Tender tender, Lot lot)
    {
        if (lot.Terms!.Evaluation.Marking is not { } method || (method.ReasonBelow ?? method.ReasonAbove) is null
            || lot.Evaluation is not { IsScored: true, Stage: >= EvaluationStage.Summary })
        {
            return [];
        }

        var judged = method.RowsWithThresholds().RemoveAll(row => row.Maximum.Sign <= 0
            || !row.Flatten().Any(one => one.Item?.DecidedBy == ScoreDecider.Members && !ObjectiveScoreCalculator.IsObjective(lot.Terms, one.Id)));
        var reasons = OpenedScoreSheets.ReasonsOf(tender, lot).SelectMany(own => own.Reasons, (own, reason) => (own.Member, Reason: reason))
            .Where(one => !string.IsNullOrWhiteSpace(one.Reason.Text))
            .ToLookup(one => (one.Member, one.Reason.Bidder, one.Reason.Item), one => one.Reason.Text);
        return
            from sheet in MajorityScoreRules.Settled(tender, lot).GroupBy(mark => mark.Expert)
            let member = int.Parse(sheet.Key, CultureInfo.InvariantCulture)
            from bid in method.Combine([sheet.Key], [.. sheet.Select(mark => mark.Bidder).Distinct()], [.. sheet])
            let byRow = bid.ByRow()
            from row in judged
            let extreme = method.NeedsReason(row, byRow[row.Id])
            where extreme is not null
            let given = string.Join('；', row.Flatten().SelectMany(one => reasons[(member, bid.Bidder, one.Id)]))
            select new EvaluationFinding(
                $"reason {sheet.Key} {bid.Bidder} {row.Id}", given.Length == 0 ? FindingWeight.Grave : FindingWeight.Notice, member,
                [new PartyId(bid.Bidder)], "招标文件",
                $"第 {sheet.Key} 号评委对 {bid.Bidder} 的 {row.Label} 评 {extreme.Value.Points} 分（满分 {extreme.Value.Maximum}），按评标办法须说明理由。{given}",
                $"Member {sheet.Key} gave {bid.Bidder} {extreme.Value.Points} of {extreme.Value.Maximum} for {row.Label}, which requires a reason. {given}"
                    .TrimEnd());
    }
}

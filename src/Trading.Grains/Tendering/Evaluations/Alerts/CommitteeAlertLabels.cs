using Trading.Grains.Alerts;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The Chinese texts for committee alerts, shared by the evaluation room, the report page and the sealed report.
/// </summary>
public static class CommitteeAlertLabels
{
    public static string Label(this ReportFinding alert) => alert.Kind switch
    {
        AlertKind.Sign => "串通投标迹象",
        AlertKind.Unchecked => "未能检查",
        AlertKind.Correction => "报价算术修正",
        AlertKind.Mapping => "调整清单表头",
        _ => alert.Finding.Weight == FindingWeight.Grave ? "重要" : "提示",
    };

    /// <summary>Returns a remark that an alert is closed or lacks an expected answer; null otherwise.</summary>
    public static string? Remark(this ReportFinding alert)
    {
        if (alert is { IsClosed: true, Kind: AlertKind.Correction })
        {
            return "已失效：重新清标或者核算之后，不再按此修正。";
        }

        if (alert.IsClosed)
        {
            return "已关闭：线索已排除，或者重新检查后不再出现。";
        }

        if (alert.IsOmitted())
        {
            return "评标委员会没有答复。";
        }

        if (alert is { Kind: AlertKind.Unchecked, Answer: null })
        {
            return "没有人工核查的记录；既不表示通过，也不表示不通过。";
        }

        return null;
    }

    /// <summary>
    /// Returns the text shown as an alert's outcome: its status remark followed by the committee's answer; null if
    /// there is neither.
    /// </summary>
    public static string? Outcome(this ReportFinding alert) =>
        alert.Remark() is { } remark ? remark + alert.Answer : alert.Answer;

    /// <summary>
    /// Returns a warning if a ranked bidder still has an unresolved sign of collusion; otherwise null. The report lists
    /// it among the issues to settle before the contract is signed.
    /// </summary>
    public static string? CollusionCaution(this EvaluationReport report) =>
        report.Findings.Where(one => one is { Kind: AlertKind.Sign, IsClosed: false }).SelectMany(one => one.Finding.Bidders)
            .Any(bidder => report.Result?.Ranking.Any(ranked => ranked.Bid.Bidder == bidder.Value) == true)
            ? "参加排序的投标人有尚未排除的串通投标迹象，见本报告所列迹象及答复。" : null;

    /// <summary>
    /// Returns the evaluation report's text on issues to settle before the contract is signed. It consists of any
    /// collusion warning, followed by what the committee's chair wrote. Null if there is neither.
    /// </summary>
    public static string? AllMatters(this EvaluationReport report) =>
        report.CollusionCaution() is { } caution ? caution + report.Matters : report.Matters;
}

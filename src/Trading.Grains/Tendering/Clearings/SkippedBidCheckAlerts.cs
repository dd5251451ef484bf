using System.Collections.Immutable;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Similarity;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Clearings;

/// <summary>
/// Converts the bid checks that could not run into alerts for the committee, one for each cause. A skipped check counts
/// as neither passed nor failed.
/// </summary>
public static class SkippedBidCheckAlerts
{
    private const string BillPrefix = "unchecked bill ";
    private const string NoBill = BillPrefix + "no_bill";

    /// <summary>
    /// The reasons for skipping a check that leave the figures in a bill of quantities unverified. A person must then
    /// check those figures.
    /// </summary>
    private static readonly string[] SeriousReasons =
    [
        "no_bill", "unread", "partial", "other_standard", "doubtful_column", "doubtful_form", "unread_quantities", "unread_prices",
        "unread_print", "unchecked_protected",
    ];

    /// <summary>Whether an alert says that its bidders' bills were not checked.</summary>
    public static bool IsUncheckedBill(EvaluationFinding finding) => finding.Id.StartsWith(BillPrefix, StringComparison.Ordinal)
        || (finding.Weight == FindingWeight.Grave && finding.Id.StartsWith("clearing R1 ", StringComparison.Ordinal));

    /// <summary>
    /// Whether the signal reports a similarity between bids that could not be assessed because a file was unreadable.
    /// </summary>
    public static bool IsUndecided(Signal signal) => signal is { Rule: "S11", Case: "identical_unread" or "tender_unread" };

    /// <summary>Whether an alert or a finding that names the bid already explains the skipped check.</summary>
    internal static bool HasOwnAlert(SkippedCheck check) =>
        SeriousReasons.Contains(check.Reason) || check.Reason.StartsWith("doubtful_", StringComparison.Ordinal);

    internal static ImmutableArray<EvaluationFinding> Of(ClearedLot lot)
    {
        // A finding in doubt has its own alert, whose answer is the record of the manual check.
        var omitsDoubts = ClearingPack.Find(lot.Report.Pack)?.Reader.ComparesWholeBill == true;
        var skipped = lot.SkippedChecks().Where(one => !one.Key.IsInapplicable() && !(omitsDoubts && RepeatsFinding(one.Key)))
            .ToLookup(one => SeriousReasons.Contains(one.Key.Reason));

        // Find the bidders whose bill of quantities could not be fully parsed. They need no further alert, because an
        // existing finding already names the exact cause.
        var explained = lot.Findings().Where(one => BidCheckFindings.LeavesBillUnchecked(one.Finding)).Select(one => one.Bidder).ToHashSet();
        var files = (lot.Report.UnreadFiles ?? []).Where(file => !file.IsTenderDocument).GroupBy(file => file.Reason);
        return
        [
            .. skipped[true]
                .Select(one => CreateAlert(BillPrefix + one.Key.Reason, NeedsOwnAnswer(one.Key) ? one : one.Except(explained), one.Key.Zh, one.Key.En))
                .Where(gap => !gap.Bidders.IsEmpty),
            .. files.Select(same => CreateAlert(
                $"unchecked files {same.Key}", same.Select(file => file.Bidder).OfType<string>(),
                $"{same.Count()} 项文件没有全部参加雷同比对：{same.First().Explain().Zh}",
                $"{same.Count()} file(s) were not compared in full. {same.First().Explain().En}")),
            .. lot.Report.Signals.Where(IsUndecided).Select((one, at) => new EvaluationFinding(
                $"unchecked files {at + 1}", FindingWeight.Grave, null, [.. one.Bidders.Select(id => new PartyId(id))], one.Source, one.Zh, one.En)),
            .. skipped.Where(group => !group.Key).Select(SummariseMinorSkips),
        ];
    }

    internal static ImmutableArray<PartyId> UncheckedBills(ClearedLot lot) =>
    [
        .. lot.SkippedChecks().Where(one => SeriousReasons.Contains(one.Key.Reason)).SelectMany(one => one)
            .Union(lot.Findings().Where(one => BidCheckFindings.LeavesBillUnchecked(one.Finding)).Select(one => one.Bidder))
            .Select(bidder => new PartyId(bidder)),
    ];

    /// <summary>
    /// Returns a lot's alerts about skipped bid checks. The "no bill of quantities" alert is omitted unless the tender
    /// is known to have a bill. It can still apply to such a tender, for example if a wrong column mapping made the
    /// bill unreadable.
    /// </summary>
    internal static IEnumerable<EvaluationFinding> In(Lot lot) =>
        (lot.Cleared?.Gaps ?? []).Where(one => one.Id != NoBill || lot.Evaluation?.Formed.HasBill == true);

    private static bool RepeatsFinding(SkippedCheck check) =>
        check.Reason is "doubtful_remark" or "doubtful_changed" or "doubtful_deleted" or "doubtful_styled" or "doubtful_drawing"
            or "doubtful_discount" or "doubtful_letter_wording";

    /// <summary>No finding explains these causes, so a harmless one must not cover them.</summary>
    private static bool NeedsOwnAnswer(SkippedCheck check) => check.Reason is "unread_print" or "unchecked_protected";

    private static EvaluationFinding CreateAlert(string id, IEnumerable<string> bidders, string chinese, string english) => new(
        id, FindingWeight.Grave, null, [.. bidders.Distinct().Select(one => new PartyId(one))], "清标",
        $"{chinese}请人工核查；这不是否决投标的理由。", $"{english} Check this by hand; it is no ground for rejection.");

    private static EvaluationFinding SummariseMinorSkips(IEnumerable<IGrouping<SkippedCheck, string>> checks) => new(
        "unchecked others", FindingWeight.Notice, null, [], "清标",
        $"部分检查缺少资料，所涉投标见清标报告：{string.Join('；', checks.Select(one => one.Key.Zh.TrimEnd('。')))}。",
        $"Some checks lacked data; the bid checking report names the bids. {string.Join(' ', checks.Select(one => one.Key.En))}");
}

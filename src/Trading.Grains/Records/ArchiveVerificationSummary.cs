using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Acts;
using Trading.Grains.Law;

namespace Trading.Grains.Records;

/// <summary>One line of an archive verification summary, in Chinese and English.</summary>
public sealed record VerificationSummaryLine(string Chinese, string English);

/// <summary>A summary of a verification for a supervisor, in Chinese and English.</summary>
/// <param name="IsProven">
/// Whether all checks passed against the CA certificates that the user supplied, and a trusted timestamp covers every
/// event that determines the result.
/// </param>
public sealed record ArchiveVerificationSummary(bool IsProven, VerificationSummaryLine Conclusion)
{
    /// <summary>
    /// The longest normal delay before an event is timestamped. Centres timestamp their log daily, so a longer delay is
    /// reported.
    /// </summary>
    private static readonly TimeSpan UsualDelay = TimeSpan.FromDays(2);

    /// <summary>
    /// The procedure, winner and price as the archive records them; empty if the archive is too damaged to read them.
    /// </summary>
    public ImmutableArray<VerificationSummaryLine> Outcome { get; private init; } = [];

    public ImmutableArray<VerificationSummaryLine> Failures { get; private init; } = [];

    public ImmutableArray<VerificationSummaryLine> Verified { get; private init; } = [];

    /// <summary>
    /// The claims that rest only on the trading centre's word, because the archive has no independent evidence for
    /// them.
    /// </summary>
    public ImmutableArray<VerificationSummaryLine> CentresWord { get; private init; } = [];

    /// <summary>Builds the summary from an archive's check results.</summary>
    /// <param name="results">The results of all checks.</param>
    /// <param name="mismatches">
    /// The differences between the archive and the receipts, checkpoints or log key that the user supplied.
    /// </param>
    public static ArchiveVerificationSummary Of(
        PublishedRecord record,
        IReadOnlyList<ArchiveCheckResult> results,
        params IEnumerable<VerificationSummaryLine> mismatches)
    {
        ImmutableArray<VerificationSummaryLine> failures =
        [
            .. results.Where(one => one.IsFailed)
                .Select(one => new VerificationSummaryLine($"第 {one.Number} 项不成立：“{one.Chinese}”", $"Check {one.Number} failed: \"{one.English}\"")),
            .. mismatches,
        ];
        var verdict = failures.IsEmpty ? SummariseConsistent(record, results) : new(false, new(
            "核验未通过。请勿采信本档案，并要求交易中心说明原因。", "FAILED. Do not rely on this archive; ask the centre to explain."));
        return verdict with { Outcome = OutcomeOf(record, isConsistent: failures.IsEmpty), Failures = failures };
    }

    private static ArchiveVerificationSummary SummariseConsistent(PublishedRecord record, IReadOnlyList<ArchiveCheckResult> results)
    {
        var events = TimestampChecks.Coverage(record);
        var decisive = events.FindAll(one => ArchivedOutcome.IsDecisive(record, one.Line));
        var passed = results.Count(one => one.Outcome == CheckOutcome.Held);
        List<VerificationSummaryLine> verified =
        [
            new($"{passed} 项检查通过：签名有效，事件连续，所载内容符合规则。",
                $"{passed} checks passed: the signatures are valid, and the events shown are in sequence and follow the rules."),
        ];
        List<VerificationSummaryLine> claimed = [];
        foreach (var (line, stamp) in decisive)
        {
            var (title, at) = (AuditTrailTitles.Of(line.Type), FormatBeijingTime(line.RecordedAt));
            var (chinese, english) = ($"{title.Chinese}（事件 {line.Version}，{at}）", $"{title.English} (event {line.Version}, {at})");
            if (stamp is null)
            {
                claimed.Add(new($"{chinese}：没有时间戳，无法排除事后补写或替换。", $"{english}: no timestamp; the event could have been created after its recorded time."));
                continue;
            }

            (record.StampServices is null ? claimed : verified).Add(new(
                $"{chinese}：{stamp.Service}于 {FormatBeijingTime(stamp.At)} 加盖时间戳。",
                $"{english}: timestamped {FormatBeijingTime(stamp.At)} by {stamp.Service}."));
            if (stamp.At - line.RecordedAt is var delay && delay > UsualDelay)
            {
                claimed.Add(new(
                    $"{chinese}：时间戳晚了 {delay.Days} 天，无法排除其间被替换。",
                    $"{english}: timestamped {delay.Days} days later than its recorded time; the event could have been altered before it was timestamped."));
            }
        }

        if (events.Except(decisive).Count(one => one.Stamp is null) is > 0 and var others)
        {
            claimed.Add(new($"另有 {others} 个事件没有时间戳。", $"Other events without a timestamp: {others}."));
        }

        return Conclude(record, decisive) with { Verified = [.. verified], CentresWord = [.. claimed, .. Caveats(record, results)] };
    }

    private static ArchiveVerificationSummary Conclude(PublishedRecord record, List<TimestampChecks.EventTimestampCoverage> decisive)
    {
        if (decisive.Exists(one => one.Stamp is null))
        {
            return new(false, new(
                "结果未获证实。档案前后一致，但关键事件没有时间戳。请向参与方索取回执核对（--receipt）。",
                "NOT PROVEN. The archive is consistent, but an event that determines the result has no timestamp. "
                + "Compare the archive with participants' receipts (--receipt)."));
        }

        if (record.Pinned is null || record.StampServices is null)
        {
            return new(false, new(
                "结果未获证实。档案前后一致且有时间戳；请用 --ca 和 --stamp-ca 提供独立取得的证书后再核验。",
                "NOT PROVEN. The archive is consistent and timestamped; verify again with independently obtained CA certificates (--ca and --stamp-ca)."));
        }

        var since = FormatBeijingTime(decisive.Max(one => one.Stamp!.At));
        return new(true, new(
            $"已证实上述结果最迟于 {since} 已经存在，此后未被改动。单方记载的事项不在证实之列。",
            $"PROVEN. This result existed by {since} and has not changed since. Claims supported only by the centre's own records remain unverified."));
    }

    private static IEnumerable<VerificationSummaryLine> Caveats(PublishedRecord record, IReadOnlyList<ArchiveCheckResult> results)
    {
        var bound = string.Join(", ", record.Bindings.Select(one => one.Party).Distinct());
        var withheld = record.Events.Count(one => one.Body is null);
        (bool Applies, string Chinese, string English)[] caveats =
        [
            (record is AuctionArchive { Auction.Top: not null } && results.Any(one => one is { Id: "end-countersigned", Outcome: not CheckOutcome.Held }),
                "最后一次报价：没有竞买人签名见证，是否删去了更晚的报价只能凭回执查明。",
                "The last offer: no bidder countersigned it, so a later offer could have been omitted. "
                + "Check the bidders' receipts (--receipt)."),
            (bound != "", $"{bound} 的证书归属：由中心受理人员确认，未经 CA 认证。",
                $"Ownership of the certificates registered to {bound}: confirmed by the centre's reception staff, not by a CA."),
            (!record.CodeRules.IsEmpty, "从证书读取信用代码的补充规则：由中心自行设定。",
                "The centre added its own rules for reading an organisation's unified social credit code from a certificate."),
            (record.Pinned is null, "CA 的身份：根证书取自档案本身（--ca）。",
                "The CA's identity: its certificate comes from the archive itself; supply a trusted copy with --ca."),
            (record.StampServices is null && !record.Stamps.IsEmpty, "时间戳机构的身份：证书取自档案本身（--stamp-ca）。",
                "The timestamp authority's identity: its certificate comes from the archive itself; supply a trusted CA certificate with --stamp-ca."),
            (record.Certificates.Values.Any(key => key.Any(one => one.IsTestOnly)), "签名人的身份：档案使用了仅供测试的证书。",
                "The signers' identities: the archive uses TEST ONLY certificates."),
            (withheld > 0, $"{withheld} 个保密事件的内容：须核验受限档案。",
                $"The content of confidential events ({withheld}) is withheld; to check it, verify the restricted (non-public) archive."),
            (record is TenderArchive { Manifest.Restricted: true } opened && opened.Tender.LotsInOrder.Any(lot => lot.Cleared?.Failures is not null),
                "清标时有文件超出解析限额而未读取：文件名见清标一项的核验结果。",
                "The centre reports that some files exceeded the parsing limits and were not read during bid checking: "
                + "check 59 lists them."),
            (record.Archive.Contains(ArchivePaths.Missing), $"缺失的附件：见 {ArchivePaths.Missing}。", $"Missing attachments: see {ArchivePaths.Missing}."),
            (true, "未签名的操作由谁作出，以及是否有未入档的递交或后续事件（回执可查）。",
                "The archive cannot prove who performed unsigned actions, or that no submission or final event was omitted. Participants' receipts can reveal an omission."),
        ];
        return caveats.Where(one => one.Applies).Select(one => new VerificationSummaryLine(one.Chinese, one.English));
    }

    private static ImmutableArray<VerificationSummaryLine> OutcomeOf(PublishedRecord record, bool isConsistent)
    {
        try
        {
            using var rules = record.CodeRules.Use();
            return [.. new ArchivedOutcome(record).Lines()];
        }
        catch (Exception e) when (!isConsistent && ArchiveAssert.IsCausedByArchive(e))
        {
            return [];
        }
    }

    private static string FormatBeijingTime(DateTimeOffset at) => at.ToOffset(BeijingDay.Offset).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);
}

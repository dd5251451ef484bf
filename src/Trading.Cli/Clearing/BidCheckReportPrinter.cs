using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Similarity;
using Trading.Proofs.Primitives;

namespace Trading.Cli.Clearing;

/// <summary>
/// Prints bid check reports as text: each bidder's findings, then the similarities between bids, then the reports'
/// digests.
/// </summary>
internal static class BidCheckReportPrinter
{
    /// <param name="rules">The price correction rules.</param>
    /// <param name="digests">
    /// The reports' digests. The first is for the report that compares the bids, followed by one for each bid's own
    /// report.
    /// </param>
    public static void Write(TextWriter output, ClearedLot lot, ImmutableArray<CorrectionRule> rules, IReadOnlyList<Digest> digests)
    {
        foreach (var (bidder, report) in lot.Report.Bidders.Zip(lot.Bids))
        {
            Line(report.IsBillUnread() ? $"{Format(bidder)}  清单未能读取 bill not read" : Format(bidder));
            foreach (var one in lot.Contradictory.Where(one => one.Bidder == bidder.Bidder))
            {
                var corrected = one.Stated.Correct(report.Facts.OpeningPrice!.Value, rules);
                Line($"  修正后的报价 corrected price {corrected.Price}: {string.Join(' ', corrected.Steps.Select(step => $"{step.Zh} {step.En}"))}");
            }

            foreach (var finding in report.Findings.Concat(bidder.Prices))
            {
                Line(Format(finding));
            }

            foreach (var check in (report.Checks ?? []).Where(check => check.Result == CheckResult.Passed))
            {
                Line(FormattableString.Invariant(
                    $"  通过 passed {check.Rule,-3} {check.Zh} {check.En} ({check.Compared})"));
            }
        }

        foreach (var signal in lot.Report.Signals)
        {
            Line(Format(signal));
        }

        foreach (var skipped in lot.SkippedChecks())
        {
            Line($"未执行 not run {skipped.Key.Rules} ({string.Join('、', skipped)}): {skipped.Key.Zh} {skipped.Key.En}");
        }

        foreach (var file in lot.Report.UnreadFiles ?? [])
        {
            Line($"未比对 unread {file.File} ({file.Bidder ?? file.Origin().En}): {file.Explain().Zh} {file.Explain().En}");
        }

        Line($"以上供评标委员会核实，不构成否决。 For the committee to weigh; nothing here rejects a bid. ({lot.Report.Pack})");
        foreach (var (digest, name) in digests.Zip(lot.Report.Bidders.Select(bidder => bidder.Bidder).Prepend("lot")))
        {
            Line($"SM3 {digest}  {name}");
        }

        void Line(string text) => output.WriteLine(Printable(text));
    }

    /// <summary>Replaces control characters, so that text from a workbook cannot control the terminal.</summary>
    public static string Printable(string text) => string.Concat(text.Select(letter => char.IsControl(letter) ? ' ' : letter));

    private static string Format(BidderSummary bidder) => string.Create(
        CultureInfo.InvariantCulture,
        $"{bidder.Bidder}  {bidder.Total?.ToString() ?? "—"}  红 red {bidder.Reds}, 黄 yellow {bidder.Yellows}, "
        + $"不平衡 unbalanced {bidder.PriceFindings}");

    private static string Format(Finding finding) =>
        $"  {(finding.IsReadingProblem() ? "未能检查 not checked" : FormatSeverity(finding.Severity))} {finding.Rule,-3} "
        + $"{finding.Cell ?? finding.TenderCell} {finding.Subject}: "
        + $"{finding.Expected ?? "—"} → {finding.Found ?? "—"}  {finding.Zh} {finding.En}";

    private static string Format(Signal signal) =>
        $"{FormatSeverity(signal.Severity)} {signal.Rule,-3} {string.Join('、', signal.Bidders)}: "
        + $"{signal.Found ?? signal.Evidence.FirstOrDefault()}  {signal.Zh} {signal.En}";

    private static string FormatSeverity(Severity severity) => severity == Severity.Red ? "红 red   " : "黄 yellow";
}

using System.Collections.Immutable;

namespace Trading.Evaluation.Clearing;

/// <summary>
/// The number of findings and collusion indicators of each severity for one bidder and rule. Red is more serious than
/// yellow.
/// </summary>
public readonly record struct MatrixCell(int Reds, int Yellows);

/// <summary>One bidder's row in the matrix of bidders and checks, with a cell for each rule.</summary>
public sealed record MatrixRow(string Bidder, ImmutableArray<MatrixCell> Cells)
{
    internal ImmutableArray<SkippedCheck> Skipped { get; init; } = [];

    internal ImmutableArray<BidCheckOutcome> Checks { get; init; } = [];

    /// <summary>The rules with a price signal whose source only a person can establish.</summary>
    internal ImmutableArray<string> Undecided { get; init; } = [];

    /// <summary>Whether a file that the text comparison could not read in full is, or may be, this bidder's.</summary>
    internal bool HasUnreadText { get; init; }
}

/// <summary>The data for a heat map of bidders and checks. Every rule of the pack has a column, even without findings.</summary>
public sealed record ClearingMatrix(ImmutableArray<string> Rules, ImmutableArray<MatrixRow> Rows)
{
    public static ClearingMatrix Of(ClearedLot lot, ClearingPack pack)
    {
        var rules = pack.Rules.Select(rule => rule.Id).Distinct().GroupBy(id => id[0]).SelectMany(ids => ids)
            .ToImmutableArray();
        var findings = lot.Findings().Select(one => (one.Bidder, one.Finding.Rule, one.Finding.Severity));
        var signals = lot.Report.Signals.SelectMany(signal =>
            signal.Bidders.Select(bidder => (Bidder: bidder, signal.Rule, signal.Severity)));
        var counts = findings.Concat(signals).CountBy(one => one).ToDictionary();
        var undecided = lot.Report.Signals.Where(signal => signal.HasUnknownSource())
            .SelectMany(signal => signal.Bidders, (signal, bidder) => (Bidder: bidder, signal.Rule))
            .ToLookup(one => one.Bidder, one => one.Rule);

        // The files of blind bids have no owner here.
        var withUnreadText = (lot.Report.UnreadFiles ?? []).Where(file => !file.IsTenderDocument)
            .Select(file => file.Bidder).ToHashSet();
        return new ClearingMatrix(rules,
        [
            .. lot.Report.Bidders.Select((bidder, i) => new MatrixRow(bidder.Bidder,
            [
                .. rules.Select(rule => new MatrixCell(
                    counts.GetValueOrDefault((bidder.Bidder, rule, Severity.Red)),
                    counts.GetValueOrDefault((bidder.Bidder, rule, Severity.Yellow)))),
            ])
            {
                Skipped = lot.Bids[i].Skipped ?? [], Checks = lot.Bids[i].Checks ?? [],
                Undecided = [.. undecided[bidder.Bidder]],
                HasUnreadText = withUnreadText.Overlaps([bidder.Bidder, null]),
            }),
        ]);
    }

    /// <summary>
    /// Returns a bidder's outcome for one of the <see cref="Rules"/>. Comparisons across bids, and reports that record
    /// no results, pass if they have no finding and were not skipped.
    /// </summary>
    public CheckResult ResultOf(MatrixRow row, string rule)
    {
        if (row.Checks.FirstOrDefault(check => check.Rule == rule) is { } outcome)
        {
            return outcome.Result;
        }

        var cell = row.Cells[Rules.IndexOf(rule)];
        if (cell != default)
        {
            var needsPerson = rule == "R1" || (cell.Reds == 0 && row.Undecided.Contains(rule));
            return needsPerson ? CheckResult.NotChecked : CheckResult.Failed;
        }

        var isSkipped = rule == "F17" || row.Skipped.Any(check => check.Covers(rule)); // F17 always records its result.
        var lacksText = rule == "S11" && row.HasUnreadText;
        return isSkipped || lacksText ? CheckResult.NotChecked : CheckResult.Passed;
    }
}

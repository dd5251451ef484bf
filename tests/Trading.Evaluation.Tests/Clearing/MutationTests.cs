using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Tests.Bills;

namespace Trading.Evaluation.Tests.Clearing;

/// <summary>
/// Injects known errors into generated workbooks and counts how many of them bid checking detects. An error counts as
/// detected if the expected rule reports the changed item. Any finding that the change does not explain counts as a
/// false alarm.
/// </summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class MutationTests(ITestOutputHelper output)
{
    private const int SeedsPerKind = 10;

    private static readonly ConcurrentDictionary<int, ProjectBill> TendersByItemCount = new();

    /// <summary>
    /// The generated workbooks for each mutation. All tests share them, because writing and reading them takes far
    /// longer than checking them.
    /// </summary>
    private static readonly ILookup<BidMutation, Workbooks> WorkbooksByMutation = BidMutations.All
        .SelectMany(kind => Enumerable.Range(0, SeedsPerKind), (kind, seed) => (Kind: kind, Seed: seed))
        .ToLookup(one => one.Kind, one => CreateWorkbooks(one.Kind, one.Seed));

    [Fact]
    public void Bid_checking_finds_at_least_99_percent_of_errors_with_at_most_half_a_percent_false_alarms()
    {
        var score = Run(ClearingPack.Works2026, tender => tender);
        output.WriteLine(string.Join('\n', score.Lines));

        Assert.True(score.Faults >= 200 && score.Kinds >= 20, "There are too few faults to say anything.");
        Assert.True(score.Recall >= 0.99m, $"Recall is {score.Recall:P2}.");
        Assert.True(score.FalseAlarms <= 0.005m, $"False alarms are {score.FalseAlarms:P2}.");
    }

    [Fact]
    public void Fewer_injected_errors_are_detected_when_the_tolerance_for_line_amounts_is_far_too_large()
    {
        var numbers = ClearingPack.Works2026.Parameters;
        var lenient = ClearingPack.Works2026 with { Parameters = numbers with { LineTolerance = 1_000_000 } };

        Assert.InRange(Run(lenient, tender => tender).Recall, 0.5m, 0.95m);
    }

    [Fact]
    public void The_false_alarm_measurement_detects_bids_being_checked_against_a_mismatched_tender_bill() => Assert.Equal(1m, Run(
        ClearingPack.Works2026, tender => tender with { Cover = tender.Cover with { Section = "第二标段" } }).FalseAlarms, 1);

    private static DetectionScore Run(ClearingPack pack, Func<ProjectBill, ProjectBill> change)
    {
        var lines = ImmutableArray.CreateBuilder<string>();
        var (faults, found, workbooks, alarms) = (0, 0, 0, 0);
        foreach (var kind in BidMutations.All)
        {
            var (detected, wrong) = (0, new List<string>());
            foreach (var (tender, bid, subject) in WorkbooksByMutation[kind])
            {
                var findings = BidClearing.Check(new ClearingInput(change(tender), bid, new ClearingFacts()), pack).Findings;
                detected += findings.Any(one => Name(one) == kind.Finding && (subject is null || one.Subject == subject)) ? 1 : 0;
                var unexpected = findings.Select(Name).Where(name => name != kind.Finding && !kind.Follows.Contains(name)).Distinct().ToArray();
                wrong.AddRange(unexpected);
                alarms += unexpected.Length > 0 ? 1 : 0;
            }

            workbooks += SeedsPerKind;
            (faults, found) = kind.Finding is null ? (faults, found) : (faults + SeedsPerKind, found + detected);
            lines.Add(string.Create(CultureInfo.InvariantCulture,
                $"{kind.Name,-42} {kind.Finding ?? "none",-15} {(kind.Finding is null ? "" : $"{detected}/{SeedsPerKind}"),6}  {string.Join(' ', wrong.Distinct())}"));
        }

        lines.Add(string.Create(CultureInfo.InvariantCulture,
            $"{found} of {faults} faults of {BidMutations.All.Count(kind => kind.Finding is not null)} kinds found; {alarms} of {workbooks} workbooks with a false alarm"));
        return new DetectionScore(
            lines.ToImmutable(), BidMutations.All.Count(kind => kind.Finding is not null), faults, (decimal)found / faults, (decimal)alarms / workbooks);
    }

    private static Workbooks CreateWorkbooks(BidMutation kind, int seed)
    {
        var random = new SeededRandom((BidMutations.All.IndexOf(kind) * 1_000) + seed);
        var items = random.Between(4, 14);
        var (bad, subject) = kind.Inject(SampleBillBuilder.Priced(items, random.Between(80, 120), bidder: random.Between(1, 1_000)), random);
        var tender = TendersByItemCount.GetOrAdd(items, count => SampleBillBuilder.RoundTrip(SampleBillBuilder.Tender(count)));
        return new Workbooks(tender, SampleBillBuilder.Read(SampleBillBuilder.Bytes(bad)), subject);
    }

    private static string Name(Finding finding) => $"{finding.Rule}/{finding.Case}";

    private sealed record Workbooks(ProjectBill Tender, ProjectBillReading Bid, string? Subject);

    private sealed record DetectionScore(ImmutableArray<string> Lines, int Kinds, int Faults, decimal Recall, decimal FalseAlarms);
}

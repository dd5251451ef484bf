using Trading.Evaluation;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Similarity;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;

namespace Trading.Grains.Tests.Clearings;

public sealed class BidCheckFindingsTests
{
    /// <summary>
    /// Older rule packs are tested too, because the verifier recomputes an archive's findings with the pack version
    /// that the archive names.
    /// </summary>
    [Theory]
    [InlineData("clearing/works-2026@9", 3)]
    [InlineData("clearing/works-2026@8", 3)]
    [InlineData("clearing/works-2026@7", 3)]
    [InlineData("clearing/works-2026@6", 3)]
    [InlineData("clearing/works-2026@5", 3)]
    [InlineData("clearing/works-2026@4", 3)]
    [InlineData("clearing/works-2026@3", 3)]
    [InlineData("clearing/works-2026@2", 1)]
    public void Minor_collusion_indicators_are_listed_after_serious_ones_if_the_rule_pack_includes_them(string pack, int count)
    {
        var lot = new ClearedLot(
            new LotReport(pack, new ClearingMethod(), [], [Of("S8", Severity.Red), Of("S4", Severity.Yellow), Of("S4", Severity.Yellow)]), [], []);

        var findings = BidCheckFindings.Of(lot);

        Assert.Equal(
            new[] { ("clearing S8 1", FindingWeight.Grave), ("clearing S4 notice 1", FindingWeight.Notice), ("clearing S4 notice 2", FindingWeight.Notice) }[..count],
            findings.Select(one => (one.Id, one.Weight)));
        Assert.All(findings, one => Assert.True(BidCheckFindings.IsFromBidCheck(one)));
    }

    [Fact]
    public void A_near_copy_and_each_kind_of_disguise_need_their_own_answer()
    {
        var pack = ClearingPack.Works2026;
        var report = new ClearingReport(
            pack.Version, pack.Parameters, new(), null,
            [Problem("sum"), Problem("hidden"), Problem("format") with { Found = "6 → \"9\"" }, Problem("letter")]);
        var signal = Of("S10", Severity.Yellow) with { Case = "near_ratio" };

        var findings =
            BidCheckFindings.Of(new(new(pack.Version, new(), [new("A", null, 0, 3, 0, [])], [signal]), [report], []));

        Assert.Equal(
            [
                "clearing S10 source 1", "clearing R1 A", "clearing R1 A hidden", "clearing R1 A format",
                "clearing R1 A letter",
            ],
            findings.Select(one => one.Id));
        Assert.All(findings, one => Assert.Equal(FindingWeight.Grave, one.Weight));
        Assert.Contains("6 → \"9\"", findings[^2].Chinese, StringComparison.Ordinal);
        Assert.EndsWith("投标函 90 元，开标一览表 100 元。", findings[^1].Chinese, StringComparison.Ordinal);

        // The rule's id is recorded, but not shown.
        var recorded = findings[1];
        Assert.StartsWith("清标 R1，1 处", recorded.Chinese, StringComparison.Ordinal);
        Assert.StartsWith("清标发现 1 处", BidCheckFindings.TextOf(recorded, false), StringComparison.Ordinal);
        Assert.StartsWith("Bid checking found 1 ", BidCheckFindings.TextOf(recorded, true), StringComparison.Ordinal);

        static Finding Problem(string cause) =>
            new("R1", cause, Severity.Yellow, "", null, null, null, null, "100", "90", null, null, "", "");
    }

    /// <summary>A company's history of bidding alongside others is for supervisors only.</summary>
    [Theory]
    [InlineData("clearing/works-2026@9", 0)]
    [InlineData("clearing/works-2026@8", 1)]
    public void A_companys_bidding_history_is_not_shown_to_the_committee(string pack, int count) => Assert.Equal(
        count, BidCheckFindings.Of(new ClearedLot(new LotReport(pack, new ClearingMethod(), [], [Of("S15", Severity.Yellow)]), [], [])).Length);

    /// <summary>
    /// The threshold for unbalanced prices is a tenth of the bid price. At the threshold the finding is only a notice.
    /// Above it, the evaluation committee must respond to the finding.
    /// </summary>
    [Theory]
    [InlineData("clearing/works-2026@7", 10_000, FindingWeight.Notice)]
    [InlineData("clearing/works-2026@7", 10_001, FindingWeight.Grave)]
    [InlineData("clearing/works-2026@6", 10_001, null)]
    public void Unbalanced_prices_above_the_threshold_require_an_answer_from_the_committee(string pack, int yuan, FindingWeight? weight)
    {
        Finding Price(string rule, int worth) => ClearingPack.Works2026.Rules.First(one => one.Id == rule) is var known
            ? new Finding(rule, known.Case, known.Severity, known.Source, "清单!J5", null, "1", "010101001001", "400", "330", null, Money.FromYuan(worth), known.Zh, known.En)
            : throw new InvalidOperationException();
        var lot = new ClearedLot(
            new LotReport(
                pack, new ClearingMethod(),
                [new BidderSummary("A", Money.FromYuan(100_000), 0, 3, 3, [Price("U1", yuan - 4_000), Price("U1", 4_000), Price("U3", 9_000)])], []),
            [new ClearingReport(pack, ClearingPack.Works2026.Parameters, new ClearingFacts(null, null), null, [])], []);

        var findings = BidCheckFindings.Of(lot);

        Assert.Equal(weight, findings.FirstOrDefault(one => one.Id == "clearing U1 A")?.Weight);
        Assert.Equal(weight is null ? null : FindingWeight.Notice, findings.FirstOrDefault(one => one.Id == "clearing U3 A")?.Weight);
        Assert.All(findings, one => Assert.Contains("差额合计", one.Chinese, StringComparison.Ordinal));
    }

    private static Signal Of(string rule, Severity severity)
    {
        var known = ClearingPack.Works2026.Rules.First(one => one.Id == rule && one.Severity == severity);
        return new Signal(known.Id, known.Case, known.Severity, known.Source, ["A", "B"], null, null, [], known.Zh, known.En);
    }
}

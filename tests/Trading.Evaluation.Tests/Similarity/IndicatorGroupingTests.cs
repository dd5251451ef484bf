using Trading.Evaluation.Clearing;

namespace Trading.Evaluation.Tests.Similarity;

public sealed class IndicatorGroupingTests
{
    [Fact]
    public void Thirty_bids_that_discount_the_same_price_list_are_grouped_into_one_indicator()
    {
        var discounted = Enumerable.Range(70, 30).Select(percent => Prices(1).Select(price => Math.Round(price * percent / 100, 2)).ToArray());

        var signal = Assert.Single(CollusionCheckFixture.OfPrices([.. discounted, Prices(2)]));

        Assert.Equal(("ratio", Severity.Yellow, null), (signal.Case, signal.Severity, signal.Found));
        Assert.Equal(Enumerable.Range(0, 30).Select(CollusionCheckFixture.Name), signal.Bidders);
        Assert.Equal("A, B: 200/200 × 0.9859", signal.Evidence[0]);
    }

    [Fact]
    public void Two_bids_with_the_same_price_ratio_on_exactly_half_of_their_items_are_flagged_whichever_items_those_are() => Assert.All(Enumerable.Range(10, 50), seed =>
    {
        var (left, right, indexes) = (Prices(1), Prices(1), Enumerable.Range(0, 200).ToArray());
        new Random(seed).Shuffle(indexes);
        foreach (var (n, at) in indexes.Index())
        {
            right[at] = Math.Round(left[at] * (n < 100 ? 0.9m : n % 2 == 0 ? n / 300m : n / 90m), 2);
        }

        Assert.Equal(["S10/ratio AB"], CollusionCheckFixture.OfPrices(left, right).Names());
    });

    [Fact]
    public void Flagged_bidder_pairs_are_merged_into_one_indicator_only_if_they_share_a_bidder()
    {
        var signals = CollusionCheckFixture.Of(6, collector => Array.ForEach(
            [(0, 1), (2, 3), (4, 5), (1, 3)], pair => collector.AddPair("S9", "same_errors", pair.Item1, pair.Item2, "3", "4")));

        Assert.Equal(["S9/same_errors ABCD", "S9/same_errors EF"], signals.Names());
        Assert.Equal(["A, B: 4", "C, D: 4", "B, D: 4"], signals[0].Evidence.ToArray());
        Assert.Equal("4", signals[1].Found);
    }

    [Theory]
    [InlineData(9, 435)]
    [InlineData(10, 1)]
    public void A_passage_shared_by_30_bids_gives_one_indicator_per_pair_in_revision_9_and_one_in_total_in_revision_10(int revision, int signals)
    {
        var lot = Lot(30, bid => Text(1_000, 1_500) + Text(bid, 3_000));

        Assert.Equal(signals, LotClearing.Run(lot, ClearingPack.Find($"clearing/works-2026@{revision}")!).Report.Signals.Length);
    }

    [Fact]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void A_lot_of_2000_bids_is_checked_and_exported_but_2001_bids_are_refused()
    {
        var cleared = LotClearing.Run(Lot(2_000, bid => Text(bid % 1_999, 500)), ClearingPack.Works2026);

        Assert.Equal([Code(0), Code(1_999)], cleared.Report.Signals.Single(signal => signal.Case == "similar").Bidders.ToArray());
        Assert.NotEmpty(ClearingTables.Workbook(cleared, ClearingPack.Works2026));
        Assert.Throws<ArgumentException>(() => LotClearing.Run(Lot(2_001, _ => ""), ClearingPack.Works2026));
    }

    [Theory]
    [InlineData(11, "few_prices few_ratios")]
    [InlineData(12, "few_prices")]
    [InlineData(19, "few_prices")]
    [InlineData(20, "")]
    public void The_report_lists_price_comparisons_as_skipped_if_the_bill_of_quantities_has_too_few_items(int items, string reasons)
    {
        var (bill, pack) = (CollusionCheckFixture.Bill(Prices(1)[..items]), ClearingPack.Works2026);
        var report = new ClearingReport(pack.Version, pack.Parameters, new ClearingFacts(), null, []);

        var lot = Lot(2, _ => "") with { Tender = bill };
        var skipped = new SkippedComparisons(lot, PriceTable.Of([bill, bill]), [], new(lot, pack), pack).AddTo(report, 0, []).Skipped;

        Assert.Equal(reasons, string.Join(' ', skipped!.Value.Select(check => check.Reason).Intersect(["few_prices", "few_ratios"])));
    }

    [Fact]
    public void A_short_text_is_listed_as_not_compared_without_naming_its_bidder()
    {
        static IGrouping<SkippedCheck, string>? Skipped(int length) => LotClearing
            .Run(Lot(3, bid => Text(bid, length + bid)), ClearingPack.Works2026).SkippedChecks().SingleOrDefault(one => one.Key.Rules == "S11");

        Assert.Null(Skipped(500));
        Assert.Equal(3, Skipped(499)!.Count());
        Assert.Contains("fewer than 500 characters", Skipped(499)!.Key.En, StringComparison.Ordinal);
    }

    private static string Code(int bid) => $"{bid:D18}";

    private static ClearingLot Lot(int bids, Func<int, string> text) =>
        new(null, [.. Enumerable.Range(0, bids).Select(bid => new LotBid(Code(bid), () => new MemoryStream()) { Text = text(bid) })]);

    private static decimal[] Prices(int seed) => new Random(seed).GetItems([.. Enumerable.Range(1_000, 9_000).Select(n => n / 10m)], 200);

    private static string Text(int seed, int length) => new Random(seed).GetString("施工组织设计质量安全进度材料机械人员方案管理道路桥梁", length);
}

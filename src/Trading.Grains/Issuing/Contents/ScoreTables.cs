using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Issuing;

/// <summary>The benchmark price, the members' scores and the ranking.</summary>
internal static class ScoreTables
{
    public static void Write(DocumentText text, TenderContent facts, EvaluationReport report)
    {
        if (facts.Method.IsUnpriced || report.Result is not { } result)
        {
            text.Quote(facts.Method.IsUnpriced ? "合格制：不评分，不排序。" : facts.Term("没有可以排序的投标，本标段招标失败。"));
            return;
        }

        var items = facts.Terms.Evaluation.Marking?.Items ?? [];
        foreach (var sheet in result.Marks.GroupBy(mark => mark.Expert))
        {
            var seat = facts.Lot.Evaluation!.Seats.FirstOrDefault(one => SheetForm.Number(one.Number) == sheet.Key);
            text.Subsection($"评分表：{(seat is null ? sheet.Key : $"评委{seat.Number} {ReportContent.NameOf(facts, seat)}")}").Table(
                ["投标人", .. items.Select(item => item.Label)],
                sheet.GroupBy(mark => mark.Bidder).Select(bid => (string?[])
                    [facts.NameOf(bid.Key), .. items.Select(item => bid.FirstOrDefault(mark => mark.Item == item.Id)?.Mark.ToString())]));
        }

        text.Optional(
            "汇总后修改的评分", ["评委", "投标人", "评分项", "原分值", "现分值", "理由"],
            from one in report.Amendments ?? []
            from mark in one.Marks
            select new[]
            {
                $"{one.Member}", facts.NameOf(mark.Bidder), items.FirstOrDefault(item => item.Id == mark.Item)?.Label ?? mark.Item,
                $"{mark.From}", $"{mark.To}", DocumentWording.Join("：", DocumentWording.Of(one.Cause), one.Reason),
            });
        text.Optional("评分汇总表", ["投标人", .. items.Select(item => item.Label), "报价信封"], result.Points.Select(bid => (string?[])
        [
            facts.NameOf(bid.Bidder), .. items.Select(item => bid.Items.FirstOrDefault(one => one.Item == item.Id)?.Points.ToFixed(2)),
            result.Admitted?.Contains(new PartyId(bid.Bidder)) switch { true => "开启", false => "不开启", _ => null },
        ]));
        if (result.Ranking.IsEmpty)
        {
            text.Quote("本报告是第一信封的评审报告，报价信封尚未开启。");
            return;
        }

        Ranking(text.Subsection($"报价评审与排序"), facts, result);
    }

    public static DocumentText Ranking(DocumentText text, TenderContent facts, EvaluationResult result)
    {
        var (isComposite, isPriced) = (facts.Terms.Evaluation.HasTotals(), IsByPrice(facts.Terms));
        var bids = facts.IsRanked ? result.Ranking : [.. result.Ranking.OrderBy(one => one.Bid.Bidder, StringComparer.Ordinal)];
        var isByPriceAlone = facts.Terms.Evaluation.RanksByPriceAlone();
        return text.Facts(result.Prices is { } prices && !isByPriceAlone ? Benchmark(prices) : [])
            .Table(["名次", "投标人", "投标报价（元）", "评标价（元）", "技术分", "商务分", "报价得分", "总分"], bids.Select(one => new[]
            {
                Rank(facts, one), facts.NameOf(one.Bid.Bidder), facts.Amount(one.Bid.Price),
                isPriced ? Money.FromYuan(one.Bid.PriceScore).ToString() : null,
                isComposite ? one.WeightedTechnical.ToFixed(2) : null, isComposite ? one.WeightedBusiness.ToFixed(2) : null,
                isPriced || isByPriceAlone ? null : one.WeightedPrice.ToFixed(2), isComposite ? one.Total.ToFixed(2) : null,
            }))
            .Facts(("未入围的投标人", DocumentWording.Join("、", (result.ScreenedOut ?? []).Select(facts.NameOf))))
            .Optional("对中标候选人的评审意见", ["中标候选人", "优点", "风险"], (result.Opinions ?? []).Select(one =>
                new[] { facts.NameOf(one.Bidder), one.Strengths, one.Risks }))
            .Optional("不予价格扣除", ["投标人", "理由和依据"], Decisions(facts, result.Denials ?? []));
    }

    public static IEnumerable<string?[]> Decisions(TenderContent facts, IEnumerable<Rejection> decisions) =>
        decisions.Select(one => new[] { facts.NameOf(one.Bidder), facts.Reasons(one.Grounds) });

    public static bool IsByPrice(LotTerms terms) => terms.Evaluation is LowestEvaluatedPrice or TechnicalThenLowestPrice;

    public static string? Rank(TenderContent facts, RankedBid place) => facts.IsRanked ? $"{(place.IsShared ? "并列" : "")}{place.Rank}" : null;

    private static (string, string?)[] Benchmark(BenchmarkResult prices) =>
    [
        ("报价平均值", Yuan(prices.Mean)),
        ("基准价系数", prices.Values.IsDefaultOrEmpty ? $"下浮系数 {prices.Coefficient * 100}%" : DrawnValue.Join(prices.Values)),
        ("最高投标限价的权重", prices.CeilingWeight?.ToString()), ("评标基准价", Yuan(prices.Benchmark)),
    ];

    private static string? Yuan(Rational? value) => value is { } yuan ? $"{Money.FromYuan(yuan)} 元" : null;
}

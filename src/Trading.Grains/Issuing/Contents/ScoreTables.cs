using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Issuing;

/// <summary>
/// Builds the document tables that show the benchmark price, the committee members' scores and the ranking of bids.
/// </summary>
internal static class ScoreTables
{
    /// <summary>The maximum number of criteria or bidders that fit side by side on a page.</summary>
    private const int MaximumColumns = 6;

    public static void Write(DocumentBodyBuilder text, TenderContentContext facts, EvaluationReport report)
    {
        if (facts.Method.IsUnpriced || report.Result is not { } result)
        {
            text.Quote(facts.Method.IsUnpriced ? "合格制：不评分，不排序。" : facts.Term("没有可以排序的投标，本标段招标失败。"))
                .SharedSteps(facts, StepMethodRules.Current(facts.Tender, facts.Lot));
            return;
        }

        if (facts.Terms.Evaluation.Marking is { } method)
        {
            WriteScoreSheets(text, facts, method, result);
            WriteCorrections(text, facts, method, report);
            WriteAbnormalVotes(text, facts, method);
            WriteSummary(text, facts, method, result);
        }

        if (result.Ranking.IsEmpty)
        {
            text.Quote("本报告是第一信封的评审报告，报价信封尚未开启。");
            return;
        }

        Deductions(Ranking(text.Subsection($"报价评审与排序"), facts, result), facts)
            .SharedSteps(facts, EvaluationResultCalculator.StepsOf(facts.Tender, facts.Lot, result))
            .OptionalTable(
                "分项报价得分", ["报价项目", "评标基准价（元）", "投标人", "报价（元）", "得分"],
                EvaluationResultCalculator.PartScoresOf(facts.Tender, facts.Lot, result).Select(one => new[]
                {
                    one.Name, one.Benchmark is { } yuan ? $"{Money.FromYuan(yuan)}" : null, facts.NameOf(one.Bidder), $"{one.Price}", $"{one.Score}",
                }));
    }

    /// <summary>
    /// Returns a score row's label, with its number if the table has sections, to show which rows belong together.
    /// </summary>
    public static string LabelOf(ScoreRow row, MarkMethod method) => method.Sections is null ? row.Label : $"{row.Number} {row.Label}";

    public static DocumentBodyBuilder Ranking(DocumentBodyBuilder text, TenderContentContext facts, EvaluationResult result)
    {
        var (isComposite, isPriced) = (facts.Terms.Evaluation.HasTotals(), IsByPrice(facts.Terms));
        var bids = facts.IsRanked
            ? result.Ranking.OrderBy(one => VotedRank(result, one) ?? one.Rank)
            : result.Ranking.OrderBy(one => one.Bid.Bidder, StringComparer.Ordinal);
        var isByPriceAlone = facts.Terms.Evaluation.RanksByPriceAlone();
        var places = Math.Max(2, (facts.Terms.Evaluation as CompositeMethod)?.Ranking.TotalDecimals ?? 0);
        return text.Facts(result.Prices is { } prices && !isByPriceAlone ? Benchmark(facts, prices) : [])
            .Table(["名次", "投标人", "投标报价（元）", "评标价（元）", "技术分", "商务分", "报价得分", "总分"], bids.Select(one => new[]
            {
                Rank(facts, result, one), facts.NameOf(one.Bid.Bidder),
                one.Bid.Quoted is null ? facts.Amount(one.Bid.Price) : $"{facts.Amount(one.Bid.Price)}（修正后）",
                isPriced ? Money.FromYuan(one.Bid.PriceScore).ToString() : null,
                isComposite ? one.WeightedTechnical.ToFixed(places) : null, isComposite ? one.WeightedBusiness.ToFixed(places) : null,
                isPriced || isByPriceAlone ? null : one.WeightedPrice.ToFixed(places), isComposite ? one.Total.ToFixed(places) : null,
            }))
            .OptionalTable(
                "报价的算术修正", ["投标人", "开标时的报价（元）", "修正并经投标人确认的报价（元）"],
                from one in bids
                let quoted = QuotedPrice(facts, result, one)
                where quoted is not null
                select new[] { facts.NameOf(one.Bid.Bidder), facts.Amount(quoted.Value), facts.Amount(one.Bid.Price) })
            .Facts(
                ("评标委员会表决的并列先后", DocumentWording.Join("、", (result.Ties?.Order ?? []).Select(facts.NameOf))),
                ("表决情况和理由", result.Ties?.Reason))
            .Facts(("未入围的投标人", DocumentWording.Join("、", (result.ScreenedOut ?? []).Select(facts.NameOf))))
            .RankingReasons(facts, result)
            .OptionalTable("对中标候选人的评审意见", ["中标候选人", "优点", "风险"], (result.Opinions ?? []).Select(one =>
                new[] { facts.NameOf(one.Bidder), one.Strengths, one.Risks }))
            .OptionalTable(
                facts.Terms.OtherMethod is StepMethod ? "不予小微企业优惠" : "不予价格扣除", ["投标人", "理由和依据"], Decisions(facts, result.Denials ?? []));
    }

    /// <summary>Returns the price that was read out for a bid whose price was later corrected; otherwise null.</summary>
    public static Money? QuotedPrice(TenderContentContext facts, EvaluationResult result, RankedBid place)
    {
        var isCorrected = result.Corrections?.Any(one => one.Bidder == place.Bid.Bidder) == true;
        if (!isCorrected || !result.Rules.PrintsQuotedPrices || !facts.Method.HasPublicOpening)
        {
            return null;
        }

        return facts.Lot.Opening?.Verdicts?.VerdictOf(new PartyId(place.Bid.Bidder)) is { } verdict
            ? EvaluatedBidSelector.PriceOf(facts.Lot, verdict) : null;
    }

    public static IEnumerable<string?[]> Decisions(TenderContentContext facts, IEnumerable<Rejection> decisions) =>
        decisions.Select(one => new[] { facts.NameOf(one.Bidder), facts.Reasons(one.Grounds) });

    public static bool IsByPrice(LotTerms terms) => terms.Evaluation.HasEvaluatedPrices();

    public static string? Rank(TenderContentContext facts, EvaluationResult result, RankedBid place) => !facts.IsRanked ? null
        : VotedRank(result, place) is { } voted ? $"{voted}（经表决）" : $"{(place.IsShared ? "并列" : "")}{place.Rank}";

    /// <summary>Returns the rank that the committee's vote gave a tied bid; null for any other bid.</summary>
    private static int? VotedRank(EvaluationResult result, RankedBid place) =>
        result.Ties?.Order is { } order && order.IndexOf(new PartyId(place.Bid.Bidder)) is >= 0 and var at
            ? place.Rank + result.Ranking.Count(one => one.Rank == place.Rank && order.Take(at).Contains(new PartyId(one.Bid.Bidder))) : null;

    private static void WriteScoreSheets(DocumentBodyBuilder text, TenderContentContext facts, MarkMethod method, EvaluationResult result)
    {
        var rows = method.Rows().RemoveAll(row => row.Item is null);
        var order = result.Points.Index().ToDictionary(one => one.Item.Bidder, one => one.Index);
        foreach (var sheet in result.Marks.GroupBy(mark => mark.Expert))
        {
            var seat = facts.Lot.Evaluation!.Seats.FirstOrDefault(one => ScoreSheetSchema.Number(one.Number) == sheet.Key);
            WriteMatrix(
                text.Subsection($"评分表：{(seat is null ? sheet.Key : $"评委{seat.Number} {EvaluationReportContent.NameOf(facts, seat)}")}"),
                [.. rows.Select(row => LabelOf(row, method))],
                from bid in sheet.GroupBy(mark => mark.Bidder)
                orderby order.GetValueOrDefault(bid.Key)
                let entries = bid.ToDictionary(mark => mark.Item, mark => mark.Mark)
                select (string?[])[facts.NameOf(bid.Key), .. rows.Select(row => ScoreRuleDescription.FormatEntry(row.Item!, entries[row.Id]))]);
        }
    }

    private static void WriteCorrections(
        DocumentBodyBuilder text, TenderContentContext facts, MarkMethod method, EvaluationReport report) =>
        text.OptionalTable(
            "修改的评分", ["评委", "投标人", "评分项", "修改前", "修改后", "理由"],
            from one in report.Amendments ?? []
            from mark in one.Marks
            join item in method.Items on mark.Item equals item.Id
            select new[]
            {
                $"{one.Member}", facts.NameOf(mark.Bidder), item.Label,
                ScoreRuleDescription.FormatEntry(item, mark.From), ScoreRuleDescription.FormatEntry(item, mark.To),
                DocumentWording.Join("：", DocumentWording.Of(one), one.Reason),
            });

    private static void WriteAbnormalVotes(DocumentBodyBuilder text, TenderContentContext facts, MarkMethod method) => text.OptionalTable(
        "畸高、畸低评分的认定", ["评委", "投标人", "评分项", "评分", "认定的评委", "结果"],
        from votes in AbnormalScoreVotes.ByScore(facts.Lot.Evaluation!)
        let score = votes.First().Score()
        join item in method.Items on score.Item equals item.Id
        select new[]
        {
            score.Expert, facts.NameOf(score.Bidder), item.Label, ScoreRuleDescription.FormatEntry(item, score.Mark),
            string.Join('、', votes.Select(vote => vote.Voter)),
            CommitteeMotion.IsMajority(votes.Count(), facts.Lot.Evaluation!) ? "过半数认定" : "未过半数",
        });

    private static void WriteSummary(DocumentBodyBuilder text, TenderContentContext facts, MarkMethod method, EvaluationResult result)
    {
        var rows = method.Rows();
        WriteMatrix(
            text.Subsection($"评分汇总表"), [.. rows.Select(row => LabelOf(row, method)), .. result.Admitted is null ? [] : (string[])["报价信封"]],
            from bid in result.Points
            let points = bid.ByRow()
            select (string?[])
            [
                facts.NameOf(bid.Bidder), .. rows.Select(row => points[row.Id].Points.ToFixed(Math.Max(2, method.PointDecimals))),
                result.Admitted?.Contains(new PartyId(bid.Bidder)) == true ? "开启" : "不开启",
            ]);
    }

    /// <summary>Prints a line for each bid, or a line for each criterion if the criteria do not fit across the page.</summary>
    /// <param name="bids">Each bidder's name, followed by its values.</param>
    private static void WriteMatrix(DocumentBodyBuilder text, string[] criteria, IEnumerable<string?[]> bids)
    {
        if (criteria.Length <= MaximumColumns)
        {
            text.Table(["投标人", .. criteria], bids);
            return;
        }

        foreach (var chunk in bids.Chunk(MaximumColumns))
        {
            text.Table(["评分项", .. chunk.Select(bid => bid[0]!)], criteria.Select((name, at) => (string?[])[name, .. chunk.Select(bid => bid[at + 1])]));
        }
    }

    /// <summary>
    /// Adds a table of each bid's price deductions (for small businesses and domestic products) and its evaluated
    /// price. Adds nothing if no bid has a deduction.
    /// </summary>
    public static DocumentBodyBuilder Deductions(DocumentBodyBuilder text, TenderContentContext facts) => text.OptionalTable(
        "价格扣除", ["投标人", "投标报价（元）", "小微企业扣除", "本国产品扣除", "评审价（元）"],
        EvaluationResultCalculator.DeductionsOf(facts.Tender, facts.Lot).Select(one => new[]
        {
            facts.NameOf(one.Bidder), $"{one.Price}", $"{one.SmallEnterprise * 100}%", $"{one.Domestic * 100}%", $"{one.Evaluated}",
        }));

    private static (string, string?)[] Benchmark(TenderContentContext facts, BenchmarkResult prices) =>
    [
        ("参与基准价计算的投标人", facts.Terms.Evaluation.Benchmark!.BestBids is null ? null : DocumentWording.Join("、", prices.Population.Select(facts.NameOf))),
        ("报价平均值", Yuan(prices.Mean)),
        ("基准价系数", prices.Values.IsDefaultOrEmpty ? $"下浮系数 {prices.Coefficient * 100}%" : DrawnValue.Join(prices.Values)),
        ("最高投标限价的权重", prices.CeilingWeight?.ToString()), ("评标基准价", Yuan(prices.Benchmark)),
    ];

    private static string? Yuan(Rational? value) => value is { } yuan ? $"{Money.FromYuan(yuan)} 元" : null;
}

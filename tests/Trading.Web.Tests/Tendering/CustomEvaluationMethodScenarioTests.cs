using System.Collections.Immutable;
using System.Net.Http.Headers;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Records;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Web.Tests.Demo;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Tendering;

/// <summary>
/// End-to-end tests of the evaluation methods other than comprehensive evaluation (综合评估法). Each runs a tender from
/// publication until its archive is verified.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class CustomEvaluationMethodScenarioTests
{
    private static readonly MarkMethod Marks = new()
    {
        Items = [new ScoreItem("plan", ScoreGroup.Technical, 30), new ScoreItem("team", ScoreGroup.Business, 10)],
    };

    [Theory]
    [InlineData("lowest_evaluated_price", "经评审的最低投标价法", 3, null)]
    [InlineData("procurement_composite", "综合评分法", 3, "小型、微型企业的报价扣除5%后评审。")]
    [InlineData("goods", "综合评分法", 3, "本国产品的报价扣除20%后评审。")]
    [InlineData("two_envelope", "双信封", 2, "第一信封未通过")]
    public async Task A_tender_is_evaluated_by_its_own_method_and_its_archives_verify(string kind, string name, int ranked, string? word)
    {
        await using var host = await CentreHost.StartNew("--Log:Interval=00:00:01");
        var scenario = new TenderApiScenario(host)
        {
            Method = MethodOf(kind),
            IsProcurement = kind == "goods",
            ExtraFields = kind switch { "procurement_composite" => ThirdBidderClaims("supplier"), "goods" => ThirdBidderClaims("domestic", "supplier"), _ => ThirdBidderClaims() },
        };
        var bidders = await ActionFormBrowserTests.RunToPrices(scenario);
        var award = new AwardApiScenario(scenario);
        var committee = await award.RunToCommittee(bidders[0], next: kind == "lowest_evaluated_price" ? "file_report" : "commit_sheet");
        using var closed = TenderArchive.Open(await award.Finish(bidders[0], committee));
        using var restricted = TenderArchive.Open(await award.Download(isRestricted: true));

        foreach (var record in new[] { closed, restricted })
        {
            Assert.Empty((await DemoRunnerTests.Verify(record)).Where(result => result.IsFailed).Select(result => $"{result.Number} {result.Detail}"));
            Assert.Equal(ranked, record.Tender.Lots[TenderApiScenario.Lot].Award.Published!.Result.Ranking.Length);
        }

        var reported = restricted.Tender.Lots[TenderApiScenario.Lot];
        Assert.Equal(
            EvaluationResultAnonymizer.Of(reported, reported.Award.Completed!.Result).Marks.AsEnumerable(),
            closed.Tender.Lots[TenderApiScenario.Lot].Award.Published!.Result.Marks);

        using var http = new HttpClient { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization =
            new AuthenticationHeaderValue("Bearer", (await scenario.Supervisor.Client.Login(scenario.Supervisor.Identity)).Token);
        var lot = $"tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}";
        var pages = await Task.WhenAll(new[] { "results", "scores", "report", "room", "opening-record" }.Select(page => http.GetStringAsync($"{lot}/{page}")));
        Assert.Contains(name, pages[2], StringComparison.Ordinal);
        Assert.Contains(word ?? name, string.Concat(pages), StringComparison.Ordinal);
    }

    /// <summary>
    /// In government procurement (政府采购), the tenderee can award as soon as the result is announced, and objections can follow the award.
    /// </summary>
    [Fact]
    public async Task Procurement_pages_use_the_terms_and_articles_of_procurement_law()
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new TenderApiScenario(host) { IsProcurement = true, Method = MethodOf("goods"), ExtraFields = ThirdBidderClaims("domestic", "supplier") };
        var bidders = await ActionFormBrowserTests.RunToPrices(scenario);
        var decision = new AwardApiScenario(scenario);
        await decision.RunToResult(bidders[0]);
        await scenario.Tenderee.Client.Execute(TenderApiScenario.Id, new PublishCandidates(TenderApiScenario.Lot, host.Clock.GetUtcNow().AddDays(3), Notice: new ResultNotice(
            new ContactPlace("测试路1号", "王老师 0755-00000001"), null, "测试大道9号",
            [new SoldGoods("台式计算机", "测试型号 T1", "20 台", Evaluation.Money.FromYuan(4_500), "三年上门保修")], "本公司郑重声明：属于小型企业。")));

        // With many scores, the evaluation room shows one line per bidder and a bidder's table only on request.
        var room = $"tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/evaluation";
        Assert.DoesNotContain("opened-marks", await Page(host, scenario.Supervisor, room), StringComparison.Ordinal);
        Assert.Equal(2, (await Page(host, scenario.Supervisor, $"{room}?marks={bidders[1].Party}")).Split("opened-marks").Length);

        var results = await Page(host, scenario.Tenderee, $"tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/results");
        var award = await Page(host, scenario.Tenderee, $"tenders/{TenderApiScenario.Id}");
        var enquiries = await Page(host, bidders[1], $"tenders/{TenderApiScenario.Id}/enquiries");

        Assert.Contains("中标结果公告期至", results, StringComparison.Ordinal);
        Assert.Contains("评审专家名单", results, StringComparison.Ordinal);
        Assert.Contains("政府采购法实施条例 第四十三条", results, StringComparison.Ordinal);
        Assert.Equal(
            ["测试专家1", "测试专家2", "测试专家3", "测试专家4", "测试招标人代表"],
            (await scenario.Tenderee.Client.Tender(TenderApiScenario.Id)).Lots[0].Result!.Committee!.Value.Select(member => member.Name));
        Assert.Contains("data-award", award, StringComparison.Ordinal);
        Assert.Contains("政府采购货物和服务招标投标管理办法 第六十九条", award, StringComparison.Ordinal);
        Assert.Contains("采购人应当在七个工作日内答复", enquiries, StringComparison.Ordinal);
        Assert.Contains("政府采购法 第五十二条", enquiries, StringComparison.Ordinal);
        await AwardAndCheckPages(host, scenario, bidders, decision);
    }

    /// <summary>
    /// Awards the lot and checks the result details shown to suppliers (87号令 第六十九条). Also checks that the pages use no
    /// terms from the law on construction tenders.
    /// </summary>
    private static async Task AwardAndCheckPages(CentreHost host, TenderApiScenario scenario, IReadOnlyList<TestUser> bidders, AwardApiScenario decision)
    {
        await decision.Decide();
        await bidders[1].Client.Object(TenderApiScenario.Id, TenderApiScenario.Lot, ["得分计算有误，请复核。"]);
        var lot = $"tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}";
        Assert.Contains("答复之前暂停签订合同", await Page(host, bidders[1], $"{lot}/results"), StringComparison.Ordinal);
        await scenario.Tenderee.Client.Answer(
            TenderApiScenario.Id, [new AnswerItem(Enquiry.Objection, 1, ["关于得分。"], ["已经复核，计算无误。"])]);
        var results = await Page(host, bidders[1], $"{lot}/results");
        Assert.All(
            ["对结果可以提出质疑至", "得分计算有误，请复核。", "已经复核，计算无误。", "王老师 0755-00000001", "测试大道9号", "测试型号 T1", "4,500.00", "三年上门保修"],
            words => Assert.Contains(words, results, StringComparison.Ordinal));
        Assert.DoesNotMatch(">提出异议<|异议答复函|随异议公开", results);

        var view = await scenario.Tenderee.Client.Tender(TenderApiScenario.Id);
        var ranking = view.Lots[0].Result!.Evaluation!.Ranking;
        var loser = bidders.First(one => one.Party != view.Lots[0].Result!.Winner);
        var place = ranking.Single(one => one.Bid.Bidder == loser.Party.Value);
        var letters = await Page(host, loser, $"{lot}/notices");
        Assert.Contains($"{place.Total.ToFixed(2)} 分，第 {place.Rank} 名", letters, StringComparison.Ordinal);
        Assert.DoesNotContain("@if", letters, StringComparison.Ordinal);
        Assert.Contains("自中标通知书发出之日起五个工作日内退还，最迟 2026年", letters, StringComparison.Ordinal);

        var mine = await Page(host, loser, "projects");
        Assert.Contains("未中标", mine, StringComparison.Ordinal);
        Assert.DoesNotContain("已中标", mine, StringComparison.Ordinal);
        Assert.Contains($"第 {place.Rank} 名", mine, StringComparison.Ordinal);
        Assert.Contains("已中标", await Page(host, bidders.Single(one => one.Party == view.Lots[0].Result!.Winner), "projects"), StringComparison.Ordinal);

        await host.WaitUntilIdle();
        var project = await Page(host, bidders.Single(one => one.Party == view.Lots[0].Result!.Winner), $"tenders/{TenderApiScenario.Id}");
        Assert.Matches("(?s)data-own-tasks.*领取中标通知书.*声明放弃中标", project);
        Assert.Matches("(?s)data-next-steps.*拟定合同((?!</li>).)*日24时", project);
        Assert.Contains("有质疑的，请在期限之前", await Page(host, loser, "desk"), StringComparison.Ordinal);

        var report = await Page(host, scenario.Tenderee, $"{lot}/report");
        Assert.Contains("测试招标人代表", report, StringComparison.Ordinal);
        foreach (var page in new[] { $"tenders/{TenderApiScenario.Id}", $"{lot}/results", $"{lot}/scores", $"{lot}/notices", $"{lot}/report", $"{lot}/opening-record", $"{lot}/room" })
        {
            var text = (await Page(host, scenario.Tenderee, page)).Replace("测试招标人", "", StringComparison.Ordinal);
            Assert.All(["招标人", "候选人公示", "招标投标法 第", "招标投标法实施条例", "评标方法暂行规定"], word =>
                Assert.True(!text.Contains(word, StringComparison.Ordinal), $"{page} says {word}: {text[Math.Max(0, text.IndexOf(word, StringComparison.Ordinal) - 80)..][..160]}"));
        }
    }

    private static async Task<string> Page(CentreHost host, TestUser reader, string page)
    {
        using var http = new HttpClient { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", (await reader.Client.Login(reader.Identity)).Token);
        return System.Net.WebUtility.HtmlDecode(await http.GetStringAsync(page));
    }

    /// <summary>
    /// Builds the given yes/no bid fields, such as being a small enterprise or offering domestic products. Each is 1
    /// for the third bidder and 0 for all other bidders.
    /// </summary>
    internal static ImmutableSortedDictionary<string, Func<TestUser, int>> ThirdBidderClaims(params string[] fields) =>
        fields.ToImmutableSortedDictionary(field => field, _ => new Func<TestUser, int>(bidder => bidder.Party.Value == CentreHost.Code(103) ? 1 : 0));

    internal static EvaluationMethod MethodOf(string kind) => kind switch
    {
        "lowest_evaluated_price" => new LowestEvaluatedPrice
        {
            Transaction = TransactionKind.Works,
            Price = new EvaluatedPrice { Deviations = [new PriceDeviation("days") { Amount = Evaluation.Money.FromYuan(100) }] },
        },
        "procurement_composite" => new ProcurementComposite
        {
            Transaction = TransactionKind.GovernmentProcurement,
            Marks = Marks,
            Price = new ProcurementPrice { Object = ProcurementObject.Works, Points = 60, SmallMicro = new(5, 100) },
        },
        "goods" => new ProcurementComposite
        {
            Transaction = TransactionKind.GovernmentProcurement, Price = ProcurementPrice.Customary(ProcurementObject.Goods, 60),
            Marks = new MarkMethod { Items = [.. Enumerable.Range(1, 20).Select(number => new ScoreItem($"item{number}", ScoreGroup.Technical, 2))] },
        },
        // The simulated committee gives the second bidder about 34.8 of 40 points, so a pass mark of 35 eliminates that
        // bidder.
        _ => new TwoEnvelope
        {
            Transaction = TransactionKind.Works, OpenedAtOnce = true, PassPoints = 35, Marks = Marks,
            Price = new BenchmarkMethod { Coefficients = [new(1, 100), new(2, 100)] },
        },
    };
}

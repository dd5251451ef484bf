using System.Net;
using AngleSharp.Dom;
using Trading.Demo;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Tests.Secrecy;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering;

namespace Trading.Web.Tests.Supervision;

/// <summary>
/// Tests the signs of bid collusion that the law defines. The test tenders are dated before the regulation on on-site
/// conduct takes effect, so no suspected-violation alerts are raised.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class StatutoryCollusionIndicatorTests
{
    private const string SameManagerText = "载明的项目负责人姓名相同";

    private static readonly string Lot = $"tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}";

    [Theory]
    [InlineData(false, "第四十条第三项")]
    [InlineData(true, "第三十七条第三项")]
    public async Task A_project_manager_named_in_two_bids_is_reported_in_time_to_supervisor_committee_and_tenderee(bool isProcurement, string article)
    {
        await using var host = await CentreHost.StartNew(UnrelatedUsers.CountySetting);
        var scenario = new TenderApiScenario(host)
        {
            IsProcurement = isProcurement, ManagerOf = CollusionBids.ManagerOf, HasLegacyTerms = isProcurement,
            Method = isProcurement ? CustomEvaluationMethodScenarioTests.MethodOf("goods") : null,
            ExtraFields = CustomEvaluationMethodScenarioTests.ThirdBidderClaims("domestic", "supplier"),
        };
        var (bidders, award) = (await PublishAndBid(scenario), new AwardApiScenario(scenario));
        await AssertPageShows(host, scenario.Supervisor, HistoryOf(bidders[0]), "没有历史记录");

        await scenario.Open(bidders);
        await AssertPageShows(host, scenario.Supervisor, "supervision", article);
        await AssertPageShows(host, scenario.Supervisor, "desk", SameManagerText);
        var outsider = await host.NewParty("测试县监督部门", CentreHost.Code(6), PartyKind.Supervisor, UnrelatedUsers.County, Role.Supervisor);
        await AssertPageShows(host, outsider, "supervision", "没有预警或线索");
        await AssertPageShows(host, outsider, HistoryOf(bidders[0]), "没有历史记录");

        var committee = await award.RunToCommittee(bidders[0], "review_bids");
        await AssertPageShows(host, committee[0], $"{Lot}/evaluation", SameManagerText);
        await AssertPageShows(host, committee[0], $"{Lot}/evidence", SameManagerText);
        await AssertPageShows(host, scenario.Supervisor, "supervision", "等待：1、2、3、4、5 号评委");
        await AssertNotFound(host, committee[0], $"{Lot}/evidence?handler=Export");
        await AssertNotFound(host, scenario.Tenderee, $"{Lot}/evidence");

        // The API shows the collusion indicator as a flag, and the server replaces any flags that a client sends.
        var member = committee[0].Identity;
        var matrix = (await committee[0].Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot)).Matrix!;
        var collusion = matrix.Rows.Single(row => row.Checks.Contains(ReviewCheckKinds.Collusion));
        var review = new MatrixReviewRecord(
            TenderApiScenario.Id.Value, TenderApiScenario.Lot.Value, member.Certificate.Id,
            matrix.Judge((row, _) => new(true, row == collusion ? null : "已核对")), host.Clock.GetUtcNow());
        Assert.Contains(bidders[0].Party, collusion.Flagged);
        await DemoTenderContext.ExpectRefusal("PassReasonMissing", () => committee[0].Client.Execute(
            TenderApiScenario.Id, new ReviewBids(TenderApiScenario.Lot, member.Sign(review), member.Certificate.ToPem()) { Flags = new([], []) }));

        if (!isProcurement)
        {
            await AwardApiScenario.SimulateCommittee(committee).RunUntil("answer_finding");
            await DemoTenderContext.ExpectRefusal("SignUnanswered", () => committee[0].Client.Execute(
                TenderApiScenario.Id, new CloseReview(TenderApiScenario.Lot, null) { Alerts = [] }));
        }

        await award.RunToResult(bidders[0], committee);
        var room = await AssertPageShows(host, scenario.Supervisor, $"{Lot}/evaluation", "姓名相同的未必是同一人");
        Assert.Equal(!isProcurement, room.TextContent.Contains("实施条例 第四十条", StringComparison.Ordinal));
        var outcome = isProcurement ? "没有答复" : "提请监督部门核查";
        Assert.Matches($"{SameManagerText}.*{outcome}", (await AssertPageShows(host, scenario.Supervisor, $"{Lot}/report", SameManagerText)).TextContent);
        await AssertPageShows(host, scenario.Supervisor, isProcurement ? "supervision" : $"{Lot}/evidence", outcome);
        Assert.Contains("只检查了一部分 同一管理人员", (await AssertPageShows(host, scenario.Supervisor, $"{Lot}/evidence", SameManagerText)).TextContent, StringComparison.Ordinal);
        var warned = await AssertPageShows(host, scenario.Tenderee, $"tenders/{TenderApiScenario.Id}", "尚未排除的串通投标迹象");
        Assert.DoesNotContain(SameManagerText, warned.TextContent, StringComparison.Ordinal);
        await AssertPageShows(host, scenario.Supervisor, HistoryOf(committee[0]), "没有历史记录");

        await award.RunToAward();
        await AssertPageShows(host, scenario.Supervisor, HistoryOf(committee[0]), "测试道路工程");
        await host.Restart();
        await AssertPageShows(host, scenario.Supervisor, HistoryOf(scenario.Tenderee) + "?number=99&view=none", "测试专家1");
        await AssertPageShows(host, scenario.Supervisor, "supervision/history?words=测试专家", "测试专家4");
    }

    [Fact]
    public async Task Blind_evaluation_hides_which_bidder_wrote_a_text_until_scoring_ends()
    {
        var text = string.Join(' ', Enumerable.Range(1, 20).Select(step => $"step{step}"));
        await using var host = await CentreHost.StartNew();
        var scenario = new TenderApiScenario(host) { IsBlind = true, ManagerOf = CollusionBids.ManagerOf, Technical = _ => BidPackage.Technical(text) };
        var (bidders, award) = (await PublishAndBid(scenario), new AwardApiScenario(scenario));
        await scenario.Open(bidders);
        var committee = await award.RunToCommittee(bidders[0]);

        await AssertPageShows(host, scenario.Supervisor, "supervision", SameManagerText);
        Assert.Null((await AssertPageShows(host, scenario.Supervisor, $"{Lot}/evidence", "暗标评审结束之前")).QuerySelector("[data-passage]"));
        await AssertPageShows(host, scenario.Supervisor, HistoryOf(bidders[0]), "没有历史记录");
        Assert.DoesNotContain(SameManagerText, (await AssertPageShows(host, committee[0], $"{Lot}/evaluation", "评分")).OuterHtml, StringComparison.Ordinal);
        await AssertNotFound(host, committee[0], $"{Lot}/evidence");

        await AwardApiScenario.SimulateCommittee(committee).RunUntil("review_bids");
        await AssertPageShows(host, committee[0], $"{Lot}/evaluation", SameManagerText);
        await AssertPageShows(host, committee[0], $"{Lot}/evidence?bidders=none,%00", text);
        await AssertPageShows(host, scenario.Supervisor, HistoryOf(bidders[0]), SameManagerText);
    }

    private static string HistoryOf(TestUser party) => $"supervision/history/{party.Party}";

    private static async Task<List<TestUser>> PublishAndBid(TenderApiScenario scenario)
    {
        await scenario.Publish();
        scenario.Host.Clock.Advance(TimeSpan.FromHours(2));
        var bidders = new List<TestUser>();
        for (var number = 1; number <= 3; number++)
        {
            bidders.Add(await scenario.NewBidder(number));
            await (await scenario.Seal(bidders[^1], 1, 880_000_000 + (number * number * 7_000_000), [1])).Submit();
        }

        return bidders;
    }

    private static async Task<IElement> AssertPageShows(CentreHost host, TestUser reader, string path, string text)
    {
        using var client = await BrowserLikeHttpClient.Of(host, reader);
        return await Eventually.WaitFor($"{text} on {path}", async () =>
            (await client.Read(path)).QuerySelector("main") is { } main && main.TextContent.Contains(text, StringComparison.Ordinal) ? main : null);
    }

    private static async Task AssertNotFound(CentreHost host, TestUser reader, string path)
    {
        using var client = await BrowserLikeHttpClient.Of(host, reader);
        Assert.Equal(HttpStatusCode.NotFound, await client.Get(path));
    }
}

using System.Net;
using Trading.Grains.Evaluations;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering;

public sealed class WithdrawnAwardTests
{
    [Fact]
    [Trait(TestTier.Name, TestTier.Extended)]
    public async Task After_a_reevaluation_order_the_old_result_and_letters_stay_readable_and_are_marked_withdrawn()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.Awarded);
        await using var host = scenario.Host;
        var bidders = scenario.Bidders;
        var winner = (await scenario.Tenderee.Client.Tender(TenderApiScenario.Id)).Lots[0].Result!.Winner!.Value;

        await scenario.Supervisor.Client.Execute(TenderApiScenario.Id, new OrderReevaluation(TenderApiScenario.Lot, "marks", "客观分不一致", Decision: "建监决〔2026〕2号"));

        using var visitor = await BrowserLikeHttpClient.Of(host, bidders.Single(one => one.Party == winner));
        var lot = $"/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}";
        Assert.Contains("原中标结果已撤销", await Read($"/tenders/{TenderApiScenario.Id}"), StringComparison.Ordinal);
        Assert.Contains($"{lot}/notices?withdrawn=1", await Read("/projects"), StringComparison.Ordinal);
        foreach (var path in new[] { $"{lot}/results", $"{lot}/notices" })
        {
            var page = await Read(path);
            Assert.All(["以下内容已撤销", "客观分不一致", winner.Value], text => Assert.Contains(text, page, StringComparison.Ordinal));
            Assert.Equal(HttpStatusCode.OK, await visitor.Get($"{path}?withdrawn=1"));
            Assert.Equal(HttpStatusCode.NotFound, await visitor.Get($"{path}?withdrawn=2"));
        }

        async Task<string> Read(string path) => WebUtility.HtmlDecode(await visitor.Http.GetStringAsync(new Uri(path, UriKind.Relative)));
    }
}

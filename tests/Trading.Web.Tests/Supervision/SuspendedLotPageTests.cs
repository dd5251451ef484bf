using Trading.Grains.Tenders;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Supervision;

public sealed class SuspendedLotPageTests
{
    [Fact]
    public async Task A_tile_names_the_resumption_before_the_steps_that_continue()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.BidsSubmitted);
        await using var host = scenario.Host;
        host.Clock.MoveTo(TenderApiScenario.Deadline.AddHours(-1));

        await scenario.Supervisor.Client.Execute(scenario.Tender, new OrderStop("测监〔2026〕1号", "调查投诉"));

        await host.WaitUntilIdle();
        using var client = await BrowserLikeHttpClient.Of(host, scenario.Supervisor);
        var tile = (await client.Read("supervision")).QuerySelector($"[data-tile='{scenario.Tender}/1']")!;
        Assert.Equal("待开标", tile.QuerySelector("[data-stage]")!.TextContent);
        Assert.Equal("等待：监督部门解除暂停、投标人", tile.QuerySelector("[data-awaited]")!.TextContent);
    }
}

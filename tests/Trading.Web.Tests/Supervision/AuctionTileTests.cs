using Trading.Grains.Auctions;
using Trading.Web.Tests.Auctions;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Supervision;

public sealed class AuctionTileTests
{
    [Fact]
    public async Task The_tile_names_those_whose_inbox_has_the_next_task()
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new AuctionApiScenario(host);
        await scenario.Announce(bidders: 2);
        await scenario.Admit();
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await scenario.Offer(1);
        Assert.Equal("等待：竞买人", await ReadAwaited(host, scenario));

        await scenario.Organiser.Client.Execute(AuctionApiScenario.Id, new PauseAuction("设备检查"));

        Assert.Equal("等待：监督人、组织", await ReadAwaited(host, scenario));
    }

    private static async Task<string> ReadAwaited(CentreHost host, AuctionApiScenario scenario)
    {
        await host.WaitUntilIdle();
        using var client = await BrowserLikeHttpClient.Of(host, scenario.Supervisor);
        var page = await client.Read("supervision");
        return page.QuerySelector($"[data-tile='{AuctionApiScenario.Id}'] [data-awaited]")!.TextContent;
    }
}

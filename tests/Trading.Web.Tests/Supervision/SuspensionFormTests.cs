using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Supervision;

public sealed class SuspensionFormTests
{
    [Fact]
    public async Task Only_the_tenders_own_authority_is_offered_the_suspension_form()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var other = await host.NewParty("测试水利局", CentreHost.Code(77), PartyKind.Supervisor, Role.Supervisor);
        await host.WaitUntilIdle();

        Assert.True(await IsOffered(scenario.Supervisor));
        Assert.False(await IsOffered(other));

        async Task<bool> IsOffered(TestUser supervisor)
        {
            using var browser = await BrowserLikeHttpClient.Of(host, supervisor);
            var page = await browser.Http.GetStringAsync($"tenders/{scenario.Tender}/stops");
            return page.Contains("data-command=\"order_stop\"", StringComparison.Ordinal);
        }
    }
}

using Trading.Grains.Agencies;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Agencies;

public sealed class AgencySuspensionPageTests
{
    [Fact]
    public async Task A_manual_suspension_during_a_longer_automatic_one_is_public_until_it_ends()
    {
        const string Reason = "测试：接受调查";
        await using var host = await CentreHost.StartNew(AgencyMarketScenario.Settings);
        var scenario = new AgencyMarketScenario(host);
        await scenario.CreateParticipants(agencies: 1);
        await scenario.Admit();
        var (agency, supervisor, until) = (scenario.Agencies[0].Party, scenario.KeyHolders[1].Client, host.Clock.GetUtcNow().AddDays(14));
        using var visitor = BrowserLikeHttpClient.Of(host);
        Task<string> Page() => visitor.Http.GetStringAsync($"agencies/{AgencyMarketScenario.Pool}/{agency}");

        await supervisor.Execute(AgencyMarketScenario.Pool, new AssessAgency(agency, 41, "超期"));
        await supervisor.Execute(AgencyMarketScenario.Pool, new SuspendAgency(agency, until, Reason));
        await host.WaitUntilIdle();
        Assert.Contains(Reason, await Page(), StringComparison.Ordinal);

        host.Clock.MoveTo(until);
        var later = await Page();
        Assert.DoesNotContain(Reason, later, StringComparison.Ordinal);
        Assert.Contains("暂停至", later, StringComparison.Ordinal);
    }
}

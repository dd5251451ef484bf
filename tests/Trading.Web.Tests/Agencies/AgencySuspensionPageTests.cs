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

    [Fact]
    public async Task The_end_of_a_suspended_agencys_public_notice_has_its_own_label()
    {
        await using var host = await CentreHost.StartNew(AgencyMarketScenario.Settings);
        var scenario = new AgencyMarketScenario(host);
        await scenario.CreateParticipants(agencies: 1);
        var agency = scenario.Agencies[0];
        await agency.Client.Execute(AgencyMarketScenario.Pool, new ApplyAgency(new Agency(agency.Party, "测试机构", [new AgencyOffer("cost_consulting")], 3, "")));
        await scenario.Reception.Client.Execute(AgencyMarketScenario.Pool, new ReviewAgency(agency.Party, true));
        await scenario.KeyHolders[1].Client.Execute(AgencyMarketScenario.Pool, new SuspendAgency(agency.Party, host.Clock.GetUtcNow().AddDays(90), "测试"));
        await host.WaitUntilIdle();
        using var visitor = BrowserLikeHttpClient.Of(host);

        var page = await visitor.Http.GetStringAsync($"agencies/{AgencyMarketScenario.Pool}/{agency.Party}?lang=en");

        Assert.Contains("Public notice of admission ends", page, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"Suspended</span>\s*until", page);
    }
}

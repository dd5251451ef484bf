using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Playwright;
using Trading.Client;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Law;
using Trading.Grains.Selections;
using Trading.Grains.Tenders;
using Trading.Web.Tests.Agencies;
using Trading.Web.Tests.Auctions;
using Trading.Web.Tests.Experts;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;
using static Trading.Web.Tests.Onsite.Origins.ProvenanceScenarioTests;

namespace Trading.Web.Tests.Onsite.Origins;

/// <summary>A suspension order (责令暂停) takes effect immediately in every feature.</summary>
public sealed class SuspensionScenarioTests
{
    private const string Notice = "测试监停〔2026〕1号";

    [Fact]
    public async Task A_suspension_blocks_an_expert_draw_and_an_agency_selection_even_if_their_background_services_are_stopped()
    {
        // Ignore background service exceptions, because the test stops two background services and the host must keep
        // running.
        var scenario = await TenderApiScenario.Start(
            builder => builder.Services.Configure<HostOptions>(options => options.BackgroundServiceExceptionBehavior = BackgroundServiceExceptionBehavior.Ignore),
            AgencyMarketScenario.Settings);
        await using var host = scenario.Host;
        var market = new AgencyMarketScenario(host);
        await market.CreateParticipants(3);
        await market.Admit();
        var draw = new ExpertDrawScenario(scenario);
        await draw.Open();
        await market.Owner.Client.Execute(AgencyMarketScenario.Id, new SelectionCommand.PublishSelection(market.Terms(SelectionMode.Draw) with { Tender = scenario.Tender }));
        await market.WaitForStage(SelectionStage.Reviewing);
        var backgroundServices = host.App.Services.GetServices<IHostedService>().Where(service => service.GetType().Name is "DrawService" or "SelectionService").ToList();
        Assert.Equal(2, backgroundServices.Count);
        foreach (var desk in backgroundServices)
        {
            await desk.StopAsync(CancellationToken.None);
        }

        await scenario.Supervisor.Client.Execute(scenario.Tender, new OrderStop(Notice, "调查"));

        foreach (var action in new Func<Task>[] { () => draw.Commit(1), () => market.KeyHolders[0].Client.ApproveSelection(AgencyMarketScenario.Id, null) })
        {
            var problem = (await Assert.ThrowsAsync<CentreRefusedException>(action)).Problem;
            Assert.Equal(("Stopped", Notice), (problem.Code, problem.Facts["notice"]));
        }
    }

    [ChromiumFact]
    public async Task The_authority_suspends_an_auction_from_its_room_and_resumes_it_from_the_dashboard()
    {
        await using var host = await CentreHost.StartNew(AgencyMarketScenario.Settings);
        var scenario = new AuctionApiScenario(host);
        await scenario.Announce(bidders: 2);
        await scenario.Admit();
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await scenario.Offer(2);
        await using var browser = await ChromiumLauncher.OpenScope();
        var desk = await UserBrowser.Open(browser, host);
        await desk.LogInAndOpen(UserBrowser.KeysOf(scenario.Supervisor), $"/auctions/{AuctionApiScenario.Id}");
        await desk.Page.FillAsync("#stop_auction-supervisor-notice", Notice);
        await desk.Page.FillAsync("#stop_auction-supervisor-reason", "对投诉进行调查");
        await desk.Page.SetInputFilesAsync("#stop_auction-supervisor-file", new FilePayload { Name = "stop.pdf", MimeType = "application/pdf", Buffer = "%PDF-1.7 暂停"u8.ToArray() });
        await AuctionBrowserSteps.SubmitAction(desk, "stop_auction", UserBrowser.KeysOf(scenario.Supervisor));
        await desk.Page.Locator("[data-live=sentence]").AssertContainsText(Notice);
        Assert.Equal("%PDF-1.7 暂停", await desk.Download(desk.Page.Locator("a[href$='/stops/1/notice']")));
        await desk.AssertNoOverflow("auction-stopped");

        var problem = (await Assert.ThrowsAsync<CentreRefusedException>(() => scenario.Bidders[0].Client.MakeOffer(AuctionApiScenario.Id, 1, Money.FromYuan(6_050_000), 1))).Problem;
        Assert.Equal(("AuctionIsStopped", Notice), (problem.Code, problem.Facts["notice"]));
        await AssertRefused("AuctionIsStopped", () => scenario.Organiser.Client.Execute(AuctionApiScenario.Id, new ResumeAuction()));

        host.Clock.Advance(TimeSpan.FromHours(3));
        await desk.GoTo("/desk");
        await desk.Page.Locator("a[href$='#lift_auction_stop-supervisor']").First.ClickAsync();
        await desk.Page.FillAsync("#lift_auction_stop-supervisor-notice", "测试监复〔2026〕1号");
        await AuctionBrowserSteps.SubmitAction(desk, "lift_auction_stop", UserBrowser.KeysOf(scenario.Supervisor));
        Assert.Equal(AuctionApiScenario.ListingEnd.AddDays(1), (await scenario.WaitForStage(AuctionStage.Listing)).Moments.Asking);
        await scenario.Offer(1);
        Assert.Empty(desk.Errors);
    }
}

using Trading.Silo;
using Trading.Silo.Backups;
using Trading.Web.Tests.Chaos;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering.Journeys;

public sealed class LostBidTests
{
    private const string NewLog = "--Log:Origin=trading.localhost/sm3/2";

    [ChromiumFact]
    public async Task After_a_restore_the_bid_page_restores_a_replacement_from_what_the_browser_saved()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.BidsSubmitted);
        await using var host = scenario.Host;
        await using var browser = await ChromiumLauncher.OpenScope();
        var (bidder, address) = (await UserBrowser.Open(browser, host), $"/tenders/{scenario.Tender}/lots/1/bid");
        var (keys, folder) = (UserBrowser.KeysOf(scenario.Bidders[0]), Directory.CreateTempSubdirectory("trading-lost-").FullName);
        CentreBackup.Make(new SiloOptions { Data = host.Data }, Path.Combine(folder, "backup"), host.Clock);
        host.Clock.MoveTo(TenderApiScenario.Deadline.AddHours(-1));
        await bidder.LogInAndOpen(keys, address);
        await bidder.ChooseKeyFiles(UserBrowser.ProtectedKeysOf(scenario.Bidders[0], BidderSteps.Passphrase));
        var receipt = await BidderSteps.Seal(bidder, BidderSteps.Bid(1), "9399880.00", "玖佰叁拾玖万玖仟捌佰捌拾元整");

        await host.Restart(() => Restore(host, folder), NewLog);
        await host.WaitUntilIdle();
        var supervisor = await UserBrowser.Open(browser, host);
        await supervisor.LogInAndOpen(UserBrowser.SigningKeyOf(scenario.Supervisor), $"/outages?tender={scenario.Tender}");
        await supervisor.ChooseKeyFiles(UserBrowser.SigningKeyOf(scenario.Supervisor));
        await supervisor.Page.SelectOptionAsync("#decide_lost_period--is_confirmed", "true");
        await supervisor.Page.SelectOptionAsync("#decide_lost_period--allows_extension", "false");
        await IncidentScenarioTests.SubmitForm(supervisor, "decide_lost_period", null, ("#decide_lost_period--reason", "磁盘损坏属实"));
        await UserBrowser.WaitForSuccess(supervisor.Page.GetByText("监督部门已确认数据丢失"), supervisor.Page.Locator("[data-error]"));

        await bidder.LogInAndOpen(keys, $"{address}?receipt=true");
        await bidder.Page.Locator("#lost-receipt:visible").AssertContainsText("第 2 版");
        await bidder.ChooseKeyFiles(keys);
        await bidder.DoubleClick("#present-receipt button[type=submit]");
        await UserBrowser.WaitForSuccess(bidder.Page.Locator("#present-receipt [data-done]"), bidder.Page.Locator("#present-receipt .error"));
        var own = Assert.Single((await (await host.LogIn(scenario.Bidders[0])).Client.Mine(scenario.Tender)).OwnBids);

        Assert.Equal((2, receipt.Record.Received), (own.Version, own.ReceivedAt));
    }

    private static async Task Restore(CentreHost host, string folder)
    {
        var lost = Path.Combine(folder, "lost");
        Directory.Move(host.Data, lost);
        var (code, output) = await ManagedServerProcess.RunCommand(
            "--restore", Path.Combine(folder, "backup"), "--keys", lost, "--data", host.Data, NewLog);
        Assert.True(code == 0, output);
        Directory.Delete(folder, recursive: true);
        host.Clock.MoveTo(TenderApiScenario.Deadline.AddHours(1));
    }
}

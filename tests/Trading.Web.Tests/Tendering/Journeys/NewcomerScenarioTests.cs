using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Trading.Demo;
using Trading.Demo.Practice;
using Trading.Grains.Records;
using Trading.Web.Tests.Demo;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering.Journeys;

/// <summary>
/// Browser test in which a first-time user bids on the demo server by following its guide page. A custodian and the
/// opening's host log in with demo keys, and simulated users play all other roles.
/// </summary>
public sealed class NewcomerScenarioTests
{
    /// <summary>A typical bid size. LargeBidTests covers 50 MB.</summary>
    private const int Megabytes = 5;

    [ChromiumFact]
    public async Task A_newcomer_follows_the_guide_from_registration_to_the_verified_archive()
    {
        await using var host = await PracticeTenderHost.Start();
        await using var browser = await ChromiumLauncher.OpenScope();
        var newcomer = await UserBrowser.Open(browser, host.Url);
        var page = newcomer.Page;

        await newcomer.GoTo("/demo");
        await newcomer.SaveScreenshot("guide");
        await Follow(page, "去登记");
        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = "填入一家测试单位" }).ClickAsync();
        await page.Locator("#code-mark").AssertContainsText("校验通过");
        Assert.Equal(DemoIdentities.Passphrase, await page.InputValueAsync("#again"));
        await page.FillAsync("#new-passphrase", BidderSteps.Passphrase);
        await page.FillAsync("#again", BidderSteps.Passphrase);
        await page.Keyboard.PressAsync("Enter");
        await UserBrowser.WaitForSuccess(page.Locator("[data-downloads] button").First, page.Locator("#register [data-summary]"));
        var keys = await newcomer.Download(page.Locator("[data-downloads] button").First);
        await newcomer.Download(page.Locator("[data-downloads] button").Nth(1));
        await newcomer.DoubleClick("[data-register]");
        await page.Locator("[data-done] a").ClickAsync();
        await page.Locator("#login [data-held]").AssertContainsText("测试");
        await newcomer.ChooseKeyFiles(keys);
        await page.FillAsync("#passphrase", BidderSteps.Passphrase);
        await page.ClickAsync("#login button[type=submit]");
        await page.WaitForURLAsync(new Uri(host.Url, "/projects").ToString());
        await newcomer.GoTo("/demo");
        await Follow(page, "加密并递交");
        var receipt = await BidderSteps.Seal(newcomer, BidderSteps.Bid(Megabytes), "9399880.00", "玖佰叁拾玖万玖仟捌佰捌拾元整");
        Assert.Equal(1, receipt.Record.Version);

        await newcomer.GoTo("/demo");
        await Press(newcomer, host, "只办这一步");

        // The guide still shows the user's three completed steps, although the demo clock has advanced by a day.
        await page.Locator(".path .is-done").AssertCount(3);
        var custodian = await LogInAsDemoUser(browser, host, "custodian-1", "sign_live_set");
        await custodian.CompleteTask("sign_live_set");

        // Leave the custodian's dashboard, so that the demo's simulated users perform this custodian's remaining steps.
        await custodian.GoTo("/demo");
        await newcomer.GoTo("/demo");
        await Press(newcomer, host, "只办下一步");
        var chair = await LogInAsDemoUser(browser, host, "organisation", "begin_opening");
        await chair.CompleteTask("begin_opening");

        await newcomer.GoTo("/demo");
        await Press(newcomer, host, "请机器人继续");
        await newcomer.SaveScreenshot("guide-opening");

        // Advancing the demo before the user decrypts would revoke the user's bid. The guide therefore shows no
        // continue button by default, and ignores a request from a stale page.
        await page.Locator("main .columns button:visible").AssertCount(0);
        await page.Locator("[data-skip] summary").ClickAsync();
        await page.Locator("[data-skip]").AssertContainsText("视为撤销");
        await page.Locator("[name=gate]").EvaluateAsync("field => { field.value = 'Bid'; }");
        await Press(newcomer, host, "不等我解密了");
        Assert.Equal(PracticeGate.Release, host.Guide.Next!.Gate);
        var watcher = await UserBrowser.Open(browser, host.Url);
        await watcher.GoTo($"/tenders/{host.Guide.Tender}/lots/{DemoTenderContext.Lot}/room");
        await Follow(page, "去解密");
        await page.WaitForKeyState("unlocked");
        await newcomer.SaveScreenshot("release");
        await page.ClickAsync("[data-release]");
        await UserBrowser.WaitForSuccess(page.Locator("#release [data-done]"), page.Locator("#release .error"));

        await newcomer.GoTo("/demo");
        await Press(newcomer, host, "请机器人继续");
        await watcher.Page.GetByText("9,399,880.00").First.WaitForAsync();
        await watcher.SaveScreenshot("opening-room");
        await newcomer.GoTo("/demo");
        await Press(newcomer, host, "没有异议了");
        await newcomer.GoTo("/demo");
        await page.Locator("[data-question]").AssertContainsText("贵方报价");
        await newcomer.SaveScreenshot("guide-question");
        await Follow(page, "去答复");
        await page.Locator(".demo-hint").AssertContainsText("答复评标委员会的提问");
        await newcomer.GoTo("/demo");
        await page.Locator("[data-skip] summary").ClickAsync();
        await Press(newcomer, host, "把时钟拨到答复截止");
        Assert.True(host.Guide.IsFinished, host.Guide.Next?.English);

        // Days have passed on the demo clock, but the newcomer's session and progress remain.
        await newcomer.GoTo("/demo");
        await page.Locator(".path .is-done").AssertCount(7);
        await page.Locator(".path").AssertContainsText("没有在时限内答复");
        await newcomer.SaveScreenshot("guide-closed");
        await Eventually.WaitFor("the record on its page", async () =>
        {
            await newcomer.GoTo($"/tenders/{host.Guide.Tender}/record");
            return await newcomer.Page.Locator("a[download]").CountAsync() > 0 ? newcomer : null;
        });
        await newcomer.Page.SetInputFilesAsync("#receipts", new FilePayload
        {
            Name = "my.receipt", MimeType = "text/plain", Buffer = Encoding.UTF8.GetBytes(receipt.ToText()),
        });
        await newcomer.Page.ClickAsync("[data-fetch]");
        await UserBrowser.WaitForSuccess(newcomer.Page.Locator("[data-verdict].good"), newcomer.Page.Locator("[data-verdict].bad"));
        await newcomer.Page.Locator("[data-receipts] li").AssertContainsText("✓");
        await newcomer.SaveScreenshot("record");
        using var record = TenderArchive.Open(await DownloadArchive(newcomer));
        Assert.Empty((await DemoRunnerTests.Verify(record)).Where(check => check.IsFailed).Select(check => check.Detail));
        Assert.Single(record.Tender.Lots[DemoTenderContext.Lot].LiveBids, bid => bid.Bidder.Value == receipt.Record.Bidder);
        Assert.All([newcomer, custodian, chair, watcher], user => Assert.Empty(user.Errors));
    }

    /// <summary>Clicks the link with the given text in the step that the demo guide marks as next.</summary>
    private static Task Follow(IPage page, string linkText) =>
        page.Locator(".path .is-next").GetByRole(AriaRole.Link, new LocatorGetByRoleOptions { Name = linkText }).ClickAsync();

    /// <summary>
    /// Clicks a button on the demo guide page and waits until the simulated users have finished the steps that it
    /// started.
    /// </summary>
    private static async Task Press(UserBrowser user, PracticeTenderHost host, string button)
    {
        await user.Page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { NameRegex = new Regex(button) }).ClickAsync();
        await user.Page.WaitForLoadStateAsync();
        await Eventually.WaitFor($"the robots to be done after {button}", () => Task.FromResult(host.Guide.IsIdle ? host.Guide : null));
        Assert.True(host.Guide.Failure is null, host.Guide.Failure);
    }

    /// <summary>Waits for a demo user's task, then opens a browser as that user with the guide's key file.</summary>
    private static async Task<UserBrowser> LogInAsDemoUser(SharedBrowserScope browser, PracticeTenderHost host, string name, string task)
    {
        var person = host.Guide.People!.All.Single(role => role.Name == name).Person;
        await Eventually.WaitFor($"{task} of {name}", () => person.Client.FindTask(host.Guide.Tender!.Value, DemoTenderContext.Lot, task));
        var user = await UserBrowser.Open(browser, host.Url);
        await user.GoTo("/demo");
        var keys = await user.Download(user.Page.Locator($"a[href$='name={name}']"));
        await user.LogIn(keys, DemoIdentities.Passphrase, "/desk");
        return user;
    }

    private static async Task<MemoryStream> DownloadArchive(UserBrowser user)
    {
        var download = await user.Page.RunAndWaitForDownloadAsync(() =>
            user.Page.GetByRole(AriaRole.Link, new PageGetByRoleOptions { Name = "下载公开档案" }).ClickAsync());
        return new MemoryStream(await File.ReadAllBytesAsync(await download.PathAsync()));
    }
}

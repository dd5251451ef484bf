using System.Security.Cryptography;
using System.Text;
using Microsoft.Playwright;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Platform.Identity;

public sealed class UnlockTests
{
    private const string FetchUnlockKeyScript = "fetch('/login?handler=UnlockKey').then(answer => answer.ok ? answer.json() : '')";

    [Fact]
    public async Task An_expert_gets_no_key_for_staying_unlocked_when_KeepExpertsUnlocked_is_false()
    {
        await using var host = await CentreHost.StartNew("--Sessions:KeepExpertsUnlocked=false");
        using var expert = await BrowserLikeHttpClient.Of(host, await host.NewParty("测试专家", "P00000000000000001", PartyKind.Expert, Role.Expert));

        Assert.Equal("\"\"", await expert.Http.GetStringAsync("login?handler=UnlockKey"));
    }

    [ChromiumFact]
    public async Task One_passphrase_unlocks_all_tabs_until_the_person_locks_them_or_is_idle()
    {
        var scenario = await TenderApiScenario.Start("--Sessions:Idle=00:30:00");
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        var bidder = await scenario.NewBidder(1);
        await (await scenario.Seal(bidder, 1, 900_000_000)).Submit();
        var withdraw = $"/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/withdraw";
        await using var browser = await ChromiumLauncher.OpenScope();
        var userBrowser = await UserBrowser.Open(browser, host, width: 360);
        var page = userBrowser.Page;
        await userBrowser.LogIn(UserBrowser.ProtectedKeysOf(bidder, BidderSteps.Passphrase), BidderSteps.Passphrase, withdraw);
        await page.WaitForKeyState("unlocked");
        await page.Locator("#passphrase").AssertHidden();
        var key = await page.EvaluateAsync<string>(FetchUnlockKeyScript);
        var stored = await page.EvaluateAsync<string>("JSON.stringify([localStorage, sessionStorage])");
        Assert.All([key, "correct horse", "BEGIN PRIVATE KEY"], secret => Assert.DoesNotContain(secret, stored, StringComparison.Ordinal));

        var unlocked = await DecryptStoredKeys(page);
        Assert.DoesNotMatch("correct horse|PRIVATE KEY", unlocked);
        Assert.Contains("\"lock\":{\"salt\":", unlocked, StringComparison.Ordinal);

        var tab = await userBrowser.NewTab();
        await tab.GoTo("/me/certificates");
        await tab.Page.WaitForKeyState("unlocked");
        await tab.Page.ClickAsync(".key-state button");
        await page.WaitForKeyState("locked");
        await userBrowser.DoubleClick("#withdraw button[type=submit]");
        await page.Locator("#passphrase-error").AssertContainsText("请输入");

        // The page asks for confirmation before it signs an irrevocable statement such as a bid withdrawal. Cancelling
        // the dialog signs nothing.
        await page.FillAsync("#passphrase", BidderSteps.Passphrase);
        await userBrowser.DoubleClick("#withdraw button[type=submit]");
        await page.Locator("dialog .signed-summary").AssertContainsText("测试投标人1公司");
        await page.Locator("dialog .statement").AssertHidden();
        await userBrowser.AssertNoOverflow("unlock-confirmation-phone");
        await page.Keyboard.PressAsync("Escape");
        await page.Locator("#withdraw").AssertContainsText("没有签名");
        await tab.Page.WaitForKeyState("unlocked");

        host.Clock.Advance(TimeSpan.FromMinutes(31));
        await userBrowser.DoubleClick("#withdraw button[type=submit]");
        await userBrowser.Confirm();
        await page.WaitForKeyState("locked");
        Assert.Equal("", await page.EvaluateAsync<string>(FetchUnlockKeyScript));

        // The encrypted unlock data in the browser's storage is useless in a new session, even the same person's,
        // because each session has its own unlock key.
        await userBrowser.LogInAndOpen(UserBrowser.KeysOf(bidder), withdraw);
        await page.WaitForKeysSettled();
        await page.WaitForKeyState("locked");
        Assert.NotEqual(key, await page.EvaluateAsync<string>(FetchUnlockKeyScript));
        Assert.Empty(userBrowser.Errors);
    }

    [ChromiumFact]
    public async Task A_user_who_cannot_bid_stays_unlocked_without_a_key_for_seal_records()
    {
        await using var host = await CentreHost.StartNew();
        var supervisor = await host.NewParty("测试住建局", CentreHost.Code(5), PartyKind.Supervisor, Role.Supervisor);
        await using var browser = await ChromiumLauncher.OpenScope();
        var userBrowser = await UserBrowser.Open(browser, host);

        await userBrowser.LogIn(UserBrowser.ProtectedKeysOf(supervisor, BidderSteps.Passphrase), BidderSteps.Passphrase, "/me/certificates");

        await userBrowser.Page.WaitForKeyState("unlocked");
        Assert.Contains("\"lock\":null", await DecryptStoredKeys(userBrowser.Page), StringComparison.Ordinal);
    }

    private static async Task<string> DecryptStoredKeys(IPage page)
    {
        var wrapped = Convert.FromBase64String(await page.EvaluateAsync<string>(
            "Object.entries(localStorage).find(([name]) => name.endsWith('sitting'))[1].split(' ')[1]"));
        var plaintext = new byte[wrapped.Length - 28];
        using var cipher = new AesGcm(Convert.FromBase64String(await page.EvaluateAsync<string>(FetchUnlockKeyScript)), 16);
        cipher.Decrypt(wrapped.AsSpan(..12), wrapped.AsSpan(12..^16), wrapped.AsSpan(^16..), plaintext);
        return Encoding.UTF8.GetString(plaintext);
    }
}

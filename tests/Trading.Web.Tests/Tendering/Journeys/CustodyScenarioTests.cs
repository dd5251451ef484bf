using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering.Journeys;

/// <summary>
/// Browser tests for a key custodian, who proves possession of a decryption key before bidding. At the opening, the
/// custodian signs the bid list, signs the end of the decryption window and releases key shares.
/// </summary>
public sealed class CustodyScenarioTests
{
    private static readonly string _lot = $"/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}";

    [ChromiumFact]
    public async Task A_custodian_can_prove_key_possession_and_complete_every_opening_step_in_a_browser()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        await using var browser = await ChromiumLauncher.OpenScope();
        var custodian = await UserBrowser.Open(browser, host);
        var page = custodian.Page;
        var keys = UserBrowser.KeysOf(scenario.Custodians[0]);
        await custodian.LogInAndOpen(keys, "/custody");
        await custodian.AssertNoOverflow("custody-desk");

        // The proof of key possession fails with only the signing key, and also with another custodian's encryption
        // key.
        await custodian.ChooseKeyFiles(UserBrowser.SigningKeyOf(scenario.Custodians[0]));
        await page.ClickAsync("[data-open]");
        await page.Locator("#key-file-error:visible").WaitForAsync();
        await custodian.ChooseKeyFiles(
            UserBrowser.SigningKeyOf(scenario.Custodians[0])
            + scenario.Custodians[1].Encryption.ToPem() + Proofs.Certificates.KeyFile.Write(scenario.Custodians[1].EncryptionKey));
        await page.ClickAsync("[data-open]");
        await page.Locator("[data-held] [data-error]:visible").WaitForAsync();
        await page.Locator("[data-held] [data-error]").AssertContainsText("开标规则登记");
        Assert.Null((await scenario.Organiser.Client.Tender(TenderApiScenario.Id)).Custodians[0].Test);

        await custodian.ChooseKeyFiles(keys);
        await page.ClickAsync("[data-open]");
        await UserBrowser.WaitForSuccess(page.Locator("[data-sign]"), page.Locator("[data-held] [data-error]"));
        var text = (await page.Locator("[data-text]").TextContentAsync())!;
        Assert.Equal(1, CustodyRecord.Parse(text).Custodian);
        await custodian.SaveScreenshot("custody-statement");
        await custodian.DoubleClick("[data-sign]");
        await UserBrowser.WaitForSuccess(page.Locator("[data-held] [data-proved]"), page.Locator("[data-held] [data-error]"));
        await custodian.SaveScreenshot("custody-proved");
        Assert.NotNull((await scenario.Organiser.Client.Tender(TenderApiScenario.Id)).Custodians[0].AcceptedAt);
        await custodian.GoTo($"/tenders/{TenderApiScenario.Id}");
        await page.Locator("main").AssertContainsText("已验证密钥 1 名");
        await scenario.Custodians[2].Client.AcceptCustody(TenderApiScenario.Id, scenario.Custodians[2].EncryptionKey);
        await page.ReloadAsync();
        await page.Locator("main").AssertContainsText("已验证密钥 2 名");
        await custodian.SaveScreenshot("tender-custodians");

        TestUser[] bidders = [await scenario.NewBidder(1), await scenario.NewBidder(2), await scenario.NewBidder(3)];
        foreach (var bidder in bidders)
        {
            await (await scenario.Seal(bidder, 1, 900_000_000)).Submit();
        }

        host.Clock.MoveTo(TenderApiScenario.Deadline);
        await Eventually.WaitFor("the closing", () => scenario.Custodians[0].Client.FindTask(TenderApiScenario.Id, TenderApiScenario.Lot, "sign_live_set"));
        await custodian.LogInAndOpen(keys, $"{_lot}/custody");
        await custodian.AssertNoOverflow("custody-lot");

        // The custodian joins the opening with the wrong encryption key. Signing still works, and only the final
        // release of key shares fails.
        var mixed = UserBrowser.SigningKeyOf(scenario.Custodians[0])
            + scenario.Custodians[1].Encryption.ToPem() + Proofs.Certificates.KeyFile.Write(scenario.Custodians[1].EncryptionKey);
        await custodian.PerformRoomAction($"{_lot}/room", "sign_live_set", mixed);
        await scenario.Custodians[1].Client.SignLiveSet(TenderApiScenario.Id, TenderApiScenario.Lot);
        await scenario.Organiser.Client.BeginOpening(
            TenderApiScenario.Id, TenderApiScenario.Lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);
        await bidders[2].Client.Execute(TenderApiScenario.Id, new FetchForRelease(TenderApiScenario.Lot));
        foreach (var bidder in bidders.Take(2))
        {
            await bidder.Client.Release(TenderApiScenario.Id, TenderApiScenario.Lot, bidder.EncryptionKey);
        }

        // One bidder does not decrypt in time, so the custodian's page stops signing automatically and asks for
        // confirmation.
        await page.Locator(".waiting-note").AssertContainsText("等待 1 家投标人解密：测试投标人3公司");
        host.Clock.Advance(TimeSpan.FromMinutes(20));
        await page.EvaluateAsync("fetch('/api/me/session', { method: 'POST' }).then(() => null)");
        host.Clock.Advance(TimeSpan.FromMinutes(11));
        await page.Locator("[data-command=sign_window_shut] [data-error]").AssertContainsText("有 1 家投标人没有解密");
        await page.Locator("[data-fill=released]").AssertContainsText("2 / 3");
        await custodian.AssertNoOverflow("custody-stopped");
        Assert.False((await scenario.Organiser.Client.Opening(TenderApiScenario.Id, TenderApiScenario.Lot)).Locks[0].SignedWindowShut);
        await custodian.PerformRoomAction($"{_lot}/room", "sign_window_shut");
        await scenario.Custodians[1].Client.SignWindowShut(TenderApiScenario.Id, TenderApiScenario.Lot);

        await page.Locator("[data-command=release_shares] [data-error]").AssertContainsText("这把加密密钥打不开");
        await custodian.PerformRoomAction($"{_lot}/room", "release_shares", keys);
        await scenario.Custodians[2].Client.ReleaseShares(TenderApiScenario.Id, TenderApiScenario.Lot, scenario.Custodians[2].EncryptionKey);
        await Eventually.WaitFor("the prices", async () =>
            (await scenario.Organiser.Client.Opening(TenderApiScenario.Id, TenderApiScenario.Lot)).Rows.Count(row => row.State == RowState.Opened) == 2 ? "" : null);
        Assert.Empty(custodian.Errors);
    }

    [ChromiumFact]
    public async Task Proving_key_possession_on_a_phone_succeeds_even_if_it_was_just_proved_through_the_API()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        await using var browser = await ChromiumLauncher.OpenScope();
        var custodian = await UserBrowser.Open(browser, host, width: 360);
        var keys = UserBrowser.KeysOf(scenario.Custodians[1]);
        await custodian.GoTo("/?lang=en");
        await custodian.LogInAndOpen(keys, "/custody");
        await custodian.AssertNoOverflow("custody-desk-phone");
        await custodian.ChooseKeyFiles(keys);
        await custodian.Page.ClickAsync("[data-open]");
        await UserBrowser.WaitForSuccess(custodian.Page.Locator("[data-sign]"), custodian.Page.Locator("[data-held] [data-error]"));

        await scenario.Custodians[1].Client.AcceptCustody(TenderApiScenario.Id, scenario.Custodians[1].EncryptionKey);
        await custodian.DoubleClick("[data-sign]");
        await UserBrowser.WaitForSuccess(custodian.Page.Locator("[data-held] [data-proved]"), custodian.Page.Locator("[data-held] [data-error]"));
        await custodian.GoTo($"{_lot}/custody");
        await custodian.AssertNoOverflow("custody-lot-phone");
        Assert.Empty(custodian.Errors);
    }
}

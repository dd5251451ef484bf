using Trading.Grains.Parties;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Tendering.Sealing;

/// <summary>
/// Tests user mistakes and device failures on the page that encrypts and submits a bid. Each must show a helpful
/// message and keep the user's input.
/// </summary>
public sealed class BadInputTests
{
    [ChromiumFact]
    public async Task Wrong_keys_wrong_passphrases_and_a_changed_file_show_errors_and_keep_the_input()
    {
        var (scenario, bidder) = await SealingPageSteps.StartWithBidder();
        await using var host = scenario.Host;
        await using var browser = await ChromiumLauncher.OpenScope();
        var user = await SealingPageSteps.OpenSealingPage(browser, host, bidder);
        var page = user.Page;
        await SealingPageSteps.Fill(user, bidder, SealingPageSteps.Zip(1000));

        var entropy = CentreHost.Entropy;
        var encrypted = bidder.Identity.Certificate.ToPem()
            + Proofs.Certificates.KeyFile.Write((Proofs.Primitives.Sm2PrivateKey)bidder.Identity.Key, "right phrase", entropy)
            + bidder.Encryption.ToPem() + Proofs.Certificates.KeyFile.Write(bidder.EncryptionKey, "right phrase", entropy);
        await AssertRefused(user, encrypted, "#passphrase-error", "口令不对");
        await AssertRefused(user, UserBrowser.KeysOf(scenario.Supervisor), "#key-file-error", "这把密钥属于另一单位");
        await AssertRefused(user, UserBrowser.SigningKeyOf(bidder) + scenario.Supervisor.Encryption.ToPem() + Proofs.Certificates.KeyFile.Write(scenario.Supervisor.EncryptionKey),
            "#seal [data-error]", "试开没有通过");
        await AssertRefused(user, "no key at all", "#key-file-error", "文件里没有私钥");
        await AssertRefused(user, bidder.Identity.Certificate.ToPem(), "#key-file-error", "文件里没有私钥");

        // The file is written to after it was chosen.
        var folder = Directory.CreateTempSubdirectory("trading-bid-");
        var file = Path.Combine(folder.FullName, "bid.zip");
        await File.WriteAllBytesAsync(file, SealingPageSteps.Zip(3_000_000));
        await page.SetInputFilesAsync("#bid-file", file);
        await page.Locator("[data-chosen]").GetByText("2.9 MiB").WaitForAsync();
        await File.WriteAllBytesAsync(file, SealingPageSteps.Zip(3_000_100));
        await AssertRefused(user, UserBrowser.KeysOf(bidder), "#seal [data-error]", "文件变了或不见了");
        Assert.False(await page.Locator(".drop").EvaluateAsync<bool>("drop => drop.classList.contains('full')"));

        // Try a file that is not a zip, a corrupt zip and an empty one.
        foreach (var (content, message) in new (byte[], string)[]
        {
            ([1, 2, 3, 4], "这不是 zip 文件"), (SealingPageSteps.Zip(200_000)[..150_000], "zip 文件不完整"), ([], "文件是空的"),
        })
        {
            await page.SetInputFilesAsync("#bid-file", SealingPageSteps.Payload("bid.zip", content));
            await page.Locator("#bid-file-error").GetByText(message).WaitForAsync();
        }

        // The form has kept the user's input through these errors, so sealing succeeds with a valid file.
        await page.SetInputFilesAsync("#bid-file", SealingPageSteps.Payload("bid.zip", SealingPageSteps.Zip(1000, "投标函.pdf")));

        // A PDF that cannot take the company seal gets one warning, and does not stop the bid.
        await page.CheckAsync("#seal-pdfs");
        await AssertRefused(user, UserBrowser.KeysOf(bidder), "#seal [data-error]", "尚未加密");
        await page.Locator("[data-notice=unsealed]").AssertContainsText("投标函.pdf");
        await SealingPageSteps.Seal(page);
        folder.Delete(recursive: true);
    }

    [ChromiumFact]
    public async Task Revoked_and_expired_certificates_are_reported_before_sealing_and_at_login()
    {
        var (scenario, bidder) = await SealingPageSteps.StartWithBidder();
        await using var host = scenario.Host;
        var former = await CentreHost.Certify(bidder.Client, "测试旧证书", bidder.Party.Value);
        await bidder.Client.AddCertificate(former.Identity.Certificate);
        await bidder.Client.Execute(bidder.Party, new RevokeCertificate(former.Identity.Certificate.Id, "换发"));
        await using var browser = await ChromiumLauncher.OpenScope();
        var user = await SealingPageSteps.OpenSealingPage(browser, host, bidder);
        await SealingPageSteps.Fill(user, bidder, SealingPageSteps.Zip(1000));
        var encryption = bidder.Encryption.ToPem() + Proofs.Certificates.KeyFile.Write(bidder.EncryptionKey);
        await AssertRefused(user, UserBrowser.SigningKeyOf(former) + encryption, "#key-file-error", "已经注销");
        await user.SaveScreenshot("certificate-revoked");

        var login = await user.NewTab();
        await AssertRefused(login, former, "注销");
        host.Clock.MoveTo(bidder.Identity.Certificate.NotAfter.AddSeconds(1));
        await AssertRefused(login, bidder, "过期");
        await login.SaveScreenshot("certificate-expired");
    }

    [ChromiumFact]
    public async Task Two_tabs_double_clicks_and_the_back_button_submit_only_one_bid()
    {
        var (scenario, bidder) = await SealingPageSteps.StartWithBidder();
        await using var host = scenario.Host;
        await using var browser = await ChromiumLauncher.OpenScope();
        var user = await SealingPageSteps.OpenSealingPage(browser, host, bidder);
        var page = user.Page;
        var second = await page.Context.NewPageAsync();
        await second.GotoAsync(page.Url);
        await second.Locator("[data-notice=elsewhere]").GetByText("它的标题现在以 ● 开头").WaitForAsync();
        await second.Locator("#seal [data-body]").AssertHidden();
        Assert.StartsWith("●", await page.TitleAsync(), StringComparison.Ordinal);

        var (sent, sealing) = (0, 0);
        page.Request += (_, request) =>
        {
            sent += request.Url.EndsWith("/acts/submit_bid", StringComparison.Ordinal) ? 1 : 0;
            sealing += request.Url.EndsWith("/registration", StringComparison.Ordinal) ? 1 : 0;
        };
        await SealingPageSteps.Fill(user, bidder, SealingPageSteps.Zip(400_000));
        await page.DblClickAsync("[data-seal]");
        await UserBrowser.WaitForSuccess(page.Locator("[data-meter=seal].done"), page.Locator("#seal .error"));
        Assert.Equal(1, sealing);
        await SealingPageSteps.Save(page);
        await page.DblClickAsync("[data-send]");
        await SealingPageSteps.WaitForReceipt(page);
        Assert.Equal(1, sent);

        // After navigating away and back, the page shows the submitted bid and sends nothing.
        await page.ClickAsync("[data-receipt] a[href='/projects']");
        await page.WaitForURLAsync("**/projects");
        await page.GoBackAsync();
        await page.Locator("main > .notice").GetByText("您已递交第 1 版").WaitForAsync();
        await page.Locator("[data-found]").AssertHidden();
        Assert.Equal(1, sent);

        // When the first tab closes, the second takes over automatically.
        await page.CloseAsync();
        await second.Locator("#seal [data-body]:visible").WaitForAsync();
        await second.GotoAsync(new Uri(host.Url, $"/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/withdraw").ToString());
        var withdrawn = 0;
        second.Request += (_, request) => withdrawn += request.Url.EndsWith("/acts/withdraw_bid", StringComparison.Ordinal) ? 1 : 0;
        await new UserBrowser(second, host.Url).ChooseKeyFiles(UserBrowser.KeysOf(bidder));
        await second.DblClickAsync("#withdraw button[type=submit]");
        await UserBrowser.WaitForSuccess(second.Locator("#withdraw [data-done]"), second.Locator("#withdraw .error"));
        Assert.Equal(1, withdrawn);
        Assert.True((await bidder.Client.Mine(TenderApiScenario.Id)).OwnBids.Single() is { Version: 1, IsWithdrawn: true });
    }

    [ChromiumFact]
    public async Task With_a_full_disk_a_bid_is_submitted_from_memory_and_its_files_are_saved_once_space_is_freed()
    {
        var (scenario, bidder) = await SealingPageSteps.StartWithBidder();
        await using var host = scenario.Host;
        await using var browser = await ChromiumLauncher.OpenScope();
        var user = await SealingPageSteps.OpenSealingPage(browser, host, bidder);
        var page = user.Page;
        var origin = host.Url.GetLeftPart(UriPartial.Authority);
        var devtools = await page.Context.NewCDPSessionAsync(page);
        await devtools.SendAsync("Storage.overrideQuotaForOrigin", new Dictionary<string, object> { ["origin"] = origin, ["quotaSize"] = 500_000 });
        await SealingPageSteps.Fill(user, bidder, SealingPageSteps.Zip(2_000_000));
        await SealingPageSteps.Seal(page);
        await page.Locator("[data-notice=memory]").AssertVisible();

        // Downloads fail. The page gives advice and offers the same files again, even after submission.
        var disk = await BrowserDownloadControl.Of(browser, page);
        await disk.FailDownloads();
        await page.ClickAsync("[data-save]");
        await page.Locator("#seal .handed").GetByText("磁盘已满").WaitForAsync();
        await user.SaveScreenshot("seal-disk-full");
        await user.DoubleClick("[data-send]");
        await SealingPageSteps.WaitForReceipt(page);
        await page.ClickAsync("[data-receipt-save]");
        await page.Locator("[data-receipt] .handed").GetByText("磁盘已满").WaitForAsync();
        await user.SaveScreenshot("receipt-disk-full");
        var name = $"{TenderApiScenario.Id}-{TenderApiScenario.Lot}-v1";
        var record = await disk.Download(() => page.ClickAsync("[data-backup-save]"), $"{name}.backup.zip");
        Assert.Contains("seal-record/1 encrypted", record, StringComparison.Ordinal);
        var receipt = await disk.Download(() => page.ClickAsync("[data-receipt-save]"), $"{name}.receipt.txt");
        Assert.Equal(1, Proofs.Records.Receipt.Parse(receipt).Record.Version);
        Assert.Empty(user.Errors);
    }

    [ChromiumFact]
    public async Task A_browser_without_a_private_file_system_seals_in_memory_and_warns_against_leaving()
    {
        var (scenario, bidder) = await SealingPageSteps.StartWithBidder();
        await using var host = scenario.Host;
        await using var browser = await ChromiumLauncher.OpenScope();
        var user = await UserBrowser.Open(browser, host);
        await user.Page.Context.AddInitScriptAsync("delete StorageManager.prototype.getDirectory");
        await user.LogInAndOpen(UserBrowser.KeysOf(bidder), SealingPageSteps.SealingPage);
        await user.Page.Locator("#seal [data-body]:visible").WaitForAsync();
        await user.Page.FillAsync("#list-price_fen", "1000000000.01");
        await user.Page.ClickAsync("[data-seal]");
        await user.Page.Locator("#list-price_fen-error").AssertContainsText("不得超过 1,000,000,000.00 元");
        await SealingPageSteps.Fill(user, bidder, SealingPageSteps.Zip(1000));
        await SealingPageSteps.Seal(user.Page);
        await user.Page.Locator("[data-notice=memory]").AssertContainsText("不要刷新或关闭本页");
    }

    /// <summary>Asserts that the login page refuses this user with the message.</summary>
    private static async Task AssertRefused(UserBrowser user, TestUser person, string message)
    {
        await user.GoTo("/login");
        await user.ChooseKeyFiles(UserBrowser.SigningKeyOf(person));
        await user.Page.ClickAsync("#login button[type=submit]");
        await user.Page.Locator("#key-file-error").GetByText(message).WaitForAsync();
    }

    private static async Task AssertRefused(UserBrowser user, string keys, string selector, string message)
    {
        var page = user.Page;
        await user.ChooseKeyFiles(keys);
        await page.ClickAsync("[data-seal]");
        await page.Locator(selector).GetByText(message).WaitForAsync();
        Assert.Equal("9399880.00", await page.InputValueAsync("#list-price_fen"));
        Assert.Equal(SealingPageSteps.Passphrase, await page.InputValueAsync("#passphrase"));
    }
}

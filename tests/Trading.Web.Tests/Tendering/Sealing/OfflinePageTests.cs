using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Platform.Components;
using Trading.Web.Tests.CommandLine;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Tendering.Sealing;

/// <summary>The offline sealing page, opened from disk without a network, and the later submission of its files.</summary>
public sealed partial class OfflinePageTests
{
    [ChromiumFact]
    [Trait(TestTier.Gate, "true")]
    public async Task A_bid_sealed_offline_matches_the_CLI_output_and_can_be_submitted()
    {
        await using var host = await CentreHost.StartNew();
        var (_, bidder) = await SealingPageSteps.PublishTenderWithBidder(host, isBlind: true);
        using var cli = new CliTestUser(host.Url.ToString(), host.Clock);
        var terms = await Download(host, cli);
        await using var browser = await ChromiumLauncher.OpenScope();
        var (page, errors) = await Open(browser, cli);
        await page.SetInputFilesAsync("#terms", SealingPageSteps.Payload("terms.json", terms));
        await page.Locator("[data-terms]:visible").WaitForAsync();
        await page.Locator("[data-facts]").AssertContainsText("测试道路工程");
        var centre = Digest.Of(host.Keys.Centre.Signing.Der).ToString();
        await page.Locator("[data-facts]").AssertContainsText(centre);

        // All missing inputs are reported together.
        await page.ClickAsync("[data-seal]");
        await page.Locator("#offline [data-summary] li").AssertCount(6);
        var (zip, technical) = (SealingPageSteps.Zip(2_000_000), SealingPageSteps.Zip(1_000_000));
        await SealingPageSteps.FillList(page);
        await page.SetInputFilesAsync("#technical-file", SealingPageSteps.Payload("technical.zip", technical));
        await page.SetInputFilesAsync("#bid-file", SealingPageSteps.Payload("bid.zip", zip));
        await page.SetInputFilesAsync("#key-file", SealingPageSteps.Payload("keys.pem", System.Text.Encoding.UTF8.GetBytes(UserBrowser.KeysOf(bidder))));
        await page.FillAsync("#passphrase", SealingPageSteps.Passphrase);
        await page.ClickAsync("[data-seal]");
        await UserBrowser.WaitForSuccess(page.Locator("[data-result]"), page.Locator("#offline .error"));
        await SaveScreenshot(page, "offline-sealed");

        // Given the seal records (the encryption secrets that the page saved), the CLI must produce identical encrypted
        // files.
        var sealedFiles = new List<FilePayload>();
        await cli.Write("phrase.txt", SealingPageSteps.Passphrase + "\n");
        await File.WriteAllBytesAsync(cli.PathOf("bid.zip"), zip);
        await File.WriteAllBytesAsync(cli.PathOf("technical.zip"), technical);
        await SaveDownload(page, cli, "SZ2026-001-1-v1-summary.json");
        foreach (var (part, plain) in new[] { ("summary", "SZ2026-001-1-v1-summary.json"), ("technical", "technical.zip"), ("all", "bid.zip") })
        {
            var ours = await SaveDownload(page, cli, $"SZ2026-001-1-v1-{part}.bidseal");
            await SaveDownload(page, cli, $"SZ2026-001-1-v1-{part}.seal.json");
            await cli.AssertSucceeds(
                "seal", cli.PathOf(plain), "--from-record", cli.PathOf($"SZ2026-001-1-v1-{part}.seal.json"), "--passphrase-file", cli.PathOf("phrase.txt"),
                "-o", cli.PathOf($"again-{part}.bidseal"));
            var again = await File.ReadAllBytesAsync(cli.PathOf($"again-{part}.bidseal"));
            Assert.True(ours.AsSpan().SequenceEqual(again), part);
            await page.Locator("[data-files]").AssertContainsText(Digest.Of(ours).ToString());
            sealedFiles.Add(SealingPageSteps.Payload($"{part}.bidseal", ours));
        }

        Assert.Empty(errors);

        // Import the files sealed offline into the online page, which checks them against the tender's opening policy
        // and submits them.
        var user = await SealingPageSteps.OpenSealingPage(browser, host, bidder);
        await user.Page.ClickAsync("details.elsewhere > summary");
        await user.Page.SetInputFilesAsync("#sealed-files", sealedFiles);
        await user.Page.ClickAsync("[data-take-in]");
        await UserBrowser.WaitForSuccess(user.Page.Locator("[data-meter=seal].done"), user.Page.Locator("#seal .error"));
        await user.ChooseKeyFiles(UserBrowser.KeysOf(bidder));
        await user.Page.ClickAsync("[data-send]");
        await SealingPageSteps.WaitForReceipt(user.Page);
        var receipt = Receipt.Parse(await user.Download(user.Page.Locator("[data-receipt-save]")));
        Assert.Equal(
            sealedFiles.Select(file => Digest.Of(file.Buffer).ToString()).Order(StringComparer.Ordinal),
            receipt.Record.Parts.Select(part => part.FileSm3.ToString()).Order(StringComparer.Ordinal));
        Assert.Empty(user.Errors);
    }

    [ChromiumFact]
    public async Task The_offline_page_rejects_tampered_sealing_terms_and_wrong_keys_without_losing_input()
    {
        var (scenario, bidder) = await SealingPageSteps.StartWithBidder();
        await using var host = scenario.Host;
        using var cli = new CliTestUser(host.Url.ToString(), host.Clock);
        var terms = System.Text.Encoding.UTF8.GetString(await Download(host, cli));
        await using var browser = await ChromiumLauncher.OpenScope();
        var (page, errors) = await Open(browser, cli, "?lang=en");
        foreach (var (changed, sentence) in new[]
        {
            ("{}", "does not contain encryption terms"),
            (terms.Replace("threshold 2/3", "threshold 3/3", StringComparison.Ordinal), "are invalid"),
            (Edit(terms, json => json["policy"]!["signatures"]!.AsArray().RemoveAt(0)), "are invalid"),
            (Edit(terms, json => json["documents"]!["lots"]![0]!["ceiling"] = 1), "are inconsistent"),
            (Edit(terms, json => json["tender"] = "SZ2026-002"), "are inconsistent"),
            (Edit(terms, json => json.AsObject().Remove("documents")), "damaged"),
        })
        {
            await page.SetInputFilesAsync("#terms", SealingPageSteps.Payload("terms.json", System.Text.Encoding.UTF8.GetBytes(changed)));
            await page.Locator("#terms-error").GetByText(sentence).WaitForAsync();
            await page.Locator("[data-step=list]").AssertHidden();
        }

        await page.SetInputFilesAsync("#terms", SealingPageSteps.Payload("terms.json", System.Text.Encoding.UTF8.GetBytes(terms)));
        await page.Locator("[data-terms]:visible").WaitForAsync();
        await SealingPageSteps.FillList(page);
        await page.SetInputFilesAsync("#bid-file", SealingPageSteps.Payload("bid.zip", SealingPageSteps.Zip(1000)));
        await page.FillAsync("#passphrase", SealingPageSteps.Passphrase);

        // A signing key alone is refused, and so are certificates from two organisations. The bidder's encryption
        // certificate alone is accepted, as when the private key is on a USB token.
        await Choose(page, UserBrowser.SigningKeyOf(bidder));
        await page.ClickAsync("[data-seal]");
        await page.Locator("#key-file-error:visible").WaitForAsync();
        await Choose(page, bidder.Encryption.ToPem() + scenario.Supervisor.Encryption.ToPem());
        await page.ClickAsync("[data-seal]");
        await page.Locator("#key-file-error").GetByText("different organisations").WaitForAsync();
        Assert.Equal("9399880.00", await page.InputValueAsync("#list-price_fen"));
        await Choose(page, bidder.Encryption.ToPem());
        await page.ClickAsync("[data-seal]");
        await UserBrowser.WaitForSuccess(page.Locator("[data-result]"), page.Locator("#offline .error"));
        await page.Locator("[data-tried]").AssertContainsText("could not be tested");

        // When the folder is full, the page reports it and deletes the partial file.
        await page.EvaluateAsync(
            """
            () => {
              window.removed = [];
              window.showDirectoryPicker = async () => ({
                getFileHandle: async () => ({ createWritable: async () => new WritableStream({ write() { throw new DOMException('full', 'QuotaExceededError'); } }) }),
                removeEntry: async (name) => { window.removed.push(name); },
              });
              document.querySelector('[data-folder]').hidden = false;
            }
            """);
        await page.ClickAsync("[data-folder]");
        await page.Locator("#offline [data-error]").GetByText("not enough space").WaitForAsync();
        Assert.Equal(1, await page.EvaluateAsync<int>("window.removed.length"));
        await page.Locator("[data-keep]").First.AssertVisible();
        Assert.Empty(errors);
    }

    [ChromiumTheory]
    [InlineData(360)]
    [InlineData(1280)]
    public async Task The_page_fits_the_viewport_and_shows_one_language_at_a_time(int width)
    {
        await using var host = (await SealingPageSteps.StartWithBidder()).Play.Host;
        using var cli = new CliTestUser(host.Url.ToString(), host.Clock);
        var terms = await Download(host, cli);
        await using var browser = await ChromiumLauncher.OpenScope();
        foreach (var language in new[] { "zh", "en" })
        {
            var (page, _) = await Open(browser, cli, $"?lang={language}");
            await page.SetViewportSizeAsync(width, 860);
            await page.SetInputFilesAsync("#terms", SealingPageSteps.Payload("terms.json", terms));
            await page.Locator("[data-step=list]:visible").WaitForAsync();
            await SaveScreenshot(page, $"offline-{language}-{width}");
            Assert.Equal(0, await page.EvaluateAsync<int>("document.documentElement.scrollWidth - document.documentElement.clientWidth"));
            var text = await page.Locator("main").InnerTextAsync();
            Assert.Equal(language == "en", text.Contains("Encryption terms", StringComparison.Ordinal));
            Assert.Equal(language == "zh", text.Contains("加密资料文件", StringComparison.Ordinal));
        }
    }

    [Fact]
    public void The_content_security_policy_pins_script_and_style_and_allows_no_connection()
    {
        var assets = ClientAssets.Shipped;
        var html = System.Text.Encoding.UTF8.GetString(assets.Find(assets.Offline.Asset.File)!.Plain);
        var policy = Meta().Match(html).Groups[1].Value;
        Assert.Contains("default-src 'none'", policy, StringComparison.Ordinal);
        Assert.Contains("connect-src 'none'", policy, StringComparison.Ordinal);
        Assert.DoesNotContain("'unsafe-", policy, StringComparison.Ordinal);
        foreach (var (name, directive) in new[] { ("script", "script-src"), ("style", "style-src") })
        {
            var inside = Regex.Match(html, $"<{name}[^>]*>(.*?)</{name}>", RegexOptions.Singleline).Groups[1].Value;
            var digest = Convert.ToBase64String(System.Security.Cryptography.SHA256.HashData(System.Text.Encoding.UTF8.GetBytes(inside)));
            Assert.Contains($"{directive} 'sha256-{digest}'", policy, StringComparison.Ordinal);
        }

        Assert.DoesNotContain("src=\"", html, StringComparison.Ordinal);
        Assert.DoesNotContain("<link", html, StringComparison.Ordinal);
    }

    private static async Task<byte[]> Download(CentreHost host, CliTestUser cli)
    {
        using var http = new HttpClient { BaseAddress = host.Url };
        var page = await http.GetStringAsync("/offline");
        var link = Link().Match(page);
        using var answer = await http.GetAsync(link.Groups["path"].Value);
        Assert.Equal("attachment", answer.Content.Headers.ContentDisposition?.DispositionType);
        var bytes = await answer.Content.ReadAsByteArrayAsync();
        await File.WriteAllBytesAsync(cli.PathOf("offline.html"), bytes);
        Assert.Contains(Digest.Of(bytes).ToString(), await http.GetStringAsync("/check"), StringComparison.Ordinal);
        Assert.Contains(bytes.Length.ToString("N0", CultureInfo.InvariantCulture), page, StringComparison.Ordinal);
        return await http.GetByteArrayAsync($"/api/tenders/{TenderApiScenario.Id}/sealing-terms");
    }

    private static async Task<(IPage Page, List<string> Complaints)> Open(SharedBrowserScope browser, CliTestUser cli, string query = "")
    {
        var context = await browser.NewContextAsync(new BrowserNewContextOptions { Offline = true, AcceptDownloads = true });
        var page = await context.NewPageAsync();
        var errors = new List<string>();
        page.PageError += (_, error) => errors.Add(error);
        page.Console += (_, message) =>
        {
            if (message.Type == "error")
            {
                errors.Add(message.Text);
            }
        };
        await page.GotoAsync($"file://{cli.PathOf("offline.html")}{query}");
        await page.Locator("#offline:visible").WaitForAsync();
        return (page, errors);
    }

    private static async Task<byte[]> SaveDownload(IPage page, CliTestUser cli, string name)
    {
        var download = await page.RunAndWaitForDownloadAsync(() => page.ClickAsync($"[data-keep='{name}']"));
        Assert.Equal(name, download.SuggestedFilename);
        await download.SaveAsAsync(cli.PathOf(name));
        return await File.ReadAllBytesAsync(cli.PathOf(name));
    }

    private static Task Choose(IPage page, string pem) =>
        page.SetInputFilesAsync("#key-file", SealingPageSteps.Payload("keys.pem", System.Text.Encoding.UTF8.GetBytes(pem)));

    private static string Edit(string json, Action<JsonNode> change)
    {
        var node = JsonNode.Parse(json)!;
        change(node);
        return node.ToJsonString();
    }

    private static async Task SaveScreenshot(IPage page, string name)
    {
        if (ScreenshotOutput.Folder is { } folder)
        {
            await page.ScreenshotAsync(new PageScreenshotOptions { Path = Path.Combine(folder, $"{name}.png"), FullPage = true });
        }
    }

    [GeneratedRegex("href=\"(?<path>/dist/trading-seal-[^\"]+\\.html)\"")]
    private static partial Regex Link();

    [GeneratedRegex("http-equiv=\"Content-Security-Policy\" content=\"([^\"]+)\"")]
    private static partial Regex Meta();
}

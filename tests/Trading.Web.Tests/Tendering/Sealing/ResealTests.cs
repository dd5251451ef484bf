using System.Net;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Trading.Proofs.Primitives;
using Trading.Proofs.Sealing;
using Trading.Web.Tests.Platform.Components;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Tendering.Sealing;

/// <summary>
/// Tests two ways to check that the browser encrypted a bid honestly: encrypting it again from its saved secrets and
/// comparing the result, and checking the published digests of the page scripts.
/// </summary>
public sealed partial class ResealTests
{
    [ChromiumFact]
    public async Task Sealing_a_bid_again_confirms_that_it_matches_the_original_or_explains_the_mismatch()
    {
        var (scenario, bidder) = await SealingPageSteps.StartWithBidder();
        await using var host = scenario.Host;
        await using var browser = await ChromiumLauncher.OpenScope();
        var user = await SealingPageSteps.OpenSealingPage(browser, host, bidder);
        var page = user.Page;
        var zip = SealingPageSteps.Zip(300_000);
        await SealingPageSteps.Fill(user, bidder, zip);
        await SealingPageSteps.Seal(page);
        var saved = await SealingPageSteps.Save(page);
        var record = saved.Single(one => one.Name.EndsWith("-all.seal.json", StringComparison.Ordinal));
        await page.ClickAsync("[data-send]");
        await SealingPageSteps.WaitForReceipt(page);
        var receipt = SealingPageSteps.Payload("v1.receipt.txt", System.Text.Encoding.UTF8.GetBytes(await user.Download(page.Locator("[data-receipt-save]"))));

        // Re-encrypt and compare the submitted bid on the sealing page itself.
        await page.ClickAsync("[data-compare] > summary");
        await page.SetInputFilesAsync("#reseal-record", await SealingPageSteps.SaveBackup(page));
        await page.FillAsync("#reseal-passphrase", SealingPageSteps.Passphrase);
        await page.ClickAsync("[data-reseal]");
        await page.Locator("[data-verdict].good").AssertContainsText("一致：中心回执上 summary 的 SM3 正是");
        await Compare(page, record, zip, receipt, SealingPageSteps.Passphrase, "一致：中心回执上 all 的 SM3 正是", "good");

        // Re-encrypt and compare the bid on the public verification page, as an anonymous visitor.
        var stranger = await UserBrowser.Open(browser, host);
        page = stranger.Page;
        await stranger.GoTo("/check");
        await page.ClickAsync("[data-compare] > summary");
        await Compare(page, record, zip, null, SealingPageSteps.Passphrase, "一致：", "good");
        await Compare(page, record, zip, receipt, "wrong", "口令打不开应急解密文件", "bad");
        await Compare(page, record, zip, receipt, "", "应急解密文件是加密的", "bad");
        await Compare(page, receipt, zip, null, "", "不是应急解密文件", "bad");
        await Compare(page, record, SealingPageSteps.Zip(300_000), receipt, SealingPageSteps.Passphrase, "不是当初加密的那一个", "bad");
        await Compare(page, record, zip, SealingPageSteps.Payload("other.bidseal", [1, 2, 3]), SealingPageSteps.Passphrase, "不一致：other.bidseal", "bad");
        await stranger.SaveScreenshot("reseal");
        var other = SealingPageSteps.Payload("v1.receipt.txt", System.Text.Encoding.UTF8.GetBytes(
            System.Text.Encoding.UTF8.GetString(receipt.Buffer).Replace("\nversion 1\n", "\nversion 2\n", StringComparison.Ordinal)));
        await Compare(page, record, zip, other, SealingPageSteps.Passphrase, "请选对应的回执", "bad");
        await Compare(page, record, zip, SealingPageSteps.Payload("r", receipt.Buffer[..200]), SealingPageSteps.Passphrase, "回执读不了", "bad");

        // Simulates a dishonest page: resealing gives a different digest from the one in the seal record.
        var bid = await scenario.Seal(bidder, 1, 900_000_000);
        await Compare(page, ForgeDigest(bid.Records[0]), bid.Contents[0], null, "", "没有按公开的格式加密", "bad");
        Assert.Empty(stranger.Errors);
    }

    [Fact]
    public async Task The_verification_page_lists_the_correct_digest_of_each_served_script()
    {
        await using var host = await PagesHost.StartAsync();
        var html = await host.Client.GetStringAsync("/check");
        var rows = Row().Matches(html);
        Assert.True(rows.Count >= 12, $"{rows.Count} modules");
        foreach (Match row in rows)
        {
            var bytes = await host.Client.GetByteArrayAsync(row.Groups["path"].Value);
            Assert.Equal(Digest.Of(bytes).ToString(), row.Groups["sm3"].Value);
            Assert.Equal("sha384-" + Convert.ToBase64String(SHA384.HashData(bytes)), WebUtility.HtmlDecode(row.Groups["sha"].Value));
        }
    }

    /// <summary>A seal record with a false file digest.</summary>
    private static FilePayload ForgeDigest(SealRecord record)
    {
        var claimed = FileSm3().Replace(SealRecordFile.Write(record), $"\"file_sm3\": \"{Convert.ToBase64String(new byte[32])}\"");
        return SealingPageSteps.Payload("r.seal.json", System.Text.Encoding.UTF8.GetBytes(claimed));
    }

    private static async Task Compare(
        IPage page, FilePayload record, byte[] file, FilePayload? witness, string phrase, string message, string state)
    {
        await page.SetInputFilesAsync("#reseal-record", record);
        await page.SetInputFilesAsync("#reseal-file", SealingPageSteps.Payload("file", file));
        FilePayload[] witnesses = witness is null ? [] : [witness];
        await page.SetInputFilesAsync("#reseal-witness", witnesses);
        await page.FillAsync("#reseal-passphrase", phrase);
        await page.ClickAsync("[data-reseal]");
        await page.Locator($"[data-verdict].{state}").GetByText(message).WaitForAsync();
    }

    [GeneratedRegex("\"file_sm3\": \"[^\"]+\"")]
    private static partial Regex FileSm3();

    [GeneratedRegex("<th scope=\"row\" translate=\"no\"><a href=\"(?<path>/dist/[^\"]+)\".*?data-label=\"SM3\"><code class=\"whole\">(?<sm3>[0-9a-f]{64})</code>.*?<code class=\"whole\">(?<sha>sha384-[^<]+)</code>", RegexOptions.Singleline)]
    private static partial Regex Row();
}

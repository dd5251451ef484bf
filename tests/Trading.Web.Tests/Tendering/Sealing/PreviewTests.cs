using System.Collections.Concurrent;
using Trading.Demo;
using Trading.Web.Tests.Onsite.Assist;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;
using Trading.Web.Tests.Tendering.Viewer;

namespace Trading.Web.Tests.Tendering.Sealing;

public sealed class PreviewTests
{
    [ChromiumFact]
    public async Task The_page_detects_the_bidders_name_in_a_blind_bid_and_previews_files_without_uploading_them()
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new TenderApiScenario(host) { IsBlind = true };
        await scenario.Publish();
        host.Clock.Advance(TimeSpan.FromHours(2));
        await using var browser = await ChromiumLauncher.OpenScope();
        var user = await SealingPageSteps.OpenSealingPage(browser, host, await scenario.NewBidder(1));
        var (page, sent) = (user.Page, new ConcurrentQueue<int>());
        page.Request += (_, request) => sent.Enqueue(request.PostDataBuffer?.Length ?? 0);

        // The page must find the bidder's name in the first PDF, even though its font is not embedded and has no
        // ToUnicode table.
        await page.SetInputFilesAsync("#technical-file", SealingPageSteps.Payload("technical.zip", ViewerSamples.Zip(
            ("方案.pdf", ChinesePdf.Of(["工程概况", "由测试投标人1公司施工"], isGbk: true)), ("损坏.pdf", "not a document"u8.ToArray()),
            ("清单.xlsx", DemoBill.Workbook(DemoBill.Priced(80, item => item))),
            ("设备.docx", ViewerSamples.Word(new Uri(host.Url, "probe"))), ("说明.txt", "分层开挖"u8.ToArray()))));
        await page.Locator("[data-names]").AssertContainsText("方案.pdf：测试投标人1公司（第 2 页）");
        await page.Locator("[data-unchecked]").AssertContainsText("损坏.pdf");
        await page.Locator("[data-unchecked]").AssertContainsText("请先取消密码");
        await user.AssertNoOverflow("blind-check");

        await page.ClickAsync("[data-part=technical] [data-preview]");
        await page.Sandbox().Locator("[data-page='1']").AssertContainsText("工程概况");
        await page.SelectOptionAsync("dialog select", "设备.docx");
        await page.Locator("dialog .warn").AssertContainsText("建议另存为 PDF");
        await user.AssertNoOverflow("bid-preview");
        await page.SelectOptionAsync("dialog select", "清单.xlsx");
        await page.Sandbox().Locator("#sheets button:has-text('表-08')").ClickAsync();
        await page.Sandbox().Locator(".paper-table").AssertContainsText("挖一般土方");
        await page.SelectOptionAsync("dialog select", "说明.txt");
        await page.Sandbox().GetByText("分层开挖").ClickAsync();
        await page.Keyboard.DownAsync("Escape");
        await page.Locator("dialog, iframe").AssertCount(0);

        Assert.InRange(sent.Max(), 0, 100);
        Assert.Empty(user.Errors);
    }
}

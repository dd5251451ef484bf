using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using Microsoft.Playwright;
using Trading.Demo;
using Trading.Documents;
using Trading.Documents.Tests;
using Trading.Web.Tests.Onsite.Assist;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Tendering.Viewer;

public sealed class ViewerBrowserTests
{
    [ChromiumFact]
    public async Task The_in_page_viewer_displays_every_supported_file_format_and_reports_damaged_files()
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new TenderApiScenario(host) { Bill = DemoBill.Published() };
        await scenario.Publish();
        host.Clock.Advance(TimeSpan.FromHours(2));
        var bidders = new List<TestUser>();
        for (var number = 1; number <= 3; number++)
        {
            bidders.Add(await scenario.NewBidder(number));
            var package = BidPackage.Of(number);
            await (await scenario.Seal(bidders[^1], number == 2 ? package with { Papers = Files(new Uri(host.Url, "probe")) } : package)).Submit();
        }

        await scenario.Open(bidders);
        using var member = await BrowserLikeHttpClient.Of(host, (await new AwardApiScenario(scenario).RunToCommittee(bidders[0], "review_bids"))[1]);
        await host.WaitUntilIdle();
        Assert.Equal(HttpStatusCode.OK, await member.Get($"api/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/clearing"));
        await using var browser = await ChromiumLauncher.OpenScope();
        var page = await browser.NewPageAsync(new() { ExtraHTTPHeaders = [new("Cookie", member.Cookie)], ViewportSize = new() { Width = 1366, Height = 768 } });
        page.SetDefaultTimeout(90_000);
        var (responses, errors) = (new ConcurrentQueue<IResponse>(), new ConcurrentQueue<string>());
        page.Response += (_, response) => responses.Enqueue(response);
        page.PageError += (_, error) => errors.Enqueue(error);

        // This PDF does not embed its font, so the viewer can find its text only by using the bundled character maps
        // (CMaps).
        await page.GotoAsync($"{host.Url}tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/viewer?bid={bidders[1].Party}&find=质量保证");
        await page.Sandbox().Locator("[data-page='14'] mark.current").AssertContainsText("质量保证");
        await page.Locator("#places button").AssertContainsText("方案.pdf 第 14 页");
        Assert.Matches(@"^2 号评委席位 · SZ2026-001/1\n2026-03-2\d \d\d:\d\d$", await page.Locator(".watermark span").First.GetAttributeAsync("data-text"));
        await page.ReloadAsync();
        await page.Sandbox().Locator("[data-page='14'] canvas").WaitForAsync();
        var upright = (await page.Sandbox().Locator("[data-page='14']").BoundingBoxAsync())!;
        await page.ClickAsync("#smaller");
        await page.ClickAsync("#rotate");
        await page.Sandbox().Locator("[data-page='14'] [style*='rotate(90deg)']").WaitForAsync();
        Assert.Equal(upright.Height / 1.25, (await page.Sandbox().Locator("[data-page='14']").BoundingBoxAsync())!.Width, tolerance: 1);
        Assert.Equal("14", await page.InputValueAsync("#page"));

        await page.ClickAsync("#thumbnails");
        await page.Sandbox().Locator(".thumbnails [data-page='9'] canvas").WaitForAsync();
        Assert.Equal(150, (await page.Sandbox().Locator("[data-page='9']").BoundingBoxAsync())!.Width, tolerance: 1);
        await page.Sandbox().Locator("[data-page='9']").ClickAsync();
        await page.Locator("#page[value='9']").WaitForAsync();
        await page.Sandbox().Locator(".thumbnails").AssertCount(0);

        await page.Locator("#seals").AssertContainsText("文件内没有电子签章");
        foreach (var (name, status) in new[] { ("业绩.ofd", "电子签章完好，证书待核实"), ("追加.pdf", "签章后文件有追加内容") })
        {
            await Open(page, name);
            await page.Locator("#seals").AssertContainsText(status);
            await page.ClickAsync("#seals button");
            await page.Locator("#seal-details").AssertContainsText("测试市城市建设投资有限公司");
            foreach (var width in ScreenshotOutput.Folder is null ? [] : new[] { 360, 1366 })
            {
                await page.SetViewportSizeAsync(width, 768);
                await page.ScreenshotAsync(new() { Path = Path.Combine(ScreenshotOutput.Folder!, $"viewer-{name}-{width}.png") });
            }
        }

        foreach (var name in new[] { "损坏.pdf", "损坏.docx", "损坏.ofd", "损坏.png", "损坏.tif", "损坏.xlsx", "图纸.7z" })
        {
            await Open(page, name, "failed");
            await page.Locator(".failure").AssertContainsText(name == "图纸.7z" ? "这种格式不能在线查阅" : "损坏");
        }

        await Open(page, "设备.docx");
        await page.ClickAsync("#outline");
        await page.Locator("#bookmarks button").AssertContainsText("机械设备");
        await Search(page, "挖掘机pc200", "[data-page='2'] td");
        await page.Sandbox().Locator("#document a[href], #document iframe").AssertCount(0);
        await page.Locator("#note [role=alert]").AssertContainsText("流程图");
        await AssertNoInjection(page);
        await AssertNoSilentTextLoss(page);
        await Open(page, "证书.ofd");
        await Search(page, "生产许可", "[data-page='2']");
        await Open(page, "已标价工程量清单.xlsx");
        await page.Sandbox().Locator("#sheets button:has-text('表-08')").ClickAsync();
        await Search(page, "挖一般土方", ".paper-table");
        await page.Sandbox().Locator(".paper-table tr.found").First.WaitForAsync();
        await Open(page, "照片.png");
        await page.Sandbox().Locator("#document img").WaitForAsync();
        Assert.Equal(ViewerSamples.Png, await member.Http.GetByteArrayAsync(await page.GetAttributeAsync("#download", "href")));
        await Open(page, "开标一览表");
        await page.Sandbox().Locator("[data-opening-list]").AssertContainsText("工期");

        await page.Context.SetOfflineAsync(true);
        await Open(page, "扫描.pdf", "failed");
        await page.Locator(".failure").AssertContainsText("请检查网络");
        await page.Context.SetOfflineAsync(false);
        var before = responses.Count;
        await page.ClickAsync(".failure button");
        await page.Sandbox().Locator("[data-page='1'] canvas").WaitForAsync();
        Assert.InRange(
            responses.Skip(before).Where(one => one.Url.Contains("handler=Bytes", StringComparison.Ordinal))
                .Sum(one => long.Parse(one.Headers["content-length"], CultureInfo.InvariantCulture)),
            500_000, 2_500_000);

        await page.GotoAsync(
            $"{host.Url}tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/clearing?bidder={bidders[1].Party}");
        await page.Locator("a[data-cell]:has-text('表-08')").First.ClickAsync();
        await page.Sandbox().Locator("tr[aria-current] .hit").First.WaitForAsync();

        await page.GotoAsync($"{host.Url}tenders/{TenderApiScenario.Id}/viewer?file=工程量清单.xlsx&search=挖一般土方");
        await page.Sandbox().Locator(".paper-table mark.current").WaitForAsync();
        Assert.DoesNotContain(responses, one => one.Url.EndsWith("/probe", StringComparison.Ordinal));
        Assert.Empty(errors);
    }

    private static async Task AssertNoInjection(IPage page)
    {
        await Open(page, "样式.docx");
        var paragraph = page.Sandbox().Locator("article p");
        await paragraph.GetByText("Duration: 400 days").WaitForAsync();
        await paragraph.AssertContainsText("∑");
        await page.Locator("#note [role=alert]").AssertCount(0);
        Assert.Equal("none", await paragraph.EvaluateAsync<string>("p => getComputedStyle(p, '::after').content"));
        Assert.Contains("（一）", await paragraph.EvaluateAsync<string>("p => getComputedStyle(p, '::before').content"), StringComparison.Ordinal);

        Assert.Equal("null rejected rejected rejected", await paragraph.EvaluateAsync<string>("""
            async () => [origin, ...(await Promise.allSettled(
                [async () => localStorage.length, async () => parent.document.title, () => fetch('/probe', { mode: 'no-cors' })]
                    .map(attempt => attempt()))).map(result => result.status)].join(' ')
            """));
        var refused = await Assert.ThrowsAsync<PlaywrightException>(() => page.EvaluateAsync("document.createElement('p').innerHTML = '<b>'"));
        Assert.Contains("TrustedHTML", refused.Message, StringComparison.Ordinal);
    }

    private static async Task AssertNoSilentTextLoss(IPage page)
    {
        await Open(page, "域.docx");
        await page.Sandbox().Locator("article td").AssertContainsText("cell");
        Assert.Equal("1234567-89", await page.Sandbox().Locator("article > p").Last.TextContentAsync());
        await page.Locator("#note [role=alert]").AssertCount(0);

        await Open(page, "未知.docx");
        await page.Locator("#note [role=alert]").AssertContainsText("有文字在这里显示不出来");
    }

    private static async Task Open(IPage page, string name, string state = "ready")
    {
        await page.SelectOptionAsync("#file", new SelectOptionValue { Label = name });
        await page.Locator($"[data-state={state}]").WaitForAsync();
    }

    private static async Task Search(IPage page, string words, string selector)
    {
        await page.FillAsync("#search", words);
        await page.PressAsync("#search", "Enter");
        await page.Sandbox().Locator($"{selector} mark.current").First.WaitForAsync();
        if (ScreenshotOutput.Folder is { } folder)
        {
            await page.ScreenshotAsync(new() { Path = Path.Combine(folder, $"viewer-{words}.png") });
        }
    }

    private static byte[] Files(Uri probe)
    {
        using var scan = new MemoryStream();
        ScannedPdf.Write(scan, pages: 12);
        string[] damaged = ["pdf", "docx", "ofd", "png", "tif", "xlsx"];
        return ViewerSamples.Zip(
        [
            ("方案.pdf", ChinesePdf.Of([.. Enumerable.Repeat("工程概况从略。", 13), "质量保证\n分层压实。", "附录"], ("质量保证", 14))),
            ("已标价工程量清单.xlsx", DemoBill.Workbook(DemoBill.Priced(80, item => DemoBillErrors.Of(1, item)))),
            ("扫描.pdf", scan.ToArray()), ("设备.docx", ViewerSamples.Word(probe)), ("证书.ofd", ViewerSamples.Ofd()),
            ("照片.png", ViewerSamples.Png), ("图纸.7z", new byte[9]), .. damaged.Select(kind => ($"损坏.{kind}", "not a document"u8.ToArray())),
            ("样式.docx", ViewerSamples.WordWithCss()),
            ("域.docx", ViewerSamples.WordWithWrappers()),
            ("未知.docx", ViewerSamples.WordWithWrappers("unknown")),
            ("业绩.ofd", SampleDocuments.Sealed(SampleDocuments.Letter(), DocumentFileFormat.Ofd)),
            ("追加.pdf", SampleDocuments.Sealed(SampleDocuments.Letter(), DocumentFileFormat.Pdf).Append((byte)'\n').ToArray()),
        ]);
    }
}

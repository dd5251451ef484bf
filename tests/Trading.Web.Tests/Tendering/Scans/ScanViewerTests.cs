using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Evaluations;
using Trading.Parsing.Tests;
using Trading.Web.Tendering.Scans;
using Trading.Web.Tendering.Viewer;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;
using Trading.Web.Tests.Tendering.Viewer;

namespace Trading.Web.Tests.Tendering.Scans;

[Trait(TestTier.Name, TestTier.Extended)]
public sealed class ScanViewerTests
{
    private static readonly string Lot = $"tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}";

    [LibreOfficeFact]
    public async Task Only_the_committee_finds_words_on_a_blind_bids_scans_and_not_on_a_covered_page()
    {
        var (workers, bids) = (new HeldWorkers(), 0);
        await using var host = await CentreHost.StartNew(
            builder => builder.Services.AddSingleton<IScanWorkers>(workers.In),
            "--Parsers:OcrWorkers=1", "--Parsers:LibreOffice=soffice");
        var scenario = new TenderApiScenario(host)
        {
            IsBlind = true,
            Technical = _ => bids++ > 0 ? ViewerSamples.Zip(("a.txt", [65])) : ViewerSamples.Zip(
                ("a.pdf", ScanSamples.Pdf()), ("b.docx", ScanDocuments.Word()), ("c.jpg", [1])),
        };
        var bidders = await ActionFormBrowserTests.RunToPrices(scenario);
        var expert = (await new AwardApiScenario(scenario).RunToCommittee(bidders[0]))[1];
        using var member = await BrowserLikeHttpClient.Of(host, expert);
        var bid = await FindBidWithPdf(expert, member);
        var viewer = $"{Lot}/viewer?file={bid.Parts[0].Content}-0";
        await using var browser = await ChromiumLauncher.OpenScope();
        var page = await browser.NewPageAsync(new() { ExtraHTTPHeaders = [new("Cookie", member.Cookie)] });

        // A search says that pages are unread, and completes itself when they have been read.
        await page.GotoAsync($"{host.Url}{viewer}");
        await page.Locator("#scans").AssertContainsText("0 / 3 页");
        await page.FillAsync("#search", "许可证");
        await page.PressAsync("#search", "Enter");
        await page.Locator("#matches").AssertContainsText("找到 0 处");
        await page.Locator("#unsearched").AssertContainsText("尚未识别的页面查找不到");
        workers.Release.SetResult();
        await host.App.Services.GetRequiredService<ScanQueue>().WaitUntilIdle();
        await page.Locator("#matches").AssertContainsText("找到 1 处");
        await page.Locator("#unsearched").AssertContainsText("3 页扫描件中有 1 页未能识别");
        var sheet = page.Sandbox().Locator("[data-page='2']");
        var mark = (await sheet.Locator("mark.current").First.BoundingBoxAsync())!;
        var box = (await sheet.BoundingBoxAsync())!;
        Assert.Equal(460, (mark.X + (mark.Width / 2) - box.X) / box.Width * ScanSamples.Side, tolerance: 20f);
        Assert.Equal(178, (mark.Y + (mark.Height / 2) - box.Y) / box.Height * ScanSamples.Side, tolerance: 20f);

        await page.GotoAsync($"{host.Url}{viewer}&find={ScanSamples.Title}");
        await page.Locator("#places").AssertContainsText("1.pdf 第 2 页");
        await page.ClickAsync("#places button:has-text('2.docx 第 2 页')");
        await page.Locator("#note").AssertContainsText("已转换为 PDF");
        await sheet.Locator("mark").AssertCount(ScanSamples.Title.Length);
        await page.CloseAsync();
        var reading = await member.Read($"{Lot}/reading?q={ScanSamples.Number}");
        Assert.Equal(2, reading.QuerySelectorAll("[data-found] li").Length);
        Assert.Contains("1 页未能识别", reading.QuerySelector("[data-scans]")!.TextContent, StringComparison.Ordinal);

        string[] addresses = [$"{viewer}&handler=ScanTexts", $"{viewer}&handler=ScanLines&index=2"];
        using var supervisor = await BrowserLikeHttpClient.Of(host, scenario.Supervisor);
        Assert.Equal(HttpStatusCode.NotFound, await member.Get(addresses[0]));
        member.Http.DefaultRequestHeaders.Add(ViewerPage.Header, "1");
        supervisor.Http.DefaultRequestHeaders.Add(ViewerPage.Header, "1");
        foreach (var address in addresses)
        {
            Assert.Contains(ScanSamples.Number, await member.Http.GetStringAsync(address), StringComparison.Ordinal);
            Assert.Equal(HttpStatusCode.NotFound, await supervisor.Get(address));
        }

        var picture = $"{viewer}&handler=Picture&index=2";
        var certificate = await member.Http.GetByteArrayAsync(picture);
        Assert.Equal(HttpStatusCode.NotFound, await supervisor.Get(picture));
        await expert.Client.Execute(
            TenderApiScenario.Id, new CoverPage(TenderApiScenario.Lot, new(bid.Parts[0].Content, 0, 2), "证书上有单位名称"));
        page = await browser.NewPageAsync(new() { ExtraHTTPHeaders = [new("Cookie", member.Cookie)] });
        await page.GotoAsync($"{host.Url}{viewer}");
        await page.Locator("#scans").AssertContainsText("2 页扫描件中有 1 页未能识别");
        await page.Locator("#note").AssertContainsText("第 2 页可能暴露投标人身份，已被遮盖");
        await Assert.AllAsync(addresses, async address =>
            Assert.Equal("[]", await member.Http.GetStringAsync(address)));
        Assert.True(HasInkInside(certificate));
        Assert.False(HasInkInside(await member.Http.GetByteArrayAsync(picture)));
    }

    /// <summary>A covered page is an empty frame.</summary>
    private static bool HasInkInside(byte[] jpeg)
    {
        using var picture = SkiaSharp.SKBitmap.Decode(jpeg);
        return Middle(picture.Height).Any(y => Middle(picture.Width).Any(x => picture.GetPixel(x, y).Green < 100));

        static IEnumerable<int> Middle(int side) => Enumerable.Range(side / 10, side * 8 / 10);
    }

    private static async Task<MarkedBid> FindBidWithPdf(TestUser expert, BrowserLikeHttpClient member)
    {
        var bids = (await expert.Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot)).Bids;
        var pages = await Task.WhenAll(bids.Select(bid =>
            member.Http.GetStringAsync($"{Lot}/viewer?bid={bid.Bidder}")));
        return bids[Array.FindIndex(pages, page => page.Contains("1.pdf", StringComparison.Ordinal))];
    }

    /// <summary>The real workers, which start when the test releases them.</summary>
    private sealed class HeldWorkers : IScanWorkers
    {
        private ScanWorkers _real = null!;

        public int Nodes => _real.Nodes;

        public TaskCompletionSource Release { get; } = new();

        public HeldWorkers In(IServiceProvider centre)
        {
            _real = ActivatorUtilities.CreateInstance<ScanWorkers>(centre);
            return this;
        }

        public async Task SelfTest(CancellationToken cancellation) =>
            await Task.WhenAll(_real.SelfTest(cancellation), Release.Task.WaitAsync(cancellation));

        public Task<ScanOutcome> Run(ScanStep step, CancellationToken cancellation) => _real.Run(step, cancellation);
    }
}

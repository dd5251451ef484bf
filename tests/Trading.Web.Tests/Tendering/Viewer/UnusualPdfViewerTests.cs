using Microsoft.Playwright;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Tendering.Viewer;

public sealed class UnusualPdfViewerTests
{
    [ChromiumFact]
    public async Task A_PDF_printed_by_a_browser_is_searchable_and_one_with_a_password_goes_to_the_committee()
    {
        await using var browser = await ChromiumLauncher.OpenScope();
        var printer = await browser.NewPageAsync(new());
        await printer.SetContentAsync("<p style='font-family: Noto Sans CJK SC'>长青路改造工程采用沥青路面。</p>");
        var printed = await printer.PdfAsync();
        using (var pdf = UglyToad.PdfPig.PdfDocument.Open(printed))
        {
            Assert.Contains("沥\u2ED8", pdf.GetPage(1).Text, StringComparison.Ordinal);
        }

        await using var host = await CentreHost.StartNew("--Parsers:OcrWorkers=0");
        var scenario = new TenderApiScenario(host);
        await scenario.Publish();
        host.Clock.Advance(TimeSpan.FromHours(2));
        var (bidders, files) = (new List<TestUser>(), ViewerSamples.Zip(("方案.pdf", printed), ("证书.pdf", ViewerSamples.PdfWithPassword())));
        for (var number = 1; number <= 3; number++)
        {
            bidders.Add(await scenario.NewBidder(number));
            var package = BidPackage.Of(number);
            await (await scenario.Seal(bidders[^1], number == 1 ? package with { Papers = files } : package)).Submit();
        }

        await scenario.Open(bidders);
        var committee = await new AwardApiScenario(scenario).RunToCommittee(bidders[0], "review_bids");
        using var member = await BrowserLikeHttpClient.Of(host, committee[1]);
        var page = await browser.NewPageAsync(new() { ExtraHTTPHeaders = [new("Cookie", member.Cookie)] });
        var viewer = $"{host.Url}tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/viewer";

        await page.GotoAsync($"{viewer}?bid={bidders[0].Party}&file=方案.pdf&search=沥青");
        await page.Sandbox().Locator("mark.current").First.WaitForAsync();
        Assert.Equal("沥\u2ED8", string.Concat(await page.Sandbox().Locator("mark.current").AllTextContentsAsync()));

        await page.SelectOptionAsync("#file", new SelectOptionValue { Label = "证书.pdf" });
        await page.Locator(".failure").AssertContainsText("原件同样需要密码，请由评标委员会决定");
        await page.Locator(".failure button").AssertCount(0);
    }
}

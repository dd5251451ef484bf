using System.Net;
using Trading.Evaluation.Papers;
using Trading.Parsing.Tests;
using Trading.Web.Tendering.Viewer;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Tendering.Viewer;

[Trait(TestTier.Name, TestTier.Extended)]
public sealed class WordConversionTests
{
    [LibreOfficeFact]
    public async Task A_Word_file_is_converted_to_PDF_for_the_committee_with_its_text_unchanged()
    {
        await using var host = await CentreHost.StartNew("--Parsers:LibreOffice=soffice");
        var scenario = new TenderApiScenario(host)
        {
            IsBlind = true,
            Technical = _ => PathologicalFileBuilder.Zip(
                ("a.docx", PathologicalFileBuilder.All["style.docx"]()), ("b.docx", [1]), ("c.txt", [65]),
                ("d.docx", PathologicalFileBuilder.Docx(PathologicalFileBuilder.Paragraph("Total: 200000")))),
        };
        var bidders = await ActionFormBrowserTests.RunToPrices(scenario);
        var expert = (await new AwardApiScenario(scenario).RunToCommittee(bidders[0]))[1];
        var part = (await expert.Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot)).Bids[0].Parts[0];
        var viewer = $"tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/viewer";
        var converted = $"{viewer}?handler=Pdf&ranges=0-&file={part.Content}";
        using var member = await BrowserLikeHttpClient.Of(host, expert);
        using var outsider = await BrowserLikeHttpClient.Of(host, scenario.Tenderee);
        Assert.Contains("\"converted\":true", (await member.Read(viewer)).QuerySelector("main")!.GetAttribute("data-files"), StringComparison.Ordinal);
        member.Http.DefaultRequestHeaders.Add(ViewerPage.Header, "1");
        outsider.Http.DefaultRequestHeaders.Add(ViewerPage.Header, "1");

        var pdf = await member.Http.GetByteArrayAsync($"{converted}-0");

        Assert.Equal("Duration: 400 days", PaperReader.Read(new MemoryStream(pdf), "a.pdf")!.Text.Trim());
        Assert.Equal(HttpStatusCode.UnprocessableEntity, await member.Get($"{converted}-1"));
        Assert.Equal(HttpStatusCode.NotFound, await member.Get($"{converted}-2"));
        Assert.Equal(HttpStatusCode.NotFound, await outsider.Get($"{converted}-0"));
        Assert.Equal(HttpStatusCode.NotFound, await outsider.Get($"{viewer}?handler=Figures&file={part.Content}-0"));

        await using var browser = await ChromiumLauncher.OpenScope();
        var page = await browser.NewPageAsync(new() { ExtraHTTPHeaders = [new("Cookie", member.Cookie)] });
        await page.GotoAsync($"{host.Url}{viewer}");
        await page.Locator("#note").AssertContainsText("已转换为 PDF");
        await page.Sandbox().Locator(".sheet:has(canvas)").AssertContainsText("400");

        // The first file declares a wrong content type, so its fields cannot be frozen.
        await page.Locator("#note [role=alert]").AssertContainsText("未能与原件核对数字");
        await page.GotoAsync($"{host.Url}{viewer}?file={part.Content}-3");
        await page.Locator("#note").AssertContainsText("已转换为 PDF");
        Assert.Equal(0, await page.Locator("#note [role=alert]").CountAsync());

        await page.RouteAsync(
            url => url.Contains("handler=Figures", StringComparison.Ordinal),
            route => route.FulfillAsync(new() { Body = """{"isCompared":true,"missingCount":1,"examples":["200000"]}""" }));
        await page.GotoAsync($"{host.Url}{viewer}?file={part.Content}-0");
        await page.Locator("#note [role=alert]").AssertContainsText("缺失或不同（如 200000）");

        await page.RouteAsync(url => url.Contains("handler=Pdf", StringComparison.Ordinal), route => route.FulfillAsync(new() { Status = 503 }));
        await page.ReloadAsync();
        await page.Locator("#note").AssertContainsText("未能转换");
        await page.Sandbox().Locator("article").AssertContainsText("Duration: 400 days");
    }
}

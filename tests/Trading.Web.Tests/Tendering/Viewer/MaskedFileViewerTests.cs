using Trading.Grains.Evaluations;
using Trading.Web.Tests.Onsite.Assist;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Tendering.Viewer;

public sealed class MaskedFileViewerTests
{
    private const string AskSupervisor = "请向监督人员提出";

    [ChromiumFact]
    public async Task The_viewer_names_masks_and_suggests_no_download_of_a_blind_file_that_it_cannot_show()
    {
        await using var host = await CentreHost.StartNew("--Parsers:OcrWorkers=0");
        var scenario = new TenderApiScenario(host)
        {
            IsBlind = true,
            Technical = _ => ViewerSamples.Zip(
                ("a.pdf", ChinesePdf.Of(["概况", "人员", "业绩"])), ("b.pdf", ChinesePdf.Of(["方案"])), ("c.pdf", [1])),
        };
        var bidders = await ActionFormBrowserTests.RunToPrices(scenario);
        var committee = await new AwardApiScenario(scenario).RunToCommittee(bidders[0]);
        var room = await committee[1].Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot);
        var handle = room.Bids[0].Parts[0].Content;
        await Mask(committee[1], file: 0, number: 3);
        await Mask(committee[1], file: 0, number: 2);
        foreach (var voter in committee.Take(3))
        {
            await Mask(voter, file: 1, number: null);
        }

        using var member = await BrowserLikeHttpClient.Of(host, committee[1]);
        await using var browser = await ChromiumLauncher.OpenScope();
        var page = await browser.NewPageAsync(new() { ExtraHTTPHeaders = [new("Cookie", member.Cookie)] });
        var viewer = $"{host.Url}tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/viewer";

        await page.GotoAsync($"{viewer}?file={handle}-0");
        await page.Locator("#note").AssertContainsText("第 2、3 页可能暴露投标人身份，已被遮盖");
        await page.Locator("#download").AssertCount(1);
        if (ScreenshotOutput.Folder is { } folder)
        {
            await page.SetViewportSizeAsync(360, 768);
            await page.Sandbox().Locator("[data-page='2'] canvas").WaitForAsync();
            await page.ScreenshotAsync(new() { Path = Path.Combine(folder, "viewer-masked-360.png") });
        }

        await page.SelectOptionAsync("#file", $"{handle}-1");
        await page.Locator("#note").AssertContainsText("这份文件可能暴露投标人身份，已被遮盖");
        await page.Locator(".failure").AssertContainsText(AskSupervisor);
        await page.Locator("#download").AssertCount(0);

        // A damaged file cannot be anonymized, so its download would fail too.
        await page.GotoAsync($"{viewer}?file={handle}-2");
        await page.Locator(".failure").AssertContainsText(AskSupervisor);
        await page.Locator(".failure").AssertContainsText("“全部下载”也不含这份文件");
        await page.Locator("#download").AssertCount(0);
        Assert.Equal("", await page.Locator("#note").TextContentAsync());

        Task Mask(TestUser voter, int file, int? number) => voter.Client.Execute(
            TenderApiScenario.Id, new CoverPage(TenderApiScenario.Lot, new(handle, file, number), "页眉有单位名称"));
    }
}

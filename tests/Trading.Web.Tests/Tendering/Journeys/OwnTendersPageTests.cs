using System.Net;
using AngleSharp.Html.Parser;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering.Journeys;

public sealed class OwnTendersPageTests
{
    [Fact]
    public async Task The_tender_page_shows_each_role_the_next_step_and_only_that_roles_section()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        TestUser[] bidders = [await scenario.NewBidder(1), await scenario.NewBidder(2), await scenario.NewBidder(3)];
        foreach (var bidder in bidders)
        {
            await (await scenario.Seal(bidder, 1, 900_000_000)).Submit();
        }

        var (own, room) = ($"href=\"/tenders/{TenderApiScenario.Id}\"", $"href=\"/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/room\"");
        using (var tenderee = await BrowserLikeHttpClient.Of(host, scenario.Tenderee))
        {
            Assert.Contains(own, await tenderee.Http.GetStringAsync("projects"), StringComparison.Ordinal);
            var before = await tenderee.Http.GetStringAsync($"tenders/{TenderApiScenario.Id}");
            Assert.DoesNotContain("data-opening", before, StringComparison.Ordinal);
            Assert.Contains(room, before, StringComparison.Ordinal);
        }

        await AssertTenderPage(host, scenario.Tenderee, "#tender", "投标人 · 递交投标文件");
        await AssertTenderPage(host, scenario.Reception, "[data-staff]", "投标人 · 递交投标文件");
        await AssertTenderPage(host, scenario.Supervisor, null, "投标人 · 递交投标文件");
        await AssertTenderPage(host, await scenario.NewBidder(4), null, "投标人 · 递交投标文件");
        await AssertOldRoutesRedirect(host);
        await scenario.Close();
        await scenario.Organiser.Client.BeginOpening(TenderApiScenario.Id, TenderApiScenario.Lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);
        await AssertTenderPage(host, bidders[0], "[data-bid-receipt]", "投标人 · 解密投标文件", task: "/release");
        await AssertTenderPage(host, scenario.Organiser, "[data-staff]", "截止投标人解密");
        await AssertTenderPage(host, scenario.Custodians[1], null, "截止投标人解密");
        using var later = await BrowserLikeHttpClient.Of(host, scenario.Tenderee);
        var tile = (await later.Http.GetStringAsync($"tenders/{TenderApiScenario.Id}")).Split("data-opening")[1].Split("</article>")[0];
        Assert.Contains("aria-current=\"step\">投标人解密", tile, StringComparison.Ordinal);
        Assert.Contains("data-deadline=\"2026-03-23T02:30:00", tile, StringComparison.Ordinal);
        Assert.Contains(room, tile, StringComparison.Ordinal);

        // The tender does not appear in another tenderee's project list.
        using var other = await BrowserLikeHttpClient.Of(host, await host.NewParty("测试招标人二", CentreHost.Code(2), Proofs.Records.PartyKind.Tenderee, Grains.Shell.Role.Tenderee));
        Assert.DoesNotContain(own, await other.Http.GetStringAsync("projects"), StringComparison.Ordinal);
        Assert.DoesNotContain("id=\"tender\"", await other.Http.GetStringAsync($"tenders/{TenderApiScenario.Id}"), StringComparison.Ordinal);
        using var custodian = await BrowserLikeHttpClient.Of(host, scenario.Custodians[1]);
        using var refused = await custodian.Http.GetAsync("projects?handler=All");
        Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);
    }

    private static async Task AssertTenderPage(CentreHost host, TestUser person, string? section, string next, string? task = null)
    {
        using var client = await BrowserLikeHttpClient.Of(host, person);
        await host.WaitUntilIdle();
        var page = new HtmlParser().ParseDocument(await client.Http.GetStringAsync($"tenders/{TenderApiScenario.Id}"));
        Assert.Contains(next, page.QuerySelector("[data-next-steps]")?.TextContent, StringComparison.Ordinal);
        string[] sections = ["#tender", "[data-staff]", "[data-bid-receipt]"];
        Assert.Equal(section, sections.SingleOrDefault(one => page.QuerySelector(one) is not null));
        Assert.True(task is null || page.QuerySelector($"[data-own-tasks] a[href$='{task}']") is not null, task);
        Assert.Contains($"href=\"/tenders/{TenderApiScenario.Id}\"", await client.Http.GetStringAsync("projects"), StringComparison.Ordinal);
    }

    private static async Task AssertOldRoutesRedirect(CentreHost host)
    {
        using var http = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false }) { BaseAddress = host.Url };
        (string, string)[] moves =
        [
            ("/departments?due=soon", "/projects?due=soon"), ("/openings", "/projects"), ("/Bids/?number=2", "/projects?number=2"),
            ("/my-record?before=7", "/projects?before=7"), ("/receipts?before=7", "/projects?offers=7"), ("/receipts?handler=All", "/projects?handler=All"),
            ("/staff/tenders/X1?lang=en", "/tenders/X1?lang=en"), ("/tenderee/tenders/X1", "/tenders/X1"),
        ];
        foreach (var (from, to) in moves)
        {
            using var response = await http.GetAsync(from);
            Assert.Equal((HttpStatusCode.PermanentRedirect, to), (response.StatusCode, response.Headers.Location?.ToString()));
        }
    }
}

using System.Net;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Web.Tendering.Viewer;
using Trading.Web.Tests.Onsite.Assist;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Tendering.Viewer;

[Trait(TestTier.Name, TestTier.Extended)]
public sealed class ViewerAccessTests
{
    private const string Lot = "tenders/SZ2026-001/lots/1";

    [Fact]
    public async Task Only_the_committee_can_view_a_blind_bid_and_it_gets_no_bidder_names_or_downloads()
    {
        await using var host = await CentreHost.StartNew("--Centre:BidDownloads=false");
        var scenario = new TenderApiScenario(host)
        {
            IsBlind = true,
            Technical = bidder => ViewerSamples.Zip(
                ($"{bidder.Party}/a.pdf", ChinesePdf.Of(["概况", "施工方案"], ("书签", 2))), ($"{bidder.Party}/b.ofd", ViewerSamples.Ofd())),
        };
        var bidders = await ActionFormBrowserTests.RunToPrices(scenario);
        var committee = await new AwardApiScenario(scenario).RunToCommittee(bidders[0]);
        var expert = committee[1];
        var bid = (await expert.Client.Evaluation(TenderApiScenario.Id, TenderApiScenario.Lot)).Bids[1];
        var (viewer, handle) = ($"{Lot}/viewer?bid={bid.Bidder}", bid.Parts[0].Content);
        var bytes = $"{viewer}&file={handle}-0&handler=Bytes&ranges=";
        using var member = await BrowserLikeHttpClient.Of(host, expert);

        var page = await member.Read(viewer);
        Assert.Equal("暗标 2", page.QuerySelector("h1")!.TextContent);
        Assert.DoesNotMatch($"测试投标人|length|/api/|ofd|{string.Join('|', bidders.Select(one => one.Party))}", page.QuerySelector("main")!.GetAttribute("data-files"));
        Assert.Equal(HttpStatusCode.NotFound, await member.Get($"{Lot}/viewer?bid={bidders[0].Party}"));
        Assert.Equal(HttpStatusCode.NotFound, await member.Get($"{bytes}0-"));
        foreach (var download in new[] { "", "/papers/0" })
        {
            using var refused = await member.Http.GetAsync($"api/{Lot}/contents/{handle}{download}");
            Assert.Equal("BidDownloadsDisabled", await BrowserLikeHttpClient.CodeOf(refused));
        }

        member.Http.DefaultRequestHeaders.Add(ViewerPage.Header, "1");
        Assert.Equal(HttpStatusCode.NoContent, await member.Get($"{viewer}&handler=Prepare"));
        var whole = await member.Http.GetByteArrayAsync($"{bytes}0-");
        Assert.DoesNotContain("/Outlines", Encoding.Latin1.GetString(whole), StringComparison.Ordinal);
        Assert.Equal(whole[..4].Concat(whole[100..]), await member.Http.GetByteArrayAsync($"{bytes}0-3,100-999999"));
        Assert.Single(await host.App.Services.GetRequiredService<IAccessHistory>().ReadersOf(TenderApiScenario.Id.Value, TenderApiScenario.Lot.Value));
        var tooMany = string.Join(',', Enumerable.Range(0, ByteRanges.MaximumCount + 1).Select(i => $"{i}-{i}"));
        foreach (var ranges in new[] { "", "x", "-5", "9-1", "0-9,5-20", "999999-", tooMany })
        {
            Assert.Equal(HttpStatusCode.BadRequest, await member.Get(bytes + ranges));
        }

        Assert.Equal(HttpStatusCode.NotFound, await member.Get($"{viewer}&file={handle}-1&handler=Outline"));
        Assert.Equal(HttpStatusCode.NotFound, await member.Get($"{viewer}&file={handle}-0&handler=Fields"));
        Assert.Equal("null", await member.Http.GetStringAsync($"{viewer}&file={handle}-0&handler=Seals"));

        using var supervisor = await BrowserLikeHttpClient.Of(host, scenario.Supervisor);
        using var tenderee = await BrowserLikeHttpClient.Of(host, scenario.Tenderee);
        using var rival = await BrowserLikeHttpClient.Of(host, bidders[0]);
        foreach (var outsider in new[] { supervisor, tenderee, rival })
        {
            outsider.Http.DefaultRequestHeaders.Add(ViewerPage.Header, "1");
            Assert.Equal(outsider == rival ? HttpStatusCode.Forbidden : HttpStatusCode.NotFound, await outsider.Get($"{bytes}0-"));
            Assert.Equal(await outsider.Get($"{bytes}0-"), await outsider.Get($"{viewer}&file={handle}-0&handler=Seals"));
        }

        Assert.DoesNotContain("/a.pdf", await supervisor.Http.GetStringAsync($"{Lot}/viewer?bid={bidders[0].Party}"), StringComparison.Ordinal);
        var original = (await supervisor.Read($"{Lot}/viewer")).QuerySelector("main")!.GetAttribute("data-files")!;
        Assert.Equal(HttpStatusCode.OK, await supervisor.Get(original.Split('"').Last(text => text.StartsWith("/api/", StringComparison.Ordinal))));

        // Once a page or file is hidden for identifying its bidder, no cached copy of it may be served.
        await expert.Client.Execute(TenderApiScenario.Id, new CoverPage(TenderApiScenario.Lot, new CoveredPage(handle, 0, 2), "页眉有单位名称"));
        Assert.NotEqual(whole.Length, (await member.Http.GetByteArrayAsync($"{bytes}0-")).Length);
        foreach (var voter in committee.Take(3))
        {
            await voter.Client.Execute(TenderApiScenario.Id, new CoverPage(TenderApiScenario.Lot, new CoveredPage(handle, 0, null), "页眉有单位名称"));
        }

        Assert.Equal(HttpStatusCode.UnprocessableEntity, await member.Get($"{bytes}0-"));
    }
}

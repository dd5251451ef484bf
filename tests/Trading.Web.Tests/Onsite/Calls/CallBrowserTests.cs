using Microsoft.Playwright;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Web.Tests.Onsite.Assist;
using Trading.Web.Tests.Onsite.Recordings;
using Trading.Web.Tests.Onsite.Seats;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering;
using Trading.Web.Tests.Tendering.Journeys;
using Trading.Web.Tests.Tendering.Viewer;

namespace Trading.Web.Tests.Onsite.Calls;

public sealed class CallBrowserTests
{
    [ChromiumFact]
    public async Task Members_talk_through_a_relay_while_the_supervisor_listens()
    {
        using var relay = new TurnServer();
        await using var host = await CentreHost.StartNew(relay.Settings);
        var sealedBids = 0;
        var scenario = new TenderApiScenario(host)
        {
            IsBlind = true,
            IsBlindByItem = true,
            Method = new BenchmarkComposite
            {
                Transaction = TransactionKind.Works,
                Price = new BenchmarkMethod { Coefficients = [new(1, 100)] },
                Marks = new MarkMethod { Items = BlindItemScoringFixture.Items },
            },
            Technical = _ => ViewerSamples.Zip(("方案.pdf", ChinesePdf.Of(["工程概况", $"分 {++sealedBids} 层开挖"]))),
        };
        var bidders = await ActionFormBrowserTests.RunToPrices(scenario);
        var committee = await new AwardApiScenario(scenario).RunToCommittee(bidders[0]);
        await scenario.AppointShareHolders();
        using var playwright = await Playwright.CreateAsync();
        await using var chromium = await playwright.LaunchWithDevices();
        await using var browser = new SharedBrowserScope(chromium);

        var local = await browser.JoinCall(host, committee[0]);
        var remote = await browser.JoinCall(host, committee[1], isRelayed: true);
        var supervisor = await browser.JoinCall(host, scenario.Supervisor);
        await Task.WhenAll(local.Hears(1), supervisor.Hears(2));
        Assert.Equal(["relay"], await remote.Hears(1));
        await remote.Page.Locator("[data-listeners]").AssertContainsText("1 名监督人员正在旁听");
        await supervisor.Page.Locator("[data-call-status]").AssertContainsText("录音录像中");

        await remote.Page.EvaluateAsync("void (window.first = links.filter((one) => one.connectionState === 'connected'))");
        await ShowBlindPage(local, remote);
        await remote.AssertNoOverflow("call-member");
        await AwardApiScenario.SimulateCommittee(committee).RunUntil("review_bids");
        await remote.Page.WaitForSelectorAsync("[data-tab=review]");
        Assert.Equal(2, await remote.Page.EvaluateAsync<int>("first.filter((one) => one.connectionState !== 'closed').length"));

        await remote.Page.ReloadAsync();
        await remote.Hears(1);
        Assert.Empty(local.Errors.Concat(remote.Errors).Concat(supervisor.Errors));
        await host.Restart();
        await remote.Page.WaitForFunctionAsync(
            "() => links.slice(0, 2).every((one) => one.connectionState === 'closed')");
        await remote.Hears(1);

        await remote.Page.Fail("law.response", bidders[0].Party, "工期过长");
        await EvaluationSeatScenario.BookAndCheckIn(scenario, committee[0]);
        await remote.Page.Locator("#excuse_presence").AssertContainsText("签到之后才能查阅和签署");
        await local.Hears(0);
        await remote.AssertNoOverflow("call-barred");
        await supervisor.Page.FillAsync("#excuse_presence-2 input", "副场网络中断");
        await supervisor.AssertNoOverflow("call-supervisor");
        await supervisor.DoubleClick("#excuse_presence-2 [data-do]");
        await remote.Page.WaitForSelectorAsync("[data-tab=review][aria-current=true]");
        Assert.Equal("工期过长", await remote.Page.InputValueAsync("[data-entry][aria-current=true] textarea"));
        await local.Hears(1);
        await AssertRecordingIsAudible(scenario, supervisor);
        await AssertDeadLinkIsReplaced(local, remote);
    }

    private static async Task AssertDeadLinkIsReplaced(params UserBrowser[] members)
    {
        await Task.WhenAll(members.Select(one => one.Page.EvaluateAsync("links.forEach((link) => link.close())")));
        await Task.WhenAll(members.Select(one => one.Page.EvaluateAsync(
            "() => { const now = performance.now.bind(performance); performance.now = () => now() + 61000; }")));
        await Task.WhenAll(members.Select(one => one.Hears(1)));
    }

    private static async Task ShowBlindPage(UserBrowser sender, UserBrowser recipient)
    {
        const string Frame = "document.querySelector('[data-side=left] iframe')";
        await sender.Page.Locator("[data-criterion]").Last.ClickAsync();
        var bid = (await sender.Page.SelectOptionAsync("#left", new SelectOptionValue { Index = 2 }))[0];
        await sender.Page.WaitForSelectorAsync($"iframe[data-bid='{bid}'][data-position]");
        await sender.Page.ClickAsync("[data-show-page]");
        var offer = recipient.Page.Locator("[data-shown-page] button");
        await offer.AssertContainsText("暗标 3 第 1 页");
        await offer.ClickAsync();
        await recipient.Page.WaitForFunctionAsync(
            $"(position) => {Frame}?.dataset.position === position",
            await sender.Page.EvaluateAsync<string>($"{Frame}.dataset.position"));
        await recipient.Page.Locator($"[data-entry='{bid}'][aria-current=true]").AssertCount(1);
        Assert.Equal("true", await recipient.Page.Locator("[data-criterion]").Last.GetAttributeAsync("aria-current"));
    }

    private static async Task AssertRecordingIsAudible(TenderApiScenario scenario, UserBrowser player)
    {
        var (officer, supervisor, tender) = (scenario.Officer, scenario.Supervisor, scenario.Tender);
        var piece = (await scenario.WaitForSegments(1)).MaxBy(one => one.Size)!;
        var request = await officer.Client.AskToLook(tender, "核对通话录音");
        await supervisor.Client.AgreeToLook(tender, request, supervisor.EncryptionKey);
        var video = await officer.Client.OpenRecording(tender, request, piece.Sm3, officer.EncryptionKey);
        Assert.True(await player.Page.EvaluateAsync<bool>("""
            async (text) => {
              const { buffer } = Uint8Array.from(atob(text), (one) => one.charCodeAt(0));
              return (await new AudioContext().decodeAudioData(buffer)).getChannelData(0).some((one) => one > 0.01);
            }
            """, Convert.ToBase64String(video)));
    }
}

using System.Net;
using System.Net.Http.Headers;
using System.Net.ServerSentEvents;
using System.Text.Json;
using AngleSharp.Dom;
using Trading.Client;
using Trading.Grains.Cards;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Web.Tendering.Openings;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Supervision;

public sealed class SupervisionDashboardTests
{
    [Fact]
    public async Task The_dashboard_follows_a_tender_from_its_notice_to_its_opening()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var http = await LogInAs(host, scenario.Supervisor);

        var before = await ReadDashboard(host, http);
        Assert.Equal(1, before.GetProperty("running").GetArrayLength());
        Assert.Equal("bidding", before.GetProperty("running")[0].GetProperty("stage").GetString());
        Assert.Equal(0, before.GetProperty("openings").GetArrayLength());

        host.Clock.MoveTo(TenderApiScenario.Deadline.AddDays(-7).AddMinutes(1));
        http = await LogInAs(host, scenario.Supervisor);
        var tile = Assert.Single((await ReadDashboard(host, http)).GetProperty("openings").EnumerateArray());
        Assert.False(tile.TryGetProperty("bids", out _));
        Assert.False(tile.TryGetProperty("phase", out _));

        // A lot with no bids fails at its deadline. The failure is public, so the dashboard may show it.
        host.Clock.MoveTo(TenderApiScenario.Deadline.AddMinutes(6));
        http = await LogInAs(host, scenario.Supervisor);
        await scenario.WaitForTender("the lot to fail", async () => (await scenario.Supervisor.Client.Tender(scenario.Tender)).Lots[0].Failure);
        var failed = await ReadDashboard(host, http);
        Assert.Equal("failed", failed.GetProperty("openings")[0].GetProperty("stage").GetString());
        Assert.DoesNotContain(
            failed.GetProperty("warnings").EnumerateArray(), card => card.GetProperty("rule").GetString() == "opening_waiting_minutes");
    }

    [Fact]
    public async Task The_page_works_without_script_and_its_live_part_is_served_as_a_fragment()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        using var http = await LogInAs(host, scenario.Supervisor);
        Assert.Equal(1, (await ReadDashboard(host, http)).GetProperty("running").GetArrayLength());

        var page = await http.GetStringAsync("supervision");
        var part = await http.GetStringAsync("supervision?part=live");

        Assert.Contains("测试道路工程", page, StringComparison.Ordinal);
        Assert.Contains("data-live-part", part, StringComparison.Ordinal);
        Assert.DoesNotContain("<html", part, StringComparison.Ordinal);

        // The dashboard links to the audit search, which finds events through both page and API.
        Assert.Contains("action=\"/admin/audit\"", page, StringComparison.Ordinal);
        await host.WaitUntilIdle();
        var found = await http.GetStringAsync($"admin/audit?tender={TenderApiScenario.Id}&type=tender_published");
        Assert.Contains($"href=\"/tenders/{TenderApiScenario.Id}\"", found, StringComparison.Ordinal);
        using var answer = await http.PostAsJsonAsync("api/acts/searches", new { tender = TenderApiScenario.Id.Value });
        Assert.Contains("tender_published", await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_bidder_in_difficulty_comes_first_and_only_officials_see_its_number_and_the_message_to_the_host()
    {
        var first = await TenderApiScenario.Start();
        await using var host = first.Host;
        var second = new TenderApiScenario(host) { Tender = TenderId.Create("SZ2026-002") };
        await second.Publish(first);
        host.Clock.Advance(TimeSpan.FromHours(2));
        var otherBureau = await host.NewParty("测试交通局", CentreHost.Code(77), PartyKind.Supervisor, Role.Supervisor);
        TestUser[] bidders = [await first.NewBidder(1), await first.NewBidder(2), await first.NewBidder(3)];
        foreach (var bidder in bidders)
        {
            await (await first.Seal(bidder, 1, 900_000_000)).Submit();
            await (await second.Seal(bidder, 1, 900_000_000)).Submit();
        }

        var (lot, phone) = (TenderApiScenario.Lot, $"000-{bidders[0].Party.Value[9..17]}");
        var room = $"tenders/{second.Tender}/lots/{lot}/room";
        TestUser[] officials = [first.Supervisor, first.Organiser, first.Officer];
        await Expect(phone, isShown: false, officials);
        foreach (var one in new[] { first, second })
        {
            await one.Close();
            await Expect(phone, isShown: false, officials);
            await one.Organiser.Client.BeginOpening(one.Tender, lot, one.Officer.Encryption, one.Supervisor.Encryption);
        }

        await bidders[0].Client.Execute(second.Tender, new RaiseObjection(lot, "<b>解密失败</b>"));
        var tile = await Find(first.Supervisor, "supervision", "[data-tile]");
        Assert.Equal($"{second.Tender}/{lot}", tile!.GetAttribute("data-tile"));
        Assert.Contains("<b>解密失败</b>", tile.TextContent, StringComparison.Ordinal);
        Assert.NotNull(tile.QuerySelector("[data-until]"));

        var note = new ConductNote(second.Tender, "host_message", HostMessageForms.ExtensionText, lot);
        await ExpectRefusal(otherBureau, note, "CardRoleOther");
        await ExpectRefusal(first.Organiser, note, "CardRoleOther");
        await ExpectRefusal(first.Supervisor, note with { Row = "notice_gaps" }, "CardRoleOther");
        await ExpectRefusal(first.Supervisor, note with { Lot = null }, "CardConcernsWrong");
        var message = await first.Supervisor.Client.Note(note);
        using var stranger = new HttpClient { BaseAddress = host.Url };
        foreach (var secret in new[] { phone, message.Value })
        {
            await Expect(secret, isShown: true, officials);
            await Expect(secret, isShown: false, bidders[1], otherBureau, first.Tenderee);
            Assert.DoesNotContain(secret, await stranger.GetStringAsync(room), StringComparison.Ordinal);
            Assert.DoesNotContain(secret, await stranger.GetStringAsync($"api/{room}"), StringComparison.Ordinal);
        }

        var inbox = await Find(first.Organiser, "desk", "main");
        Assert.Contains(HostMessageForms.ExtensionText, inbox!.TextContent, StringComparison.Ordinal);
        Assert.NotNull(await Find(first.Organiser, room, "[data-cards] > :first-child > [data-command=extend_window]"));
        await first.Organiser.Client.Execute(second.Tender, new ExtendWindow(lot, 20, "投标人解密失败"));
        var reply = $"[data-command=answer_card][data-acts='/api/cards/{message}/acts']";
        Assert.NotNull(await Find(first.Organiser, room, reply));
        Assert.Null(await Find(first.Officer, room, reply));
        await first.Organiser.Client.Execute(message, new AnswerCard(CardReply.Mended, "已延长二十分钟"));
        Assert.Null(await Find(first.Organiser, room, reply));
        await Expect("已延长二十分钟", isShown: true, first.Supervisor);
        Assert.Null(await Find(first.Supervisor, room, "#note_conduct-extension"));

        await first.Organiser.Client.Execute(second.Tender, new AnswerObjection(lot, 1, "已延长"));
        await bidders[0].Client.Release(second.Tender, lot, bidders[0].EncryptionKey);
        await Expect(phone, isShown: false, officials);
        Assert.NotNull(await Find(first.Supervisor, "supervision", $"[data-tile='{first.Tender}/{lot}']:first-child"));

        async Task<IElement?> Find(TestUser user, string path, string selector)
        {
            await host.WaitUntilIdle();
            using var client = await BrowserLikeHttpClient.Of(host, user);
            return (await client.Read(path)).QuerySelector(selector);
        }

        async Task Expect(string text, bool isShown, params TestUser[] users)
        {
            foreach (var user in users)
            {
                Assert.Equal(isShown, (await Find(user, room, "main"))!.InnerHtml.Contains(text, StringComparison.Ordinal));
            }
        }

        static async Task ExpectRefusal(TestUser user, ConductNote note, string code) => Assert.Equal(
            code, (await Assert.ThrowsAsync<CentreRefusedException>(() => user.Client.Note(note))).Problem.Code);
    }

    [Fact]
    public async Task Only_supervisors_can_subscribe_to_changes()
    {
        await using var host = await CentreHost.StartNew();
        var supervisor = await host.NewParty("测试监督部门", CentreHost.Code(5), PartyKind.Supervisor, Role.Supervisor);
        var nonSupervisors = await CreateNonSupervisors(host);
        using var stranger = new HttpClient { BaseAddress = host.Url };

        Assert.Equal(HttpStatusCode.Unauthorized, (await stranger.GetAsync("supervision/events")).StatusCode);
        foreach (var user in nonSupervisors)
        {
            using var other = await LogInAs(host, user);
            Assert.Equal(HttpStatusCode.Forbidden, (await other.GetAsync("supervision/events")).StatusCode);
        }

        using var http = await LogInAs(host, supervisor);
        using var response = await http.GetAsync("supervision/events", HttpCompletionOption.ResponseHeadersRead);
        Assert.True(response.Headers.CacheControl?.NoStore);
        await using var stream = await response.Content.ReadAsStreamAsync();
        await foreach (var item in SseParser.Create(stream).EnumerateAsync())
        {
            Assert.Equal(("change", "0"), (item.EventType, item.EventId));
            return;
        }

        Assert.Fail("nothing was told");
    }

    private static async Task<TestUser[]> CreateNonSupervisors(CentreHost host) =>
    [
        await host.NewStaff("测试组织员", Role.Organisation),
        await host.NewParty("测试投标人一公司", CentreHost.Code(3), PartyKind.Bidder),
    ];

    private static async Task<JsonElement> ReadDashboard(CentreHost host, HttpClient http)
    {
        await host.WaitUntilIdle();
        return JsonElement.Parse(await http.GetStringAsync("api/supervision"));
    }

    private static async Task<HttpClient> LogInAs(CentreHost host, TestUser user)
    {
        var http = new HttpClient { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization =
            new AuthenticationHeaderValue("Bearer", (await user.Client.Login(user.Identity)).Token);
        return http;
    }
}

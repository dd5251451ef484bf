using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Net.ServerSentEvents;
using System.Text.Json;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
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

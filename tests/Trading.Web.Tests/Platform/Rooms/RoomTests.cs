using System.Net;
using System.Net.Http.Headers;
using System.Net.ServerSentEvents;
using System.Text.Json;
using System.Text.RegularExpressions;
using Trading.Silo.Tests;
using SharedHosts = Trading.Web.Tests.Support.SharedHosts;

namespace Trading.Web.Tests.Platform.Rooms;

public sealed partial class RoomTests(SharedHosts hosts) : IClassFixture<SharedHosts>
{
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(60);

    [Fact]
    public async Task Before_the_opening_the_public_room_and_tender_pages_are_identical_for_any_number_of_bids()
    {
        var seen = new List<(string Json, string? Tag, string Page, string Tender, string List)>();
        foreach (var bids in new[] { 0, 3, 5 })
        {
            await using var host = await LiveRoomTestHost.StartAsync(new TestClock(ScriptedTenderEvents.Deadline.AddHours(-1)));
            await host.Centre.Append(ScriptedTenderEvents.Notice());
            await host.Centre.Append(ScriptedTenderEvents.Bids(bids));
            await host.WaitForCatchUp();

            using var json = await host.Client.GetAsync(host.RoomJson);
            seen.Add((
                await json.Content.ReadAsStringAsync(),
                json.Headers.ETag?.ToString(),
                WithoutPort(await host.Client.GetStringAsync(host.Room)),
                WithoutPort(await host.Client.GetStringAsync($"/tenders/{ScriptedTenderEvents.Tender}")),
                WithoutPort(await host.Client.GetStringAsync("/"))));
        }

        Assert.NotNull(seen[0].Tag);
        Assert.Single(seen.Distinct());
        Assert.DoesNotContain("TEST00000", seen[2].Json, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Live_viewers_get_no_update_when_a_bid_is_submitted_and_see_all_bids_at_once_when_the_opening_begins()
    {
        await using var host = await LiveRoomTestHost.StartAsync(new TestClock(ScriptedTenderEvents.Deadline));
        await host.Centre.Append(ScriptedTenderEvents.Notice());
        await using var frames = await Watch(host);
        var first = await Next(frames, "view");

        await host.Centre.Append(ScriptedTenderEvents.Bids(5));
        await host.Centre.Append(ScriptedTenderEvents.OpeningStartEvents(5));
        var opening = await Next(frames, "view");

        Assert.Equal(JsonValueKind.Undefined, Opening(first).ValueKind);
        Assert.Equal(5, Opening(opening).GetProperty("rows").GetArrayLength());
        Assert.Equal("bidder_release", Opening(opening).GetProperty("phase").GetString());
        Assert.Equal(ScriptedTenderEvents.Bidders[0].Name, opening.GetProperty("view").GetProperty("names")
            .GetProperty(ScriptedTenderEvents.Bidders[0].Party.Value).GetString());
    }

    [Fact]
    public async Task Watchers_see_a_suspension_and_its_end()
    {
        await using var host = await LiveRoomTestHost.StartAsync(new TestClock(ScriptedTenderEvents.Deadline));
        await host.Centre.Append(ScriptedTenderEvents.Notice());
        await host.Centre.Append(ScriptedTenderEvents.Bids(5));
        await host.Centre.Append(ScriptedTenderEvents.OpeningStartEvents(5));
        await using var frames = await Watch(host);
        var before = await Next(frames, "view");

        await host.Centre.Append(ScriptedTenderEvents.Suspended("测监停〔2026〕1号"));
        var stopped = await Next(frames, "view");
        var page = await host.Client.GetStringAsync(host.Room);
        await host.Centre.Append(ScriptedTenderEvents.Resumed(1));
        var after = await Next(frames, "view");

        Assert.Equal(["", "测监停〔2026〕1号", ""], new[] { before, stopped, after }
            .Select(frame => frame.GetProperty("view").TryGetProperty("stopped", out var notice) ? notice.GetString() ?? "" : ""));
        Assert.Contains("测监停〔2026〕1号", WebUtility.HtmlDecode(page), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Prices_appear_together_and_only_once_bids_are_opened()
    {
        await using var host = await LiveRoomTestHost.StartAsync(new TestClock(ScriptedTenderEvents.Deadline));
        await host.Centre.Append(
            [.. ScriptedTenderEvents.Notice(), .. ScriptedTenderEvents.Bids(5), .. ScriptedTenderEvents.OpeningStartEvents(5), ScriptedTenderEvents.Released(0), .. ScriptedTenderEvents.Custody()]);
        await using var frames = await Watch(host);

        var before = await Next(frames, "view");
        await host.Centre.Append(ScriptedTenderEvents.Opened(5));
        var after = await Next(frames, "view");

        Assert.All(Opening(before).GetProperty("rows").EnumerateArray(), row => Assert.False(row.TryGetProperty("price", out _)));
        Assert.Equal(4, Opening(after).GetProperty("rows").EnumerateArray().Count(row => row.TryGetProperty("price", out _)));
        Assert.Equal(
            "玖佰叁拾玖万玖仟捌佰捌拾元整",
            after.GetProperty("view").GetProperty("amounts_in_words").GetProperty(ScriptedTenderEvents.Bidders[0].Party.Value).GetString());
    }

    [Fact]
    public async Task A_watcher_that_reconnects_gets_the_complete_final_state()
    {
        await using var host = await LiveRoomTestHost.StartAsync(new TestClock(ScriptedTenderEvents.Deadline));
        await host.Centre.Append([.. ScriptedTenderEvents.Notice(), .. ScriptedTenderEvents.Bids(5), .. ScriptedTenderEvents.OpeningStartEvents(5)]);
        long version;
        await using (var frames = await Watch(host))
        {
            version = (await Next(frames, "view")).GetProperty("version").GetInt64();
        }

        await host.Centre.Append([ScriptedTenderEvents.Released(0), .. ScriptedTenderEvents.Custody(), ScriptedTenderEvents.Opened(5), .. ScriptedTenderEvents.Confirmed()]);
        await host.WaitForCatchUp();

        await using var again = await Watch(host, version);
        var last = await Next(again, "view");
        Assert.Equal("confirmed", Opening(last).GetProperty("phase").GetString());
        Assert.Equal(5, Opening(last).GetProperty("rows").GetArrayLength());
    }

    [Fact]
    public async Task A_viewer_that_already_has_the_current_room_state_receives_a_heartbeat_as_its_first_message()
    {
        await using var host = await LiveRoomTestHost.StartAsync(new TestClock(ScriptedTenderEvents.Deadline));
        await host.Centre.Append(ScriptedTenderEvents.Notice());
        using var json = JsonDocument.Parse(await host.Client.GetStringAsync(host.RoomJson));

        await using var frames = await Watch(host, json.RootElement.GetProperty("version").GetInt64());

        Assert.True(await frames.MoveNextAsync());
        Assert.Equal("beat", frames.Current.EventType);
    }

    [Fact]
    public async Task Requesting_an_unchanged_opening_room_with_its_ETag_returns_304()
    {
        await using var host = await LiveRoomTestHost.StartAsync(new TestClock(ScriptedTenderEvents.Deadline));
        await host.Centre.Append(ScriptedTenderEvents.Notice());
        using var first = await host.Client.GetAsync(host.RoomJson);
        using var request = new HttpRequestMessage(HttpMethod.Get, host.RoomJson);
        request.Headers.IfNoneMatch.Add(first.Headers.ETag!);

        using var second = await host.Client.SendAsync(request);

        Assert.Equal(HttpStatusCode.NotModified, second.StatusCode);
    }

    [Theory]
    [InlineData("/api/tenders/unknown/lots/1/room")]
    [InlineData("/api/tenders/%20/lots/1/room")]
    [InlineData("/api/tenders/E4403000001000123/lots/other/room")]
    [InlineData("/api/tenders/E4403000001000123/lots/other/room/events")]
    [InlineData("/tenders/unknown")]
    [InlineData("/tenders/%3Cscript%3E")]
    [InlineData("/tenders/E4403000001000123/lots/other/room")]
    [InlineData("/tenders/E4403000001000123/lots/E4403000001000123001/results")]
    [InlineData("/tenders/E4403000001000123/lots/E4403000001000123001/scores")]
    public async Task An_unknown_resource_returns_404(string path)
    {
        var host = await hosts.Get(() => StartWithNotice(ScriptedTenderEvents.Deadline));

        using var answer = await host.Client.GetAsync(path);

        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
        Assert.Equal(
            path.StartsWith("/api/", StringComparison.Ordinal) ? "application/problem+json" : "text/html",
            answer.Content.Headers.ContentType?.MediaType);
    }

    [Theory]
    [InlineData(null, "已开启")]
    [InlineData("en", "Opened")]
    public async Task The_opening_room_page_shows_bidders_and_prices_without_JavaScript(string? language, string opened)
    {
        await using var host = await LiveRoomTestHost.StartAsync(new TestClock(ScriptedTenderEvents.Deadline.AddHours(1)));
        await host.Centre.Append(
            [.. ScriptedTenderEvents.Notice(), .. ScriptedTenderEvents.Bids(5), .. ScriptedTenderEvents.OpeningStartEvents(5), .. ScriptedTenderEvents.Custody(), ScriptedTenderEvents.Opened(5)]);

        var html = await host.Client.GetStringAsync(host.Room + (language is null ? "" : $"?lang={language}"));

        Assert.Contains(opened, html, StringComparison.Ordinal);
        Assert.Contains("9,399,880.00", html, StringComparison.Ordinal);
        Assert.Contains(ScriptedTenderEvents.Bidders[4].Name, html, StringComparison.Ordinal);
    }

    /// <summary>
    /// The evaluation method is published with the notice, so that bidders know before bidding how their bids will be
    /// evaluated.
    /// </summary>
    [Fact]
    public async Task The_evaluation_method_is_public_with_the_notice()
    {
        await using var host = await LiveRoomTestHost.StartAsync(new TestClock(ScriptedTenderEvents.Deadline.AddDays(-2)));
        await host.Centre.Append(ScriptedTenderEvents.Notice());
        var lot = $"/tenders/{ScriptedTenderEvents.Tender}/lots/{ScriptedTenderEvents.Lot}";

        Assert.Contains($"href=\"{lot}/method\"", await host.Client.GetStringAsync($"/tenders/{ScriptedTenderEvents.Tender}"), StringComparison.Ordinal);
        var page = await host.Client.GetStringAsync($"{lot}/method");
        Assert.Contains($"href=\"/api{lot}/scores/method.json\"", page, StringComparison.Ordinal);
        Assert.Contains("偏离超过10%并且合价偏离超过1,000.00元的，列为不平衡报价", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Results_are_shown_with_every_calculation_step()
    {
        await using var host = await LiveRoomTestHost.StartAsync(new TestClock(ScriptedTenderEvents.Deadline.AddDays(12)));
        await host.Centre.Append(
        [
            .. ScriptedTenderEvents.Notice(), .. ScriptedTenderEvents.Bids(5), .. ScriptedTenderEvents.OpeningStartEvents(5), .. ScriptedTenderEvents.Custody(), ScriptedTenderEvents.Opened(5),
            .. ScriptedTenderEvents.Confirmed(), .. ScriptedTenderEvents.Award(),
        ]);

        var results = await host.Client.GetStringAsync($"/tenders/{ScriptedTenderEvents.Tender}/lots/{ScriptedTenderEvents.Lot}/results");
        var scores = await host.Client.GetStringAsync($"/tenders/{ScriptedTenderEvents.Tender}/lots/{ScriptedTenderEvents.Lot}/scores");

        Assert.Contains("59.81", results, StringComparison.Ordinal);
        Assert.Contains("玖佰壹拾万肆仟贰佰壹拾伍元整", results, StringComparison.Ordinal);

        // The mean price is (9,399,880 + 9,251,600) / 2 = 9,325,740, and the benchmark is 2 % less: 9,139,225.20.
        Assert.Contains("18651480 ÷ 2", scores, StringComparison.Ordinal);
        Assert.Contains("9,139,225.20", scores, StringComparison.Ordinal);
        Assert.Contains("59.81", scores, StringComparison.Ordinal);
        Assert.Contains($"去掉最低报价：{ScriptedTenderEvents.Bidders[1].Name}", scores, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("?q=滨河路", 1)]
    [InlineData("?q=滨河路+没有", 0)]
    [InlineData("?q=e4403000001000123", 1)]
    [InlineData("?kind=works&state=Bidding", 1)]
    [InlineData("?kind=land", 0)]
    [InlineData("?state=Awarded", 0)]
    public async Task The_public_tender_list_can_be_filtered_by_keywords_kind_and_state(string query, int found)
    {
        var host = await hosts.Get(() => StartWithNotice(ScriptedTenderEvents.Deadline.AddDays(-2)));
        await host.WaitForCatchUp();

        var html = await host.Client.GetStringAsync("/" + query);

        // Check only the table, because the page also lists openings regardless of the search.
        var list = Regex.Match(html, "<tbody>.*?</tbody>", RegexOptions.Singleline).Value;
        Assert.Equal(found, Regex.Count(list, $"href=\"/tenders/{ScriptedTenderEvents.Tender}\""));
    }

    private static async Task<LiveRoomTestHost> StartWithNotice(DateTimeOffset now)
    {
        var host = await LiveRoomTestHost.StartAsync(new TestClock(now));
        await host.Centre.Append(ScriptedTenderEvents.Notice());
        return host;
    }

    private static JsonElement Opening(JsonElement frame) =>
        frame.GetProperty("view").GetProperty("lot").TryGetProperty("opening", out var opening) ? opening : default;

    private static async Task<IAsyncEnumerator<SseItem<string>>> Watch(LiveRoomTestHost host, long after = 0)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, $"{host.RoomJson}/events?after={after}");
        request.Headers.Accept.Add(new MediaTypeWithQualityHeaderValue("text/event-stream"));
        var answer = await host.Client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        Assert.Equal("text/event-stream; charset=utf-8", answer.Content.Headers.ContentType?.ToString());
        return SseParser.Create(await answer.Content.ReadAsStreamAsync()).EnumerateAsync().GetAsyncEnumerator();
    }

    private static async Task<JsonElement> Next(IAsyncEnumerator<SseItem<string>> frames, string type)
    {
        while (await frames.MoveNextAsync().AsTask().WaitAsync(ReadTimeout))
        {
            if (frames.Current.EventType == type)
            {
                return JsonDocument.Parse(frames.Current.Data).RootElement;
            }
        }

        throw new InvalidOperationException("The stream of events ended.");
    }

    private static string WithoutPort(string html) => Port().Replace(html, "127.0.0.1");

    [GeneratedRegex("127\\.0\\.0\\.1:\\d+")]
    private static partial Regex Port();
}

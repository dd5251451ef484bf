using System.Text.Json;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;
using Trading.Web.Tests.Auctions;
using Trading.Web.Tests.Experts;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Platform.Rooms;

/// <summary>
/// Tests the public hubs that stream auctions and expert draws, using Microsoft's SignalR client.
/// </summary>
public sealed class PublicHubTests : IDisposable
{
    private readonly CancellationTokenSource _timeout = new(TimeSpan.FromMinutes(3));

    public void Dispose() => _timeout.Dispose();

    [Fact]
    public async Task An_auction_streams_its_public_view_over_every_transport()
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new AuctionApiScenario(host);
        await scenario.Announce();
        await scenario.Admit();
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        using var http = new HttpClient { BaseAddress = host.Url };
        var offers = 0;
        foreach (var transport in new[] { HttpTransportType.WebSockets, HttpTransportType.ServerSentEvents, HttpTransportType.LongPolling })
        {
            await using var hub = await Connect(host, "auctions", transport);
            await using var frames = Watch(hub, AuctionApiScenario.Id.Value).GetAsyncEnumerator();
            await ReadUntil(frames, frame => frame.GetProperty("watchers").GetInt32() == 1);

            await scenario.Offer(++offers);

            await ReadUntil(frames, frame => frame.TryGetProperty("room", out var room) && room.GetProperty("height").GetInt32() == offers);
            var published = await http.GetFromJsonAsync<JsonElement>($"/api/auctions/{AuctionApiScenario.Id}");
            Assert.Equal(published.GetRawText(), frames.Current.GetProperty("room").GetRawText());
            Assert.All(scenario.Bidders, bidder => Assert.DoesNotContain(bidder.Party.Value, frames.Current.GetRawText(), StringComparison.Ordinal));
        }

        await RefusesUnknownRoomsAndOtherSites(host, "auctions", AuctionApiScenario.Id.Value);
    }

    [Fact]
    public async Task The_stream_of_an_expert_draw_contains_only_the_time_and_a_version_number()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var scenario = new ExpertDrawScenario(tender);
        await scenario.Open();
        using var supervisor = await BrowserLikeHttpClient.Of(host, tender.Supervisor);
        await using var hub = await Connect(host, "draws", cookie: supervisor.Cookie);
        await using var frames = Watch(hub, ExpertDrawScenario.Id.Value).GetAsyncEnumerator();
        Assert.True(await frames.MoveNextAsync());
        var before = frames.Current.GetProperty("version").GetInt64();

        await scenario.Commit(1);

        await ReadUntil(frames, frame => frame.GetProperty("version").GetInt64() > before);
        Assert.Equal(["time", "version"], frames.Current.EnumerateObject().Select(member => member.Name));
        await RefusesUnknownRoomsAndOtherSites(host, "draws", ExpertDrawScenario.Id.Value, supervisor.Cookie);
    }

    private static async Task ReadUntil(IAsyncEnumerator<JsonElement> frames, Func<JsonElement, bool> isWanted)
    {
        do
        {
            Assert.True(await frames.MoveNextAsync());
        }
        while (!isWanted(frames.Current));
    }

    private async Task RefusesUnknownRoomsAndOtherSites(CentreHost host, string kind, string known, string cookie = "")
    {
        await using var hub = await Connect(host, kind);
        foreach (var id in new[] { "unknown", "not an id", null })
        {
            var refused = await Assert.ThrowsAsync<HubException>(async () => await Watch(hub, id).FirstAsync());
            Assert.Contains("NoSuchRoom", refused.Message, StringComparison.Ordinal);
        }

        await Assert.ThrowsAnyAsync<Exception>(async () =>
        {
            await using var foreign = await Connect(host, kind, origin: "https://other.example", cookie: cookie);
            await Watch(foreign, known).FirstAsync();
        });
    }

    private IAsyncEnumerable<JsonElement> Watch(HubConnection hub, string? id) => hub.StreamAsync<JsonElement>("Watch", id, _timeout.Token);

    private async Task<HubConnection> Connect(
        CentreHost host, string kind, HttpTransportType transport = HttpTransportType.WebSockets, string? origin = null,
        string cookie = "")
    {
        var hub = new HubConnectionBuilder().WithUrl(
            new Uri(host.Url, $"/rooms/{kind}"), transport,
            options =>
            {
                options.Headers["Origin"] = origin ?? host.Url.GetLeftPart(UriPartial.Authority);
                options.Cookies.SetCookies(host.Url, cookie.Replace(';', ','));
            }).Build();
        await hub.StartAsync(_timeout.Token);
        return hub;
    }
}

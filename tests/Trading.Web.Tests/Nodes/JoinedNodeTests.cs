using System.Net;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Trading.Client;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Silo.Storage;
using Trading.Silo.Tests.Storage;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Nodes;

/// <summary>Two nodes on one database. Bidders and viewers connect to the node that is not the leader.</summary>
public sealed class JoinedNodeTests
{
    [PostgresFact]
    public async Task A_joined_node_accepts_a_bid_and_streams_the_opening_to_its_viewers()
    {
        var database = PostgresServer.NewSchema();
        await using var host = await CentreHost.StartNew("--database", database, "--ForwardedHeaders_Enabled=true", "--Centres:350181:Name=测试县公共资源交易中心");
        var scenario = new TenderApiScenario(host) { Centre = CentreId.Create("350181") };
        await scenario.Publish();
        await using var node = await Join(host, database);
        var url = new Uri(node.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First());
        using var http = new HttpClient { BaseAddress = url };
        Assert.False(await HasOpened(http));

        // Without these, the leader would quietly repeat all of the node's conversions and scans.
        Assert.NotNull(node.Services.GetService<IOcrEngine>());
        Assert.NotNull(node.Services.GetService<OpenedBidFileReader>());
        host.Clock.Advance(TimeSpan.FromHours(2));

        // The bidder logs in at the joined (non-leader) node, which forwards the request to the leader.
        var bidder = await scenario.NewBidder(1);
        using var client = new CentreClient(url, CentreHost.Entropy, host.Clock, new ForwardedForHandler());
        var login = await client.Login(bidder.Identity);
        using var history = new HttpClient(new ForwardedForHandler()) { BaseAddress = url, DefaultRequestHeaders = { Authorization = new("Bearer", login.Token) } };
        Assert.Contains($"\"{ForwardedForHandler.ClientAddress}\"", await history.GetStringAsync("api/me/history"), StringComparison.Ordinal);
        bidder = bidder with { Client = client };
        await (await scenario.Seal(bidder, 1, 900_000_000)).Submit();
        var others = new[] { await scenario.NewBidder(2), await scenario.NewBidder(3) };
        foreach (var other in others)
        {
            await (await scenario.Seal(other, 1, 800_000_000)).Submit();
        }

        var before = await http.GetStringAsync(RoomPath);
        await scenario.Open([bidder, .. others]);

        Assert.DoesNotContain(bidder.Party.Value, before, StringComparison.Ordinal);
        using var leader = new HttpClient { BaseAddress = host.Url };
        await Eventually.WaitFor("the same room on both nodes", async () =>
            await http.GetStringAsync(RoomPath) is var seen && seen == await leader.GetStringAsync(RoomPath)
            && seen.Contains(bidder.Party.Value, StringComparison.Ordinal) ? seen : null);
        Assert.Contains("900000000", await http.GetStringAsync(RoomPath), StringComparison.Ordinal);
        Assert.Contains("900000000", await ReadFirstRoomFrame(url), StringComparison.Ordinal);
        await node.StopAsync();
    }

    [PostgresFact]
    public async Task Without_the_leader_viewers_are_still_served_and_commands_get_503()
    {
        var database = PostgresServer.NewSchema();
        await using var host = await CentreHost.StartNew("--database", database);
        await new TenderApiScenario(host).Publish();
        await using var node = await Join(host, database);
        var url = new Uri(node.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First());
        using var http = new HttpClient { BaseAddress = url };

        await host.Restart(async () =>
        {
            Assert.False(await HasOpened(http));
            using var response = await http.GetAsync(new Uri("/", UriKind.Relative));
            Assert.Equal((HttpStatusCode.ServiceUnavailable, TimeSpan.FromSeconds(1)), (response.StatusCode, response.Headers.RetryAfter?.Delta));
        });

        // Retry on 503, because the joined node aborts its in-flight requests with 503 when it sees the restarted
        // leader's new lease.
        using var served = await Eventually.WaitFor("the node that joined finds who leads", async () =>
            await http.GetAsync(new Uri("/", UriKind.Relative)) is { StatusCode: not HttpStatusCode.ServiceUnavailable } answer ? answer : null);
        Assert.Equal(HttpStatusCode.OK, served.StatusCode);
        await node.StopAsync();
    }

    [PostgresFact]
    public async Task Two_nodes_that_each_consider_the_other_the_leader_do_not_forward_in_a_loop()
    {
        var database = PostgresServer.NewSchema();
        await using var host = await CentreHost.StartNew("--database", database);
        await using var first = await Join(host, database, "first");
        var url = first.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First();
        await using var second = await Join(host, database, "second", url);
        using var http = new HttpClient { BaseAddress = new Uri(second.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First()) };
        using var response = await http.GetAsync(new Uri("api/health", UriKind.Relative));
        Assert.Equal((HttpStatusCode.ServiceUnavailable, TimeSpan.FromSeconds(1)), (response.StatusCode, response.Headers.RetryAfter?.Delta));
        Assert.Contains("TryAgain", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [PostgresFact]
    public async Task A_joined_node_reports_the_leaders_health_until_its_own_disk_fails()
    {
        var database = PostgresServer.NewSchema();
        await using var host = await CentreHost.StartNew("--database", database, "--ForwardedHeaders_Enabled=true");
        await using var node = await Join(host, database);
        using var http = new HttpClient { BaseAddress = new Uri(node.Urls.First()) };
        var address = new Uri("api/health", UriKind.Relative);
        Assert.Contains("\"signing\"", await http.GetStringAsync(address), StringComparison.Ordinal);

        Directory.CreateDirectory(Path.Combine(host.Data, "joined", "health.tmp"));

        var report = await Eventually.WaitFor("the node reports itself", async () =>
        {
            using var response = await http.GetAsync(address);
            return response.StatusCode == HttpStatusCode.ServiceUnavailable
                ? await response.Content.ReadAsStringAsync() : null;
        });
        Assert.Contains("\"disk\":\"down\"", report, StringComparison.Ordinal);
        Assert.Contains("\"disk\":\"not_writable\"", report, StringComparison.Ordinal);
        Assert.Contains("docs/operations/recovery.md", report, StringComparison.Ordinal);
    }

    [Fact]
    public void Joining_requires_a_shared_database() => Assert.Throws<UnusableDatabaseException>(
        () => CentreHostBuilder.Build(["--join", "http://127.0.0.1:1"], TimeProvider.System));

    /// <summary>
    /// Reads the first frame of the live opening room as a browser behind a load balancer does: over a single
    /// WebSocket, without SignalR negotiation.
    /// </summary>
    private static async Task<string> ReadFirstRoomFrame(Uri node)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(20));
        using var socket = new ClientWebSocket();
        socket.Options.SetRequestHeader("Origin", "https://bid.test");
        socket.Options.SetRequestHeader("X-Forwarded-Proto", "https");
        socket.Options.SetRequestHeader("Host", "bid.test");
        await socket.ConnectAsync(new Uri($"ws://{node.Authority}/rooms"), limit.Token);
        foreach (var message in new[]
        {
            "{\"protocol\":\"json\",\"version\":1}",
            $"{{\"type\":4,\"invocationId\":\"1\",\"target\":\"Watch\",\"arguments\":[\"{TenderApiScenario.Id}\",\"{TenderApiScenario.Lot}\",0]}}",
        })
        {
            await socket.SendAsync(Encoding.UTF8.GetBytes(message + '\u001e'), WebSocketMessageType.Text, endOfMessage: true, limit.Token);
        }

        var (received, buffer) = (new StringBuilder(), new byte[1 << 16]);
        while (!received.ToString().Contains("\"item\"", StringComparison.Ordinal) || received[^1] != '\u001e')
        {
            received.Append(Encoding.UTF8.GetString(buffer, 0, (await socket.ReceiveAsync(buffer, limit.Token)).Count));
        }

        return received.ToString();
    }

    /// <summary>Adds the client's address to each request, as a load balancer does.</summary>
    private sealed class ForwardedForHandler() : DelegatingHandler(new HttpClientHandler())
    {
        public const string ClientAddress = "203.0.113.7";

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            request.Headers.Add("X-Forwarded-For", ClientAddress);
            return base.SendAsync(request, cancellationToken);
        }
    }

    private static string RoomPath => $"/api/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/room";

    private static async Task<bool> HasOpened(HttpClient http)
    {
        using var room = JsonDocument.Parse(await http.GetStringAsync(RoomPath));
        return room.RootElement.GetProperty("lot").TryGetProperty("opening", out _);
    }

    /// <summary>Starts a node with its own directory and a copy of the centre's data key.</summary>
    internal static async Task<WebApplication> Join(CentreHost host, string database, string name = "joined", string? leader = null)
    {
        var data = Path.Combine(host.Data, name);
        Directory.CreateDirectory(data);
        File.Copy(Path.Combine(host.Data, "data.key"), Path.Combine(data, "data.key"));
        var node = CentreHostBuilder.Build(
            ["--urls", "http://127.0.0.1:0", "--data", data, "--database", database, "--join", leader ?? $"{host.Url}", "--ForwardedHeaders_Enabled=true", "--Logging:LogLevel:Default=Error"], host.Clock);
        await node.StartAsync();
        return node;
    }
}

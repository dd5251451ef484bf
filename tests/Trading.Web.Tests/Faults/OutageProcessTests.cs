using System.Net;
using System.Text.Json.Nodes;
using Trading.Client;
using Trading.Grains.Auctions;
using Trading.Grains.Outages;
using Trading.Grains.Tenders;
using Trading.Silo.Tests.Storage;
using Trading.Web.Tests.Auctions;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults;

/// <summary>Outages of a real server process, as its HTTP clients experience them.</summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class OutageProcessTests
{
    [PostgresFact]
    public async Task A_database_outage_spanning_the_auctions_end_extends_the_auction_so_that_a_higher_offer_can_win()
    {
        var database = PostgresServer.NewSchema();
        await using var host = await CentreHost.StartNew("--database", database);
        var (scenario, url) = (new AuctionApiScenario(host), host.Url);
        await scenario.Announce(bidders: 2);
        await scenario.Admit();
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await scenario.Offer(1);
        await scenario.Offer(2);
        await scenario.ContinueToTimedAuction();
        await host.Restart(async () =>
        {
            using var proxy = new LossyPostgresProxy(host.Data, PostgresServer.Folder);
            await using var centre = await ClockGuardedCentreProcess.Start(host, url, "--database", $"{database};Host={host.Data}");
            await scenario.Offer(1);

            proxy.HoldsResponses = true;
            await centre.Advance(AuctionTimes.Usual.Timer + TimeSpan.FromSeconds(10));
            proxy.HoldsResponses = false;

            await scenario.WaitForStage(AuctionStage.Bidding);
            await scenario.Offer(2);
            await centre.Stop();
        });

        host.Clock.Advance(AuctionTimes.Usual.Timer);
        var sold = await scenario.WaitForStage(AuctionStage.Sold);
        Assert.Equal((2, 4L, true), (sold.Top!.Number, sold.Height, sold.Interrupted!.IsGivenBack));
    }

    [PostgresFact]
    public async Task The_death_of_a_joined_node_neither_stalls_nor_extends_an_auction()
    {
        var database = PostgresServer.NewSchema();
        await using var host = await CentreHost.StartNew("--database", database);
        var (scenario, url) = (new AuctionApiScenario(host), host.Url);
        await scenario.Announce(bidders: 2, terms => terms with { Times = new(TimerSeconds: 10) });
        await scenario.Admit();
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await scenario.Offer(1);
        await scenario.Offer(2);
        await scenario.ContinueToTimedAuction();
        await host.Stop();
        var data = Directory.CreateDirectory(Path.Combine(host.Data, "joined")).FullName;
        File.Copy(Path.Combine(host.Data, "data.key"), Path.Combine(data, "data.key"));
        await using var leader = await StartNode(url);
        await using (await StartNode(FreeAddress.Find(), "--data", data, "--join", $"{url}"))
        {
            await scenario.Offer(1);
        }

        await scenario.Offer(2);

        // The clock runs at its real pace, because a jump would count as an outage by itself.
        var (end, step) = (host.Clock.GetUtcNow().AddSeconds(11), TimeSpan.FromMilliseconds(50));
        using var ticks = new PeriodicTimer(step);
        while (host.Clock.GetUtcNow() < end && await ticks.WaitForNextTickAsync())
        {
            await leader.Advance(step);
        }

        Assert.Equal(2, (await scenario.WaitForStage(AuctionStage.Sold)).Top!.Number);
        Assert.DoesNotContain("服务器无响应", await Get(url, "outages"), StringComparison.Ordinal);

        Task<ClockGuardedCentreProcess> StartNode(Uri address, params string[] more) => ClockGuardedCentreProcess.Start(
            host, address, ["--database", database, $"--Engine:Port={FreeAddress.NonEphemeralPort()}", .. more]);
    }

    [Fact]
    public async Task Bidders_refused_after_a_server_crash_can_decrypt_once_the_session_key_is_restored()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var (url, bids) = (host.Url, await Seal(scenario, 3));
        await Task.WhenAll(bids.Select(bid => bid.Submit()));
        await scenario.Close();
        scenario.UsesAnotherServer = true;
        await host.Restart(async () =>
        {
            await using (await ClockGuardedCentreProcess.Start(host, url))
            {
                await scenario.Organiser.Client.BeginOpening(scenario.Tender, TenderApiScenario.Lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);
                await Release(bids[0]);
            }

            host.Clock.Advance(TimeSpan.FromMinutes(26));
            await using var centre = await ClockGuardedCentreProcess.Start(host, url);
            await AssertRefused("SessionClosed", () => Release(bids[1]));
            await AssertRefused("SessionClosed", () => Release(bids[2]));
            await centre.Advance(TimeSpan.FromHours(1));
            await AssertRefused("WindowRunning", () => scenario.Organiser.Client.Execute(scenario.Tender, new CloseWindow(TenderApiScenario.Lot)));
            Assert.Contains("解密暂停计时", await Get(url, $"tenders/{scenario.Tender}"), StringComparison.Ordinal);

            await scenario.Officer.Client.ReopenSession(scenario.Tender, TenderApiScenario.Lot, scenario.Officer.EncryptionKey);
            await scenario.Supervisor.Client.ReopenSession(scenario.Tender, TenderApiScenario.Lot, scenario.Supervisor.EncryptionKey);
            var resumed = await Eventually.WaitFor("the window resumes", async () =>
                await scenario.Tenderee.Client.Opening(scenario.Tender, TenderApiScenario.Lot) is { SuspendedAt: null } opening ? opening : null);
            Assert.True(PausedClock.IsStopped(resumed.WindowEnds));
            await scenario.Organiser.Client.Execute(scenario.Tender, new AnnounceTenderResumption());
            var announced = await scenario.Tenderee.Client.Opening(scenario.Tender, TenderApiScenario.Lot);
            Assert.Equal(host.Clock.GetUtcNow().AddMinutes(30 + 30), announced!.WindowEnds);
            await scenario.RunToPriceReading(bids.Skip(1).Select(bid => bid.Bidder));
        });

        Assert.Equal(3, (await scenario.Tenderee.Client.Opening(scenario.Tender, TenderApiScenario.Lot))!.Rows.Count(row => row.State == RowState.Opened));

        static Task Release(SealedBid bid) => bid.Bidder.Client.Release(bid.Tender, TenderApiScenario.Lot, bid.Bidder.EncryptionKey);
    }

    [Fact]
    public async Task A_system_clock_that_is_a_year_ahead_for_twenty_seconds_does_not_close_bidding()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var (url, bids) = (host.Url, await Seal(scenario, 1));
        await host.Restart(async () =>
        {
            await using var centre = await ClockGuardedCentreProcess.Start(host, url);
            await centre.SetClockError(TimeSpan.FromDays(365));
            await centre.Advance(TimeSpan.FromSeconds(20));
            await Eventually.WaitFor("health reports the clock", async () =>
                (string?)JsonNode.Parse(await Get(url, "api/health"))!["parts"]!["clock"] is "down" and var state ? state : null);
            await centre.SetClockError(TimeSpan.Zero);

            Assert.Equal(host.Clock.GetUtcNow(), (await bids[0].Submit()).Record.Received);
        });
    }

    private static async Task<SealedBid[]> Seal(TenderApiScenario scenario, int count)
    {
        scenario.Host.Clock.Advance(TimeSpan.FromHours(2));
        return await Task.WhenAll(Enumerable.Range(1, count).Select(async n => await scenario.Seal(await scenario.NewBidder(n), 1, 900_000_000 + n)));
    }

    private static async Task<string> Get(Uri centre, string path)
    {
        using var http = new HttpClient { BaseAddress = centre };
        using var response = await http.GetAsync(path);
        return WebUtility.HtmlDecode(await response.Content.ReadAsStringAsync());
    }

    private static async Task AssertRefused(string code, Func<Task> send) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<CentreRefusedException>(send)).Problem.Code);
}

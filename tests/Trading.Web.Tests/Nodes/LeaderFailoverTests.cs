using Trading.Client;
using Trading.Silo.Leases;
using Trading.Silo.Tests.Storage;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Nodes;

/// <summary>Tests failover with a leader node and a standby node that run in the same process.</summary>
public sealed class LeaderFailoverTests : IDisposable
{
    private const string SharedStorageSetting = "--Documents:Place=database";

    private readonly Uri _url = FreeAddress.Find();
    private readonly string _data = Directory.CreateTempSubdirectory("trading-standby-").FullName;

    public void Dispose() => Directory.Delete(_data, recursive: true);

    [PostgresFact]
    [Trait(TestTier.Gate, "true")]
    public async Task After_failover_both_key_share_holders_are_notified_and_their_shares_resume_the_opening()
    {
        var database = PostgresServer.NewSchema();
        await using var host = await CentreHost.StartNew("--database", database, SharedStorageSetting, "--Lease:Address=http://127.0.0.1:1", "--ForwardedHeaders_Enabled=true");
        var scenario = new TenderApiScenario(host);
        await scenario.Publish();
        host.Clock.Advance(TimeSpan.FromHours(2));
        var bidders = await Task.WhenAll(Enumerable.Range(1, 3).Select(scenario.NewBidder));
        foreach (var one in bidders)
        {
            await (await scenario.Seal(one, 1, 900_000_000)).Submit();
        }

        await scenario.Close();
        await scenario.Organiser.Client.BeginOpening(TenderApiScenario.Id, TenderApiScenario.Lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);
        await bidders[0].Client.Release(TenderApiScenario.Id, TenderApiScenario.Lot, bidders[0].EncryptionKey);
        CopyKeys(host.Data);
        var standby = new StandbyNode([.. Settings(database), "--ForwardedHeaders_Enabled=true", "--Centre:TestCa=true"], host.Clock);
        var run = standby.Run();
        await Eventually.WaitFor("the standby joins", () => Started(standby, isLeader: false));

        // The old leader rejoins and finds the new leader through the lease.
        scenario.UsesAnotherServer = true;
        await host.Restart(() => Eventually.WaitFor("the standby leads", () => Started(standby, isLeader: true)), "--join", "http://127.0.0.1:1");

        using (var visitor = BrowserLikeHttpClient.Of(host))
        {
            await Eventually.WaitFor("the node that joined finds who leads", async () => await visitor.Post("api/login/challenge") is null ? visitor : null);
        }

        foreach (var shareHolder in new[] { scenario.Officer, scenario.Supervisor })
        {
            using var browser = await BrowserLikeHttpClient.Of(host, shareHolder);
            Assert.Contains("data-command=\"reopen_session\"", await browser.Http.GetStringAsync("desk"), StringComparison.Ordinal);
        }

        Assert.Equal("SessionClosed", (await Assert.ThrowsAsync<CentreRefusedException>(
            () => bidders[1].Client.Release(TenderApiScenario.Id, TenderApiScenario.Lot, bidders[1].EncryptionKey))).Problem.Code);
        await scenario.Officer.Client.ReopenSession(TenderApiScenario.Id, TenderApiScenario.Lot, scenario.Officer.EncryptionKey);
        await scenario.Supervisor.Client.ReopenSession(TenderApiScenario.Id, TenderApiScenario.Lot, scenario.Supervisor.EncryptionKey);
        await scenario.RunToPriceReading(bidders[1..]);
        var room = await scenario.Organiser.Client.Opening(TenderApiScenario.Id, TenderApiScenario.Lot);
        Assert.Equal(3, room.Rows.Count(row => row.Price is not null));

        standby.CurrentHost!.Lifetime.StopApplication();
        Assert.Equal(0, await run);
    }

    [PostgresFact]
    public async Task A_misconfigured_standby_refuses_to_start_and_names_the_missing_setting()
    {
        var database = PostgresServer.NewSchema();
        await using var host = await CentreHost.StartNew("--database", database, SharedStorageSetting);
        await AssertStartFails("--database", "--data", _data, "--Lease:Standby=true");
        await AssertStartFails("Lease:Address", "--data", _data, "--Lease:Standby=true", "--database", database);
        await AssertStartFails("Documents:Place", [.. Settings(database).Where(one => one != SharedStorageSetting)]);
        await AssertStartFails("copy data.key and all of keys/", Settings(database));

        CopyKeys(host.Data);
        await AssertStartFails("has no address. Start the leader with Lease:Address", Settings(database));
        await AssertStartFails("The documents are stored in database", [.. Settings(database).Where(one => one != SharedStorageSetting), $"--Documents:Place={_data}"]);
        File.Copy(Path.Combine(host.Data, "keys", "centre.sign.crt"), Path.Combine(_data, "keys", "log.crt"), overwrite: true);
        await AssertStartFails("are not those with which", Settings(database));

        async Task AssertStartFails(string expectedMessage, params string[] settings) =>
            Assert.Contains(expectedMessage, (await Assert.ThrowsAsync<InvalidDataException>(() => new StandbyNode([.. settings, "--Centre:TestCa=true"], host.Clock).Run())).Message, StringComparison.Ordinal);
    }

    [PostgresFact]
    public async Task A_standby_with_metrics_learns_of_a_lost_race_only_where_it_can_join_the_winner()
    {
        var database = PostgresServer.NewSchema();
        await using var winner = await CentreHost.StartNew("--database", database, SharedStorageSetting);
        CopyKeys(winner.Data);
        string[] settings =
            [.. Settings(database), "--Centre:TestCa=true", $"--Telemetry:MetricsToken={new string('t', 40)}"];

        await using var loser = CentreHostBuilder.Build(settings, isJoined: false, winner.Clock, _ => { });

        Assert.Throws<LeaseHeldException>(() => CentreHostBuilder.ValidateServices(loser));
    }

    private static Task<StandbyNode?> Started(StandbyNode standby, bool isLeader) => Task.FromResult(
        standby.CurrentHost?.Lifetime.ApplicationStarted.IsCancellationRequested == true && standby.IsLeader == isLeader ? standby : null);

    private string[] Settings(string database) =>
    [
        "--urls", $"{_url}", "--data", _data, "--database", database, SharedStorageSetting, "--Lease:Standby=true", $"--Lease:Address={_url}",
        "--Lease:Heartbeat=00:00:01", "--Logging:LogLevel:Default=Error", "--Log:Interval=00:00:01",
    ];

    private void CopyKeys(string data)
    {
        Directory.CreateDirectory(Path.Combine(_data, "keys"));
        foreach (var file in Directory.GetFiles(Path.Combine(data, "keys")).Append(Path.Combine(data, "data.key")))
        {
            File.Copy(file, Path.Combine(_data, Path.GetRelativePath(data, file)));
        }
    }
}

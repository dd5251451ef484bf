using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Trading.Grains.House;
using Trading.Silo.Tests.Storage;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults;

/// <summary>Follows "Database replication" in docs/operations/failover.md on two PostgreSQL servers.</summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class DatabaseReplicationTests
{
    [PostgresFact]
    public async Task Health_reports_a_replica_that_is_asynchronous_or_disconnected()
    {
        using var primary = new PostgresServer();
        using var replica = Replicate(primary);
        await using var host = await StartCentre(primary, replica);

        await WaitForHealth(host, HealthStatus.Degraded, HealthCause.ReplicaAsynchronous);
        SetSynchronousReplica(primary, "replica1");
        await WaitForHealth(host, HealthStatus.Healthy);
        replica.Kill();
        await WaitForHealth(host, HealthStatus.Unhealthy, HealthCause.ReplicaDisconnected);
        SetSynchronousReplica(primary, "");
        await WaitForHealth(host, HealthStatus.Degraded, HealthCause.ReplicaAsynchronous);
    }

    [PostgresFact]
    public async Task A_promoted_synchronous_replica_has_the_last_bid_and_takes_the_next_without_a_restart()
    {
        using var primary = new PostgresServer();
        using var replica = Replicate(primary);
        SetSynchronousReplica(primary, "replica1");
        await using var host = await StartCentre(primary, replica);
        var scenario = new TenderApiScenario(host);
        await scenario.Publish();
        host.Clock.Advance(TimeSpan.FromHours(2));
        var bidder = await scenario.NewBidder(1);
        await (await scenario.Seal(bidder, 1, 900_000_001)).Submit();

        primary.Kill();
        Assert.True(replica.Execute("select pg_promote()") is true);
        SetSynchronousReplica(replica, "");
        await WaitForHealth(host, HealthStatus.Healthy);

        var next = await scenario.NewBidder(2);
        await (await scenario.Seal(next, 1, 900_000_002)).Submit();

        // After a restart, the bids can come only from the promoted database.
        await host.Restart(() => Task.CompletedTask);
        Assert.Single((await bidder.Client.Mine(scenario.Tender)).OwnBids);
        Assert.Single((await next.Client.Mine(scenario.Tender)).OwnBids);
    }

    private static PostgresServer Replicate(PostgresServer primary)
    {
        primary.Execute("create role trading login");
        primary.Execute("create database trading owner trading");
        primary.Execute("create role replicator login replication");
        primary.Execute("grant pg_read_all_stats to trading");
        return new PostgresServer($"host={primary.Host} user=replicator application_name=replica1");
    }

    private static void SetSynchronousReplica(PostgresServer server, string name)
    {
        server.Execute($"alter system set synchronous_standby_names = '{name}'");
        server.Execute("select pg_reload_conf()");
    }

    private static Task<CentreHost> StartCentre(PostgresServer primary, PostgresServer replica) => CentreHost.StartNew(
        "--database",
        $"Host={primary.Host},{replica.Host};Target Session Attributes=primary;Database=trading;Username=trading");

    private static Task<HealthReport> WaitForHealth(CentreHost host, HealthStatus status, string? cause = null) =>
        Eventually.WaitFor($"the journal is {status} {cause}", async () =>
        {
            var report = await host.App.Services.GetRequiredService<HealthCheckService>()
                .CheckHealthAsync(check => check.Name == nameof(HealthComponent.Journal));
            var entry = report.Entries.Values.Single();
            var named = entry.Data.GetValueOrDefault("cause") ?? entry.Exception?.Data["cause"];
            return report.Status == status && Equals(named, cause) ? report : null;
        });
}

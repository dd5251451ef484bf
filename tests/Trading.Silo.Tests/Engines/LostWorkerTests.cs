using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;
using Trading.Grains.House;
using Trading.Silo.Engines;
using Trading.Silo.Health;
using Trading.Silo.Storage;
using Trading.Silo.Tests.Faults;
using Trading.Silo.Tests.Storage;
using Trading.Silo.Tests.Subscriptions;

namespace Trading.Silo.Tests.Engines;

/// <summary>A worker that is dead or cut off, but that the cluster still counts as a member.</summary>
[OnPostgres]
public sealed class LostWorkerTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly string _database = PostgresServer.NewSchema();
    private readonly List<FaultyLink> _links = [];

    private SiloOptions Options => TestNode.Options(_folder.Path, _database);

    public void Dispose()
    {
        _links.ForEach(link => link.Dispose());
        _folder.Dispose();
    }

    [StoreFact]
    public async Task A_new_leader_evicts_a_worker_that_has_been_silent_for_fifteen_seconds()
    {
        using (var leader = await StartLeader())
        {
            using var worker = TestProcessLauncher.Start(TestNode.JoinArgument, _folder.Path, _database);
            Assert.Equal(TestNode.JoinArgument, await worker.StandardOutput.ReadLineAsync());
            worker.Kill();
            await worker.WaitForExitAsync();
            await leader.StopAsync();
        }

        using (var databases = new PostgresDatabases(_database))
        {
            databases.Open(MembershipSchema.Store, MembershipSchema.Migrations).Write(connection => connection.Run(
                "update silo set started_at = started_at - interval '16 s', alive_at = alive_at - interval '16 s'"));
        }

        // With Orleans' default heartbeat, the worker would count as alive for 90 seconds and this start would fail.
        using var next = await TestNode.StartReachable(services => services.AddTradingSilo(Options)
            .Configure<ClusterMembershipOptions>(options => options.MaxJoinAttemptTime = TimeSpan.FromSeconds(50)));

        Assert.Equal(1, CountActive(next));
        await next.StopAsync();
    }

    [StoreFact]
    public async Task Both_nodes_name_the_cause_while_a_worker_is_cut_from_the_cluster_port_alone()
    {
        using var leader = await StartLeader();
        var own = Directory.CreateDirectory(_folder.File("worker")).FullName;
        File.Copy(_folder.File("data.key"), Path.Combine(own, "data.key"));
        using var worker = await Start(services => services.AddJoinedSilo(Options with { Data = own }));
        await EventCountingSubscriber.WaitUntil(() => CountActive(leader) == 2);
        Assert.Equal((null, null), await CausesOf(worker, leader));

        var repaired = new TaskCompletionSource();
        _links.ForEach(link => _ = link.Stall(repaired.Task));

        Assert.Equal((HealthCause.LeaderUnreachable, HealthCause.NodeCutOff), await CausesOf(worker, leader));
        repaired.SetResult();
        Assert.Equal((null, null), await CausesOf(worker, leader));
        await worker.StopAsync();
        await leader.StopAsync();
    }

    private static int CountActive(IHost node) => node.Services.GetRequiredService<IClusterMembershipService>()
        .CurrentSnapshot.Members.Values.Count(member => member.Status == SiloStatus.Active);

    /// <summary>The leader fetches the worker's report after one check, and shows it at the next.</summary>
    private static async Task<(string? Worker, string? Leader)> CausesOf(IHost worker, IHost leader)
    {
        foreach (var node in new[] { worker, leader, leader })
        {
            await node.Services.GetRequiredService<HealthMonitor>().Refresh(default);
        }

        return (CauseOf(worker), CauseOf(leader));

        static string? CauseOf(IHost node) =>
            node.Services.GetRequiredService<IHealthProvider>().GetHealth().Causes.GetValueOrDefault(HealthComponent.Cluster);
    }

    private Task<IHost> StartLeader() => Start(services => services.AddTradingSilo(Options));

    /// <summary>Starts a node whose cluster port is behind a link, and which declares no other node dead.</summary>
    private Task<IHost> Start(Action<IServiceCollection> add) => TestNode.StartReachable(services =>
    {
        add(services);
        services.Configure<ClusterMembershipOptions>(options => options.LivenessEnabled = false);
        var inner = new IPEndPoint(IPAddress.Loopback, TestNode.FreePort());
        var link = new FaultyLink(new IPEndPoint(IPAddress.Loopback, 0), () => inner);
        _links.Add(link);
        services.PostConfigure<EndpointOptions>(options =>
            (options.SiloPort, options.SiloListeningEndpoint) = (((IPEndPoint)link.Address).Port, inner));
    });
}

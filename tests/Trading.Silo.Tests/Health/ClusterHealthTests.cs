using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Trading.Grains.House;
using Trading.Proofs.Primitives;
using Trading.Silo.Documents;
using Trading.Silo.Health;
using Trading.Silo.Leases;
using Trading.Silo.Storage;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Health;

/// <summary>A leader and a standby on one database. The test runs their health checks and renewals.</summary>
[OnPostgres]
public sealed class ClusterHealthTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private IHost? _leader;
    private IHost? _standby;

    public void Dispose()
    {
        _standby?.Dispose();
        _leader?.Dispose();
        _folder.Dispose();
    }

    [StoreFact]
    public async Task The_leader_learns_of_a_standbys_fault_and_keeps_its_lease()
    {
        Start();
        BreakDisk("standby");

        Assert.False(await IsLeaseFreeAfterChecks());

        var report = Assert.Single(_leader!.Services.GetRequiredService<ClusterHealth>().Others);
        Assert.Equal("standby", report.Node);
        Assert.Contains(new ComponentHealth(HealthComponent.Disk, ComponentHealthState.Down), report.Parts);
        Assert.Contains(new ComponentHealth(HealthComponent.Documents, ComponentHealthState.Good), report.Parts);
        var health = _leader.Services.GetRequiredService<HealthMonitor>();
        await health.Refresh(default);
        Assert.Equal(HealthCause.NodeCannotStore, health.GetHealth().Causes[HealthComponent.Cluster]);
    }

    [StoreFact]
    public async Task A_leader_offers_its_lease_only_while_it_cannot_store_and_a_standby_can()
    {
        Start();
        Assert.False(await IsLeaseFreeAfterChecks());

        var repair = BreakDisk("leader");
        Assert.True(await IsLeaseFreeAfterChecks());

        repair();
        Assert.False(await IsLeaseFreeAfterChecks());
    }

    [StoreFact]
    public async Task A_leader_keeps_its_lease_if_the_standby_cannot_write_the_documents_either()
    {
        Start();
        Directory.Delete(Path.Combine(_folder.File("shared"), "1", "uploads"));

        Assert.False(await IsLeaseFreeAfterChecks());
        Assert.False(_leader!.Services.GetRequiredService<IHealthProvider>().GetHealth().IsServing);
    }

    private Action BreakDisk(string node) =>
        Directory.CreateDirectory(Path.Combine(_folder.File(node), "health.tmp")).Delete;

    private async Task<bool> IsLeaseFreeAfterChecks()
    {
        foreach (var node in new[] { _leader!, _standby!, _standby!, _leader! })
        {
            await node.Services.GetRequiredService<HealthMonitor>().Refresh(default);
        }

        Assert.True(await _leader!.Services.GetRequiredService<NodeLease>().RenewAsync());
        return LeaderInfo.ReadCurrent(_standby!.Services.GetRequiredService<IDatabases>(), TimeProvider.System)!.IsOver;
    }

    private void Start()
    {
        var (database, shared) =
            (PostgresServer.NewSchema(), Directory.CreateDirectory(_folder.File("shared")).FullName);
        _leader = Build("leader", SiloSetup.AddTradingSilo);
        _leader.Services.GetRequiredService<FileDocumentStore>();
        _standby = Build("standby", SiloSetup.AddJoinedSilo);
        File.Copy(Path.Combine(_folder.File("leader"), "data.key"), Path.Combine(_folder.File("standby"), "data.key"));

        IHost Build(string name, Func<IServiceCollection, SiloOptions, IServiceCollection> add)
        {
            var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
            builder.Services.AddLogging()
                .AddKeyedSingleton<ISm2PrivateKey>(SiloSetup.LogKey, Sm2PrivateKey.FromScalar([.. new byte[31], 7]));
            add(builder.Services, new SiloOptions
            {
                Data = Directory.CreateDirectory(_folder.File(name)).FullName,
                Database = database,
                Documents = new() { Place = shared },
                Lease = new() { Standby = true, Machine = name, Duration = TimeSpan.FromHours(1) },
            });
            return builder.Build();
        }
    }
}

using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Silo.Tests.Storage;
using Trading.Silo.Tests.Subscriptions;

namespace Trading.Silo.Tests.Engines;

/// <summary>The leader's commands do not depend on the other nodes of its cluster.</summary>
[OnPostgres]
public sealed class ClusterTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly string _database = PostgresServer.NewSchema();

    public void Dispose() => _folder.Dispose();

    [StoreFact]
    public async Task Business_grains_run_on_the_leader_and_need_no_retry_when_another_node_is_killed()
    {
        // The killed node is never declared dead, so a call that needed it would fail.
        using var leader = await TestNode.StartReachable(services => services
            .AddTradingSilo(TestNode.Options(_folder.Path, _database))
            .Configure<ClusterMembershipOptions>(options => options.LivenessEnabled = false));
        using var joined = TestProcessLauncher.Start(TestNode.JoinArgument, _folder.Path, _database);
        Assert.Equal(TestNode.JoinArgument, await joined.StandardOutput.ReadLineAsync());
        var membership = leader.Services.GetRequiredService<IClusterMembershipService>();
        await EventCountingSubscriber.WaitUntil(() => CountActiveNodes() == 2);
        var grains = leader.Services.GetRequiredService<IGrainFactory>();
        var parties = Enumerable.Range(1, 24).Select(number => new TestParty(number)).ToArray();
        await Register(parties[..12]);
        var hosts = (await grains.GetGrain<IManagementGrain>(0).GetDetailedGrainStatistics())
            .Where(one => one.GrainType.Contains(nameof(PartyGrain), StringComparison.Ordinal))
            .Select(one => one.SiloAddress);
        Assert.Equal(Enumerable.Repeat(leader.Services.GetRequiredService<ILocalSiloDetails>().SiloAddress, 12), hosts);

        // Both running and new grains must answer while the cluster still counts the killed node as a member.
        joined.Kill();
        await joined.WaitForExitAsync();
        await Register(parties[12..]);
        foreach (var party in parties)
        {
            Assert.True((await Grain(party).Send(party.Add("add"))).IsAccepted);
            Assert.Equal(2, (await Grain(party).View())!.Certificates.Length);
        }

        Assert.Equal(2, CountActiveNodes());
        await leader.StopAsync();

        int CountActiveNodes() => membership.CurrentSnapshot.Members.Values.Count(one => one.Status == SiloStatus.Active);

        IPartyGrain Grain(TestParty party) => grains.GetGrain<IPartyGrain>(party.Id.Value);

        async Task Register(TestParty[] some) => Assert.All(
            await Task.WhenAll(some.Select(party => Grain(party).Send(party.Register()))),
            outcome => Assert.True(outcome.IsAccepted));
    }
}

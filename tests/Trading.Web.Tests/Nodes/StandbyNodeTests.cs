using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Nodes;

/// <summary>Leader and standby in separate processes. These tests run alone because they measure time.</summary>
[Collection(nameof(StandbyNodeTests))]
[CollectionDefinition(nameof(StandbyNodeTests), DisableParallelization = true)]
public sealed class StandbyNodeTests
{
    [PostgresFact]
    public Task A_killed_or_frozen_leader_is_replaced_within_thirty_seconds_and_fenced() => TestCluster.Run(
        2,
        async cluster =>
        {
            var (one, other) = (cluster.FirstNode, cluster.SecondNode);
            await one.KillWithoutRestart();
            await cluster.WaitForNewReceipts();

            // The old leader rejoins. Then the new leader is frozen while processing a command.
            await one.Start();
            await cluster.WaitForNewReceipts();
            await other.SendSignal("STOP");
            await cluster.WaitForNewReceiptsOf(cluster.BalancedBidder);
            await other.SendSignal("CONT");
            await cluster.WaitForNewReceipts();
            other.EnsureRunning();
        },
        "--Lease:Duration=00:00:05", "--Lease:Heartbeat=00:00:01");

    [PostgresFact]
    public Task Each_of_three_nodes_is_killed_in_turn_and_no_acknowledged_bid_is_lost() => TestCluster.Run(
        3,
        async cluster =>
        {
            // Orleans' failure detector slows down on a busy machine, and this test is not about speed.
            cluster.RecoveryLimit = TimeSpan.FromMinutes(3);

            // Kill the first leader, then the node that stayed a standby, then the second leader.
            await KillAndRestart(cluster.FirstNode);
            var successor = cluster.Leader();
            await KillAndRestart(cluster.Nodes.Except([cluster.FirstNode, successor]).Single());
            await KillAndRestart(successor);
            await cluster.WaitForNewReceipts();

            async Task KillAndRestart(Chaos.ManagedServerProcess node)
            {
                await node.KillWithoutRestart();
                await cluster.WaitForNewReceiptsOf(cluster.BalancedBidder);
                await node.Start();
                Assert.All(cluster.Nodes, one => one.EnsureRunning());
            }
        },
        "--Lease:Duration=00:00:05", "--Lease:Heartbeat=00:00:01");
}

namespace Trading.Silo.Outages;

/// <summary>
/// Tests that every active node answers. The grains of a failed node, and those in its part of the grain directory, are
/// unreachable until the cluster declares it dead.
/// </summary>
internal sealed class ClusterProbe(IClusterMembershipService membership, IGrainFactory grains)
{
    public Task Run()
    {
        SiloAddress[] nodes =
        [
            .. membership.CurrentSnapshot.Members.Values
                .Where(member => member.Status == SiloStatus.Active).Select(member => member.SiloAddress),
        ];
        return nodes.Length > 1 ? grains.GetGrain<IManagementGrain>(0).GetRuntimeStatistics(nodes) : Task.CompletedTask;
    }
}

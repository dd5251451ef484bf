using Microsoft.Extensions.Diagnostics.HealthChecks;
using Trading.Grains.House;

namespace Trading.Silo.Health;

/// <summary>Shows on the leader that a joined node cannot work. The centre runs on, but without that node's help.</summary>
internal sealed class JoinedNodesHealthCheck(ClusterHealth cluster) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var down = cluster.Others.Where(report => !report.IsLeader)
            .SelectMany(report => report.Parts.Where(one => one.State == ComponentHealthState.Down), (report, one) => (report.Node, one.Part))
            .ToList();
        if (down.Count == 0)
        {
            return Task.FromResult(HealthCheckResult.Healthy());
        }

        var cause = down.TrueForAll(one => one.Part == HealthComponent.Cluster) ? HealthCause.NodeCutOff : HealthCause.NodeCannotStore;
        var parts = string.Join(", ", down.Select(one => $"{one.Part} on {one.Node}"));
        return Task.FromResult(HealthCheckResult.Degraded($"Down: {parts}.").Because(cause));
    }
}

using Microsoft.Extensions.Diagnostics.HealthChecks;
using Trading.Silo.Engines;

namespace Trading.Silo.Health;

/// <summary>
/// Calls the leader through the cluster port. A joined node that is cut off there still reaches the database and
/// proxies requests, so nothing else shows that its file work fails.
/// </summary>
internal sealed class LeaderLinkHealthCheck(IClusterMembershipService? membership = null, IGrainFactory? grains = null)
    : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (membership?.CurrentSnapshot.Members.Values.FirstOrDefault(ClusterMembership.IsActiveLeader) is { } leader)
        {
            await grains!.GetGrain<IManagementGrain>(0).GetRuntimeStatistics([leader.SiloAddress]).ConfigureAwait(false);
        }

        return HealthCheckResult.Healthy();
    }
}

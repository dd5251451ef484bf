using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Trading.Silo.Leases;

/// <summary>Renews the lease, and stops the node when another one has taken it.</summary>
public sealed partial class LeaseHeartbeat(
    NodeLease lease,
    LeaseOptions options,
    TimeProvider machineTime,
    IHostApplicationLifetime application,
    ILogger<LeaseHeartbeat> logger) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!lease.IsLost)
        {
            // Wake early if the lease is lost, which a rejected write can reveal before the next heartbeat.
            await Task.WhenAny(Task.Delay(options.Beats, machineTime, stoppingToken), lease.Lost).ConfigureAwait(false);
            stoppingToken.ThrowIfCancellationRequested();
            try
            {
                await lease.RenewAsync().ConfigureAwait(false);
            }
            catch (IOException e)
            {
                // A failed renewal is only logged, because the lease stays valid for several more heartbeats.
                LeaseRenewalFailed(logger, e.Message);
            }
        }

        LeaseTakenByAnotherNode(logger, lease.Node);
        application.StopApplication();
    }

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "Could not renew this node's lease; the next heartbeat will retry: {Cause}")]
    private static partial void LeaseRenewalFailed(ILogger logger, string cause);

    [LoggerMessage(Level = LogLevel.Critical, Message = "Another node took the lease of node {Node}: stopping.")]
    private static partial void LeaseTakenByAnotherNode(ILogger logger, string node);
}

using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.House;
using Trading.Silo.Engines;
using Trading.Silo.Storage;

namespace Trading.Silo.Leases;

/// <summary>
/// Polls the lease on a non-leader node to track the current leader. If the lease expires and this node is a standby,
/// it stops the application, so that the node restarts as the leader.
/// </summary>
public sealed partial class LeaderMonitor(
    IDatabases databases, LeaseOptions options, TimeProvider machineTime, IHostApplicationLifetime application,
    IHealthProvider health, ILogger<LeaderMonitor> logger)
    : BackgroundService
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly Database _database = databases.Open(NodeLease.Store, NodeLease.Migrations);
    private volatile LeaderInfo? _last;
    private volatile bool _isTakingOver;
    private CancellationTokenSource _change = new();

    /// <summary>The leader at the last poll; null before the first poll or if there has never been one.</summary>
    public LeaderInfo? Last => _last;

    /// <summary>Cancelled when the lease changes, because the former leader will no longer respond.</summary>
    public CancellationToken Change => Volatile.Read(ref _change).Token;

    /// <summary>Whether this standby stopped in order to become the leader.</summary>
    public bool IsTakingOver => _isTakingOver;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // When the lease last changed, by the local monotonic clock.
        var since = machineTime.GetTimestamp();
        while (true)
        {
            try
            {
                var seen = await _database.ReadAsync(connection => LeaderInfo.Read(_database, connection, machineTime), stoppingToken).ConfigureAwait(false);
                if (seen?.Ends != _last?.Ends || seen?.Number != _last?.Number)
                {
                    since = machineTime.GetTimestamp();
                }

                var leaderChanged = _last is { } last && seen?.Number != last.Number;
                _last = seen;
                if (leaderChanged)
                {
                    await Interlocked.Exchange(ref _change, new CancellationTokenSource()).CancelAsync().ConfigureAwait(false);
                }

                // A standby that cannot work lets a healthy one go first.
                var delay = health.GetHealth().IsServing ? options.Beats : options.Beats + options.Lasts;
                if (options.Standby && seen is { IsOver: true } && machineTime.GetElapsedTime(since) > delay)
                {
                    LeaderLeaseExpired(logger, seen.Machine, seen.Ends);
                    ClusterMembership.EvictLeaders(databases, seen.Number);
                    _isTakingOver = true;
                    application.StopApplication();
                    return;
                }
            }
            catch (IOException)
            {
                // The database is unreachable, so the leader could not renew its lease either. Restart the timer to
                // give the leader a full heartbeat interval once the database is back.
                since = machineTime.GetTimestamp();
            }

            await Task.Delay(PollInterval, machineTime, stoppingToken).ConfigureAwait(false);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "The lease of leader {Machine} expired at {Ends:u}. This node is taking over.")]
    private static partial void LeaderLeaseExpired(ILogger logger, string machine, DateTimeOffset ends);
}

using Microsoft.Extensions.Hosting;
using Trading.Silo.Journal;
using Trading.Silo.Schedules;
using Trading.Silo.Storage;

namespace Trading.Silo.Log;

/// <summary>Makes a standby remember the leader's checkpoints, so that it never continues a rolled-back log.</summary>
internal sealed class StandbyCheckpointWatcher(IDatabases databases, RollbackGuard guard, JobScheduler jobs)
    : BackgroundService
{
    private readonly Database _log = databases.Open(SqlPublicLog.Store, SqlPublicLog.Migrations);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => jobs.RunPeriodically(
        "log-checkpoint",
        TimeSpan.FromSeconds(1),
        async cancellation => guard.Remember(await _log.ReadAsync(LogMark.ReadLast, cancellation)),
        stoppingToken);
}

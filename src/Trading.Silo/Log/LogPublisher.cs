using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Silo.Schedules;

namespace Trading.Silo.Log;

/// <summary>
/// Appends a batch to the public transparency log at fixed intervals, aligned to the system clock. Neither a batch nor
/// its timing may reveal bidding activity (招标投标法 第二十二条).
/// </summary>
public sealed partial class LogPublisher(
    SqlPublicLog log, LogOptions options, TimeProvider machineTime, JobScheduler jobs, ILogger<LogPublisher> logger,
    long leaves = 0) : BackgroundService
{
    private long _last = machineTime.GetTimestamp();
    private bool _hasMinimumSize;

    /// <summary>The time since the last batch, or since startup if there was none.</summary>
    public TimeSpan SinceLast => machineTime.GetElapsedTime(Volatile.Read(ref _last));

    /// <summary>Returns the time until the next multiple of the interval, which is always positive.</summary>
    public static TimeSpan UntilNext(DateTimeOffset now, TimeSpan interval) =>
        TimeSpan.FromTicks(interval.Ticks - (now.UtcTicks % interval.Ticks));

    internal async Task Execute(JobRun run)
    {
        if (_hasMinimumSize)
        {
            // A failed batch is not retried early. The next scheduled batch includes its events.
            await run.TryProcess("batch", "batch", TimeSpan.Zero, () => Publish(run.Cancellation)).ConfigureAwait(false);
        }
        else
        {
            await log.Grow(leaves, run.Cancellation).ConfigureAwait(false);
            _hasMinimumSize = true;
        }

        run.RerunAfter(UntilNext(machineTime.GetUtcNow(), options.Interval));
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        jobs.Run("public-log", Execute, stoppingToken);

    private async Task Publish(CancellationToken cancellation)
    {
        var repairsBefore = log.TileRepairs;
        await log.Publish(cancellation).ConfigureAwait(false);
        if (log.TileRepairs > repairsBefore)
        {
            CorruptTilesRebuilt(logger);
        }

        Volatile.Write(ref _last, machineTime.GetTimestamp());
    }

    [LoggerMessage(Level = LogLevel.Error,
        Message = "Corrupt tiles of the public log were rebuilt from its leaves before signing. Check the disk for other damage.")]
    private static partial void CorruptTilesRebuilt(ILogger logger);
}

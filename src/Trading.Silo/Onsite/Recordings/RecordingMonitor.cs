using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Silo.AtRest;
using Trading.Silo.Journal;
using Trading.Silo.Schedules;

namespace Trading.Silo.Onsite.Recordings;

/// <summary>Checks that every recording segment in the journal has its file.</summary>
internal sealed partial class RecordingMonitor(
    SiloOptions options, SqlJournal journal, IAtRestKey key, JobScheduler jobs, ILogger<RecordingMonitor> log)
    : BackgroundService, IHealthCheck
{
    private static readonly TimeSpan NormalInterval = TimeSpan.FromHours(6);
    private static readonly TimeSpan IntervalWhileMissing = TimeSpan.FromMinutes(5);

    private volatile int _missing;

    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(_missing == 0 ? HealthCheckResult.Healthy() : HealthCheckResult.Degraded("Recording segments are missing."));

    internal async Task Check(CancellationToken cancellation)
    {
        var folder = options.Recordings.FolderIn(options.Data);
        var missing = await journal.Database.ReadLongAsync(async connection => await RecordedSegments
            .Paths(connection, key).CountAsync(IsMissing, cancellation));
        if (missing > 0 && missing != _missing)
        {
            SegmentsMissing(log, missing, folder);
        }

        _missing = missing;

        bool IsMissing(string path)
        {
            cancellation.ThrowIfCancellationRequested();
            return !File.Exists(Path.Combine(folder, path));
        }
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        jobs.Run("missing-recordings", Execute, stoppingToken);

    private async Task Execute(JobRun run)
    {
        await Check(run.Cancellation);
        run.RerunAfter(_missing == 0 ? NormalInterval : IntervalWhileMissing);
    }

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "{Count} recording segments are missing from {Folder}. Mount the folder or copy them from a backup.")]
    private static partial void SegmentsMissing(ILogger log, int count, string folder);
}

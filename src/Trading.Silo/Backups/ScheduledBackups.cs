using System.Globalization;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.Law;
using Trading.Silo.Faults;
using Trading.Silo.Schedules;

namespace Trading.Silo.Backups;

/// <summary>
/// Makes one backup a day on the leader node, and deletes the oldest backups. If the scheduled time was missed, the
/// backup is made as soon as possible.
/// </summary>
internal sealed partial class ScheduledBackups(SiloOptions silo, BackupOptions options, JobScheduler jobs, ILogger<ScheduledBackups> log)
    : BackgroundService
{
    private const string NameFormat = "'trading-daily-'yyyy-MM-dd";

    /// <summary>
    /// The delay before retrying a failed backup. It is long because an attempt may have read the whole store.
    /// </summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromHours(1);

    private long? _failedAt;

    internal void RunIfDue()
    {
        var time = silo.MachineTime;
        if (_failedAt is { } failed && time.GetElapsedTime(failed) < RetryDelay)
        {
            return;
        }

        try
        {
            var day = BeijingDay.Of(time.GetUtcNow() - options.At);
            var folder = Path.Combine(options.Folder, day.ToString(NameFormat, CultureInfo.InvariantCulture));
            if (!Directory.Exists(folder))
            {
                Make(folder);
                Prune(day);
            }
        }
        catch (Exception e)
        {
            _failedAt = time.GetTimestamp();
            BackupFailed(log, e.Message, UnexpectedError.Of(e));
        }
    }

    // Checks every minute whether a backup is due. A running backup cannot be cancelled, so a node that stops leaves an
    // incomplete folder, which the next attempt deletes.
    protected override Task ExecuteAsync(CancellationToken stoppingToken) => options.Folder.Length == 0 ? Task.CompletedTask
        : jobs.RunPeriodically("backup", TimeSpan.FromMinutes(1), stop => Task.Run(RunIfDue, stop).WaitAsync(stop), stoppingToken);

    private void Make(string folder)
    {
        // Do not create a missing backup folder, because its disk may not be mounted, and the backup would then fill
        // another disk.
        if (!Directory.Exists(options.Folder))
        {
            throw new IOException($"Backups:Folder {options.Folder} does not exist. Mount or create it.");
        }

        var partial = Path.Combine(options.Folder, "trading-daily-incomplete");
        DeletePartial();
        try
        {
            var manifest = CentreBackup.Make(silo, partial, silo.MachineTime, options.WithRecordings);
            Directory.Move(partial, folder);
            BackupWritten(log, folder);
            foreach (var line in manifest.KnownDamage().Lines)
            {
                BackupDamaged(log, folder, line);
            }
        }
        finally
        {
            DeletePartial();
        }

        void DeletePartial()
        {
            if (Directory.Exists(partial))
            {
                Directory.Delete(partial, recursive: true);
            }
        }
    }

    /// <summary>
    /// Deletes the oldest backups beyond the number to keep, except the latest undamaged one. Backups that a wrong
    /// clock dated in the future are ignored, so that they do not displace real ones.
    /// </summary>
    private void Prune(DateOnly today)
    {
        var newestFirst = Directory.EnumerateDirectories(options.Folder)
            .Where(path => DateOnly.TryParseExact(Path.GetFileName(path), NameFormat, CultureInfo.InvariantCulture, default, out var day)
                && day <= today)
            .OrderDescending(StringComparer.Ordinal).ToList();
        var lastGood = newestFirst.Find(path => BackupManifest.Find(path)?.KnownDamage().IsEmpty == true);
        foreach (var path in newestFirst.Skip(options.Keep).Where(path => path != lastGood))
        {
            Directory.Delete(path, recursive: true);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Wrote the daily backup {Folder}.")]
    private static partial void BackupWritten(ILogger log, string folder);

    [LoggerMessage(Level = LogLevel.Error, Message = "The backup {Folder} contains damage: {Damage}")]
    private static partial void BackupDamaged(ILogger log, string folder, string damage);

    [LoggerMessage(Level = LogLevel.Error, Message = "The daily backup failed and will be retried in an hour: {Cause}")]
    private static partial void BackupFailed(ILogger log, string cause, Exception? defect);
}

using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Silo.Schedules;

namespace Trading.Silo.Documents;

/// <summary>Deletes expired uploads periodically.</summary>
public sealed partial class ExpiredUploadCleanup(
    FileDocumentStore store, DocumentOptions options, JobScheduler jobs, IServiceProvider services,
    ILogger<ExpiredUploadCleanup> logger) : BackgroundService
{
    /// <summary>
    /// Deletes expired uploads. It first waits for the retention service to process all recorded events, so that no
    /// referenced document is deleted.
    /// </summary>
    /// <returns>The number of deleted uploads.</returns>
    public async Task<int> Run(CancellationToken cancellation = default)
    {
        await services.GetRequiredService<DocumentRetentionService>().RequireCurrent(cancellation).ConfigureAwait(false);
        return await store.Expire(cancellation).ConfigureAwait(false);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        jobs.RunPeriodically("document-sweep", options.SweepInterval, Sweep, stoppingToken);

    private async Task Sweep(CancellationToken cancellation)
    {
        if (await Run(cancellation).ConfigureAwait(false) is > 0 and var count)
        {
            ExpiredUploadsDeleted(logger, count);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Deleted {Count} expired uploads that no command referred to.")]
    private static partial void ExpiredUploadsDeleted(ILogger logger, int count);
}

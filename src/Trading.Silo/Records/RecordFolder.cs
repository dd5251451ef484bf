using Microsoft.Extensions.Hosting;
using Trading.Silo.Schedules;

namespace Trading.Silo.Records;

/// <summary>Keeps the records' folder of a standby as that of the node that leads, so that little is left to do when it takes the lead.</summary>
internal sealed class RecordFolder(RecordShelf shelf, JobScheduler jobs) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        jobs.Every("archive-copies", TimeSpan.FromMinutes(1), shelf.LayOut, stoppingToken, startNow: true);
}

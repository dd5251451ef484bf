using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.Shell;

namespace Trading.Silo.Journal;

/// <summary>
/// The access history only counts events that exceed its rate limit, and keeps the counts in memory. This service
/// writes them to the journal at shutdown, if the journal is available.
/// </summary>
internal sealed partial class AccessHistoryFlush(IAccessHistory history, ILogger<AccessHistoryFlush> log) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        try
        {
            await history.Flush(cancellationToken);
        }
        catch (Exception e) when (e is IOException or OperationCanceledException)
        {
            AccessCountsNotSaved(log, e.Message);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "Could not save the last window's access counts; they are lost: {Cause}")]
    private static partial void AccessCountsNotSaved(ILogger log, string cause);
}

using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Journal;
using Trading.Grains.Log;
using Trading.Grains.Shell;
using Trading.Silo.Journal;

namespace Trading.Web.Tests.Support;

/// <summary>Waits for timers and background services without polling or prompting them. The host must be the leader.</summary>
internal static class CentreHostBarriers
{
    /// <summary>
    /// Calls <paramref name="read"/> now and after each new event of a grain, until it returns a value. The result must
    /// depend only on that grain's state, not on a read model.
    /// </summary>
    public static async Task<T> WaitForGrain<T>(this CentreHost host, StreamId stream, string description, Func<Task<T?>> read) where T : class
    {
        var journal = host.App.Services.GetRequiredService<SqlJournal>();
        var sequencer = host.App.Services.GetRequiredService<ICommandSequencer>();
        using var timeout = new CancellationTokenSource(Eventually.MaxWait);
        try
        {
            while (true)
            {
                var position = await journal.LastPositionAsync(timeout.Token);

                // An event reaches the journal before the grain's views. Its command holds a ticket until both have it.
                await sequencer.WaitForOutstanding(stream.Value, DateTimeOffset.MaxValue, timeout.Token);
                if (await read() is { } found)
                {
                    return found;
                }

                await journal.Tail(position, timeout.Token).FirstAsync(recorded => recorded.Stream == stream, timeout.Token);
            }
        }
        catch (OperationCanceledException e) when (timeout.IsCancellationRequested)
        {
            throw new TimeoutException($"Timed out after {Eventually.MaxWait} waiting for: {description}.", e);
        }
    }

    /// <summary>Waits until the public log contains every event recorded so far.</summary>
    public static async Task WaitForPublicLog(this CentreHost host)
    {
        var position = await host.App.Services.GetRequiredService<SqlJournal>().LastPositionAsync();
        await host.App.Services.GetRequiredService<IPublicLog>().WaitUntilPublished(position).WaitAsync(Eventually.MaxWait);
    }
}

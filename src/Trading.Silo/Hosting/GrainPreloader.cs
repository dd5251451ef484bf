using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Tenders;
using Trading.Silo.Faults;
using Trading.Silo.Journal;

namespace Trading.Silo.Hosting;

/// <summary>
/// Activates recently used tenders and auctions with long streams at startup, so that the first request does not wait
/// for them. Startup waits at most <see cref="StartupTimeout"/>; the rest continues in the background.
/// </summary>
internal sealed partial class GrainPreloader(SqlJournal journal, IGrainFactory grains, TimeProvider time, ILogger<GrainPreloader> log) : IHostedService
{
    private const int MaxGrains = 16;

    private static readonly TimeSpan RecentPeriod = TimeSpan.FromDays(7);

    private static readonly TimeSpan StartupTimeout = TimeSpan.FromSeconds(5);

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        try
        {
            await Task.Run(() => Preload(cancellationToken), cancellationToken).WaitAsync(StartupTimeout, cancellationToken).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            // Preloading timed out, so let startup continue. At worst, a request waits for its own grain to load.
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            Failed(log, e.Message, UnexpectedError.Of(e));
        }
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private async Task Preload(CancellationToken cancellation)
    {
        var since = time.GetUtcNow() - RecentPeriod;
        var streams = new List<(StreamId Stream, DateTimeOffset At)>();
        foreach (var stream in await journal.LongStreams(cancellation).ConfigureAwait(false))
        {
            var head = await journal.Head(stream, cancellation).ConfigureAwait(false);
            await foreach (var last in journal.Read(stream, Math.Max(head.Version, 1), cancellation).ConfigureAwait(false))
            {
                streams.Add((stream, last.RecordedAt));
                break;
            }
        }

        await Task.WhenAll(streams.Where(one => one.At >= since)
            .OrderByDescending(one => one.At)
            .Take(MaxGrains)
            .Select(one => Activate(one.Stream))).ConfigureAwait(false);
    }

    private Task Activate(StreamId stream) => stream.KeyOf(AuctionGrain.Kind) is { } auction ? grains.GetGrain<IAuctionGrain>(auction).View()
        : stream.KeyOf(TenderGrain.Kind) is { } tender ? grains.GetGrain<ITenderGrain>(tender).View()
        : Task.CompletedTask;

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "Could not preload tenders and auctions; they will load on first use: {Cause}")]
    private static partial void Failed(ILogger log, string cause, Exception? defect);
}

using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.Auctions;
using Trading.Silo.Schedules;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Auctions;

/// <summary>Writes the heartbeat while auctions run, and restores their lost time after a restart.</summary>
internal sealed class AuctionRecovery(
    AuctionRooms rooms, AuctionIndex index, AuctionSteps steps, AliveMark alive, TimeProvider time, QuartzJobs jobs,
    SubscriptionRuntime runtime, ILogger<AuctionRecovery> log) : BackgroundService
{
    private const string Job = "auction-heartbeat";

    private readonly JobRetries _retries = runtime.Jobs.Track("auctions", log);
    private readonly TaskCompletionSource _restored = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when auctions may be closed.</summary>
    public Task Restored => _restored.Task;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var last = alive.Read().GetValueOrDefault();
        await index.Loaded.WaitAsync(stoppingToken);
        var interrupted = new Queue<Auction>(rooms.Running);
        await Beat();
        await jobs.Repeat(Job, TimeSpan.FromSeconds(1), Beat, stoppingToken);

        async Task Beat()
        {
            try
            {
                for (; interrupted.TryPeek(out var auction); interrupted.Dequeue())
                {
                    await steps.NoteInterruption(auction, last);
                }

                _restored.TrySetResult();
                await (rooms.Running.Any() ? alive.Write(time.GetUtcNow()) : Task.CompletedTask);
                _retries.Clear(Job);
            }
            catch (Exception e) when (!stoppingToken.IsCancellationRequested)
            {
                _retries.RecordFailure(Job, Job, e, TimeSpan.Zero);
            }
        }
    }
}

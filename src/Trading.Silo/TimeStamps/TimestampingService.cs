using System.Collections.Immutable;
using System.Text;
using Microsoft.Extensions.Logging;
using Trading.Grains.Journal;
using Trading.Grains.Log;
using Trading.Grains.Tenders;
using Trading.Grains.TimeStamps;
using Trading.Proofs.Primitives;
using Trading.Proofs.TimeStamps;
using Trading.Silo.Schedules;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.TimeStamps;

/// <summary>
/// Obtains third-party RFC 3161 timestamps for the log's checkpoints: daily, once all of a tender's bids are in the
/// log, and before each archive. If no service responds, the failure is recorded and work continues.
/// </summary>
internal sealed class TimestampingService(
    SubscriptionRuntime runtime, IPublicLog log, TimestampClient client, ITimestampAuthorities authorities, TimeProvider time, JobScheduler jobs,
    ILogger<TimestampingService> logger)
    : JournalSubscriber(runtime, "timestamps", 1, EventFilter.Types(typeof(BiddingClosed))), ILogTimestamps
{
    /// <summary>A timestamp is renewed this long before its certificate expires.</summary>
    private static readonly TimeSpan RenewalLeadTime = TimeSpan.FromDays(90);

    private static readonly TimeSpan Daily = TimeSpan.FromDays(1);

    /// <summary>
    /// The maximum time between reading a checkpoint of the public log and receiving its timestamp. A timestamp that
    /// takes longer, as after a clock change, is discarded. It would not cover the events recorded in between, so they
    /// would look backdated.
    /// </summary>
    private static readonly TimeSpan MaxTimestampDelay = TimeSpan.FromHours(12);

    private readonly SemaphoreSlim _timestampLock = new(1);
    private readonly DateTimeOffset _startedAt = time.GetUtcNow();

    /// <summary>The last journal position that a timestamp of this run covers.</summary>
    private long _coveredPosition = -1;

    public async Task<ImmutableArray<KeptStamp>> All() => [.. (await client.Grain.View()).Stamps.Values.OrderBy(one => one.Size)];

    public Task EnsureTimestamped(long position, CancellationToken cancellation) => RunAndLogErrors(
        async () =>
        {
            await log.WaitUntilPublished(position, cancellation);
            await TimestampCheckpoint(position, cancellation);
        },
        cancellation);

    public override void Dispose()
    {
        _timestampLock.Dispose();
        base.Dispose();
    }

    protected override SubscriptionStart Start => SubscriptionStart.End;

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        _ = EnsureTimestamped(recorded.Position, cancellation);
        return default;
    }

    protected override Task RunAfterCatchUp(CancellationToken cancellation) =>
        jobs.RunPeriodically("timestamps", TimestampClient.FailureCooldown, TimestampAndRenewDue, cancellation);

    private async Task TimestampAndRenewDue(CancellationToken cancellation)
    {
        var (state, now) = (await client.Grain.View(), time.GetUtcNow());
        if (now - (state.Last?.At ?? _startedAt) >= Daily)
        {
            await TimestampCheckpoint(long.MaxValue, cancellation);
        }

        foreach (var old in state.Stamps.Values.Where(one =>
            one.Ends - now <= RenewalLeadTime && now <= one.Ends && one.Stamp.Tokens.Length < LogStamp.TokenLimit))
        {
            if (await client.RequestTimestamp(StampAlgorithm.Sha384, old.Stamp.Evidence(), cancellation) is { } token)
            {
                await client.Send($"renew-{old.Number}-{old.Stamp.Tokens.Length}", new RenewStamp(old.Number, token, authorities.Certificates));
            }
        }
    }

    /// <summary>
    /// Timestamps the latest checkpoint, unless it or the needed position already has a timestamp. Each timestamp is
    /// itself an event, so the next one waits for another batch of the log.
    /// </summary>
    private async Task TimestampCheckpoint(long neededPosition, CancellationToken cancellation)
    {
        await _timestampLock.WaitAsync(cancellation);
        try
        {
            if (neededPosition <= _coveredPosition)
            {
                return;
            }

            // Wait for the log, so that the checkpoint covers everything recorded before the timestamp.
            var (moment, last) = (time.GetUtcNow(), await Runtime.Journal.LastPositionAsync(cancellation));
            await log.WaitUntilPublished(last, cancellation);
            var note = (await log.Checkpoint(cancellation)).ToString();
            if ((await client.Grain.View()).Last?.Stamp.Checkpoint != note
                && await client.RequestTimestamp(client.Algorithm, Encoding.UTF8.GetBytes(note), cancellation)
                    is { } token
                && time.GetUtcNow() - moment < MaxTimestampDelay)
            {
                await client.Send($"stamp-{Digest.OfUtf8(note).ToString()[..32]}", new KeepStamp(note, token, authorities.Certificates));
            }

            if ((await client.Grain.View()).Last?.Stamp.Checkpoint == note)
            {
                _coveredPosition = last;
            }
        }
        finally
        {
            _timestampLock.Release();
        }
    }

    /// <summary>
    /// Runs the work and logs any failure instead of throwing, so that a timestamping failure does not block the
    /// caller. There is no retry, because the next timestamp also covers the earlier events.
    /// </summary>
    private async Task RunAndLogErrors(Func<Task> work, CancellationToken cancellation)
    {
        try
        {
            await work();
        }
        catch (Exception e) when (!cancellation.IsCancellationRequested)
        {
            TimestampClient.TimestampRequestFailed(logger, e.Message);
        }
        catch (OperationCanceledException)
        {
            // The node is shutting down.
        }
    }
}

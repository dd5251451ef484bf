using System.Collections.Immutable;
using System.Net.Http.Headers;
using System.Text;
using Microsoft.Extensions.Logging;
using Trading.Grains.Journal;
using Trading.Grains.Log;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.TimeStamps;
using Trading.Proofs.Primitives;
using Trading.Proofs.TimeStamps;
using Trading.Silo.Schedules;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.TimeStamps;

/// <summary>
/// Has the log's checkpoints stamped by others than the centre: once a day, once all bids of a tender are in the log, and before each record. Where no
/// service answers, everything goes on, and the book says so.
/// </summary>
internal sealed partial class TimestampingService(
    SubscriptionRuntime runtime, IPublicLog log, Func<IGrainFactory> grains, IStampDesk stamps, IStampServices services, TimeStampOptions options, Entropy entropy,
    TimeProvider time, TimeProvider machineTime, JobScheduler jobs, IHttpClientFactory clients, ILogger<TimestampingService> logger)
    : JournalSubscriber(runtime, "timestamps", 1, EventFilter.Types(typeof(BiddingClosed))), ILogStamps
{
    public const string Client = "timestamps";

    /// <summary>Bytes of an answer that are read.</summary>
    public const int AnswerLimit = TimeStamp.MaximumSize + 1024;

    /// <summary>Old evidence is stamped anew so long before its certificate ends.</summary>
    private static readonly TimeSpan Renewed = TimeSpan.FromDays(90);

    private static readonly TimeSpan Daily = TimeSpan.FromDays(1);

    /// <summary>
    /// How long after its moment a stamp of a checkpoint still says anything: what was recorded meanwhile is not in it, and would look backdated
    /// where somebody moved the clock.
    /// </summary>
    private static readonly TimeSpan Fresh = TimeSpan.FromHours(12);

    /// <summary>After a failure nobody is made to wait for services again so soon.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(1);

    private readonly HttpClient _http = clients.CreateClient(Client);
    private readonly SemaphoreSlim _one = new(1);
    private readonly StampAlgorithm _algorithm = StampAlgorithm.All.FirstOrDefault(one => one.Name == options.Digest && one != StampAlgorithm.Sha384)
        ?? throw new InvalidDataException($"Stamps:Digest is {options.Digest}: say SHA-256 or SM3.");

    private readonly DateTimeOffset _since = time.GetUtcNow();
    private long _failed = long.MinValue;

    public async Task<ImmutableArray<KeptStamp>> All() => [.. (await Book.View()).Stamps.Values.OrderBy(one => one.Size)];

    public Task Cover(long position, CancellationToken cancellation) => Quietly(
        async () =>
        {
            await log.PendingPublished(position, cancellation);
            await Stamp(cancellation);
        },
        cancellation);

    public override void Dispose()
    {
        _http.Dispose();
        _one.Dispose();
        base.Dispose();
    }

    protected override SubscriptionStart Start => SubscriptionStart.End;

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        _ = Cover(recorded.Position, cancellation);
        return default;
    }

    protected override Task RunAfterCatchUp(CancellationToken cancellation) =>
        jobs.Every("timestamps", Pause, Look, cancellation);

    private IStampGrain Book => grains().GetGrain<IStampGrain>(IStampGrain.Key);

    private async Task Look(CancellationToken cancellation)
    {
        var (book, now) = (await Book.View(), time.GetUtcNow());
        if (now - (book.Last?.At ?? _since) >= Daily)
        {
            await Stamp(cancellation);
        }

        foreach (var old in book.Stamps.Values.Where(one => one.Ends - now <= Renewed && now <= one.Ends && one.Stamp.Tokens.Length < LogStamp.TokenLimit))
        {
            if (await Ask(StampAlgorithm.Sha384, old.Stamp.Evidence(), cancellation) is { } token)
            {
                await Send($"renew-{old.Number}-{old.Stamp.Tokens.Length}", new RenewStamp(old.Number, token, services.Certificates));
            }
        }
    }

    /// <summary>Stamps the newest checkpoint, unless it is stamped already.</summary>
    private async Task Stamp(CancellationToken cancellation)
    {
        await _one.WaitAsync(cancellation);
        try
        {
            // Whatever was recorded before the stamp's time is in the log that it is over.
            var moment = time.GetUtcNow();
            await log.PendingPublished(await Runtime.Journal.LastPositionAsync(cancellation), cancellation);
            var note = (await log.Checkpoint(cancellation)).ToString();
            if ((await Book.View()).Last?.Stamp.Checkpoint != note && await Ask(_algorithm, Encoding.UTF8.GetBytes(note), cancellation) is { } token
                && time.GetUtcNow() - moment < Fresh)
            {
                await Send($"stamp-{Digest.OfUtf8(note).ToString()[..32]}", new KeepStamp(note, token, services.Certificates));
            }
        }
        finally
        {
            _one.Release();
        }
    }

    /// <summary>The first stamp that holds; null where no service gives one.</summary>
    private async Task<string?> Ask(StampAlgorithm algorithm, byte[] stamped, CancellationToken cancellation)
    {
        var addresses = await services.Addresses(cancellation);
        if (addresses.IsEmpty || (_failed != long.MinValue && machineTime.GetElapsedTime(_failed) < Pause))
        {
            return null;
        }

        var roots = services.Certificates.SelectMany(pem => StampCertificate.ReadAll(pem)).ToArray();
        var cause = "";
        foreach (var address in addresses)
        {
            try
            {
                var request = StampRequest.Of(algorithm, stamped, entropy);
                using var body = new ByteArrayContent(request.ToDer()) { Headers = { ContentType = new MediaTypeHeaderValue(StampRequest.MediaType) } };
                using var answer = await _http.PostAsync(address, body, cancellation);
                answer.EnsureSuccessStatusCode();
                var stamp = request.Read(await answer.Content.ReadAsByteArrayAsync(cancellation));
                if (stamp.Fault(stamped, roots) is not { } fault)
                {
                    _failed = long.MinValue;
                    return Convert.ToBase64String([.. stamp.Token]);
                }

                cause = $"{address.Host}: {fault}";
            }
            catch (Exception e) when (e is HttpRequestException or FormatException or TaskCanceledException && !cancellation.IsCancellationRequested)
            {
                cause = $"{address.Host}: {e.Message}";
            }
        }

        _failed = machineTime.GetTimestamp();
        NoStamp(logger, cause);
        if ((await Book.View()).Missed is null)
        {
            await Send($"missed-{time.GetUtcNow().ToUnixTimeMilliseconds()}", new NoteMissed(cause.Length > 500 ? cause[..500] : cause));
        }

        return null;
    }

    private async Task Send(string id, StampCommand command)
    {
        using var ticket = stamps.Take(StreamId.Of(IStampGrain.Kind, IStampGrain.Key).Value);
        var answer = await Book.Send(ticket, CommandId.Create(id), Actor.Platform, command);
        if (answer.Refusal is { } refusal)
        {
            NotKept(logger, refusal.Code, refusal.Facts.GetValueOrDefault("cause") ?? "");
        }
    }

    /// <summary>Nothing of a centre waits for a stamp: what fails is told, and tried again with the next one.</summary>
    private async Task Quietly(Func<Task> work, CancellationToken cancellation)
    {
        try
        {
            await work();
        }
        catch (Exception e) when (!cancellation.IsCancellationRequested)
        {
            NoStamp(logger, e.Message);
        }
        catch (OperationCanceledException)
        {
            // The node stops.
        }
    }

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "No timestamping service returned a valid timestamp; the log continues without one: {Cause}")]
    private static partial void NoStamp(ILogger logger, string cause);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not record a timestamp ({Code}): {Cause}")]
    private static partial void NotKept(ILogger logger, string code, string cause);
}

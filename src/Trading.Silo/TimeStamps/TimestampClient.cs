using System.Net.Http.Headers;
using System.Text;
using Microsoft.Extensions.Logging;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.TimeStamps;
using Trading.Proofs.Primitives;
using Trading.Proofs.TimeStamps;

namespace Trading.Silo.TimeStamps;

/// <summary>Requests RFC 3161 timestamps from the configured services, for the log and for issued files, and records failures.</summary>
internal sealed partial class TimestampClient(
    Func<IGrainFactory> grains, ICommandSequencer sequencer, ITimestampAuthorities authorities, TimeStampOptions options, Entropy entropy,
    TimeProvider time, TimeProvider machineTime, IHttpClientFactory clients, ILogger<TimestampingService> logger) : IDisposable
{
    public const string Client = "timestamps";

    /// <summary>The response size limit, in bytes.</summary>
    public const int MaxResponseBytes = TimeStamp.MaximumSize + 1024;

    /// <summary>
    /// The time for which no timestamp is requested after all timestamping services have failed, so that callers do not
    /// each wait for another failure.
    /// </summary>
    public static readonly TimeSpan FailureCooldown = TimeSpan.FromMinutes(1);

    private readonly HttpClient _http = clients.CreateClient(Client);
    private long _failedAt = long.MinValue;

    public StampAlgorithm Algorithm { get; } = StampAlgorithm.All.FirstOrDefault(one => one.Name == options.Digest && one != StampAlgorithm.Sha384)
        ?? throw new InvalidDataException($"Stamps:Digest is {options.Digest}: say SHA-256 or SM3.");

    public IStampGrain Grain => grains().GetGrain<IStampGrain>(IStampGrain.Key);

    /// <summary>Returns a timestamp of a document's signature, or null if no service responds.</summary>
    public async Task<TimeStamp?> Timestamp(byte[] signature, CancellationToken cancellation) =>
        await RequestTimestamp(Algorithm, signature, cancellation) is { } token ? TimeStamp.Read(Convert.FromBase64String(token)) : null;

    /// <summary>Returns the first valid timestamp from any service, or null.</summary>
    public async Task<string?> RequestTimestamp(StampAlgorithm algorithm, byte[] data, CancellationToken cancellation)
    {
        var addresses = await authorities.Addresses(cancellation);
        if (addresses.IsEmpty || (_failedAt != long.MinValue && machineTime.GetElapsedTime(_failedAt) < FailureCooldown))
        {
            return null;
        }

        var roots = authorities.Certificates.SelectMany(pem => StampCertificate.ReadAll(pem)).ToArray();
        var cause = "";
        foreach (var address in addresses)
        {
            try
            {
                var request = StampRequest.Of(algorithm, data, entropy);
                using var message = MessageTo(address, request.ToDer());
                using var answer = await _http.SendAsync(message, cancellation);
                answer.EnsureSuccessStatusCode();
                var stamp = request.Read(await answer.Content.ReadAsByteArrayAsync(cancellation));
                if (stamp.Fault(data, roots) is not { } fault)
                {
                    _failedAt = long.MinValue;
                    return Convert.ToBase64String([.. stamp.Token]);
                }

                cause = $"{address.Host}: {fault}";
            }
            catch (Exception e) when (e is HttpRequestException or FormatException or TaskCanceledException && !cancellation.IsCancellationRequested)
            {
                cause = $"{address.Host}: {e.Message}";
            }
        }

        _failedAt = machineTime.GetTimestamp();
        TimestampRequestFailed(logger, cause);
        if ((await Grain.View()).Missed is null)
        {
            await Send($"missed-{time.GetUtcNow().ToUnixTimeMilliseconds()}", new NoteMissed(cause.Length > 500 ? cause[..500] : cause));
        }

        return null;
    }

    public async Task Send(string id, StampCommand command)
    {
        using var ticket = sequencer.IssueTicket(StreamId.Of(IStampGrain.Kind, IStampGrain.Key).Value);
        var answer = await Grain.Send(ticket, CommandId.Create(id), Actor.Platform, command);
        if (answer.Refusal is { } refusal)
        {
            TimestampNotRecorded(logger, refusal.Code, refusal.Facts.GetValueOrDefault("cause") ?? "");
        }
    }

    public void Dispose() => _http.Dispose();

    /// <summary>Builds a request. A user and password in the address move to an HTTP Basic header (RFC 7617).</summary>
    internal static HttpRequestMessage MessageTo(Uri address, byte[] query)
    {
        var service = new Uri(address.GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped));
        var message = new HttpRequestMessage(HttpMethod.Post, service) { Content = new ByteArrayContent(query) };
        message.Content.Headers.ContentType = new MediaTypeHeaderValue(StampRequest.MediaType);
        if (address.UserInfo.Length > 0)
        {
            var credentials = Encoding.UTF8.GetBytes(Uri.UnescapeDataString(address.UserInfo));
            message.Headers.Authorization = new AuthenticationHeaderValue("Basic", Convert.ToBase64String(credentials));
        }

        return message;
    }

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "No timestamping service returned a valid timestamp; the log continues without one: {Cause}")]
    public static partial void TimestampRequestFailed(ILogger logger, string cause);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not record a timestamp ({Code}): {Cause}")]
    private static partial void TimestampNotRecorded(ILogger logger, string code, string cause);
}

using System.Collections.Immutable;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Logging;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Silo.Tendering.Evaluations;

/// <summary>
/// HTTP client that looks up a company's credit record through the trading-credit/1 protocol
/// (docs/integration/credit-connector.md). A response that is incomplete or about another company is discarded, and the
/// lookup must then be done manually.
/// </summary>
public sealed partial class HttpCreditSource : ICreditSource, IDisposable
{
    public const string Protocol = "trading-credit/1";

    internal const string Client = "credit";

    internal const int MaxResponseBytes = 1024 * 1024;

    /// <summary>Ignores unknown members, which later protocol versions may add.</summary>
    private static readonly JsonSerializerOptions LenientJson = new(GrainJson.Options) { UnmappedMemberHandling = JsonUnmappedMemberHandling.Skip };

    private readonly HttpClient _http;
    private readonly Uri _url;
    private readonly ILogger _log;

    /// <exception cref="InvalidDataException">The URL is invalid.</exception>
    public HttpCreditSource(CreditConnectorOptions options, IHttpClientFactory clients, ILogger<HttpCreditSource> log)
    {
        _url = Uri.TryCreate(options.Url, UriKind.Absolute, out var url)
            && (url.Scheme == Uri.UriSchemeHttps || url is { IsLoopback: true, Scheme: "http" })
            ? url
            : throw new InvalidDataException("Credit:Url must be a URL that begins with https://, or with http:// for a loopback address.");
        _log = log;
        _http = clients.CreateClient(Client);
        if (options.Token.Length > 0)
        {
            _http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", options.Token);
        }
    }

    public string Name => _url.Host;

    /// <summary>Always returns null, because an unavailable connector is detected only when a lookup fails.</summary>
    public string? UnavailableReason(TransactionKind transaction) => null;

    public async ValueTask<(ImmutableArray<CreditEntry> Entries, ReadOnlyMemory<byte> Text)?> LookUp(
        PartyId company, TransactionKind transaction, CancellationToken cancellation = default)
    {
        try
        {
            using var response = await _http.PostAsJsonAsync(_url, new CreditLookupRequest(Protocol, company.Value), GrainJson.Options, cancellation);
            response.EnsureSuccessStatusCode();
            var text = await response.Content.ReadAsByteArrayAsync(cancellation);
            var answer = JsonSerializer.Deserialize<CreditLookupResponse>(text, LenientJson);
            return answer is { Protocol: Protocol } && answer.CreditCode == company.Value
                && answer.Entries.Length <= CreditAnswer.EntryLimit && answer.Entries.All(entry => entry is { IsValid: true })
                    ? (answer.Entries, text)
                    : throw new InvalidDataException("The credit connector's response is malformed or describes a different company.");
        }
        catch (Exception e)
            when (e is HttpRequestException or OperationCanceledException or JsonException or InvalidDataException
                or FormatException or InvalidOperationException)
        {
            CreditLookupFailed(_log, e);
            return null;
        }
    }

    public void Dispose() => _http.Dispose();

    [LoggerMessage(Level = LogLevel.Warning, Message = "The credit connector returned no usable response.")]
    private static partial void CreditLookupFailed(ILogger log, Exception exception);

    private sealed record CreditLookupRequest(string Protocol, string CreditCode);

    private sealed record CreditLookupResponse(string Protocol, string CreditCode, ImmutableArray<CreditEntry> Entries);
}

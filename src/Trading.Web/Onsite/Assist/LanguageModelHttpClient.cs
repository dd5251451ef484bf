using System.Net.Http.Headers;
using System.Text.RegularExpressions;
using Trading.Application.Onsite.Assist;
using Trading.Grains.Assist;
using Trading.Grains.Shell;

namespace Trading.Web.Onsite.Assist;

/// <summary>
/// The HTTP client of the language model. Proxies and redirects are disabled, so that bid content goes only to the configured address.
/// </summary>
internal sealed partial class LanguageModelHttpClient(AssistOptions options, ILogger<LanguageModelHttpClient> log) : ILanguageModel, IDisposable
{
    public const int AnswerBytes = 256 * 1024;

    private readonly HttpClient _http = new(new SocketsHttpHandler
    {
        AllowAutoRedirect = false,
        UseProxy = false,
        UseCookies = false,
        PooledConnectionLifetime = TimeSpan.FromMinutes(5)
    })
    {
        Timeout = options.IsOn ? options.Patience : Timeout.InfiniteTimeSpan, MaxResponseContentBufferSize = AnswerBytes,
    };

    public bool IsOn => options.IsOn;

    public string Name => options.Model;

    public string Version => options.Version;

    public async Task<(byte[] Reply, Refusal? Refusal)> Ask(byte[] body)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, EndpointOf(options.Url))
        {
            Content = new ByteArrayContent(body) { Headers = { ContentType = new MediaTypeHeaderValue("application/json") } },
            Headers = { Authorization = options.Token.Length > 0 ? new AuthenticationHeaderValue("Bearer", options.Token) : null },
        };
        try
        {
            using var response = await _http.SendAsync(request);
            return (await response.EnsureSuccessStatusCode().Content.ReadAsByteArrayAsync(), null);
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
        {
            ModelRequestFailed(log, e.Message);
            return (
                [],
                e is HttpRequestException { HttpRequestError: HttpRequestError.ConfigurationLimitExceeded }
                    ? AssistRefusal.ModelAnswerWrong
                    : AssistRefusal.ModelSilent);
        }
    }

    public void Dispose() => _http.Dispose();

    /// <summary>
    /// Returns the language model's endpoint URL, given a server address, a base path that ends in the API version, or
    /// the complete endpoint.
    /// </summary>
    public static string EndpointOf(string url) => url.TrimEnd('/') switch
    {
        var complete when complete.EndsWith("/chat/completions", StringComparison.Ordinal) => complete,
        var versioned when VersionSuffix().IsMatch(versioned) => $"{versioned}/chat/completions",
        var server => $"{server}/v1/chat/completions",
    };

    [GeneratedRegex("[^/]/v[0-9]+$")]
    private static partial Regex VersionSuffix();

    [LoggerMessage(Level = LogLevel.Warning, Message = "The language model request failed: {Cause}")]
    private static partial void ModelRequestFailed(ILogger log, string cause);
}

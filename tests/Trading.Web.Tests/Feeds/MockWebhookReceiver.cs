using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Trading.Grains.Feeds;
using Trading.Grains.Shell;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Feeds;

/// <summary>A loopback webhook receiver, with one path per webhook.</summary>
internal sealed class MockWebhookReceiver : IAsyncDisposable
{
    /// <summary>The setting that allows a centre to call this receiver.</summary>
    public const string AllowLoopbackSetting = "--Webhooks:Networks=127.0.0.1/32";

    /// <summary>
    /// The URL path on which this receiver accepts a request but never responds, to simulate a hanging webhook.
    /// </summary>
    public const string HangingPath = "hanging";

    private readonly ReceivedMessages<Call> _calls = new();
    private readonly WebApplication _app;

    private MockWebhookReceiver()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        _app = builder.Build();
        _app.Run(HandleRequest);
    }

    /// <summary>The status code to return.</summary>
    public int Status { get; set; } = StatusCodes.Status204NoContent;

    public static async Task<MockWebhookReceiver> Start()
    {
        var receiver = new MockWebhookReceiver();
        await receiver._app.StartAsync();
        return receiver;
    }

    public string Url(string path) => $"{_app.Urls.First()}/{path}";

    public Call[] CallsOf(Webhook webhook) => [.. _calls.All.Where(call => Url(call.Path) == webhook.Url)];

    public Task<Call> WaitForCall(Webhook webhook, FeedKind kind) =>
        _calls.WaitFor($"a call with {kind}", call => Url(call.Path) == webhook.Url && call.Item?.Kind == kind);

    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync(new CancellationToken(canceled: true));
        await _app.DisposeAsync();
    }

    private async Task HandleRequest(HttpContext http)
    {
        using var body = new StreamReader(http.Request.Body);
        var (headers, path) = (http.Request.Headers, http.Request.Path.Value![1..]);
        http.Response.StatusCode = Status;
        _calls.Add(new Call(path, headers["webhook-id"]!, headers["webhook-timestamp"]!, headers["webhook-signature"]!, await body.ReadToEndAsync()));
        if (path == HangingPath)
        {
            await Task.Delay(Timeout.Infinite, http.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    internal sealed record Call(string Path, string Id, string Timestamp, string Signature, string Body)
    {
        /// <summary>The delivered feed item, or null for a test delivery.</summary>
        public FeedItem? Item => JsonSerializer.Deserialize<JsonElement>(Body).TryGetProperty("data", out var data) ? data.Deserialize<FeedItem>(GrainJson.Options) : null;

        /// <summary>Verifies the signature as described in docs/integration/feed.md.</summary>
        public bool IsSignedFor(Webhook webhook) => Signature == "v1," + Convert.ToBase64String(
            HMACSHA256.HashData(Convert.FromBase64String(webhook.Secret["whsec_".Length..]), Encoding.UTF8.GetBytes($"{Id}.{Timestamp}.{Body}")));
    }
}

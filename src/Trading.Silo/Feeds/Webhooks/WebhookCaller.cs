using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Feeds;
using Trading.Silo.Outboxes;

namespace Trading.Silo.Feeds.Webhooks;

/// <summary>
/// Sends one signed request following Standard Webhooks. It connects to the exact address that it validated, uses no proxy, follows no redirects and
/// reads only the response headers.
/// </summary>
internal sealed class WebhookCaller(IHttpClientFactory clients, WebhookOptions options, TimeProvider time)
{
    public const string SecretPrefix = "whsec_";

    private const string Client = "webhooks";

    /// <summary>The maximum number of addresses tried per host name.</summary>
    private const int MaxAddresses = 4;

    /// <summary>The connect timeout before the next address is tried.</summary>
    private static readonly TimeSpan NextAddressAfter = TimeSpan.FromSeconds(3);

    /// <summary>
    /// Registers the HTTP client for webhooks, which checks every address before connecting. It has no automatic
    /// retries, because each attempt is shown to the webhook's owner.
    /// </summary>
    public static void AddClient(IServiceCollection services, WebhookNetwork network) => services
        .AddOutboundClient(Client)
        .WithTimeout<WebhookOptions>(options => options.Patience)
        .UseSocketsHttpHandler((handler, provider) =>
        {
            var addresses = provider.GetRequiredService<WebhookAddressPolicy>();

            // Each call opens a new connection, so that its address is checked again.
            handler.PooledConnectionLifetime = TimeSpan.Zero;
            handler.ConnectTimeout = provider.GetRequiredService<WebhookOptions>().Patience;
            handler.MaxResponseDrainSize = 0;
            handler.MaxResponseHeadersLength = 16;
            handler.ConnectCallback = (context, cancellation) => Connect(addresses, network, context, cancellation);
        });

    /// <summary>Computes the value of the <c>webhook-signature</c> header.</summary>
    public static string Sign(string secret, string id, long timestamp, byte[] body)
    {
        byte[] signed = [.. Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $"{id}.{timestamp}.")), .. body];
        return "v1," + Convert.ToBase64String(HMACSHA256.HashData(Convert.FromBase64String(secret[SecretPrefix.Length..]), signed));
    }

    /// <returns>The outcome, and the receiver's <c>Retry-After</c> delay if any.</returns>
    public async Task<(WebhookAttempt Attempt, TimeSpan? RetryAfter)> Call(Webhook webhook, string id, byte[] body, CancellationToken cancellation)
    {
        var at = WebhookQueue.Floor(time.GetUtcNow());
        using var timeout = new CancellationTokenSource(options.Patience, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellation);
        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, webhook.Url) { Content = new ByteArrayContent(body) };
            request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/json", "utf-8");
            request.Headers.ConnectionClose = true;
            request.Headers.Add("User-Agent", "Trading-Webhooks");
            request.Headers.Add("webhook-id", id);
            request.Headers.Add("webhook-timestamp", at.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture));
            request.Headers.Add("webhook-signature", Sign(webhook.Secret, id, at.ToUnixTimeSeconds(), body));
            using var http = clients.CreateClient(Client);
            using var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, linked.Token);
            return (new WebhookAttempt(at, response.IsSuccessStatusCode ? WebhookOutcome.Accepted : WebhookOutcome.Rejected, (int)response.StatusCode),
                response.Headers.RetryAfter is { } retryAfter ? retryAfter.Delta ?? retryAfter.Date - at : null);
        }
        catch (Exception e)
            when (e is HttpRequestException or OperationCanceledException or IOException or FormatException
                && !cancellation.IsCancellationRequested)
        {
            var outcome = e switch
            {
                OperationCanceledException => WebhookOutcome.TimedOut,
                { InnerException: NoAddressException } => WebhookOutcome.NoPublicAddress,
                HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError } => WebhookOutcome.TlsFailed,
                _ => WebhookOutcome.Unreachable,
            };
            return (new WebhookAttempt(at, outcome, null), null);
        }
    }

    private static async ValueTask<Stream> Connect(
        WebhookAddressPolicy addresses,
        WebhookNetwork network,
        SocketsHttpConnectionContext context,
        CancellationToken cancellation)
    {
        var url = context.InitialRequestMessage.RequestUri!;
        var allowed = (await Resolve(network, url, cancellation))
            .Where(address => addresses.Allows(address, url.Scheme == Uri.UriSchemeHttps))
            .Take(MaxAddresses)
            .ToArray();
        if (allowed is not [.. var others, var last])
        {
            throw new NoAddressException();
        }

        foreach (var address in others)
        {
            using var connectTimeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            connectTimeout.CancelAfter(NextAddressAfter);
            try
            {
                return await network.Connect(new IPEndPoint(address, url.Port), connectTimeout.Token);
            }
            catch (Exception e) when (e is SocketException or OperationCanceledException && !cancellation.IsCancellationRequested)
            {
                // Try the next address.
            }
        }

        return await network.Connect(new IPEndPoint(last, url.Port), cancellation);
    }

    /// <summary>Resolves a host. An unknown name fails like a private one, so that callers cannot discover internal host names.</summary>
    private static async Task<IPAddress[]> Resolve(WebhookNetwork network, Uri url, CancellationToken cancellation)
    {
        try
        {
            return IPAddress.TryParse(url.IdnHost, out var address) ? [address] : await network.Resolve(url.IdnHost, cancellation);
        }
        catch (Exception e) when (e is SocketException or ArgumentException)
        {
            return [];
        }
    }

    private sealed class NoAddressException() : Exception("The name has no address that may be called.");
}

/// <summary>The DNS and socket operations that webhooks use.</summary>
internal sealed record WebhookNetwork(Func<string, CancellationToken, Task<IPAddress[]>> Resolve, Func<IPEndPoint, CancellationToken, Task<Stream>> Connect)
{
    public static readonly WebhookNetwork OfMachine = new(Dns.GetHostAddressesAsync, async (address, cancellation) =>
    {
        var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(address, cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    });
}

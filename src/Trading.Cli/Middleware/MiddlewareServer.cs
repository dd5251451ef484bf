using System.Net;

namespace Trading.Cli.Middleware;

/// <summary>
/// Accepts WebSocket connections on loopback, only from origins that <c>IConsentPrompt</c> allows. The browser sets the
/// <c>Origin</c> header, so a page cannot forge it.
/// </summary>
/// <param name="pages">Serves the requests that are not WebSockets; null to refuse them.</param>
internal sealed class MiddlewareServer(IPEndPoint listen, MiddlewareKeyRing keys, IConsentPrompt consent, Func<HttpListenerContext, Task>? pages = null)
{
    private const string SubProtocol = "trading-ca.1";

    /// <summary>The limit on concurrent connections.</summary>
    private const int MaxConnections = 32;

    /// <summary>
    /// The accepted values of the <c>Host</c> header. Other values are rejected to prevent DNS rebinding attacks.
    /// </summary>
    private readonly string[] hosts = listen.Address.Equals(IPAddress.Loopback) || listen.Address.Equals(IPAddress.IPv6Loopback)
        ? [$"{listen}", $"localhost:{listen.Port}"]
        : [$"{listen}"];

    /// <summary>Serves until it is cancelled. Returns false at once if the address is in use.</summary>
    /// <param name="started">Called when the server listens.</param>
    public async Task<bool> RunAsync(Action started, CancellationToken cancellation)
    {
        using var listener = new HttpListener();
        Array.ForEach(hosts, name => listener.Prefixes.Add($"http://{name}/"));
        try
        {
            listener.Start();
        }
        catch (HttpListenerException)
        {
            return false;
        }

        started();
        using var stopping = cancellation.Register(listener.Stop);
        var sessions = new List<Task>();
        while (!cancellation.IsCancellationRequested)
        {
            HttpListenerContext context;
            try
            {
                context = await listener.GetContextAsync();
            }
            catch (Exception e)
                when (e is HttpListenerException or ObjectDisposedException or InvalidOperationException
                    && cancellation.IsCancellationRequested)
            {
                break;
            }

            sessions.RemoveAll(task => task.IsCompleted);
            if (pages is not null && !context.Request.IsWebSocketRequest && hosts.Contains(context.Request.UserHostName))
            {
                // Serve the consent pages regardless of the connection limit, so that a hostile site cannot block the
                // user's prompt by using up all connections.
                _ = pages(context);
                continue;
            }

            if (GetRejectionStatus(context.Request) is { } status || sessions.Count >= MaxConnections)
            {
                context.Response.StatusCode = (int)(GetRejectionStatus(context.Request) ?? HttpStatusCode.ServiceUnavailable);
                context.Response.Close();
                continue;
            }

            sessions.Add(Serve(context, cancellation));
        }

        await Task.WhenAll(sessions);
        return true;
    }

    private async Task Serve(HttpListenerContext context, CancellationToken cancellation)
    {
        var origin = context.Request.Headers["Origin"]!;
        try
        {
            var accepted = await context.AcceptWebSocketAsync(SubProtocol);
            using var socket = accepted.WebSocket;
            await new MiddlewareSession(socket, origin, keys, consent).RunAsync(cancellation);
        }
        catch (Exception e) when (e is HttpListenerException or IOException or System.Net.WebSockets.WebSocketException)
        {
            // A disconnect during the handshake must not affect other sessions.
        }
    }

    private HttpStatusCode? GetRejectionStatus(HttpListenerRequest request)
    {
        var protocols = request.Headers["Sec-WebSocket-Protocol"]?.Split(',', StringSplitOptions.TrimEntries) ?? [];
        if (!request.IsWebSocketRequest)
        {
            return HttpStatusCode.UpgradeRequired;
        }

        if (!consent.MayConnect(request.Headers["Origin"] ?? "") || !hosts.Contains(request.UserHostName))
        {
            return HttpStatusCode.Forbidden;
        }

        if (!protocols.Contains(SubProtocol, StringComparer.Ordinal))
        {
            return HttpStatusCode.BadRequest;
        }

        return null;
    }
}

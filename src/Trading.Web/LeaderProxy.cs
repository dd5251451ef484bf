using System.Net;
using System.Net.Http.Headers;
using Trading.Grains.Shell;
using Yarp.ReverseProxy.Forwarder;
using Yarp.ReverseProxy.Transforms;
using Yarp.ReverseProxy.Transforms.Builder;

namespace Trading.Web;

/// <summary>
/// Proxies requests to the leader node. A request is forwarded at most once, because during failover two nodes may each
/// believe that the other is the leader. Clients are asked to retry until the leader is known.
/// </summary>
internal sealed class LeaderProxy(IHttpForwarder forwarder, ITransformBuilder transforms) : IDisposable
{
    /// <summary>The Via value that marks a request as already proxied (RFC 9110, 7.6.3).</summary>
    private static readonly ViaHeaderValue ProxiedMarker = new("1.1", "trading");

    /// <summary>
    /// The forwarding settings, which set the idle timeout of a proxied stream. Live rooms send heartbeats often enough
    /// never to reach this timeout.
    /// </summary>
    private static readonly ForwarderRequestConfig ForwarderConfig = new() { ActivityTimeout = TimeSpan.FromMinutes(2) };

    private readonly HttpMessageInvoker _client = new(new SocketsHttpHandler
    {
        UseProxy = false,
        UseCookies = false,
        AllowAutoRedirect = false,
        AutomaticDecompression = DecompressionMethods.None,
        EnableMultipleHttp2Connections = true,
        ConnectTimeout = TimeSpan.FromSeconds(3),
    });

    // Keep the entries of X-Forwarded-For that this node did not trust. They tell the leader that the address may be a
    // proxy's.
    private readonly HttpTransformer _transformer = transforms.Create(request => request.AddOriginalHost()
        .AddXForwardedFor(action: ForwardedTransformActions.Append)
        .AddXForwardedHost().AddXForwardedProto().AddXForwardedPrefix()
        .AddRequestTransform(context =>
        {
            context.ProxyRequest.Headers.Via.Add(ProxiedMarker);
            return default;
        }));

    /// <param name="http">The request.</param>
    /// <param name="leader">The leader's URL; null if unknown.</param>
    /// <param name="leaderChanged">Cancelled when the leader changes.</param>
    public async Task Forward(HttpContext http, Uri? leader, CancellationToken leaderChanged)
    {
        if (leader is null || http.Request.Headers.Via.Any(via => via?.Contains(ProxiedMarker.ToString(), StringComparison.Ordinal) == true))
        {
            throw new RetryCommandException("The leader node is not known yet.");
        }

        var error = await forwarder.SendAsync(http, leader.ToString(), _client, ForwarderConfig, _transformer, leaderChanged);
        if (error != ForwarderError.None
            && !http.Response.HasStarted
            && (leaderChanged.IsCancellationRequested || http.Response.StatusCode >= StatusCodes.Status502BadGateway))
        {
            throw new RetryCommandException($"The leader node did not respond at {leader}.", http.GetForwarderErrorFeature()?.Exception);
        }
    }

    public void Dispose() => _client.Dispose();
}

using Microsoft.AspNetCore.HttpOverrides;

namespace Trading.Web.Platform.Identity;

/// <summary>
/// The gateways and firewalls in <c>Centre:TrustedProxies</c>. <c>ForwardedHeaders_Enabled</c> trusts only the proxy
/// that connects to the server; these stand further out, and each appends its client to <c>X-Forwarded-For</c>.
/// </summary>
internal sealed class TrustedProxies(string setting)
{
    private const int MaxHops = 8;

    private readonly NetworkList _proxies = new("Centre:TrustedProxies", setting);

    /// <summary>Follows <c>X-Forwarded-For</c> from the right to the first address that is not a listed proxy.</summary>
    public void ResolveClientAddress(IApplicationBuilder app)
    {
        // The middleware trusts every address if it knows none.
        if (_proxies.Networks.Count == 0)
        {
            return;
        }

        var options = new ForwardedHeadersOptions
        {
            ForwardedHeaders = ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedProto,
            ForwardLimit = MaxHops,
        };
        options.KnownProxies.Clear();
        options.KnownIPNetworks.Clear();
        foreach (var network in _proxies.Networks)
        {
            options.KnownIPNetworks.Add(network);
        }

        app.UseForwardedHeaders(options);
    }

    /// <summary>
    /// Whether the request's address may be a proxy's: it is listed as one, or it claims to forward for another. The
    /// middleware removes the entries of <c>X-Forwarded-For</c> that it trusts.
    /// </summary>
    public bool MayHideClient(HttpContext http) =>
        http.Request.Headers.ContainsKey(ForwardedHeadersDefaults.XForwardedForHeaderName)
        || (http.Connection.RemoteIpAddress is { } address && _proxies.Contains(address));
}

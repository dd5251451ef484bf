using System.Net;
using System.Net.Sockets;
using Trading.Grains.Feeds;

namespace Trading.Silo.Feeds.Webhooks;

/// <summary>Restricts webhook destinations to prevent SSRF: anybody can register, and must not reach the centre's internal network.</summary>
internal sealed class WebhookAddressPolicy
{
    /// <summary>
    /// The IPv6 global unicast range. It excludes loopback, link-local, unique local, multicast and IPv4-mapped
    /// addresses.
    /// </summary>
    private static readonly IPNetwork GlobalV6 = IPNetwork.Parse("2000::/3");

    /// <summary>Special-purpose ranges, which contain no public receivers.</summary>
    private static readonly IPNetwork[] Special =
    [
        .. new[]
        {
            "0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12",
            "192.0.0.0/24", "192.0.2.0/24", "192.88.99.0/24", "192.168.0.0/16",
            "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24", "224.0.0.0/3", "2001::/23", "2001:db8::/32", "2002::/16", "3fff::/20",
        }.Select(block => IPNetwork.Parse(block)),
    ];

    private readonly IPNetwork[] _allowed;

    /// <param name="networks">The setting <see cref="WebhookOptions.Networks"/>.</param>
    public WebhookAddressPolicy(string networks) => _allowed = [.. Split(networks).Select(IPNetwork.Parse)];

    public static IEnumerable<string> InvalidNetworks(string networks) => Split(networks).Where(text => !IPNetwork.TryParse(text, out _));

    public static bool IsPublic(IPAddress address) => Unmap(address) is var plain
        && (plain.AddressFamily == AddressFamily.InterNetwork || GlobalV6.Contains(plain)) && !Special.Any(block => block.Contains(plain));

    /// <summary>Whether an address may be called: a public one over TLS, or any in the operator's allowed networks.</summary>
    public bool Allows(IPAddress address, bool isTls) => _allowed.Any(network => network.Contains(Unmap(address))) || (isTls && IsPublic(address));

    /// <summary>Validates a webhook URL without resolving it. A host name is checked at each connection, because DNS can change.</summary>
    public bool IsValidUrl(string text) =>
        text.Length <= FeedLimits.UrlCharacters && !text.Any(character => char.IsControl(character) || char.IsWhiteSpace(character) || character is '#' or '\\')
        && Uri.TryCreate(text, UriKind.Absolute, out var url) && url.UserInfo.Length == 0 && url.Port > 0
        && (url.Scheme == Uri.UriSchemeHttps || (url.Scheme == Uri.UriSchemeHttp && _allowed.Length > 0))
        && (url.HostNameType == UriHostNameType.Dns
            || (IPAddress.TryParse(url.DnsSafeHost, out var address)
                && Allows(address, url.Scheme == Uri.UriSchemeHttps)));

    private static string[] Split(string networks) => networks.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries);

    private static IPAddress Unmap(IPAddress address) => address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
}

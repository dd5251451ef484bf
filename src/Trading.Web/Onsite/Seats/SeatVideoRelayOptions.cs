using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;

namespace Trading.Web.Onsite.Seats;

/// <summary>Relay settings for calls and seats' live video. No relay is needed within one network.</summary>
internal sealed record SeatVideoRelayOptions
{
    public const string Section = "Seats";

    /// <summary>
    /// The centre's STUN or TURN server for viewers on other networks, such as <c>turn:relay.example:3478</c>. If
    /// empty, none is used.
    /// </summary>
    public string Relay { get; init; } = "";

    /// <summary>
    /// The TURN server's shared secret (coturn's <c>static-auth-secret</c>), used to derive one-day passwords.
    /// </summary>
    public string RelaySecret { get; init; } = "";

    public static SeatVideoRelayOptions Of(IConfiguration configuration) =>
        configuration.GetSection(Section).Get<SeatVideoRelayOptions>() ?? new SeatVideoRelayOptions();

    public bool IsValid() =>
        Relay.Length == 0
        || Relay.Split(':', 2) is [var scheme, { Length: > 0 } host]
            && !host.StartsWith('/')
            && !host.Any(char.IsWhiteSpace)
            && (scheme is "stun" or "stuns" || scheme is "turn" or "turns" && RelaySecret.Length > 0);

    /// <summary>The relay checks the expiry against real time, from which a demo's clock differs.</summary>
    public RelayServer? CurrentServer() => ServerAt(TimeProvider.System.GetUtcNow());

    /// <summary>Returns the relay server with one-day credentials; null if none is configured.</summary>
    [SuppressMessage("Security", "CA5350", Justification = "TURN servers check such passwords by HMAC-SHA1 and nothing else.")]
    public RelayServer? ServerAt(DateTimeOffset now)
    {
        var name = FormattableString.Invariant($"{now.AddDays(1).ToUnixTimeSeconds()}:seat");
        return Relay.Length == 0 ? null
            : new RelayServer(
                Relay,
                name,
                RelaySecret.Length == 0
                    ? ""
                    : Convert.ToBase64String(
                        HMACSHA1.HashData(Encoding.UTF8.GetBytes(RelaySecret), Encoding.UTF8.GetBytes(name))));
    }
}

/// <summary>A STUN or TURN server in the form of the browser's <c>RTCIceServer</c>.</summary>
internal sealed record RelayServer(string Urls, string Username, string Credential);

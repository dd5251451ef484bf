using Microsoft.AspNetCore.Diagnostics;
using Trading.Application.Parties;
using Trading.Application.Platform;

namespace Trading.Web.Platform.Api;

/// <summary>
/// Limits requests per minute for each user and each IP address; a request must pass both. The address limit is higher because an office
/// shares one address. A user's limit applies across computers. Rejected requests are not counted, so their Retry-After stays accurate.
/// </summary>
/// <param name="limits">The configured limits.</param>
/// <param name="exemptions">
/// The rules that exempt requests from rate limiting. They are registered only in demo mode.
/// </param>
internal sealed class RequestRateLimiter(ApiLimits limits, IEnumerable<IRateLimitExemption> exemptions)
{
    private readonly Lock _gate = new();
    private readonly SlidingWindowCounter _byAddress = new();
    private readonly SlidingWindowCounter _byPerson = new();

    /// <summary>
    /// The real system clock, used to measure the rate limit windows. The application's injected clock is unsuitable,
    /// because a demo advances it by days.
    /// </summary>
    public TimeProvider Machine { get; init; } = TimeProvider.System;

    public static bool IsOffer(HttpContext http) => CategoryOf(http) == RateLimitCategory.Offer && AuthenticatedUser.Of(http.User) is not null;

    /// <summary>Counts the request and returns 0, or returns the seconds to wait if a limit is reached.</summary>
    public int Acquire(HttpContext http)
    {
        if (CategoryOf(http) is not { } rate || exemptions.Any(one => one.IsExempt(http)))
        {
            return 0;
        }

        var address = AddressOf(http);
        var (key, limit) = rate == RateLimitCategory.Door ? ($"door/{address}", limits.DoorRequestsPerMinute)
            : (AuthenticatedUser.Of(http.User) is { } person ? $"person/{person.Certificate}" : address, limits.RequestsPerMinute);
        var isOffer = IsOffer(http);
        lock (_gate)
        {
            var second = Machine.GetTimestamp() / Machine.TimestampFrequency;
            var wait = Math.Max(
                _byPerson.SecondsToWait(key, limit, second),
                isOffer ? 0 : _byAddress.SecondsToWait(address, limits.AddressRequestsPerMinute, second));
            if (wait == 0)
            {
                _byPerson.Add(key, second);
                if (!isOffer)
                {
                    _byAddress.Add(address, second);
                }
            }

            return wait;
        }
    }

    /// <summary>
    /// After a successful login, gives its two requests (challenge and login) back to the IP address's login quota, at
    /// most once a minute per user. This lets everyone on a shared network log in for a bid opening. Failed and
    /// repeated logins still count.
    /// </summary>
    public void RefundLogin(HttpContext http, AuthenticatedUser person)
    {
        var (refundKey, loginKey) = ($"login/{person.Certificate}", $"door/{AddressOf(http)}");
        lock (_gate)
        {
            var second = Machine.GetTimestamp() / Machine.TimestampFrequency;
            if (_byPerson.SecondsToWait(refundKey, 1, second) == 0 && !exemptions.Any(one => one.IsExempt(http)))
            {
                _byPerson.Add(refundKey, second);
                _byPerson.Refund(loginKey);
                _byPerson.Refund(loginKey);
            }
        }
    }

    private static string AddressOf(HttpContext http) => $"address/{http.Connection.RemoteIpAddress}";

    /// <summary>
    /// Returns a request's rate limit category; null if it has no limit, as for scripts, styles, live streams and
    /// re-executed error pages.
    /// </summary>
    private static RateLimitCategory? CategoryOf(HttpContext http) =>
        http.GetEndpoint()?.Metadata.GetMetadata<RateLimitMetadata>() is { } counted && http.Features.Get<IStatusCodeReExecuteFeature>() is null
            ? counted.Rate
            : null;
}

/// <summary>Marks a route as rate limited.</summary>
internal sealed record RateLimitMetadata(RateLimitCategory Rate);

/// <summary>Identifies requests that are exempt from rate limits.</summary>
internal interface IRateLimitExemption
{
    bool IsExempt(HttpContext http);
}

using System.Globalization;
using System.Security.Claims;
using Trading.Application.Parties;
using Trading.Proofs.Primitives;

namespace Trading.Web.Identity;

/// <summary>What the protected cookie or token says: whose session it is, its secret name, and when it ends at the latest.</summary>
/// <param name="Person">The party and the certificate it is bound to.</param>
/// <param name="Secret">32 random bytes. Only their digest is recorded or shown.</param>
/// <param name="Way"><c>cookie</c> or <c>token</c>.</param>
/// <param name="Since">When it began: UTC, whole milliseconds.</param>
/// <param name="Until">When it ends at the latest: the certificate's own end counts.</param>
internal sealed record SessionTicket(Person Person, Digest Secret, string Way, DateTimeOffset Since, DateTimeOffset Until)
{
    private const string SecretClaim = "session";
    private const string SinceClaim = "since";
    private const string UntilClaim = "until";

    /// <summary>The session's name in the journal and on pages.</summary>
    public Digest Id { get; } = Digest.Of(Secret.ToArray());

    /// <summary>Null where nobody is logged in, or where the cookie is of a time before sessions had names.</summary>
    public static SessionTicket? Of(ClaimsPrincipal user) =>
        Person.Of(user) is { } person && Digest.TryParse(user.FindFirst(SecretClaim)?.Value, out var secret)
        && Moment(user, SinceClaim) is { } since && Moment(user, UntilClaim) is { } until
            ? new SessionTicket(person, secret, user.Identity!.AuthenticationType!, since, until)
            : null;

    public ClaimsPrincipal ToPrincipal() => new(new ClaimsIdentity(
        [
            .. Person.Claims, new Claim(SecretClaim, Secret.ToString()), new Claim(SinceClaim, Text(Since)),
            new Claim(UntilClaim, Text(Until)),
        ],
        Way, nameType: Person.PartyClaim, roleType: null));

    /// <summary>Whoever prints a ticket by mistake does not print its secret.</summary>
    public override string ToString() => $"session {Id}";

    private static string Text(DateTimeOffset at) => at.ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture);

    private static DateTimeOffset? Moment(ClaimsPrincipal user, string claim) =>
        long.TryParse(user.FindFirst(claim)?.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var at)
            ? DateTimeOffset.FromUnixTimeMilliseconds(at)
            : null;
}

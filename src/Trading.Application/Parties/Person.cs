using System.Security.Claims;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Application.Parties;

/// <summary>Who is logged in: a party and the certificate the person used. Roles are looked up anew at each call.</summary>
public sealed record Person(PartyId Party, Digest Certificate)
{
    public const string PartyClaim = "party";

    // The subject, so that a form opened before the same person logged in anew is still that person's.
    private const string CertificateClaim = "sub";

    public IEnumerable<Claim> Claims => [new Claim(PartyClaim, Party.Value), new Claim(CertificateClaim, Certificate.ToString())];

    public static Person? Of(ClaimsPrincipal user) =>
        user.Identity is ClaimsIdentity { IsAuthenticated: true } identity && identity.FindFirst(PartyClaim) is { } party
        && Digest.TryParse(identity.FindFirst(CertificateClaim)?.Value, out var id)
            ? new Person(PartyId.Create(party.Value), id)
            : null;
}

using System.Collections.Frozen;
using Trading.Application.Platform;
using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Web.Platform.Identity;

/// <summary>An entry of a user's own access history.</summary>
/// <param name="At">The server's time of the event.</param>
/// <param name="Type">The event's type, such as <c>login_refused</c>.</param>
/// <param name="Address">The client's IP address as the server saw it; null if it was erased.</param>
/// <param name="Door">The name of the endpoint or page, if any.</param>
/// <param name="Refusal">The refusal code, if the request was refused.</param>
/// <param name="Tender">The related tender, if known.</param>
internal sealed record AccessEntry(DateTimeOffset At, string Type, string? Address, string? Door, string? Refusal, string? Tender)
{
    private static readonly FrozenDictionary<string, Refusal> Refusals = new[]
    {
        LoginRefusal.TooManyFailedLogins, LoginRefusal.LoginMalformed, LoginRefusal.ChallengeUnknown, LoginRefusal.OriginDiffers,
        LoginRefusal.ChallengeDiffers, LoginRefusal.LoginCertificateMalformed, LoginRefusal.LoginCertificateRefused,
        LoginRefusal.LoginCertificateExpired, LoginRefusal.LoginCertificateNotYetValid, LoginRefusal.LoginCertificateRevoked,
        LoginRefusal.LoginCertificateRevokedByIssuer,
        LoginRefusal.LoginSignatureInvalid, LoginRefusal.NotRegisteredHere, ApiRefusals.ForeignOrigin, ApiRefusals.RoleNotYours,
        LoginRefusal.AdministratorAddressRefused, LoginRefusal.TooManyOneTimeCodes, LoginRefusal.AuthenticatorNeeded,
        LoginRefusal.OneTimeCodeNeeded, LoginRefusal.OneTimeCodeWrong, LoginRefusal.SessionDisplaced,
    }.ToFrozenDictionary(refusal => refusal.Code, StringComparer.Ordinal);

    /// <summary>The version of the notices of rights and duties that the user acknowledged when logging in.</summary>
    public int? DutiesVersion { get; init; }

    public static AccessEntry Of(AccessEvent entry)
    {
        var line = new AccessEntry(entry.At, GrainJson.NameOf(entry.GetType()), entry.Address, null, null, null);
        return entry switch
        {
            AccessEvent.LoggedIn e => line with { DutiesVersion = e.DutiesVersion },
            AccessEvent.LoginRefused e => line with { Refusal = e.Refusal },
            AccessEvent.SessionEnded e => line with { Refusal = e.Refusal },
            AccessEvent.AccessDenied e => line with { Door = e.Door, Refusal = e.Refusal },
            AccessEvent.ContentViewed e => line with { Door = e.Door, Tender = e.Tender },
            AccessEvent.StepUpSigned e => line with { Door = e.Door, Tender = e.Tender },
            _ => line,
        };
    }

    /// <summary>Returns the event's display title.</summary>
    public string Title(bool english) => english ? AuditTrailTitles.Of(Type).English : AuditTrailTitles.Of(Type).Chinese;

    /// <summary>Returns the refusal's message; null if the request was not refused.</summary>
    public string? RefusalMessage(bool english)
    {
        if (Refusal is null)
        {
            return null;
        }

        if (!Refusals.TryGetValue(Refusal, out var known))
        {
            return Refusal;
        }

        return english ? known.English : known.Chinese;
    }
}

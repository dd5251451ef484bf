using Microsoft.AspNetCore.Authentication;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Client.Messages;
using Trading.Grains.Shell;
using Trading.Web.Parties.Duties;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Parties.Login;

/// <summary>Endpoints that issue a login challenge, log a user in and log a user out.</summary>
internal sealed class LoginApi(
    CentreOrigin origins, LoginChallenges loginChallenges, IGrainFactory grains, UserDirectory people, SessionManager sessions,
    LoginVerifier loginCheck, AdministratorLoginGuard administrators, AccessLog accessLog, RequestRateLimiter limits)
    : IApiService
{
    public Task<IResult> Challenge(ApiRequestContext call)
    {
        var origin = origins.Of(call.Http.Request);
        var challenge = loginChallenges.Issue(origin)
            ?? throw new RefusedException(LoginRefusal.TooManyChallenges);
        return Task.FromResult(ApiResults.Json(
            new ChallengeAnswer(challenge.Origin, challenge.Nonce, challenge.IssuedAt, challenge.ExpiresAt)));
    }

    public async Task<IResult> Login(ApiRequestContext call)
    {
        var request = await call.Body<LoginRequest>();
        if (request.DutiesVersion is { } version && !(await RightsAndDutiesApi.Grain(grains).View()).Has(version))
        {
            throw new RefusedException(ApiRefusals.Malformed("duties_version", "There is no such version of the notices."));
        }

        var origin = origins.Of(call.Http.Request);
        var (person, notAfter, level) = await VerifyLogin(call, request, origin);
        limits.RefundLogin(call.Http, person);
        var roles = await people.Roles(person, call.Aborted) ?? [];
        var scheme = request.Cookie ? IdentitySetup.CookieScheme : IdentitySetup.TokenScheme;
        var session = await sessions.Begin(call.Http, person, scheme, notAfter, request.DutiesVersion, level);
        if (request.Cookie)
        {
            await sessions.SetCookie(call.Http, session);
        }

        var token = request.Cookie ? null : IdentitySetup.TokenOf(call.Http, session);
        return ApiResults.Json(new LoginAnswer(person.Party, person.Certificate, roles, token, session.Until));
    }

    /// <summary>
    /// Verifies a login request. A refused login is written to the access log, and is attributed to the certificate's
    /// holder if this centre accepts the certificate.
    /// </summary>
    private async Task<(AuthenticatedUser Person, DateTimeOffset NotAfter, LoginAssuranceLevel Level)> VerifyLogin(
        ApiRequestContext call, LoginRequest request, string origin)
    {
        try
        {
            var (person, notAfter) = await loginCheck.Check(request, origin, call.Aborted);
            return (person, notAfter, await administrators.Admit(call.Http, person, request.OneTimeCode));
        }
        catch (RefusedException e)
        {
            var holder = await loginCheck.FindCertificateHolder(request, call.Aborted);
            await accessLog.Record(call.Http, holder, new AccessEvent.LoginRefused(e.Refusal.Code) { At = default });
            throw;
        }
    }

    public async Task<IResult> Logout(ApiRequestContext call)
    {
        if (SessionTicket.Of(call.Http.User) is { } session)
        {
            await sessions.LogOut(call.Http, session);
        }

        await call.Http.SignOutAsync(IdentitySetup.CookieScheme);
        return Results.NoContent();
    }

    public async Task<IResult> History(ApiRequestContext call) => ApiResults.Json(
        await accessLog.HistoryOf(new AuthenticatedUser(call.Actor.Party, call.Actor.Certificate), call.Aborted));

    public static Task<IResult> Me(ApiRequestContext call) =>
        Task.FromResult(ApiResults.Json(new WhoAmI(call.Actor.Party, call.Actor.Certificate, call.Roles)));
}

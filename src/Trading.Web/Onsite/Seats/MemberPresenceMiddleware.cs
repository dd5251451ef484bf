using System.Collections.Frozen;
using Trading.Application.Platform;
using Trading.Application.Tendering.Evaluations;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Onsite.Seats;

/// <summary>
/// Brings a committee's presence up to date before a request that depends on it. The evaluation's rules then decide.
/// </summary>
internal sealed class MemberPresenceMiddleware(RequestDelegate next, CommitteePresenceTracker presence)
{
    /// <summary>The path segments after a lot under which bids, or extracts of them, are served.</summary>
    private static readonly FrozenSet<string> Readings =
        ["evaluation", "viewer", "contents", "reading", "prices", "clearing", "answer-files"];

    private static readonly FrozenSet<string> OpenToAbsentMembers =
        ["excuse_presence", "post_discussion", "declare_interest"];

    private static readonly FrozenSet<string> Commands =
        [.. GrainJson.MembersOf(typeof(CommitteeCommand)).Select(GrainJson.NameOf)];

    private static readonly Version FirstClientWithExceptions = new(1, 5);

    public async Task InvokeAsync(HttpContext http)
    {
        if (http.GetRouteValue("tender") is string id && http.GetEndpoint() is RouteEndpoint route && IsWork(route)
            && SessionTicket.Of(http.User) is { } session && LenientParsing.Id(id, TenderId.Create) is { } tender)
        {
            var lot = LenientParsing.Id(http.GetRouteValue("lot") as string ?? "", LotId.Create);
            var needsException = route.Metadata.GetMetadata<ApiEndpoint>() is { } api
                && !OpenToAbsentMembers.Contains(api.Name) && IsOlderClient(http.Request, session);
            await presence.Refresh(tender, lot, needsException ? session.Person.Certificate : null);
        }

        await next(http);
    }

    private static bool IsWork(RouteEndpoint route) =>
        route.Metadata.GetMetadata<ApiEndpoint>() is { IsCommand: true } api
            ? Commands.Contains(api.Name) && api.Access.Roles.Contains(Role.Expert)
            : route.RoutePattern.RawText?.Split("{lot}/") is [_, var rest] && Readings.Contains(rest.Split('/')[0]);

    /// <summary>Any program can claim to be old, so the supervisor is alerted to each such exception.</summary>
    private static bool IsOlderClient(HttpRequest request, SessionTicket session)
    {
        var isCurrentLibrary = ClientRelease.Named(request) >= FirstClientWithExceptions;
        return session.Way == IdentitySetup.TokenScheme && !isCurrentLibrary;
    }
}

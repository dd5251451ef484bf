using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Platform.Api;

/// <summary>
/// Maps endpoint definitions to routes that check access, call the handler and turn refusals into problem responses.
/// <see cref="ErrorHandlingMiddleware"/> handles other exceptions.
/// </summary>
internal sealed class ApiRouteMapper(
    UserDirectory people, WriteConcurrencyLimiter writeLimiter, AccessLog accessLog, CentreOrigin origins,
    InstalledCentres centres, IReadModelBarrier barrier, CentreOptions options)
{
    /// <summary>The header with which a user who has several roles selects one.</summary>
    public const string RoleHeader = "Trading-Role";

    public static void Map(IEndpointRouteBuilder routes, ApiEndpoint endpoint)
    {
        // Use a plain RequestDelegate instead of a minimal API route handler. Route handlers are compiled at startup,
        // which costs a second of CPU time for 300 endpoints.
        routes.MapMethods(endpoint.Path, [endpoint.Method], async http =>
                await (await http.RequestServices.GetRequiredService<ApiRouteMapper>().Serve(http, endpoint)).ExecuteAsync(http))
            .WithName(endpoint.Name)
            .WithMetadata(endpoint)
            .WithMetadata(new RateLimitMetadata(endpoint.Rate))
            // Disable HTTP metrics, because per-route request counts would reveal bid submissions to anyone who reads
            // the metrics (招标投标法 第二十二条).
            .DisableHttpMetrics()
            .DisableAntiforgery();
    }

    private async Task<IResult> Serve(HttpContext http, ApiEndpoint endpoint)
    {
        http.Response.Headers.CacheControl = "no-store";
        if (endpoint.YieldsToLoad && AuthenticatedUser.Of(http.User) is { } person && writeLimiter.IsFullFor(person.Party))
        {
            RateLimitMiddleware.NotifyObservers(http, ApiRefusals.TryAgain);
            return ApiResults.Refused(ApiRefusals.TryAgain);
        }

        try
        {
            using var slot = AcquireWriteSlot(http, endpoint);
            var call = await Authorize(http, endpoint);
            call.Place = slot;
            if (endpoint.MediaType is not null)
            {
                slot?.Dispose();
            }

            var answer = await endpoint.Handle(call);
            if (endpoint is { IsCommand: true, IsTimeCritical: false }
                && answer is not IStatusCodeHttpResult { StatusCode: >= StatusCodes.Status400BadRequest })
            {
                slot?.Dispose();
                await barrier.Wait(call.Aborted);
            }

            return ReleasedClientResponse.Adapt(answer, endpoint, http.Request, options.SecondReleaseClients);
        }
        catch (RefusedException e)
        {
            return ApiResults.Refused(e.Refusal);
        }
        catch (BadHttpRequestException e)
        {
            return ApiResults.Refused(e.StatusCode == StatusCodes.Status413PayloadTooLarge
                ? ApiRefusals.TooLarge("body", endpoint.BodyLimit)
                : ApiRefusals.BodyNotRead);
        }
    }

    private WriteConcurrencyLimiter.RequestSlot? AcquireWriteSlot(HttpContext http, ApiEndpoint endpoint) =>
        IsWrite(endpoint) && AuthenticatedUser.Of(http.User) is { } person ? writeLimiter.Enter(person.Party) : null;

    private static bool IsWrite(ApiEndpoint endpoint) => !HttpMethods.IsGet(endpoint.Method) && !HttpMethods.IsHead(endpoint.Method);

    private async Task<ApiRequestContext> Authorize(HttpContext http, ApiEndpoint endpoint)
    {
        var person = AuthenticatedUser.Of(http.User);
        var party = person is null
            ? null
            : await people.View(person.Party, http.RequestAborted);
        if (person is null || party?.IsPerson(person.Certificate) != true)
        {
            return endpoint.Access == RoleAccessRule.Anybody
                ? new ApiRequestContext(http, endpoint, actor: null, [], centres, accessLog)
                : throw new RefusedException(SessionEndNotice.Explain(http, ApiRefusals.LoginNeeded));
        }

        var roles = party.RolesOf(person.Certificate);
        Role role;
        try
        {
            CheckOrigin(http, endpoint);
            role = ChooseRole(http, endpoint, roles);
        }
        catch (RefusedException e) when (e.Refusal.Code is nameof(ApiRefusals.ForeignOrigin) or nameof(ApiRefusals.RoleNotYours))
        {
            await accessLog
                .Record(http, person, new AccessEvent.AccessDenied(endpoint.Name, e.Refusal.Code) { At = default });
            throw;
        }

        return new ApiRequestContext(http, endpoint, party.ActorOf(person.Certificate, role), roles, centres, accessLog)
        {
            Held = party.Live(person.Certificate),
        };
    }

    /// <summary>
    /// Protects against CSRF: a write request authenticated by cookie must come from this centre's pages. The check
    /// uses the Origin header, or Sec-Fetch-Site if Origin is absent; scripts can set neither. Bearer tokens need no
    /// check, because browsers do not send them automatically.
    /// </summary>
    private void CheckOrigin(HttpContext http, ApiEndpoint endpoint)
    {
        if (IsWrite(endpoint) && http.User.Identity?.AuthenticationType == IdentitySetup.CookieScheme && !IsSameOrigin(http))
        {
            throw new RefusedException(ApiRefusals.ForeignOrigin);
        }
    }

    private bool IsSameOrigin(HttpContext http) => http.Request.Headers.Origin is { Count: > 0 } origin
        ? origin == origins.Of(http.Request)
        : http.Request.Headers["Sec-Fetch-Site"] == "same-origin";

    private static Role ChooseRole(HttpContext http, ApiEndpoint endpoint, ImmutableArray<Role> held)
    {
        var access = endpoint.Access;
        var managesOwnSession = endpoint.Path.StartsWith("/api/me/session", StringComparison.Ordinal);
        if (IsWrite(endpoint) && !managesOwnSession && access.RefusesWritesOf(held.Contains))
        {
            throw new RefusedException(ApiRefusals.RoleNotYours);
        }

        var requested = http.Request.Headers[RoleHeader];
        var permitted = access.Roles.IsEmpty ? held : [.. held.Intersect(access.Roles)];
        if (requested.Count > 0)
        {
            return Enum.TryParse<Role>(requested.ToString().Replace("_", "", StringComparison.Ordinal), ignoreCase: true, out var role)
                && permitted.Contains(role)
                    ? role
                    : throw new RefusedException(ApiRefusals.RoleNotYours);
        }

        return permitted switch
        {
            [var only] => only,
            _ when access.Roles.IsEmpty => Role.Public,
            [] => throw new RefusedException(ApiRefusals.RoleNotYours),
            _ when endpoint.DefaultRole is { } defaultRole && permitted.Contains(defaultRole) => defaultRole,
            _ => throw new RefusedException(ApiRefusals.RoleUnclear.With("roles", string.Join(", ", permitted))),
        };
    }
}

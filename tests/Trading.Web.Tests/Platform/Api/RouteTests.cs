using System.Net;
using System.Net.Http.Headers;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Trading.Web.Platform.Api;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Platform.Api;

/// <summary>
/// Lists every route that is neither an API endpoint (<see cref="EndpointRoleTests"/>) nor a page
/// (<see cref="Trading.Web.Tests.Tendering.Journeys.PageRoleTests"/>), so that none is added unnoticed.
/// </summary>
public sealed class RouteTests(SharedCentreFixture centre) : IClassFixture<SharedCentreFixture>
{
    private const string Anybody = "*";

    private static readonly Dictionary<string, string> OtherRoutes = new()
    {
        ["GET /api/openapi.json"] = Anybody,
        ["GET /api/tenders/{tender}/lots/{lot}/room"] = Anybody,
        ["GET /api/tenders/{tender}/lots/{lot}/room/events"] = Anybody,
        ["GET /api/tenders/{tender}/lots/{lot}/room/lines"] = Anybody,
        ["GET /auctions/{auction}/chart.svg"] = Anybody,
        ["GET /auctions/{auction}/events"] = Anybody,
        ["GET /auctions/{auction}/photos/{place:int}"] = Anybody,
        ["GET /auctions/{auction}/time"] = Anybody,
        ["GET /dist/{file}"] = Anybody,
        ["GET /downloads/{file}"] = Anybody,
        ["GET /draws/{draw}/events"] = Anybody,
        ["GET /qr/documents/{digest:length(64)}.svg"] = Anybody,
        ["GET /qr/{digest:length(64)}.svg"] = Anybody,
        ["GET /selections/{selection}/events"] = Anybody,
        ["GET /supervision/events"] = "Supervisor",
        ["* /rooms"] = Anybody,
        ["* /rooms/negotiate"] = Anybody,
        ["* /rooms/auctions"] = Anybody,
        ["* /rooms/auctions/negotiate"] = Anybody,
        ["* /rooms/draws"] = Anybody,
        ["* /rooms/draws/negotiate"] = Anybody,

        // The live page hub admits everyone, because each live panel is authorized by the rules of the page that
        // contains it. See LivePageHubTests.
        ["* /rooms/page"] = Anybody,
        ["* /rooms/page/negotiate"] = Anybody,
        ["* /rooms/public"] = Anybody,
        ["* /rooms/public/negotiate"] = Anybody,

        // The seat hub's route admits everyone, because the hub itself closes connections without a session and checks
        // the role on every call.
        ["* /rooms/seats"] = Anybody,
        ["* /rooms/seats/negotiate"] = Anybody,
        ["* /rooms/call"] = Anybody,
        ["* /rooms/call/negotiate"] = Anybody,
    };

    [Fact]
    public async Task Every_route_is_listed_in_an_access_table()
    {
        var host = centre.Host;
        var routes = host.App.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>().ToArray();

        Assert.Equal(
            ApiEndpointCatalog.All.Select(endpoint => endpoint.Name).Order(StringComparer.Ordinal),
            routes.Select(route => route.Metadata.GetMetadata<ApiEndpoint>()?.Name).OfType<string>().Order(StringComparer.Ordinal));
        Assert.Equal(
            OtherRoutes.Keys.Order(StringComparer.Ordinal),
            routes.Where(route => route.Metadata.GetMetadata<ApiEndpoint>() is null && route.Metadata.GetMetadata<PageActionDescriptor>() is null)
                .Select(NameOf).Distinct().Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Routes_other_than_endpoints_and_pages_admit_only_their_expected_roles()
    {
        var host = centre.Host;
        using var http = new HttpClient { BaseAddress = host.Url };
        var tokens = new List<(string Role, string? Token)> { ("anonymous", null) };
        foreach (var (role, someone) in await centre.UsersByRole)
        {
            tokens.Add(($"{role}", (await someone.Client.Login(someone.Identity)).Token));
        }

        var violations = new List<string>();
        foreach (var (route, allowed) in OtherRoutes)
        {
            // Public routes are tried anonymously and with one role.
            foreach (var (role, token) in allowed == Anybody ? tokens.Take(2) : tokens)
            {
                // Streams never end, so only the response headers are read.
                using var request = new HttpRequestMessage(route.EndsWith("negotiate", StringComparison.Ordinal) ? HttpMethod.Post : HttpMethod.Get, FillRouteParameters(route));
                request.Headers.Authorization = token is null ? null : new AuthenticationHeaderValue("Bearer", token);
                using var answer = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
                var isAdmitted = answer.StatusCode is not (HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden);
                if (isAdmitted != (allowed == Anybody || allowed.Split(' ').Contains(role)) || (int)answer.StatusCode >= 500)
                {
                    violations.Add($"{route} as {role}: {(int)answer.StatusCode}");
                }
            }
        }

        Assert.Empty(violations);
    }

    private static string NameOf(RouteEndpoint route) =>
        $"{string.Join(' ', route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? ["*"])} /{route.RoutePattern.RawText!.TrimStart('/')}";

    private static string FillRouteParameters(string route) => route[(route.IndexOf('/', StringComparison.Ordinal) + 1)..]
        .Replace("{digest:length(64)}", new string('0', 64), StringComparison.Ordinal).Replace("{place:int}", "1", StringComparison.Ordinal)
        .Replace('{', 'X').Replace("}", "", StringComparison.Ordinal);
}

using Microsoft.AspNetCore.Mvc;
using Trading.Grains.Draws;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Rooms;

namespace Trading.Web.Experts.Draws;

/// <summary>Maps the hub and the server-sent events that refresh open draw rooms.</summary>
internal static class DrawRoutes
{
    public static void MapDraws(this IEndpointRouteBuilder routes)
    {
        routes.MapPublicHub<DrawHub>(DrawHub.Path);
        routes.MapGet("/draws/{draw}/events", Watch).ExcludeFromDescription().DisableHttpMetrics();
    }

    private static async Task<IResult> Watch(
        string draw, HttpContext http, [FromServices] IExpertDrawIndex draws, [FromServices] TimeProvider clock,
        [FromServices] ChangeNotificationStream stream, [FromServices] CurrentUserAccessor visitors)
    {
        var visitor = await visitors.Find();
        return stream.Watch(http, draws.Changes, () => DrawHub.VisibleVersion(draws, draw, visitor, clock.GetUtcNow()));
    }
}

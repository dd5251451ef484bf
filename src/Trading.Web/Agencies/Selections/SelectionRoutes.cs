using Microsoft.AspNetCore.Mvc;
using Trading.Grains.Selections;
using Trading.Web.Platform.Rooms;

namespace Trading.Web.Agencies.Selections;

/// <summary>Maps the server-sent events that refresh open selection rooms.</summary>
internal static class SelectionRoutes
{
    public static void MapSelections(this IEndpointRouteBuilder routes) =>
        routes.MapGet("/selections/{selection}/events", Watch).ExcludeFromDescription().DisableHttpMetrics();

    private static IResult Watch(
        string selection,
        HttpContext http,
        [FromServices] ISelectionIndex selections,
        [FromServices] ChangeNotificationStream stream) =>
        stream.Watch(http, selections.Changes, () => SelectionRoomModel.TryParseId(selection, out var id) ? selections.Find(id)?.Version : null);
}

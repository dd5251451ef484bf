using System.Globalization;
using System.Text.Json;
using Microsoft.Net.Http.Headers;
using Trading.Grains.Shell;
using Trading.Web.Platform.Following;

namespace Trading.Web.Platform.Rooms;

/// <summary>Serves opening rooms over plain HTTP, as JSON and as server-sent events.</summary>
internal static class RoomRoutes
{
    public static void MapRoomRoutes(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/api/tenders/{tender}/lots/{lot}/room", Read)
            .WithName("ReadRoom")
            .WithSummary("The opening room's newest view. Its ETag counts visible changes and never moves with submissions.")
            .WithTags("Rooms");
        routes.MapGet("/api/tenders/{tender}/lots/{lot}/room/events", Watch)
            .WithName("WatchRoom")
            .WithSummary("The opening room as server-sent events: the newest view whenever it changed, a beat when not.")
            .WithTags("Rooms");
        routes.MapGet("/api/tenders/{tender}/lots/{lot}/room/lines", ReadLines)
            .WithName("ReadRoomLines")
            .WithSummary("A page of the opening's feed: the lines before a number, or the last ones.")
            .WithTags("Rooms");
    }

    private static async Task<IResult> Read(
        string tender, string lot, OpeningRoomRegistry rooms, HttpContext context, CancellationToken cancellation)
    {
        if (await Find(rooms, tender, lot, cancellation) is not { } room)
        {
            return TypedResults.Problem(statusCode: StatusCodes.Status404NotFound, title: "NoSuchRoom");
        }

        var shown = room.Shown;
        var view = shown.View;
        var tag = new EntityTagHeaderValue($"\"{view.Version.ToString(CultureInfo.InvariantCulture)}\"", isWeak: true);
        context.Response.GetTypedHeaders().CacheControl = new CacheControlHeaderValue { NoCache = true };
        context.Response.GetTypedHeaders().ETag = tag;
        return context.Request.GetTypedHeaders().IfNoneMatch.Any(known => known.Compare(tag, useStrongComparison: false))
            ? TypedResults.StatusCode(StatusCodes.Status304NotModified)
            : TypedResults.Bytes(shown.Json.ToArray(), "application/json; charset=utf-8");
    }

    private static async Task<IResult> Watch(
        string tender, string lot, long? after, OpeningRoomRegistry rooms, HttpContext context, CancellationToken cancellation)
    {
        // The viewer enters the room only after this method has returned.
        context.Response.RegisterForDispose(rooms.Pin(new TenderId(tender)));
        if (await Find(rooms, tender, lot, cancellation) is not { } room)
        {
            return TypedResults.Problem(statusCode: StatusCodes.Status404NotFound, title: "NoSuchRoom");
        }

        if (room.Watchers >= LiveRoom.MaxWatchers)
        {
            return SseResponseHeaders.ViewerLimitReached(context.Response);
        }

        var last = context.Request.Headers["Last-Event-ID"].ToString();
        var seen = long.TryParse(last, NumberStyles.None, CultureInfo.InvariantCulture, out var id) ? id : after ?? 0;
        return new RoomSseStream(room, seen);
    }

    private static async Task<IResult> ReadLines(
        string tender, string lot, int? before, OpeningRoomRegistry rooms, HttpContext context, CancellationToken cancellation)
    {
        if (await Find(rooms, tender, lot, cancellation) is not { } room)
        {
            return TypedResults.Problem(statusCode: StatusCodes.Status404NotFound, title: "NoSuchRoom");
        }

        context.Response.GetTypedHeaders().CacheControl = new CacheControlHeaderValue { NoCache = true };
        return TypedResults.Text(Json(RoomViewBuilder.LinesBefore(room.View, before)), "application/json");
    }

    private static async ValueTask<LiveRoom?> Find(
        OpeningRoomRegistry rooms, string tender, string lot, CancellationToken cancellation)
    {
        try
        {
            return await rooms.Find(TenderId.Create(tender), LotId.Create(lot), cancellation);
        }
        catch (FormatException)
        {
            return null;
        }
    }

    private static string Json<T>(T value) => JsonSerializer.Serialize(value, GrainJson.Options);
}

using Microsoft.AspNetCore.Mvc;
using Trading.Application.Platform;
using Trading.Grains.Auctions;
using Trading.Grains.Documents;
using Trading.Web.Platform.Following;
using Trading.Web.Platform.Rooms;

namespace Trading.Web.Auctions;

/// <summary>Maps the resources that an auction room loads: live updates, the price chart and photos.</summary>
internal static class AuctionRoutes
{
    public static void MapAuctions(this IEndpointRouteBuilder routes)
    {
        routes.MapAuctionRooms();
        routes.MapGet("/auctions/{auction}/photos/{place:int}", Photo).ExcludeFromDescription();
    }

    /// <summary>Maps the routes that thousands of viewers request during an auction. Any node can serve them.</summary>
    public static void MapAuctionRooms(this IEndpointRouteBuilder routes)
    {
        routes.MapPublicHub<AuctionHub>(AuctionHub.Path);
        routes.MapGet("/auctions/{auction}/events", Watch).ExcludeFromDescription().DisableHttpMetrics();
        routes.MapGet("/auctions/{auction}/time", Time).ExcludeFromDescription().DisableHttpMetrics();
        routes.MapGet("/auctions/{auction}/chart.svg", Chart).ExcludeFromDescription();
    }

    private static IResult Watch(
        string auction,
        HttpResponse response,
        [FromServices] ILiveAuctionRegistry auctions,
        [FromServices] UpdateThrottle pace,
        [FromServices] TimeProvider clock) =>
        Find(auctions, auction) is not { } live ? Results.NotFound()
        : live.Watchers >= LiveAuction.MaxWatchers ? SseResponseHeaders.ViewerLimitReached(response)
        : new AuctionSseStream(live, pace, clock);

    /// <summary>Returns the server time, from which a page measures its clock offset.</summary>
    private static IResult Time(string auction, HttpContext http, [FromServices] ILiveAuctionRegistry auctions, [FromServices] TimeProvider clock)
    {
        http.Response.Headers.CacheControl = "no-store";
        return Find(auctions, auction) is null ? Results.NotFound() : Results.Text(BeijingTime.HtmlDateTime(clock.GetUtcNow()));
    }

    /// <summary>Serves the price chart.</summary>
    /// <param name="height">
    /// The number of offers so far. It makes the chart's URL change with each offer, so that one cached response can
    /// serve all viewers.
    /// </param>
    private static IResult Chart(string auction, long? height, string? theme, bool? narrow, HttpContext http, [FromServices] ILiveAuctionRegistry auctions)
    {
        if (Find(auctions, auction)?.Shown is not { } shown)
        {
            return Results.NotFound();
        }

        http.Response.Headers.CacheControl = height == shown.Room.Height ? "public, max-age=86400" : "no-cache";
        return Results.Bytes(PriceChart.Draw(shown.Room, shown.Top, theme == "dark", narrow == true), "image/svg+xml");
    }

    /// <summary>Serves a photo of the notice inline. A file whose leading bytes are not those of an image is available only as a download.</summary>
    private static async Task<IResult> Photo(
        string auction, int place, HttpContext http, [FromServices] ILiveAuctionRegistry auctions, [FromServices] IDocumentStore documents)
    {
        if (Find(auctions, auction)?.Shown.Room.Terms.Asset.Files is not { } files || place < 0 || place >= files.Length
            || await documents.Open(files[place].Digest, http.RequestAborted) is not { } stream)
        {
            return Results.NotFound();
        }

        await using (stream)
        {
            using var picture = new MemoryStream();
            await stream.CopyToAsync(picture, http.RequestAborted);
            if (ImageTypeDetector.Of(picture.GetBuffer().AsSpan(0, (int)picture.Length)) is not { } type)
            {
                return Results.NotFound();
            }

            http.Response.Headers.CacheControl = "public, max-age=86400, immutable";
            http.Response.Headers.XContentTypeOptions = "nosniff";
            return Results.Bytes(picture.ToArray(), type);
        }
    }

    internal static LiveAuction? Find(ILiveAuctionRegistry auctions, string auction)
    {
        try
        {
            return auctions.Find(AuctionId.Create(auction));
        }
        catch (FormatException)
        {
            return null;
        }
    }
}

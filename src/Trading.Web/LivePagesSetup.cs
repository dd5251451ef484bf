using Trading.Web.Agencies.Selections;
using Trading.Web.Auctions;
using Trading.Web.Experts.Draws;
using Trading.Web.Platform.LivePages;
using Trading.Web.Platform.Rooms;
using Trading.Web.Supervision;
using Trading.Web.Tendering.Openings;

namespace Trading.Web;

/// <summary>Registers the pages that have live updates.</summary>
internal static class LivePagesSetup
{
    private const string Lot = "tenders/{tender}/lots/{lot}/";
    private const string CallOff = "frameworks/{framework}/call-offs/{number}";

    /// <summary>
    /// Registers the live pages that every node can serve, not only the leader: the bid opening room and the auction
    /// room.
    /// </summary>
    public static IServiceCollection AddPublicLivePages(this IServiceCollection services) => services
        .AddHttpContextAccessor()
        .AddSingleton<PageFragmentRenderer>()
        .AddSingleton<LiveRenderScheduler>()
        .AddKeyedSingleton<ILivePage, OpeningLivePage>("opening")
        .AddKeyedSingleton<ILivePage, AuctionLivePage>("auction");

    public static IServiceCollection AddLivePages(this IServiceCollection services) => services
        .AddPublicLivePages()
        .AddKeyedSingleton<ILivePage>("evaluation", new TimedLivePage(Lot + "evaluation", "progress", Seconds: 3))
        .AddKeyedSingleton<ILivePage>("clearing", new TimedLivePage(Lot + "clearing", "progress", Seconds: 2))
        .AddKeyedSingleton<ILivePage>("talks", new TimedLivePage(Lot + "talks", "body", Seconds: 5))
        .AddKeyedSingleton<ILivePage>("decision", new TimedLivePage(Lot + "decision", "body", Seconds: 5) { IsPublic = true })
        .AddKeyedSingleton<ILivePage>("call-off", new TimedLivePage(CallOff, "body", Seconds: 3) { IsPublic = true })
        .AddKeyedSingleton<ILivePage>("today", new TimedLivePage("today", "rows", Seconds: 3))
        .AddKeyedSingleton<ILivePage, DrawLivePage>("draw")
        .AddKeyedSingleton<ILivePage, SelectionLivePage>("selection")
        .AddKeyedSingleton<ILivePage, SupervisionLivePage>("supervision");

    public static void MapPublicLivePages(this IEndpointRouteBuilder routes) => routes.MapPublicHub<LivePageHub>(LivePageHub.PublicPath);

    public static void MapLivePages(this IEndpointRouteBuilder routes)
    {
        routes.MapPublicLivePages();
        routes.MapPublicHub<LivePageHub>(LivePageHub.Path);
    }
}

using Trading.Application.Parties;
using Trading.Grains.Evaluations;
using Trading.Grains.House;
using Trading.Silo;
using Trading.Silo.Auctions;
using Trading.Silo.Engines;
using Trading.Silo.Leases;
using Trading.Silo.Tendering.Clearings;
using Trading.Web.Auctions;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Rooms;
using Trading.Web.Tendering.Scans;

namespace Trading.Web;

/// <summary>
/// Configures a joined node, which is a secondary node beside the leader. It serves live rooms to additional viewers,
/// and takes file work if the nodes trust each other. All other requests are proxied to the leader, so that logins,
/// commands and sealed files have one entry point and one clock (docs/decisions/0020).
/// </summary>
internal static class JoinedNodeSetup
{
    /// <summary>
    /// The shutdown timeout of a standby node. Clients still connected when it expires are disconnected, and reconnect
    /// to the new leader.
    /// </summary>
    private static readonly TimeSpan StandbyShutdownTimeout = TimeSpan.FromSeconds(2);

    public static void AddJoinedNode(this WebApplicationBuilder builder, SiloOptions silo, CentreOptions options)
    {
        builder.Services.AddJoinedSilo(silo);
        builder.Services.AddParsers();
        builder.Services.AddSingleton<IOcrEngine, OcrEngine>();
        builder.Services.AddAuctionRooms();
        builder.AddOrleansGrains(hasSharedDatabase: true);
        builder.Services.AddSingleton<IPartyNames, PartyNames>();
        builder.Services.AddSingleton(new CentreOrigin(options.Origin));
        builder.Services.AddTradingRooms().AddTenderObserver<OpeningRoomRegistry>("opening-rooms", rooms => rooms.Apply);
        builder.Services.AddPublicLivePages();
        builder.Services.AddHttpForwarder();
        builder.Services.AddSingleton<LeaderProxy>();
        if (silo.Lease.Standby)
        {
            builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = StandbyShutdownTimeout);
        }

        // Set no request body limit on this node, because requests are proxied to the leader, which enforces the limit.
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Limits.MaxRequestBodySize = null);
    }

    /// <param name="app">The node.</param>
    /// <param name="join">
    /// The leader's URL, used if its lease has no address. The leader must trust this node's forwarded headers
    /// (docs/operations/failover.md).
    /// </param>
    public static void MapJoinedNode(this WebApplication app, Uri? join)
    {
        app.MapTradingRooms();
        app.MapAuctionRooms();
        app.MapPublicLivePages();
        var (monitor, proxy) = (app.Services.GetRequiredService<LeaderMonitor>(), app.Services.GetRequiredService<LeaderProxy>());
        var health = app.Services.GetRequiredService<IHealthProvider>();
        app.Map("/{**rest}", Forward);

        // A node that cannot work reports itself. Otherwise its health is that of the leader, which it depends on.
        app.MapGet("/api/health", http => health.GetHealth() is { IsServing: false } own
            ? HealthApi.ResultOf(own).ExecuteAsync(http)
            : Forward(http));

        Task Forward(HttpContext http) => proxy.Forward(http, monitor.Last?.Address ?? join, monitor.Change);
    }
}

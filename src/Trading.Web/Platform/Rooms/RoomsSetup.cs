using Microsoft.Extensions.DependencyInjection.Extensions;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Platform.Following;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Platform.Rooms;

/// <summary>
/// Registers the services and endpoints that push live updates to pages such as the bid opening room. They depend on
/// <c>IVisibleEventReader</c>, <c>IGrainFactory</c> and the centre's clock.
/// </summary>
public static class RoomsSetup
{
    /// <summary>The size limit of incoming hub messages, which carry only short arguments such as a room and a version.</summary>
    public const int MaxMessageBytes = 4 * 1024;

    public static IServiceCollection AddTradingRooms(this IServiceCollection services)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton(UpdateThrottle.Default);
        services.TryAddSingleton(new CentreOrigin(null));
        services.TryAddSingleton<ILawProvider, BuiltInLawProvider>();
        services.TryAddSingleton<Func<TenderId, ITenderStateReducer>>(provider =>
            tender => TenderStateReducer.Empty(tender, provider.GetRequiredService<ILawProvider>()));
        services.AddSingleton<ChangeNotificationStream>();
        services.AddSingleton<OpeningRoomRegistry>();
        services.AddSignalR(options =>
            {
                options.MaximumReceiveMessageSize = MaxMessageBytes;
                options.EnableDetailedErrors = false;
            })
            .AddJsonProtocol(options => options.PayloadSerializerOptions = GrainJson.Options);
        return services;
    }

    public static IEndpointRouteBuilder MapTradingRooms(this IEndpointRouteBuilder routes)
    {
        routes.MapPublicHub<RoomHub>(RoomHub.Path);
        routes.MapRoomRoutes();
        return routes;
    }

    internal static void MapPublicHub<THub>(this IEndpointRouteBuilder routes, string path) where THub : PublicHub =>
        routes.MapHub<THub>(path, options => options.ApplicationMaxBufferSize = MaxMessageBytes);
}

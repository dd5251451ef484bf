using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Notifications;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Inboxes;

namespace Trading.Web.Notifications;

internal static class NotificationsSetup
{
    /// <summary>
    /// Registers the web services that messaging needs. Links use the centre's origin, or the listening address if no origin is
    /// configured.
    /// </summary>
    public static IServiceCollection AddTradingMessages(this IServiceCollection services, CentreOptions centre)
    {
        services.AddSingleton(provider => new MessageSenderIdentity(centre.Name, () =>
            (string.IsNullOrEmpty(centre.Origin)
                ? provider.GetRequiredService<IServer>().Features
                    .Get<IServerAddressesFeature>()?.Addresses
                    .FirstOrDefault() ?? ""
                : centre.Origin).TrimEnd('/')));
        services.TryAddScoped<Inbox>();
        services.AddSingleton<IDueTaskQuery, InboxDueTaskQuery>();
        services.AddScoped<IInboxRemarks, DeliveryStatusRemarks>();
        return services;
    }
}

using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Notifications;
using Trading.Silo.Notifications.Sending;
using Trading.Silo.Notifications.Watching;
using Trading.Silo.Outboxes;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Notifications;

/// <summary>
/// Registers the messaging services. The host must also register the feed and auction services,
/// <see cref="MessageSenderIdentity"/> and <see cref="IDueTaskQuery"/>.
/// </summary>
public static class MessageSetup
{
    public static IServiceCollection AddMessages(this IServiceCollection services)
    {
        services.AddValidatedOptions<MessageOptions>(MessageOptions.Section, options => [options.Error()]);
        services.AddOutboundClient(GatewayTransport.Client).WithTimeout<MessageOptions>(options => options.Patience);
        services.AddSingleton<ContactIndex>();
        services.AddSingleton<IContactIndex>(provider => provider.GetRequiredService<ContactIndex>());
        services.AddHostedService(provider => provider.GetRequiredService<ContactIndex>());
        services.AddSingleton<MessageStore>();
        services.AddSingleton<MessageQueue>();
        services.AddSingleton<MessageTransportFactory>();
        services.AddSingleton<IChannelTester, ChannelTester>();
        services.AddSingleton<MessagingService>();
        services.AddSingleton<IAddressVerificationCodes>(provider => provider.GetRequiredService<MessagingService>());
        services.AddSingleton<IUserMessageQuery>(provider => provider.GetRequiredService<MessagingService>());
        services.AddSingleton<INotificationSender>(provider => provider.GetRequiredService<MessagingService>());
        services.AddOutbox<MessageOutbox>();
        services.AddHostedService<TenderNotificationJob>();
        services.AddHostedService<AuctionNotificationJob>();
        services.AddHostedService<PauseNotificationJob>();
        services.AddHostedService<TaskNotificationJob>();
        services.AddSubscriber<RefusalMessageSender>();
        return services;
    }
}

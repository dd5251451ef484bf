using Trading.Application.Onsite.Cards;
using Trading.Application.Platform.Inboxes;

namespace Trading.Web.Onsite.Cards;

/// <summary>Registers the supervision alert services for pages, the API and the inbox.</summary>
internal static class AlertPagesSetup
{
    public static IServiceCollection AddAlertPages(this IServiceCollection services) =>
        services.AddSingleton<UserAlertsQuery>().AddScoped<IInboxSource, AlertInbox>();
}

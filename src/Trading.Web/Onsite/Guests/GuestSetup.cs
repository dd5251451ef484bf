using Trading.Grains.Guests;
using Trading.Web.Inboxes;

namespace Trading.Web.Guests;

/// <summary>Composes seats in and for other centres (docs/concepts/guest-seats.md).</summary>
internal static class GuestSetup
{
    public static IServiceCollection AddGuests(this IServiceCollection services) => services
        .AddSingleton<GuestDirectory>()
        .AddSingleton<IGuestStays>(provider => provider.GetRequiredService<GuestDirectory>())
        .AddScoped<IInboxSource, GuestInbox>();
}

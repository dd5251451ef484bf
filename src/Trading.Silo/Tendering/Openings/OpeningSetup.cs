using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Openings;
using Trading.Silo.Documents;
using Trading.Silo.Schedules;

namespace Trading.Silo.Tendering.Openings;

/// <summary>Registers the opening service, tender timers and the retention of sealed files.</summary>
public static class OpeningSetup
{
    public static IServiceCollection AddOpenings(this IServiceCollection services, OpeningOptions options)
    {
        services.AddSingleton(options);
        services.AddSingleton<SessionKeyStore>();
        services.AddSingleton<ConsortiumAgreementChecker>();
        services.AddSingleton<LotOpener>();
        services.AddSingleton<BidOpeningService>();
        services.AddSingleton<IBidOpeningService>(provider => provider.GetRequiredService<BidOpeningService>());
        services.AddHostedService(provider => provider.GetRequiredService<BidOpeningService>());
        services.AddTimers<TenderTimers>();
        services.AddSingleton<DocumentRetentionService>();
        services.AddHostedService(provider => provider.GetRequiredService<DocumentRetentionService>());
        return services;
    }
}

using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Trading.Grains.Documents;
using Trading.Grains.House;
using Trading.Grains.Outages;
using Trading.Grains.Revocations;
using Trading.Grains.Shell;
using Trading.Silo.Outages;
using Trading.Silo.Outboxes;
using Trading.Silo.Schedules;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Revocations;

public static class RevocationSetup
{
    /// <summary>
    /// Registers the CRL update service. Register the Orleans silo first, because the stored CRLs are loaded through a
    /// grain at startup.
    /// </summary>
    public static IServiceCollection AddRevocations(this IServiceCollection services, Func<IServiceProvider, IRevocationSources> sources)
    {
        services.AddSingleton(sources);
        services.AddSubscriber<RegisteredCrlPoints>();
        services.AddOutboundClient(CrlRefreshService.Client).WithTimeout<SiloOptions>(silo => silo.Revocations.Patience);
        services.AddSingleton(provider => new CrlRefreshService(
            provider.GetRequiredService<IGrainFactory>(), provider.GetRequiredService<IDocumentStore>(), provider.GetRequiredService<ICommandSequencer>(),
            provider.GetRequiredService<IRevocationSources>(), provider.GetRequiredService<SiloOptions>().Revocations,
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<JobScheduler>(), provider.GetRequiredService<IHttpClientFactory>(),
            provider.GetRequiredService<IConsistentQuery<RegisteredCrlPoints>>(), provider.GetRequiredService<ILogger<CrlRefreshService>>()));
        services.AddSingleton<ICertificateRevocations>(provider => provider.GetRequiredService<CrlRefreshService>());
        services.AddHostedService(provider => provider.GetRequiredService<CrlRefreshService>());
        return services.AddProbe(
            OutageCause.Store, HealthComponent.Certificates,
            node => node.GetRequiredService<CrlRefreshService>().EnsureLoaded());
    }
}

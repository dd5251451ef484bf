using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Trading.Documents;
using Trading.Grains.Clearings;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Silo.FileWork;
using Trading.Silo.Tendering.Evaluations;
using Trading.Silo.Tendering.Readings;

namespace Trading.Silo.Tendering.Clearings;

/// <summary>Registers bid checking (清标).</summary>
public static class BidCheckSetup
{
    public static IServiceCollection AddBidChecks(this IServiceCollection services)
    {
        services.AddSingleton(node =>
            new BidCheckFileSource(node.GetRequiredService<IDocumentStore>(), node.GetRequiredService<SiloOptions>())
            {
                Runner = node.GetRequiredService<FileJobRunner>,
            });
        services.AddSingleton<IBidCheckFileSource>(provider => provider.GetRequiredService<BidCheckFileSource>());
        services.AddSingleton<IBidFileWorkers, BidFileWorkers>();
        services.TryAddSingleton(new SealTrust([], AllowTestOnly: false));
        services.AddSingleton<BidReadings>();
        services.AddSingleton<IBidReadings>(provider => provider.GetRequiredService<BidReadings>());
        services.AddSingleton<BidderFactCollector>();
        services.AddSingleton<BidCheckRunner>();
        services.AddSingleton<SkippedCheckCache>();
        services.AddSingleton<BidCheckService>();
        services.AddSingleton<IBidCheckService>(provider => provider.GetRequiredService<BidCheckService>());
        services.AddHostedService(provider => provider.GetRequiredService<BidCheckService>());
        return services;
    }
}

using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Documents;
using Trading.Grains.House;
using Trading.Grains.Outages;
using Trading.Proofs.Primitives;
using Trading.Silo.Clocks;
using Trading.Silo.Health;
using Trading.Silo.Journal;
using Trading.Silo.Outboxes;
using Trading.Silo.Schedules;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Outages;

public static class OutageSetup
{
    /// <summary>
    /// Registers the services that detect outages and extend deadlines by the lost time. Call this after registering
    /// the Orleans silo.
    /// </summary>
    /// <param name="signer">The key that signs receipts.</param>
    public static IServiceCollection AddOutages(this IServiceCollection services, ISm2PrivateKey signer) => services
        .AddSingleton(node => new LastAvailableTimeStore(
            Path.Combine(node.GetRequiredService<SiloOptions>().Data, "auctions.alive"), node.GetRequiredService<IDatabases>()))
        .AddSingleton<ClockJumpConfirmation>()
        .AddProbe(OutageCause.Clock, HealthComponent.Clock, node => Task.Run(() =>
            node.GetRequiredService<ClockJumpConfirmation>().Require((JumpGuardedClock)node.GetRequiredService<TimeProvider>())))
        .AddProbe(OutageCause.Store, HealthComponent.Disk, node =>
            node.GetRequiredService<DiskHealthCheck>().Probe.RunIfSuspect())
        .AddProbe(OutageCause.Store, HealthComponent.Journal, node =>
            PostgresReplication.Probe(node.GetRequiredService<SqlJournal>().Database))
        .AddProbe(OutageCause.Store, HealthComponent.Journal, node =>
            node.GetRequiredService<SqlJournal>().ProbeWrite())
        .AddProbe(OutageCause.Store, HealthComponent.Documents, node =>
            node.GetRequiredService<IDocumentStore>().CheckAvailability(CancellationToken.None).AsTask())
        .AddProbe(OutageCause.SigningKey, HealthComponent.Signing, _ =>
            Task.FromResult(signer.Sign("availability probe"u8)))
        .AddSingleton<RecoveryPointWriter>()
        .AddSingleton<OutageLog>()
        .AddSingleton<BriefOutageTracker>()
        .AddSingleton<GrainOutageNotifier>()
        .AddSingleton<AvailabilityMonitor>()
        .AddSingleton<IPlatformAvailability>(node => node.GetRequiredService<AvailabilityMonitor>())
        .AddHostedService(node => node.GetRequiredService<AvailabilityMonitor>())
        .AddSingleton(node => node.GetRequiredService<CommandSequencer>().Outages = ActivatorUtilities.CreateInstance<OutageGate>(node))
        .AddSubscriber<RunningProcedureIndex>()
        .AddSubscriber<PausedProcedureIndex>()
        .AddSingleton<IPausedProcedures>(node => node.GetRequiredService<PausedProcedureIndex>())
        .AddSubscriber<OutageWorkflow>()
        .AddSingleton<OverdueStepMonitor>()
        .AddHostedService(node => node.GetRequiredService<OverdueStepMonitor>());

    /// <summary>Counts it as an outage when the centre cannot be reached at its public address.</summary>
    /// <exception cref="InvalidDataException">The origin is not an HTTP or HTTPS address.</exception>
    public static IServiceCollection AddOriginProbe(this IServiceCollection services, string? origin)
    {
        if (!Uri.TryCreate(origin, UriKind.Absolute, out var address) || address.Scheme is not ("http" or "https"))
        {
            throw new InvalidDataException(
                "Centre:ProbeOrigin needs Centre:Origin, such as https://bid.example.gov.cn.");
        }

        services.AddOutboundClient(OriginProbe.Client)
            .ConfigureHttpClient(http => http.Timeout = AvailabilityMonitor.ShortestOutage);
        return services
            .AddSingleton(node => ActivatorUtilities.CreateInstance<OriginProbe>(node, address))

            // Health stays good, or a load balancer that polls it would never bring the node back.
            .AddProbe(OutageCause.Frozen, part: null, node => node.GetRequiredService<OriginProbe>().Run());
    }

    internal static IServiceCollection AddProbe(
        this IServiceCollection services, OutageCause cause, HealthComponent? part,
        Func<IServiceProvider, Task> test) =>
        services.AddSingleton(node => new AvailabilityProbe(cause, part, () => test(node)));
}

using System.Net;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;
using Orleans.Serialization;
using Orleans.Serialization.Cloning;
using Trading.Grains.Shell;
using Trading.Silo.FileWork;

namespace Trading.Silo.Engines;

/// <summary>
/// Hosts the grains on Orleans, in one process or in a cluster of nodes that share the centre's database.
/// </summary>
public static class OrleansSetup
{
    /// <summary>The name of the grain runtime, as shown on the operator's page.</summary>
    public const string Name = "orleans";

    /// <summary>
    /// The configuration section of the Orleans silo. <c>Engine:Port</c> must differ between nodes on one machine.
    /// <c>Engine:Address</c> is the address at which other nodes reach this node, loopback by default. If neither is
    /// set, the node runs alone and opens no port. <see cref="ClusterTlsOptions"/> protects the port.
    /// </summary>
    public const string Section = "Engine";

    /// <summary>
    /// Default log levels for Orleans. Only warnings and above are logged, because Orleans is verbose at Information.
    /// Warnings about server GC, slow turns on a busy machine and rejected calls are suppressed too. Rejected calls
    /// come in thousands, and their callers get an exception anyway.
    /// </summary>
    private static readonly KeyValuePair<string, string?>[] DefaultLogLevels =
    [
        KeyValuePair.Create<string, string?>("Logging:LogLevel:Orleans", $"{LogLevel.Warning}"),
        KeyValuePair.Create<string, string?>("Logging:LogLevel:Orleans.Runtime.Silo", $"{LogLevel.Error}"),
        KeyValuePair.Create<string, string?>("Logging:LogLevel:Orleans.Runtime.Watchdog", $"{LogLevel.Error}"),
        KeyValuePair.Create<string, string?>("Logging:LogLevel:Orleans.Runtime.Scheduler", $"{LogLevel.Error}"),
        KeyValuePair.Create<string, string?>("Logging:LogLevel:Orleans.Grain", $"{LogLevel.Error}"),
        KeyValuePair.Create<string, string?>("Logging:LogLevel:Orleans.Runtime.Messaging.MessageCenter", $"{LogLevel.Critical}"),

        // Suppress Orleans' storage errors, because the grain already logs a failed snapshot in one line.
        KeyValuePair.Create<string, string?>("Logging:LogLevel:Orleans.Storage", $"{LogLevel.Critical}"),
    ];

    private const string Cluster = "trading";
    private const int DefaultPort = 11_111;

    /// <summary>
    /// The size of the grain directory cache. The default of one million allocates two 9 MB tables, which every full GC
    /// scans.
    /// </summary>
    private const int DirectoryCacheSize = 32_768;

    /// <summary>The gateway is disabled, because there are no external Orleans clients.</summary>
    private const int NoGateway = 0;

    /// <summary>
    /// Adds the silo and the grains' services. State stays in the journal. Messages use the journal's JSON format, and
    /// only Trading types are deserialized from it.
    /// </summary>
    /// <param name="builder">The host.</param>
    /// <param name="machineTime">
    /// The real system clock. The silo must not use the simulated clock of demo mode, which jumps.
    /// </param>
    /// <param name="hasSharedDatabase">
    /// Whether the node uses PostgreSQL. A node that uses SQLite cannot form a cluster.
    /// </param>
    /// <exception cref="InvalidDataException">The TLS settings cannot be used.</exception>
    public static IHostApplicationBuilder AddOrleansGrains(
        this IHostApplicationBuilder builder, TimeProvider? machineTime = null, bool hasSharedDatabase = false)
    {
        // Give Orleans the real system clock. It resolves keyed TimeProviders, which would otherwise fall back to the
        // application clock that assigns receive times to commands.
        builder.Services.AddKeyedSingleton(KeyedService.AnyKey, machineTime ?? TimeProvider.System);

        // Insert the default log levels as the first configuration source, so that every other source overrides them.
        ((IConfigurationBuilder)builder.Configuration).Sources.Insert(0, new MemoryConfigurationSource { InitialData = DefaultLogLevels });
        var settings = builder.Configuration.GetSection(Section);
        var tls = ClusterTls.Load(settings.Get<ClusterTlsOptions>() ?? new ClusterTlsOptions());
        builder.Services.AddGrainServices();
        var isCluster = hasSharedDatabase && (settings["Address"] ?? settings["Port"]) is not null;
        builder.Services.AddFileWorkSharing(isCluster, hasMutualTls: tls is not null);
        builder.UseOrleans(silo =>
        {
            silo.ConfigureEndpoints(
                settings["Address"] is { } address ? IPAddress.Parse(address) : IPAddress.Loopback,
                settings.GetValue("Port", DefaultPort),
                NoGateway);
            silo.Configure<ClusterOptions>(cluster => (cluster.ClusterId, cluster.ServiceId) = (Cluster, Cluster));
            if (!isCluster)
            {
                silo.UseSingleNode();
            }
            else
            {
                silo.UseDatabaseMembership();
                CallerNodePlacement.MakeDefault(silo);
                if (tls is not null)
                {
                    silo.UseTls(tls.Configure);
                }
            }

            silo.Configure<GrainDirectoryOptions>(directory => directory.CacheSize = DirectoryCacheSize);
            silo.Services.AddSingleton<IFatalErrorHandler, OrleansFatalErrorHandler>();
            silo.Services.TryAddSingleton(new NodeLoadLimits());
            silo.Services.AddSingleton<IConfigureGrainContextProvider, GrainActivationLimiter>();

            // Subtract one: Orleans rejects a call only if the queue already exceeds its limit.
            silo.Services.AddOptions<SiloMessagingOptions>()
                .Configure<NodeLoadLimits>((messaging, limits) => messaging.MaxEnqueuedRequestsHardLimit = limits.Calls - 1);
            silo.AddOutgoingGrainCallFilter<OrleansErrorFilter>();
            silo.Services.AddSingleton<IGeneralizedCopier, ImmutableMessageCopier>();
            silo.Services.AddSerializer(serializer => serializer.AddJsonSerializer(
                ImmutableMessageCopier.IsMessageType, _ => false, options => options.Configure(json => json.SerializerOptions = GrainJson.Options)));
            silo.Services.Configure<ExceptionSerializationOptions>(
                options => options.SupportedNamespacePrefixes.Add("Trading"));
        });
        return builder;
    }
}

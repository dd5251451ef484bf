using System.Diagnostics.Metrics;
using System.Security.Cryptography;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.House;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Log;
using Trading.Grains.Papers;
using Trading.Grains.Parties;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;
using Trading.Grains.TimeStamps;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Backups;
using Trading.Silo.Calendars;
using Trading.Silo.Clocks;
using Trading.Silo.Documents;
using Trading.Silo.Engines;
using Trading.Silo.Exchange;
using Trading.Silo.Faults;
using Trading.Silo.FileWork;
using Trading.Silo.Health;
using Trading.Silo.Hosting;
using Trading.Silo.Journal;
using Trading.Silo.Leases;
using Trading.Silo.Log;
using Trading.Silo.Outboxes;
using Trading.Silo.Parties;
using Trading.Silo.Projections;
using Trading.Silo.Records;
using Trading.Silo.Schedules;
using Trading.Silo.Snapshots;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;
using Trading.Silo.Tendering.Tenders;
using Trading.Silo.TimeStamps;

namespace Trading.Silo;

/// <summary>Registers a node's stores and background services. Orleans is added separately.</summary>
public static class SiloSetup
{
    /// <summary>The key by which the log's <see cref="ISm2PrivateKey"/> is registered.</summary>
    public const string LogKey = "log";

    /// <summary>
    /// The service key of an optional <see cref="QuartzJobs"/> instance. If registered, it is used instead of the
    /// node's default instance to schedule the daily timestamping of the public log.
    /// </summary>
    public const string StampTimer = "stamp-timer";

    /// <summary>The service key of the audit history's projection runner.</summary>
    public const string HistoryKey = "history";

    /// <summary>
    /// Registers the journal, document store, public log, read models, timers and command sequencer. The caller must
    /// register the log's private key under <see cref="LogKey"/>, and any projections, timer plans and timer handlers.
    /// Opening the journal acquires the leader lease, so a second node on the same data fails to start.
    /// </summary>
    public static IServiceCollection AddTradingSilo(this IServiceCollection services, SiloOptions options)
    {
        services.AddSingleton(options.Lease);
        services.AddSingleton(options.Log);
        services.AddSingleton(options.Documents);
        services.AddSingleton(options.Nudges);

        services.AddSingleton(provider =>
        {
            var databases = provider.GetRequiredService<IDatabases>();
            StorageCompletenessCheck.Check(options.Data, databases, options.Documents.Place);
            return NodeLease.Acquire(options.Data, databases, options.MachineTime, options.Lease, options.Keys);
        });
        services.AddSingleton<IAtRestKey>(provider =>
        {
            // Take the lease first, so that no other node creates a key concurrently.
            provider.GetRequiredService<NodeLease>();
            return DataKeyFile.OpenOrCreate(StorageCompletenessCheck.DataKeyOf(options.Data));
        });
        if (options.Database is not null)
        {
            services.AddSingleton<IOutgoingGrainCallFilter, FencingTokenCallFilter>();
        }

        services.AddHostedService(provider => ActivatorUtilities.CreateInstance<LeaseHeartbeat>(
            provider, provider.GetRequiredService<NodeLease>(), options.MachineTime));
        services.AddJournal(options).AddDocuments(options).AddLog(options);
        services.AddLeaderFileWork();
        services.AddSingleton(provider => new CommandSequencer(
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<SqlJournal>().LastRecordedAt()));
        services.AddSingleton(provider => new PendingCommandStore(
            provider.GetRequiredService<IDatabases>(),
            provider.GetRequiredService<IAtRestKey>(),
            provider.GetRequiredService<CommandSequencer>(),
            provider.GetRequiredService<FaultInjectionPoints>()));
        services.AddSingleton<IPendingCommandStore>(provider => provider.GetRequiredService<PendingCommandStore>());
        services.AddSingleton<ICommandSequencer>(provider =>
        {
            // Load the commands that were still pending at the last shutdown first, so that they are processed before
            // any deadline takes effect.
            provider.GetRequiredService<PendingCommandStore>();
            return provider.GetRequiredService<CommandSequencer>();
        });

        services.AddReadModels(options);
        services.AddSingleton<IAuditTrail>(provider => new SqlAuditTrail(provider.GetRequiredKeyedService<ProjectionRunner>(HistoryKey)));

        services.AddSingleton<INoticeIndex, SqlNoticeIndex>();
        services.AddSingleton<IAwardIndex, SqlAwardIndex>();
        services.AddSingleton<ICompanyTrackRecords, CompanyTrackRecordQuery>();
        services.AddSingleton<IPartyIndex, SqlPartyIndex>();
        services.AddSingleton<IPersonNameIndex, PersonNameIndex>();
        services.AddExchangeTables();

        services.AddOutboundClient(TimestampClient.Client, TimestampClient.MaxResponseBytes)
            .WithTimeout<SiloOptions>(silo => silo.Stamps.Patience);
        services.TryAddSingleton<ITimestampAuthorities>(_ => new ConfiguredTimestampAuthorities(options.Stamps));
        services.AddSingleton(provider => new TimestampClient(
            provider.GetRequiredService<IGrainFactory>, provider.GetRequiredService<ICommandSequencer>(), provider.GetRequiredService<ITimestampAuthorities>(),
            options.Stamps, provider.GetRequiredService<Entropy>(), provider.GetRequiredService<TimeProvider>(), options.MachineTime,
            provider.GetRequiredService<IHttpClientFactory>(), provider.GetRequiredService<ILogger<TimestampingService>>()));
        services.AddSingleton(provider => new TimestampingService(
            provider.GetRequiredService<SubscriptionRuntime>(), provider.GetRequiredService<IPublicLog>(), provider.GetRequiredService<TimestampClient>(),
            provider.GetRequiredService<ITimestampAuthorities>(), provider.GetRequiredService<TimeProvider>(),
            ActivatorUtilities.CreateInstance<JobScheduler>(
                provider, provider.GetKeyedService<QuartzJobs>(StampTimer) ?? provider.GetRequiredService<QuartzJobs>()),
            provider.GetRequiredService<ILogger<TimestampingService>>()));
        services.AddSingleton<ILogTimestamps>(provider => provider.GetRequiredService<TimestampingService>());
        services.AddHostedService(provider => provider.GetRequiredService<TimestampingService>());
        services.AddSubscriber<PendingPartyReviewProjection>();
        services.AddSingleton<IPendingKeySuccessionIndex>(provider => provider.GetRequiredService<PendingPartyReviewProjection>());
        services.AddSingleton<IPendingCredentialIndex>(provider => provider.GetRequiredService<PendingPartyReviewProjection>());
        services.AddSubscriber<BidHistoryProjection>();
        services.AddSingleton<IBidHistory>(provider => provider.GetRequiredService<BidHistoryProjection>());

        services.AddSingleton<Trading.Silo.Onsite.Recordings.RecordingMonitor>();
        services.AddHostedService(provider => provider.GetRequiredService<Trading.Silo.Onsite.Recordings.RecordingMonitor>());
        services.AddSingleton<IAccessHistory, JournalAccessHistory>();
        services.AddHostedService<AccessHistoryFlush>();
        services.AddSingleton<IJournalIntegrityChecker, JournalIntegrityChecker>();
        services.AddSingleton<INodeStatusProvider, NodeStatusProvider>();
        services.AddSingleton<ClockOffsetMonitor>();
        services.AddSingleton<IClockOffsetMonitor>(provider => provider.GetRequiredService<ClockOffsetMonitor>());
        services.AddHostedService(provider => provider.GetRequiredService<ClockOffsetMonitor>());
        services.AddNodeHealth(options);
        services.AddSingleton(provider => new NodeTelemetry(
            provider.GetRequiredService<IMeterFactory>(), provider.GetRequiredService<IHealthProvider>(), provider.GetRequiredService<INodeStatusProvider>(),
            provider.GetRequiredService<IClockOffsetMonitor>(), provider.GetRequiredService<LogPublisher>(),
            provider.GetService<ClusterHealth>()));
        services.AddSubscriber<TimerScheduler>();
        services.AddSingleton<FollowUpTimers>();
        services.AddSingleton<ITimerScheduler>(provider => provider.GetRequiredService<TimerScheduler>());
        return services;
    }

    /// <summary>Registers grain preloading, which speeds up the first requests. Call it after all services that grains need.</summary>
    public static IServiceCollection AddGrainPreloading(this IServiceCollection services) => services.AddHostedService<GrainPreloader>();

    /// <summary>
    /// Registers the services of a non-leader node: the journal, which its live views read, file workers and the leader
    /// monitor. Only the leader holds the lease, assigns receive times and runs background jobs. A standby node also
    /// keeps read models and archives current, to shorten failover.
    /// </summary>
    public static IServiceCollection AddJoinedSilo(this IServiceCollection services, SiloOptions options)
    {
        services.AddSingleton<IAtRestKey>(_ => DataKeyFile.Open(StorageCompletenessCheck.DataKeyOf(options.Data)));
        services.AddJournal(options);
        services.AddJoinedFileWork();
        services.AddJoinedHealth(options);
        services.AddSingleton(options.Lease);
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<LeaderMonitor>(provider, options.MachineTime));
        services.AddHostedService(provider => provider.GetRequiredService<LeaderMonitor>());
        if (options.Lease.Standby)
        {
            services.AddReadModels(options);
            services.AddSingleton<ArchiveStore>();
            services.AddHostedService<StandbyArchiveSync>();
            services.AddHostedService<StandbyCheckpointWatcher>();
        }

        return services;
    }

    /// <summary>Returns the centre's databases: PostgreSQL if configured, otherwise SQLite.</summary>
    internal static IDatabases DatabasesOf(SiloOptions options, ILogger? log = null) =>
        options.Database is { } database ? new PostgresDatabases(database) : new SqliteDatabases(options.Data, log);

    private static IServiceCollection AddJournal(this IServiceCollection services, SiloOptions options)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<Entropy>(_ => RandomNumberGenerator.Fill);
        services.TryAddSingleton(FaultInjectionPoints.None);
        services.AddSingleton(options);
        services.AddSingleton(provider => DatabasesOf(options, provider.GetService<ILogger<SqliteDatabases>>()));
        services.AddSingleton<RollbackGuard>();
        services.AddSingleton(provider => OpenJournal(provider, options));
        services.AddSingleton<SubscriptionRuntime>();
        services.AddSingleton(_ => new QuartzJobs(new MonotonicTime(options.MachineTime), options.Nudges));
        services.AddSingleton<JobScheduler>();
        services.AddSingleton(typeof(EventuallyConsistentQuery<>));
        services.AddSingleton(typeof(IConsistentQuery<>), typeof(ConsistentQuery<>));
        services.AddSingleton<IReadModelBarrier, ReadModelBarrier>();
        services.AddSingleton<IFailingJobs>(provider => provider.GetRequiredService<SubscriptionRuntime>().Jobs);
        services.AddSingleton<IJournal>(provider => provider.GetRequiredService<SubscriptionRuntime>().Shared);
        services.AddSingleton<IPersonalDataEraser>(provider => provider.GetRequiredService<SqlJournal>());
        services.AddGrainSnapshots();
        services.AddSingleton<IVisibleEventReader, VisibleEventReader>();
        services.AddSingleton<LawProvider>();
        services.AddSingleton<ILawProvider>(provider => provider.GetRequiredService<LawProvider>());
        services.AddHostedService(provider => provider.GetRequiredService<LawProvider>());
        return services;
    }

    private static SqlJournal OpenJournal(IServiceProvider provider, SiloOptions options)
    {
        var journal = new SqlJournal(
            provider.GetRequiredService<IDatabases>(),
            provider.GetRequiredService<IAtRestKey>(),
            options.Journal,
            provider.GetRequiredService<FaultInjectionPoints>());
        try
        {
            provider.GetRequiredService<RollbackGuard>().Attach(journal);
            return journal;
        }
        catch
        {
            journal.Dispose();
            throw;
        }
    }

    private static IServiceCollection AddReadModels(this IServiceCollection services, SiloOptions options)
    {
        services.AddSingleton(provider => new ProjectionRunner(
            provider.GetRequiredService<SubscriptionRuntime>(), Path.Combine(options.Data, "views.db"), provider.GetServices<IProjection>()));
        services.AddHostedService(provider => provider.GetRequiredService<ProjectionRunner>());

        // The audit history receives some events that the public read models do not, so it has its own projection
        // runner and database file.
        services.AddKeyedSingleton(HistoryKey, (provider, _) => ProjectionRunner.ForHistory(
            provider.GetRequiredService<SubscriptionRuntime>(), Path.Combine(options.Data, "history.db"),
            AuditIndexFile.Prepare(options.Data, provider.GetRequiredService<IAtRestKey>())));
        services.AddSingleton<IHostedService>(provider => provider.GetRequiredKeyedService<ProjectionRunner>(HistoryKey));
        services.AddSingleton<IProjection, NoticeProjection>();
        services.AddSingleton<IProjection, CompanyTrackRecordProjection>();
        services.AddSingleton<IProjection, PartyProjection>();
        services.AddSingleton<IProjection, ExchangeProjection>();
        services.AddSingleton<IProjection, MonthlyStatisticsProjection>();
        return services;
    }

    private static IServiceCollection AddDocuments(this IServiceCollection services, SiloOptions options)
    {
        services.AddSingleton(provider =>
        {
            // Open the journal before touching any document, because it verifies that the key matches the database.
            StorageCompletenessCheck.CheckLog(options, provider.GetRequiredService<IDatabases>(), provider.GetRequiredService<SqlJournal>());
            SqlPublicLog.CheckMatchesJournal(provider.GetRequiredService<IDatabases>(), provider.GetRequiredService<SqlJournal>());
            return new FileDocumentStore(
                options.Data,
                provider.GetRequiredService<IDatabases>(),
                provider.GetRequiredService<IAtRestKey>(),
                provider.GetRequiredService<TimeProvider>(),
                options.Documents,
                provider.GetRequiredService<FaultInjectionPoints>(),
                provider.GetRequiredService<ILogger<FileDocumentStore>>());
        });
        services.AddSingleton<IDocumentStore>(provider => provider.GetRequiredService<FileDocumentStore>());
        services.AddHostedService<DocumentEncryptionService>();
        services.AddHostedService<ExpiredUploadCleanup>();
        services.AddSingleton<DocumentIntegrityScanner>();
        services.AddHostedService(provider => provider.GetRequiredService<DocumentIntegrityScanner>());
        services.AddValidatedOptions<BackupOptions>(BackupOptions.Section, backups => backups.Errors());
        services.AddHostedService<ScheduledBackups>();
        return services;
    }

    private static void AddLog(this IServiceCollection services, SiloOptions options)
    {
        services.AddSingleton(provider =>
        {
            // Resolve the document store first, because that checks the public log against the journal. The check must
            // run before a missing log is created below.
            provider.GetRequiredService<FileDocumentStore>();
            var log = new SqlPublicLog(
                provider.GetRequiredService<IDatabases>(),
                provider.GetRequiredService<IJournal>(),
                provider.GetRequiredKeyedService<ISm2PrivateKey>(LogKey),
                provider.GetRequiredService<Entropy>(),
                options.Log,
                provider.GetRequiredService<FaultInjectionPoints>())
            {
                Guard = provider.GetRequiredService<RollbackGuard>(),
            };
            UsedLogNames.Add(options.Data, options.Log.Origin);
            return log;
        });
        services.AddSingleton<IPublicLog>(provider => provider.GetRequiredService<SqlPublicLog>());
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<LogPublisher>(
            provider, options.MachineTime, RestoreMarker.ReadFrom(options.Data)?.LogLeaves ?? 0));
        services.AddHostedService(provider => provider.GetRequiredService<LogPublisher>());
    }
}

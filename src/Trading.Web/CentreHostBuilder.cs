using System.Data.Common;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.Options;
using Trading.Application.Platform;
using Trading.Demo;
using Trading.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.National;
using Trading.Grains.Notifications;
using Trading.Grains.Ocds;
using Trading.Grains.Revocations;
using Trading.Grains.Shell;
using Trading.Grains.TimeStamps;
using Trading.Grains.Workstations;
using Trading.Parsing;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Silo;
using Trading.Silo.Agencies.Selections;
using Trading.Silo.AtRest;
using Trading.Silo.Auctions;
using Trading.Silo.Backups;
using Trading.Silo.Calendars;
using Trading.Silo.Clocks;
using Trading.Silo.Complaints;
using Trading.Silo.Contracts;
using Trading.Silo.Credit;
using Trading.Silo.Deposits;
using Trading.Silo.Documents;
using Trading.Silo.Engines;
using Trading.Silo.Exchange;
using Trading.Silo.Experts.Draws;
using Trading.Silo.Feeds;
using Trading.Silo.Feeds.Webhooks;
using Trading.Silo.Frameworks;
using Trading.Silo.Health;
using Trading.Silo.Issuing;
using Trading.Silo.Journal;
using Trading.Silo.Leases;
using Trading.Silo.Log;
using Trading.Silo.Notifications;
using Trading.Silo.Onsite.Cards;
using Trading.Silo.Onsite.Compliance;
using Trading.Silo.Onsite.Dossiers;
using Trading.Silo.Onsite.Findings;
using Trading.Silo.Onsite.Guests;
using Trading.Silo.Onsite.Origins;
using Trading.Silo.Onsite.Recordings;
using Trading.Silo.Onsite.Seats;
using Trading.Silo.Outages;
using Trading.Silo.Records;
using Trading.Silo.Revocations;
using Trading.Silo.Schedules;
using Trading.Silo.Storage;
using Trading.Silo.Tendering.Clearings;
using Trading.Silo.Tendering.Drafts;
using Trading.Silo.Tendering.Evaluations;
using Trading.Silo.Tendering.Openings;
using Trading.Silo.TimeStamps;
using Trading.Web.Exchange;
using Trading.Web.Experts.Specialties;
using Trading.Web.Feeds;
using Trading.Web.Notifications;
using Trading.Web.Onsite.Assist;
using Trading.Web.Onsite.Guests;
using Trading.Web.Onsite.Seats;
using Trading.Web.Platform.Administration;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Installation;
using Trading.Web.Platform.Rooms;
using Trading.Web.Platform.Telemetry;
using Trading.Web.Tendering.Drafts;
using Trading.Web.Tendering.Scans;

namespace Trading.Web;

/// <summary>
/// The composition root: wires up the stores, the Orleans silo, the opening services, identity and the API. Used by Program, the demo and
/// the tests.
/// </summary>
public static class CentreHostBuilder
{
    private const string CreditSection = "Credit";

    /// <summary>Runs a node until it is stopped.</summary>
    public static async Task<int> Run(string[] args)
    {
        StartupWarmup.WarmUpCode();
        if (StoreOptionsOf(args).Lease.Standby)
        {
            return await new StandbyNode(args).Run();
        }

        // Open the stores and create the hosted services in parallel with page discovery.
        var opening = Task.CompletedTask;
        await using var node = Build(args, ClockOf, made: app => opening = Task.Run(() =>
        {
            ValidateServices(app);
            app.Services.GetServices<IHostedService>();
        }));
        await opening;
        StartupWarmup.WarmUpCommands();
        using var lifetime = new NodeLifetime(node);
        return await lifetime.Run();
    }

    /// <summary>
    /// Resolves the services that can be misconfigured before the host starts, because the host would report their errors with a full stack
    /// trace.
    /// </summary>
    internal static void ValidateServices(WebApplication node)
    {
        node.Services.GetRequiredService<IDatabases>();
        node.Services.GetRequiredService<IAtRestKey>();
        node.Services.GetService<FileDocumentStore>();
        node.Services.GetService<ICreditSource>();
        node.Services.GetService<AssistOptions>();
        node.Services.GetService<ILawProvider>();

        // Only the centre's own methods can be wrong. Parsing the shipped ones would slow down every start.
        if (!string.IsNullOrEmpty(node.Services.GetService<IOptions<PagesOptions>>()?.Value.Methods))
        {
            node.Services.GetService<Evaluation.Scoring.MethodLibrary>();
        }
    }

    /// <summary>Runs a startup action. If it fails with an error that the operator can fix, prints only the message and returns 1.</summary>
    public static async Task<int> RunReportingErrors(Func<Task<int>> start)
    {
        try
        {
            return await start();
        }
        catch (Exception e) when (e is IOException or DbException or LeaseHeldException or InvalidDataException or UnauthorizedAccessException)
        {
            await Console.Error.WriteLineAsync(e.Message);
            return 1;
        }
    }

    /// <exception cref="LeaseHeldException">A node on this machine is running on the data directory.</exception>
    internal static void ThrowIfRunning(string data) => NodeLease.ThrowIfInUse(data);

    /// <summary>Drops a schema that an earlier demonstration filled, with everything in it.</summary>
    public static void DropDemoSchema(string database, string schema) => PostgresDatabases.Drop(database, schema);

    /// <summary>Builds a node on the system clock, or on the demo's clock if a demo created the data directory.</summary>
    internal static WebApplication Build(string[] args) => Build(args, ClockOf);

    /// <summary>
    /// Builds the application of a node that supports failover, either as the leader or, if <c>isJoined</c> is true, as
    /// a standby joined to the leader.
    /// </summary>
    internal static WebApplication Build(string[] args, bool isJoined, TimeProvider? time, Action<WebApplicationBuilder> adjust) =>
        Build(args, time is null ? ClockOf : _ => time, adjust, isJoined);

    /// <param name="args">The command line, such as <c>--urls</c>, <c>--data</c> and <c>--database</c>.</param>
    /// <param name="time">The clock for commands' receive times; a demo may advance it.</param>
    /// <param name="adjust">Adds or replaces services before the application is built.</param>
    public static WebApplication Build(string[] args, TimeProvider time, Action<WebApplicationBuilder>? adjust = null) =>
        Build(args, _ => time, adjust);

    /// <summary>Reads the store settings without opening or creating anything.</summary>
    internal static SiloOptions StoreOptionsOf(string[] args)
    {
        var configuration = CreateBuilder(args).Configuration;
        return StoreOptionsOf(configuration, OptionsOf(configuration));
    }

    /// <summary>Reads the centre's settings without opening or creating anything.</summary>
    internal static CentreOptions OptionsOf(string[] args) => OptionsOf(CreateBuilder(args).Configuration);

    /// <exception cref="UnusableDatabaseException">The database is unreachable or unsuitable.</exception>
    internal static MachineFacts MeasureMachine(IConfiguration configuration) => MachineFacts.Measure(
        OptionsOf(configuration).Database is { Length: > 0 } database ? PostgresDatabases.Examine(database) : null,
        configuration.GetSection(ParserOptions.Section).Get<ParserOptions>() ?? new());

    private static TimeProvider ClockOf(CentreOptions options) => DemoDirectoryMarker.RestoreClock(options.Data, TimeProvider.System) ?? TimeProvider.System;

    internal static WebApplicationBuilder CreateBuilder(string[] args)
    {
        var builder = WebApplication.CreateBuilder(new WebApplicationOptions
        {
            Args = args,
            ContentRootPath = AppContext.BaseDirectory,
        });
        builder.Configuration.AddCommandLine(
            args, new Dictionary<string, string> { ["--data"] = "Centre:Data", ["--database"] = "Centre:Database", ["--join"] = "Centre:Join" });
        return builder;
    }

    internal static CentreOptions OptionsOf(IConfiguration configuration) =>
        configuration.GetSection(CentreOptions.Section).Get<CentreOptions>() ?? new CentreOptions();

    private static WebApplication Build(
        string[] args,
        Func<CentreOptions, TimeProvider> clock,
        Action<WebApplicationBuilder>? adjust = null,
        bool? isJoined = null,
        Action<WebApplication>? made = null)
    {
        var builder = CreateBuilder(args);
        builder.Services.AddSingleton<Entropy>(_ => BufferedRandomBytes.Fill);
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = ApiLimits.JsonBytes;
            kestrel.Limits.MaxRequestHeadersTotalSize = 32 * 1024;
            kestrel.Limits.MaxRequestLineSize = 8 * 1024;
            kestrel.Limits.RequestHeadersTimeout = TimeSpan.FromSeconds(30);
        });
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = NodeLifetime.ShutdownTimeout);
        var options = OptionsOf(builder.Configuration);
        var proxies = new TrustedProxies(options.TrustedProxies);
        var joins = isJoined ?? options.Join is not null;
        var given = clock(options);
        var time = given == TimeProvider.System && !joins ? new JumpGuardedClock(given) : given;
        builder.Services.AddSingleton(time);
        var silo = StoreOptionsOf(builder.Configuration, options);

        // The operator can configure how credit codes are read from certificates. Install those rules now, because the
        // centre's keys are loaded before the DI container exists. A second instance, owned by the container, keeps
        // them installed for the node's lifetime.
        using var startupRules = new OperatorCreditCodeRules(options);
        builder.Services.AddSingleton(_ => new OperatorCreditCodeRules(options));
        if (!joins)
        {
            AddCentre(builder, time, options, silo);
        }
        else if (silo.Database is null)
        {
            throw new UnusableDatabaseException("Joining a centre requires its database. Pass the connection string with --database.");
        }
        else
        {
            builder.AddJoinedNode(silo, options);
        }

        builder.Services.AddPublicCompression();
        adjust?.Invoke(builder);
        var app = builder.Build();
        ValidateOptions(app);
        made?.Invoke(app);
        app.Services.GetRequiredService<OperatorCreditCodeRules>();
        NodeLifetime.EndStreams(app);
        proxies.ResolveClientAddress(app);
        app.UseTradingTelemetry(TelemetryOf(app.Configuration));
        app.UsePublicCompression();
        if (joins)
        {
            app.UseMiddleware<ErrorHandlingMiddleware>();
            app.MapJoinedNode(options.Join);
            return app;
        }

        app.UseTradingPages();
        app.UseAuthentication();
        app.UseMiddleware<SessionValidationMiddleware>();
        app.UseMiddleware<RequestOriginMiddleware>();
        app.UseMiddleware<RateLimitMiddleware>();
        app.UseAuthorization();
        app.UseMiddleware<ReadYourWritesMiddleware>();
        app.UseMiddleware<MemberPresenceMiddleware>();
        app.MapTradingApi();
        app.MapTradingPages();
        app.MapTradingRooms();
        return app;
    }

    /// <summary>Runs the host's validation early, so that a bad setting is reported in one line before a store is opened.</summary>
    private static void ValidateOptions(WebApplication app)
    {
        try
        {
            app.Services.GetService<IAsyncStartupValidator>()?.ValidateAsync().GetAwaiter().GetResult();
        }
        catch (Exception e) when (e is OptionsValidationException or AggregateException)
        {
            throw new InvalidDataException(e.Message, e);
        }
    }

    private static TelemetryOptions TelemetryOf(IConfiguration configuration) =>
        configuration.GetSection(TelemetryOptions.Section).Get<TelemetryOptions>() ?? new TelemetryOptions();

    private static SiloOptions StoreOptionsOf(IConfiguration configuration, CentreOptions options) => new()
    {
        Data = options.Data,
        Database = string.IsNullOrEmpty(options.Database) ? null : options.Database,
        Log = configuration.GetSection("Log").Get<LogOptions>() ?? new LogOptions(),
        Journal = configuration.GetSection("Journal").Get<JournalOptions>() ?? new JournalOptions(),
        Documents = configuration.GetSection("Documents").Get<DocumentOptions>() ?? new DocumentOptions(),
        Recordings = RecordingsOf(configuration),
        Lease = configuration.GetSection("Lease").Get<LeaseOptions>() ?? new LeaseOptions(),
        Nudges = configuration.GetSection("Nudges").Get<TimerOptions>() ?? new TimerOptions(),
        Stamps = configuration.GetSection("Stamps").Get<TimeStampOptions>() ?? new TimeStampOptions(),
        Revocations = configuration.GetSection("Revocations").Get<RevocationOptions>() ?? new RevocationOptions(),
        Clock = configuration.GetSection("Clock").Get<ClockOptions>() ?? new ClockOptions(),
        Law = configuration.GetSection("Law").Get<LawOptions>() ?? new LawOptions(),
    };

    private static WebhookOptions WebhooksOf(IConfiguration configuration) =>
        configuration.GetSection(WebhookOptions.Section).Get<WebhookOptions>() ?? new WebhookOptions();

    private static DossierOptions DossiersOf(IConfiguration configuration) =>
        configuration.GetSection(DossierOptions.Section).Get<DossierOptions>() ?? new DossierOptions();

    private static AlertOptions AlertsOf(IConfiguration configuration) =>
        configuration.GetSection(AlertOptions.Section).Get<AlertOptions>() ?? new AlertOptions();

    private static RecordingOptions RecordingsOf(IConfiguration configuration) =>
        configuration.GetSection(RecordingOptions.Section).Get<RecordingOptions>() ?? new RecordingOptions();

    private static MessageOptions MessagesOf(IConfiguration configuration) =>
        configuration.GetSection(MessageOptions.Section).Get<MessageOptions>() ?? new MessageOptions();

    private static ExchangeOptions ExchangeOf(IConfiguration configuration) =>
        configuration.GetSection(ExchangeOptions.Section).Get<ExchangeOptions>() ?? new ExchangeOptions();

    /// <summary>
    /// Builds the details that identify the centre when it reports data to other platforms. If the administrative
    /// division, publication name or site URL is not configured, it is derived from the centre's other settings.
    /// </summary>
    private static ReportingCentre ReportingOf(ExchangeOptions exchange, CentreOptions options) => new(
        exchange.Operator, exchange.Service, exchange.TradePlatform, exchange.ServicePlatform,
        exchange.Division.Length > 0 ? exchange.Division : Regions.Of(new PartyId(exchange.Operator)) ?? "",
        exchange.Medium.Length > 0 ? exchange.Medium : options.Name,
        exchange.Site.Length > 0 ? exchange.Site : options.Origin ?? "");

    private static void AddCentre(WebApplicationBuilder builder, TimeProvider time, CentreOptions options, SiloOptions silo)
    {
        var configuration = builder.Configuration;
        var sessions = configuration.GetSection(SessionLimits.Section).Get<SessionLimits>() ?? new SessionLimits();
        var limits = configuration.GetSection("Limits").Get<ApiLimits>() ?? new ApiLimits();
        var keys = CentreKeys.Open(options, RandomNumberGenerator.Fill, time);
        if (keys.StampAuthority is { } timestampAuthority && silo.Stamps.Services.Length == 0)
        {
            builder.Services.AddSingleton<ITimestampAuthorities>(_ => new TestTimestampServices(timestampAuthority, time));
        }

        silo = silo with { Keys = CentreKeys.FingerprintOf(options) };
        builder.Services.AddTradingSilo(silo);
        builder.AddTradingTelemetry(TelemetryOf(configuration));
        builder.Services.AddSingleton(node => CollectEffectiveSettings(configuration, options, sessions, limits, silo)
            .With(CreditSection, node.GetRequiredService<CreditConnectorOptions>(), new CreditConnectorOptions()));
        builder.Services.AddKeyedSingleton<ISm2PrivateKey>(SiloSetup.LogKey, keys.LogKey);
        builder.AddOrleansGrains(hasSharedDatabase: silo.Database is not null);
        builder.Services.AddArchives(node => new ArchiveOptions(
            ArchiveStore.FolderOf(options.Data), keys.Signer, keys.Centre.Signing, keys.LogCertificate, keys.Issuers)
        {
            CodeRules = node.GetRequiredService<OperatorCreditCodeRules>().Rules,
            Former = keys.Former, FormerLogKeys = [.. keys.FormerLogKeys.Select(key => new NoteKey(silo.Log.Origin, key))],
        });
        builder.Services.AddRevocations(_ => keys.TestCa is { } ca && !silo.Revocations.HasSources()
            ? new TestRevocationSources(ca, options.KeyFolder, keys.Issuers, time) : new ConfiguredRevocationSources(silo.Revocations, keys.Issuers));
        builder.Services.AddOpenings(new OpeningOptions(keys.Signer, RandomNumberGenerator.Fill)
        {
            Successors = keys.Successors,
            Issuers = keys.Issuers,
            AllowTestOnly = keys.AllowTestOnly
        });
        builder.Services.AddOutages(keys.Signer);
        if (options.ProbeOrigin)
        {
            builder.Services.AddOriginProbe(options.Origin);
        }

        builder.Services.AddEvaluations();
        builder.Services.AddSingleton(new SealTrust(keys.Issuers, keys.AllowTestOnly)).AddBidChecks();
        builder.Services.AddOpeningReadiness(keys.Centre.Encryption);
        builder.Services.AddInstallationTest(options, () => MeasureMachine(configuration));

        // A test centre usually runs on a developer's computer, with every party at one address.
        if (!options.TestCa)
        {
            builder.Services.AddInstallationHealth<InstallationHealthCheck>();
            builder.Services.LogInstallationAtStartup();
        }

        var credit = configuration.GetSection(CreditSection).Get<CreditConnectorOptions>() ?? new CreditConnectorOptions();
        builder.Services.AddCredit(credit);
        var exchange = ExchangeOf(configuration);
        var reporting = ReportingOf(exchange, options);
        var centres = AdditionalCentreOptions.Read(configuration, options, reporting.Division.Length > 0 ? reporting.Division : Regions.Of(keys.Party) ?? "");
        builder.Services.AddSingleton(centres);
        builder.Services.AddExchange(reporting with { Centres = centres });
        if (keys.TestCa is not null)
        {
            builder.Services.AddSingleton(_ => new PracticeReportReceiver(Path.Combine(options.Data, "practice-hub")));
        }

        builder.Services.AddSingleton(node => new OcdsPublisher(
            exchange.OcdsPrefix, node.GetRequiredService<ReportingCentre>().Medium, keys.Party, node.GetRequiredService<ReportingCentre>().Site));
        builder.Services.AddDraws(keys.Centre.Encryption);
        builder.Services.AddSelections();
        builder.Services.AddAuctions();
        builder.Services.AddOrigins();
        builder.Services.AddContracts();
        builder.Services.AddFrameworks();
        builder.Services.AddDrafts().AddDocumentReviews();
        builder.Services.AddComplaints();
        builder.Services.AddParsers();
        builder.Services.AddAlertDetection();
        builder.Services.AddDossiers(DossiersOf(configuration));
        builder.Services.AddIssuing(node => options.Origin is { Length: > 0 } origin ? origin
            : node.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()?.Addresses.FirstOrDefault() ?? "http://localhost");
        builder.Services.AddEventCounts();
        builder.Services.AddAlerts(AlertsOf(configuration), keys.Signer);
        builder.Services.AddOfficeFacts();
        builder.Services.AddRecordings(RecordingsOf(configuration), options.Data, new CentreRecordingKey(keys.Centre.Encryption, keys.Centre.EncryptionKey));
        builder.Services.AddFeeds();
        builder.Services.AddSingleton<PartySubscriptionsQuery>();
        builder.Services.AddMessages().AddTradingMessages(options);
        builder.Services.AddSingleton<ISavedSearchSummarizer, SavedSearchSummarizer>();
        builder.Services.AddTradingIdentity(options, sessions, keys, limits);
        builder.Services.AddTradingApi(limits);
        builder.Services.AddTradingPages().AddHostedService(node => node.GetRequiredService<ScanQueue>());
        builder.Services.AddPageReadModels().AddEvidenceReadModels().AddImports()
            .AddStreamObserver<SystemNoticeProjection>("centre-notices", SystemNoticeProjection.Stream, notices => notices.Apply)
            .AddStreamObserver<SpecialtyNames>("specialties", SpecialtyNames.Stream, names => names.Apply)
            .AddTenderObserver<OpeningRoomRegistry>("opening-rooms", rooms => rooms.Apply)
            .AddSingleton<EntryAlertWorkflow>()
            .AddSingleton<IEntryAlertService>(provider => provider.GetRequiredService<EntryAlertWorkflow>());
        builder.Services.AddMonitor<ExpertAbsenceMonitor>();
        builder.Services.AddDeposits().AddSingleton(provider => new GuaranteeLetterVerifier(
            keys.Issuers, keys.AllowTestOnly, provider.GetRequiredService<ICertificateRevocations>()));
        builder.Services.AddRemoteEvaluation().AddGuestOutbox(RemoteEvaluationOptions.Of(configuration).ReadPartners(options.Origin), keys.Signer);
        builder.Services.AddTradingRooms();
        builder.Services.AddGrainPreloading();
    }

    /// <summary>Collects the effective settings for the system administrator's page.</summary>
    private static EffectiveSettings CollectEffectiveSettings(
        IConfiguration configuration,
        CentreOptions centre,
        SessionLimits sessions,
        ApiLimits limits,
        SiloOptions silo) =>
        AdditionalCentreOptions.Entries(configuration).Aggregate(
        new EffectiveSettings(configuration)
            .With(CentreOptions.Section, centre, new CentreOptions())
            .With(CentreOptions.Section, configuration.GetSection(PagesOptions.Section).Get<PagesOptions>() ?? new(), new PagesOptions())
            .With(SessionLimits.Section, sessions, new SessionLimits())
            .With("Limits", limits, new ApiLimits())
            .With("Log", silo.Log, new LogOptions())
            .With("Journal", silo.Journal, new JournalOptions())
            .With("Documents", silo.Documents, new DocumentOptions())
            .With(BackupOptions.Section, configuration.GetSection(BackupOptions.Section).Get<BackupOptions>() ?? new(), new BackupOptions())
            .With("Lease", silo.Lease, new LeaseOptions())
            .With(OrleansSetup.Section, configuration.GetSection(OrleansSetup.Section).Get<ClusterTlsOptions>() ?? new(), new ClusterTlsOptions())
            .With("Nudges", silo.Nudges, new TimerOptions())
            .With("Stamps", silo.Stamps, new TimeStampOptions())
            .With("Revocations", silo.Revocations, new RevocationOptions())
            .With("Clock", silo.Clock, new ClockOptions())
            .With("Law", silo.Law, new LawOptions())
            .With(RemoteEvaluationOptions.Section, RemoteEvaluationOptions.Of(configuration), new RemoteEvaluationOptions())
            .With(AssistOptions.Section, AssistOptions.Of(configuration), new AssistOptions())
            .With(ExchangeOptions.Section, ExchangeOf(configuration), new ExchangeOptions())
            .With(AlertOptions.Section, AlertsOf(configuration), new AlertOptions())
            .With(IssuingOptions.Section, configuration.GetSection(IssuingOptions.Section).Get<IssuingOptions>() ?? new(), new IssuingOptions())
            .With(ParserOptions.Section, configuration.GetSection(ParserOptions.Section).Get<ParserOptions>() ?? new(), new ParserOptions())
            .With(DossierOptions.Section, DossiersOf(configuration), new DossierOptions())
            .With(RecordingOptions.Section, RecordingsOf(configuration), new RecordingOptions())
            .With(WebhookOptions.Section, WebhooksOf(configuration), new WebhookOptions())
            .With(MessageOptions.Section, MessagesOf(configuration), new MessageOptions())
            .With(
                Trading.Web.Onsite.Seats.SeatVideoRelayOptions.Section,
                Trading.Web.Onsite.Seats.SeatVideoRelayOptions.Of(configuration),
                new Trading.Web.Onsite.Seats.SeatVideoRelayOptions())
        .With(TelemetryOptions.Section, TelemetryOf(configuration), new TelemetryOptions()),
        (settings, one) => settings.With($"{AdditionalCentreOptions.Section}:{one.Code}", one.Centre, new AdditionalCentreOptions()));

    /// <summary>Whether a node runs on real time, and not on a demo's or test's clock.</summary>
    internal static bool IsSystemClock(TimeProvider clock) => clock is JumpGuardedClock || clock == TimeProvider.System;
}

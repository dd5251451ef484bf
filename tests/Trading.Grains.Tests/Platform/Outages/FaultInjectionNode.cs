using System.Collections.Immutable;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;
using Trading.Grains.Clearings;
using Trading.Grains.Deposits;
using Trading.Grains.Journal;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Silo;
using Trading.Silo.Auctions;
using Trading.Silo.Backups;
using Trading.Silo.Clocks;
using Trading.Silo.Engines;
using Trading.Silo.Faults;
using Trading.Silo.Log;
using Trading.Silo.Outages;
using Trading.Silo.Revocations;
using Trading.Silo.Schedules;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;
using Trading.Silo.Tendering.Clearings;
using Trading.Silo.Tendering.Evaluations;
using Trading.Silo.Tendering.Openings;

namespace Trading.Grains.Tests.Outages;

public enum InjectedFaultKind
{
    Kill,
    Freeze,
    Database,
    FullDisk,
    ClockJump,
    SigningKey,
}

/// <summary>A leader node with real storage, grains and timers, into which a test injects faults.</summary>
internal sealed class FaultInjectionNode(DateTimeOffset start) : FaultInjectionPoints, ISm2PrivateKey, IAsyncDisposable
{
    private IHost? _host;
    private volatile object? _fault;
    private LogOptions _log = new();

    public FakeSystemClock Clock { get; } = new(start);

    public string Data { get; } = Directory.CreateTempSubdirectory("trading-outage-").FullName;

    public Sm2PublicKey PublicKey => TestParticipants.CentreKey.SignKey.PublicKey;

    /// <summary>Lets a test make the signing key hang or fail, also across restarts.</summary>
    public Action? BeforeSigning { get; set; }

    private SiloOptions Options => new() { Data = Data, Log = _log };

    public T Get<T>() where T : notnull => _host!.Services.GetRequiredService<T>();

    public async Task Start()
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddLogging().AddSingleton<TimeProvider>(new JumpGuardedClock(Clock)).AddSingleton<FaultInjectionPoints>(this)
            .AddKeyedSingleton<ISm2PrivateKey>(SiloSetup.LogKey, TestParticipants.CentreKey.SignKey)
            .AddTradingSilo(Options);
        builder.AddOrleansGrains();
        builder.Services.AddOutages(this).AddAuctions().AddOpenings(new OpeningOptions(this, TestParticipants.Entropy("node"))).AddEvaluations();
        builder.Services.AddSingleton<IBidCheckFileSource, BidCheckFileSource>()
            .AddRevocations(_ => new ConfiguredRevocationSources(new RevocationOptions(), []));
        _host = builder.Build();
        await _host.StartAsync();
    }

    /// <summary>
    /// Stops the node. A shutdown writes no heartbeat, so the next start cannot distinguish it from a crash.
    /// </summary>
    public async Task Stop()
    {
        await _host!.StopAsync();
        _host.Dispose();
    }

    public async Task<AvailabilitySnapshot> Check()
    {
        await Get<AvailabilityMonitor>().Check();
        return Get<AvailabilityMonitor>().Current;
    }

    /// <summary>
    /// Runs the minutely search for overdue steps several times, and returns the procedures that it reports.
    /// </summary>
    public async Task<string[]> Reconcile(int rounds)
    {
        var retries = Get<SubscriptionRuntime>().Jobs.Track(OverdueStepMonitor.Queue, NullLogger.Instance);
        for (var round = 0; round < rounds; round++)
        {
            await Get<OverdueStepMonitor>().Reconcile(new JobRun(retries, CancellationToken.None));
        }

        return [.. retries.Failing.Select(job => job.Subject)];
    }

    /// <summary>
    /// Injects the fault, advances the clock by <c>length</c>, and then ends the fault. Unless the fault kills or
    /// freezes the node, runs <c>meanwhile</c> just before the fault ends.
    /// </summary>
    public async Task RunUnderFault(InjectedFaultKind fault, TimeSpan length, Func<Task> meanwhile)
    {
        await Check();
        if (fault is InjectedFaultKind.Kill or InjectedFaultKind.Freeze)
        {
            await (fault == InjectedFaultKind.Kill ? Stop() : Task.CompletedTask);
            Clock.Advance(length);
            await (fault == InjectedFaultKind.Kill ? Start() : Task.CompletedTask);
            return;
        }

        _fault = fault;
        Clock.SetError(TimeSpan.FromDays(fault == InjectedFaultKind.ClockJump ? 365 : 0));
        await Check();
        Clock.Advance(length);
        await meanwhile();
        _fault = null;
        Clock.SetError(TimeSpan.Zero);
    }

    /// <summary>
    /// Takes a snapshot, runs <c>lostWork</c>, and loses it as an operator would: by restoring the snapshot, or by
    /// accepting it as a promoted replica. The node starts again after <c>downtime</c>.
    /// </summary>
    public async Task LoseHistory(bool isPromotion, Func<Task> lostWork, TimeSpan downtime)
    {
        var folder = Directory.CreateTempSubdirectory("trading-restore-").FullName;
        var (backup, old) = (Path.Combine(folder, "snapshot"), Path.Combine(folder, "old"));
        await Get<RecoveryPointWriter>().Writing;
        await Check();
        await Get<RecoveryPointWriter>().Writing;
        CentreBackup.Make(Options, backup, Clock);
        await lostWork();
        await Stop();
        Clock.Advance(downtime);
        if (isPromotion)
        {
            // Only the databases go back. The rest of the data directory stays ahead of them.
            foreach (var file in AuthoritativeTables.All.Select(one => one.Store + ".db"))
            {
                Array.ForEach(Directory.GetFiles(Data, file + "*"), File.Delete);
                File.Copy(Path.Combine(backup, file), Path.Combine(Data, file));
            }

            CentreBackup.Make(Options, backup = Path.Combine(folder, "promoted"), Clock);
        }

        Directory.Move(Data, old);
        Directory.CreateDirectory(Path.Combine(old, "keys"));
        _log = _log with { Origin = _log.Origin + "/2" };
        CentreRestore.Run(backup, old, Options, TestParticipants.CentreKey.SignKey, Clock);
        Directory.Delete(folder, recursive: true);
        await Start();
    }

    public async Task Seed<TEvent>(StreamId stream, IEnumerable<TEvent> events, Func<TEvent, DateTimeOffset> timeOf)
        where TEvent : class
    {
        var recorded = new List<RecordedEvent>();
        foreach (var one in events)
        {
            var head = recorded is [.., var last] ? EventHashChain.HeadAfter(last) : StreamHead.Empty;
            recorded.Add(EventHashChain.Seal(stream, head, timeOf(one).ToUniversalTime(), EventCodec<TEvent>.Instance.Encode(one), Get<Entropy>()));
        }

        Assert.True(await Get<IJournal>().Append(new JournalEntry(stream, 0, recorded, null) { IsBulk = true }));
        await Get<RunningProcedureIndex>().CatchUp();
    }

    public async Task<ImmutableArray<TEvent>> Events<TEvent>(StreamId stream) where TEvent : class =>
        [.. await Get<IJournal>().Read(stream).Select(one => EventCodec<TEvent>.Instance.Decode(one)).ToListAsync()];

    public async Task<CommandOutcome> Send<TCommand>(StreamId stream, Actor actor, TCommand command) where TCommand : class
    {
        object grain = stream.KeyOf(DepositGrain.Kind) is { } key ? Get<IGrainFactory>().GetGrain<IDepositGrain>(key)
            : stream == OutageGrain.Stream ? Get<IGrainFactory>().GetGrain<IOutageGrain>(IOutageGrain.Key)
            : Get<GrainOutageNotifier>().Find(stream.Value)!;
        using var ticket = Get<ICommandSequencer>().IssueTicket(stream.Value);
        return await ((IDecidingGrain<TCommand>)grain).Send(ticket, CommandId.Create($"{Guid.NewGuid():N}"), actor, command);
    }

    public override void At(string point)
    {
        if ((_fault, point) is (InjectedFaultKind.Database, "journal.before-begin") or (InjectedFaultKind.FullDisk, "journal.before-commit"))
        {
            throw new IOException($"Injected at {point}.");
        }
    }

    public byte[] Sign(ReadOnlySpan<byte> message)
    {
        BeforeSigning?.Invoke();
        return _fault is InjectedFaultKind.SigningKey
            ? throw new IOException("The key is unavailable.")
            : TestParticipants.CentreKey.SignKey.Sign(message);
    }

    public byte[]? Unwrap(ReadOnlySpan<byte> sm2Cipher) => throw new NotSupportedException();

    public async ValueTask DisposeAsync()
    {
        await Stop();
        Directory.Delete(Data, recursive: true);
    }
}

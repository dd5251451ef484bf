using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.House;
using Trading.Grains.Outages;
using Trading.Silo.Clocks;
using Trading.Silo.Health;
using Trading.Silo.Journal;
using Trading.Silo.Schedules;

namespace Trading.Silo.Outages;

/// <summary>The platform's known availability at one instant.</summary>
/// <param name="VerifiedAt">The time up to which all outages have been recorded in <c>Register</c>.</param>
/// <param name="Failure">
/// The cause of the outage that has been ongoing since <c>VerifiedAt</c>, or null if no outage is known.
/// </param>
internal sealed record AvailabilitySnapshot(DateTimeOffset VerifiedAt, OutageCause? Failure, OutageRegister Register)
{
    /// <summary>The start of the period that a restore lost, for as long as it is not in <c>Register</c>.</summary>
    public DateTimeOffset? LostSince { get; init; }

    public bool Covers(DateTimeOffset at) => Failure is null && at - VerifiedAt < AvailabilityMonitor.ShortestOutage;

    /// <summary>Whether the checks succeed on schedule. If not, a probe may be hanging and about to fail.</summary>
    public bool IsFresh(DateTimeOffset at) => Failure is null && at - VerifiedAt < TimeSpan.FromSeconds(1.5);
}

/// <summary>
/// Probes the platform every second and records an outage when too much time passes between two successful probes. In
/// demos and tests, which have no <see cref="JumpGuardedClock"/> because their clocks jump on purpose, only restarts
/// are recorded.
/// </summary>
internal sealed partial class AvailabilityMonitor : BackgroundService, IHostedLifecycleService, IPlatformAvailability
{
    /// <summary>
    /// The shortest time between two successful availability probes that is recorded as an outage.
    /// <see cref="BriefOutageTracker"/> handles shorter interruptions. A restart always counts as an outage.
    /// </summary>
    public static readonly TimeSpan ShortestOutage = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The longest plausible downtime while procedures are running. A longer one suggests a wrong clock.
    /// </summary>
    public static readonly TimeSpan LongestDowntime = TimeSpan.FromDays(30);

    private readonly SemaphoreSlim _checking = new(1);
    private readonly OutageLog _outages;
    private readonly BriefOutageTracker _brief;
    private readonly LastAvailableTimeStore _lastAvailable;
    private readonly RecoveryPointWriter _recoveryPoint;
    private readonly RecoveryPoint? _atStartup;
    private readonly TimeProvider _time;
    private readonly JobScheduler _jobs;
    private readonly AvailabilityProbe[] _probes;
    private readonly HealthMonitor _health;
    private readonly ILogger _log;
    private volatile AvailabilitySnapshot _current;
    private DateTimeOffset? _lastWritten;
    private OutageCause? _loggedCause;
    private long _checks;

    /// <summary>The component that the running check is testing.</summary>
    private HealthComponent? _tested;

    public AvailabilityMonitor(
        OutageLog outages, BriefOutageTracker brief, LastAvailableTimeStore lastAvailable, SqlJournal journal, RunningProcedureIndex procedures,
        RecoveryPointWriter recoveryPoint, IEnumerable<AvailabilityProbe> probes, TimeProvider time, JobScheduler jobs,
        HealthMonitor health, ILogger<AvailabilityMonitor> log)
    {
        _health = health;
        (_outages, _brief, _lastAvailable, _time, _jobs, _log) = (outages, brief, lastAvailable, time, jobs, log);
        _probes = time is JumpGuardedClock ? [.. probes] : [];
        (_recoveryPoint, _atStartup) = (recoveryPoint, journal.Database.Read(RecoveryPoint.Read));
        var last = journal.LastRecordedAt();
        if (last == DateTimeOffset.UnixEpoch && LostSince is null)
        {
            _current = new(Now, null, new());
            return;
        }

        // Where possible, start the outage at the time when the server was last recorded as available. Using the time
        // of the last event instead could reveal when a bid was submitted.
        var since = lastAvailable.Read() is { } marked && last - marked < ShortestOutage ? marked : last;
        (time as JumpGuardedClock)?.SetTrustedRange(since, procedures.Streams.Any() ? LongestDowntime : TimeSpan.MaxValue);
        _current = new(since, OutageCause.Down, new()) { LostSince = LostSince };
    }

    public AvailabilitySnapshot Current => _current;

    public bool HasOngoingOutage => _loggedCause is not null && Now - _current.VerifiedAt >= ShortestOutage;

    /// <summary>Only the recorded outage ends this, so a crash can neither skip nor repeat it.</summary>
    private DateTimeOffset? LostSince =>
        _atStartup?.RestoredPosition >= _outages.LastRestorePosition ? _atStartup.CompleteUntil : null;

    private DateTimeOffset Now => DateTimeOffset.FromUnixTimeMilliseconds(_time.GetUtcNow().ToUnixTimeMilliseconds());

    public bool HasPassedInOutage(DateTimeOffset deadline) =>
        HasOngoingOutage && _current.VerifiedAt < deadline && deadline <= Now;

    /// <summary>
    /// Updates <see cref="Current"/> with an availability check that starts after this call. Concurrent callers share
    /// one check.
    /// </summary>
    public async Task Check()
    {
        var before = Interlocked.Read(ref _checks);
        await _checking.WaitAsync();
        try
        {
            if (Interlocked.CompareExchange(ref _checks, before + 1, before) == before)
            {
                await RunProbes();
            }
        }
        finally
        {
            _checking.Release();
        }
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>
    /// In a demo or test, records the restart as an outage immediately, so that a later deliberate clock jump is not
    /// counted as downtime.
    /// </summary>
    public Task StartedAsync(CancellationToken cancellationToken) =>
        _time is not JumpGuardedClock && _current.Failure is not null ? Check().WaitAsync(cancellationToken) : Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        if (_time is not JumpGuardedClock && _current.Failure is null)
        {
            // Run a final check, so that a demo or test clock jump since the last heartbeat is not counted as downtime
            // at the next start.
            await Check().WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        _jobs.RunPeriodically("heartbeat", TimeSpan.FromSeconds(1), cancellation => Check().WaitAsync(cancellation), stoppingToken, startNow: true);

    private async Task RunProbes()
    {
        _brief.Observe();
        var cause = OutageCause.Store;
        _tested = HealthComponent.Journal;
        try
        {
            var register = await _outages.Read();
            var since = register.Ongoing?.Since ?? ServiceOutage.Later(_current.VerifiedAt, register.RecoveredAt);
            _current = _current with { VerifiedAt = since, Register = register, LostSince = LostSince };
            foreach (var probe in _probes)
            {
                (cause, _tested) = (probe.Cause, probe.Part);
                await probe.Run();
            }

            (cause, _tested) = (OutageCause.Store, HealthComponent.Journal);
            await MarkAvailable(since);
            _loggedCause = null;
            _health.ReportOutage(null);
        }
        catch (Exception e)
        {
            await MarkUnavailable(cause, e);
        }
    }

    private async Task MarkAvailable(DateTimeOffset since)
    {
        var (now, failure, register) = (ServiceOutage.Later(Now, since), _current.Failure, _current.Register);
        var isOutage = _time is JumpGuardedClock
            ? now - since >= ShortestOutage || failure is OutageCause.Down or OutageCause.Clock || register.Ongoing is not null
            : failure == OutageCause.Down && now > since;
        if (isOutage || LostSince is not null)
        {
            // Test that the disk is writable by saving the time when the platform was last available, unchanged. That
            // time must not advance until the outage is recorded in the journal.
            await SaveLastAvailable(since);
            var outage = LostSince is { } lost
                ? new ServiceOutage(OutageCause.Down, lost, ServiceOutage.Later(now, lost)) { IsRestore = true }
                : new ServiceOutage(failure ?? OutageCause.Frozen, since, now);
            await _outages.Send(new RecordOutage(outage));
            register = await _outages.Read();
            OutageWasRecorded(_log, outage.IsRestore is true ? "Restore" : $"{outage.Cause}", outage.Since, now);
        }
        else if (failure is { } cause && now > since)
        {
            _brief.Add(new ServiceOutage(cause, since, now));
        }

        if (_lastWritten != now)
        {
            await SaveLastAvailable(now);
            _lastWritten = now;
        }

        _current = new(now, null, register);
        await _recoveryPoint.Advance(now);
    }

    private async Task SaveLastAvailable(DateTimeOffset at)
    {
        _tested = HealthComponent.Disk;
        _lastAvailable.WriteFile(at);
        _tested = HealthComponent.Journal;
        await _lastAvailable.WriteShared(at);
    }

    private async Task MarkUnavailable(OutageCause cause, Exception error)
    {
        var current = _current = _current with { Failure = _current.Failure ?? cause };
        if (_loggedCause != cause)
        {
            _loggedCause = cause;
            Unavailable(_log, cause, error.Message);
        }

        _health.ReportOutage(HasOngoingOutage ? _tested : null, error);
        if (_time is JumpGuardedClock && current.Register.Ongoing is null && Now - current.VerifiedAt >= ShortestOutage)
        {
            // Try to record the outage's start in the journal. A failure is harmless: the time at which the platform
            // was last available is already stored, and it marks the same start.
            await _outages.Send(new BeginOutage(cause, current.VerifiedAt)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The platform is unavailable ({Cause}), and no deadline takes effect: {Detail}")]
    private static partial void Unavailable(ILogger log, OutageCause cause, string detail);

    [LoggerMessage(Level = LogLevel.Information,
        Message = "Recorded an outage ({Cause}) from {Since:O} to {Until:O}; running procedures get the time back.")]
    private static partial void OutageWasRecorded(
        ILogger log, string cause, DateTimeOffset since, DateTimeOffset until);
}

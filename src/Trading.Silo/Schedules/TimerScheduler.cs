using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Threading.Channels;
using Trading.Grains.Journal;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;
using Trading.Silo.Clocks;
using Trading.Silo.Outages;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Schedules;

/// <summary>
/// Persists pending timers together with its journal checkpoint and fires them through Quartz. A timer is removed only
/// after its handler succeeds, so it fires at least once. Deadlines are enforced by the domain rules and do not depend
/// on a timer firing punctually.
/// </summary>
internal sealed class TimerScheduler : JournalSubscriber, ITimerScheduler
{
    /// <summary>
    /// Timers that are overdue by more than this at startup run one at a time, so that they cannot delay the timers of
    /// current deadlines.
    /// </summary>
    private static readonly TimeSpan LongOverdue = TimeSpan.FromDays(1);

    private readonly (ITimerPlan Plan, EventFilter Filter)[] _plans;
    private readonly Dictionary<string, ITimerHandler> _handlers;
    private readonly TimeProvider _time;
    private readonly TimerOptions _options;
    private readonly ReadTable<TimersOfGrain> _subjects;
    private readonly JobRetries _retries;
    private readonly AvailabilityMonitor? _availability;
    private readonly Channel<Trigger> _changed = Channel.CreateUnbounded<Trigger>();

    /// <summary>The timers whose handlers are running. Startup recovery and an operator's retry can schedule such a timer again.</summary>
    private readonly ConcurrentDictionary<TimerDueTime, bool> _running = new(ReferenceEqualityComparer.Instance);

    public TimerScheduler(
        SubscriptionRuntime runtime, IEnumerable<ITimerPlan> plans, IEnumerable<ITimerHandler> handlers, TimeProvider time, TimerOptions options,
        AvailabilityMonitor? availability = null)
        : base(runtime, "timers", 2, EventFilter.AnyOf(plans.Select(FilterOf)))
    {
        _plans = [.. plans.Select(plan => (plan, FilterOf(plan)))];
        (_handlers, _time, _options) = (handlers.ToDictionary(handler => handler.Kind), time, options);
        _availability = availability;
        _subjects = Table<TimersOfGrain>("subjects", isOpen: _ => true);
        _retries = runtime.Jobs.Track(Name, Log, Reschedule);
    }

    public int Pending => _subjects.Open.Values.Sum(subject => subject.Timers.Count);

    protected override bool IsUrgent => true;

    public async ValueTask ScheduleAt(string kind, string key, string name, DateTimeOffset? at, CancellationToken cancellation = default) =>
        await Update(() => Apply(new PlannedTimer(kind, key, name, at))).WaitAsync(cancellation);

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        foreach (var planned in _plans.Where(one => one.Filter.Matches(recorded)).SelectMany(one => one.Plan.Of(recorded)))
        {
            Apply(planned);
        }

        return default;
    }

    protected override async Task RunAfterCatchUp(CancellationToken cancellation)
    {
        await using var quartz = new QuartzJobs(_time, _options);
        await Task.WhenAll(Schedule(quartz, cancellation), RetryUntilSuccess(() => Recover(cancellation), cancellation));
    }

    private static EventFilter FilterOf(ITimerPlan plan) =>
        plan.EventTypes.Any() ? EventFilter.Kind(plan.StreamKind, plan.EventTypes) : EventFilter.Kind(plan.StreamKind);

    private void Apply(PlannedTimer planned)
    {
        var subject = new TimersOfGrain(planned.Kind, planned.Key, [], []);
        subject = _subjects.Open.GetValueOrDefault(subject.Id, subject);
        if (planned.IsOpenWork)
        {
            var open = planned.At is { } until ? subject.OpenWork.SetItem(planned.Name, until) : subject.OpenWork.Remove(planned.Name);
            Save(subject with { OpenWork = open, Timers = open.IsEmpty ? [] : subject.Timers });
        }
        else
        {
            var others = subject.Timers.Remove(planned.Name);
            Save(subject with { Timers = planned.At is { } at ? others.Add(planned.Name, new TimerDueTime(at)) : others });
        }
    }

    private void Save(TimersOfGrain subject)
    {
        var before = _subjects.Open.GetValueOrDefault(subject.Id)?.Timers;
        if (!subject.Timers.IsEmpty || !subject.OpenWork.IsEmpty)
        {
            _subjects.Put(subject.Id, subject);
        }
        else if (before is not null)
        {
            _subjects.Delete(subject.Id);
        }

        foreach (var name in subject.Timers.Keys.Union(before?.Keys ?? [])
            .Where(name => !ReferenceEquals(before?.GetValueOrDefault(name), subject.Timers.GetValueOrDefault(name))))
        {
            // Timers committed before the subscription has caught up are scheduled by Recover instead.
            AfterCommit(() => _ = HasCaughtUp && _changed.Writer.TryWrite(new Trigger(subject.Id, name)));
        }
    }

    /// <summary>
    /// Schedules the stored timers at startup, then reruns the handlers of unfinished work that the last shutdown may
    /// have interrupted.
    /// </summary>
    private async Task Recover(CancellationToken cancellation)
    {
        var (now, subjects) = (_time.GetUtcNow(), _subjects.Open.Values.ToList());
        var overdue = subjects.SelectMany(subject => subject.Timers, (subject, timer) => (subject.Id, timer.Key, timer.Value.At))
            .OrderByDescending(timer => timer.At).ToLookup(timer => now - timer.At > LongOverdue, timer => new Trigger(timer.Id, timer.Key));
        foreach (var trigger in overdue[false])
        {
            _changed.Writer.TryWrite(trigger);
        }

        await Update(() =>
        {
            foreach (var ended in _subjects.Open.Values.Where(one => !one.OpenWork.IsEmpty && one.OpenWork.Values.Max() < now))
            {
                Save(ended with { OpenWork = [] });
            }
        });
        foreach (var subject in subjects.Where(one => one.FiredAt is not null && one.OpenWork.Values.Any(until => until >= now))
            .OrderByDescending(one => one.FiredAt))
        {
            if (await TryRunHandler(subject, () => Task.CompletedTask, cancellation) is { } delay)
            {
                await ScheduleAt(subject.Kind, subject.Key, "startup", _time.GetUtcNow() + delay, cancellation);
            }
        }

        foreach (var trigger in overdue[true])
        {
            await Fire(trigger, cancellation);
        }
    }

    /// <summary>Mirrors the committed timers into Quartz.</summary>
    private async Task Schedule(QuartzJobs quartz, CancellationToken cancellation)
    {
        await foreach (var trigger in _changed.Reader.ReadAllAsync(cancellation))
        {
            if (_subjects.Open.GetValueOrDefault(trigger.Subject) is not { Timers.IsEmpty: false })
            {
                _retries.Clear(trigger.Subject);
            }

            var name = $"{trigger.Subject}/{trigger.Name}";
            await (Find(trigger) is var (_, due)
                ? quartz.ScheduleOnce(name, due.At > trigger.NotBefore ? due.At : trigger.NotBefore, () => Fire(trigger, cancellation))
                : quartz.Cancel(name));
        }
    }

    private async Task Fire(Trigger trigger, CancellationToken cancellation)
    {
        if (Find(trigger) is not var (subject, due))
        {
            return;
        }

        if (due.At > _time.GetUtcNow())
        {
            // The timer is not due yet, because it was moved or the clock was set back, so schedule it again.
            _changed.Writer.TryWrite(trigger);
        }
        else if (await RunUnlessRunning(trigger, subject, due, cancellation) is { } delay)
        {
            _changed.Writer.TryWrite(trigger with { NotBefore = _time.GetUtcNow() + delay });
        }
    }

    /// <summary>
    /// Runs a timer's handler and removes the timer, unless another call is doing so or just has. Returns the delay before
    /// the next attempt if the handler failed.
    /// </summary>
    private async Task<TimeSpan?> RunUnlessRunning(Trigger trigger, TimersOfGrain subject, TimerDueTime due, CancellationToken cancellation)
    {
        if (!_running.TryAdd(due, true))
        {
            return null;
        }

        try
        {
            return Find(trigger) is null ? null : await TryRunHandler(subject, () => Update(Remove), cancellation);
        }
        finally
        {
            _running.TryRemove(due, out _);
        }

        void Remove()
        {
            // A timer that was set again while its handler ran must fire again.
            if (Find(trigger) is var (current, stored) && ReferenceEquals(stored, due))
            {
                Save(current with { Timers = current.Timers.Remove(trigger.Name), FiredAt = due.At });
            }
        }
    }

    private void Reschedule(string subject)
    {
        foreach (var name in _subjects.Open.GetValueOrDefault(subject)?.Timers.Keys ?? [])
        {
            _changed.Writer.TryWrite(new Trigger(subject, name));
        }
    }

    /// <summary>Runs a timer's handler. Returns the delay before the next attempt, or null after a success.</summary>
    private async Task<TimeSpan?> TryRunHandler(TimersOfGrain subject, Func<Task> onSuccess, CancellationToken cancellation)
    {
        // Quartz starts this call, so it may not inherit the subscription's context.
        CurrentReads.Require();
        try
        {
            cancellation.ThrowIfCancellationRequested();

            // Check availability first, so that an outage that began just before the deadline is detected before the
            // handler runs.
            await (_availability?.Check().WaitAsync(cancellation) ?? Task.CompletedTask);
            if (_time is JumpGuardedClock { IsTrusted: false })
            {
                return _options.Look;
            }

            await _handlers[subject.Kind].OnTimer(subject.Key, cancellation).WaitAsync(cancellation);
            await onSuccess();
            _retries.Clear(subject.Id);
            return null;
        }
        catch (Exception e) when (!cancellation.IsCancellationRequested)
        {
            return _retries.RecordFailure(subject.Id, subject.Id, e, _options.Retry);
        }
    }

    private (TimersOfGrain Subject, TimerDueTime Due)? Find(Trigger trigger) =>
        _subjects.Open.TryGetValue(trigger.Subject, out var subject) && subject.Timers.TryGetValue(trigger.Name, out var due)
            ? (subject, due)
            : null;

    /// <summary>The timers of one grain.</summary>
    /// <param name="OpenWork">
    /// The grain's markers for unfinished work, each with the time at which it expires. See
    /// <see cref="PlannedTimer.IsOpenWork"/>.
    /// </param>
    private sealed record TimersOfGrain(
        string Kind, string Key, ImmutableDictionary<string, TimerDueTime> Timers, ImmutableDictionary<string, DateTimeOffset> OpenWork)
    {
        public DateTimeOffset? FiredAt { get; init; }

        public string Id => $"{Kind}/{Key}";
    }

    private sealed record TimerDueTime(DateTimeOffset At);

    private sealed record Trigger(string Subject, string Name, DateTimeOffset NotBefore = default);
}

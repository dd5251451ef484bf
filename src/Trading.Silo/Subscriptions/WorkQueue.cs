using System.Collections.Concurrent;
using Trading.Grains.Shell;
using Trading.Silo.Storage;

namespace Trading.Silo.Subscriptions;

/// <summary>
/// A durable queue of jobs, identified by key and stored together with the subscriber's checkpoint. Jobs run once the
/// subscriber has caught up, by default one at a time. A job is removed only after it succeeds, so it runs at least
/// once. A failing job backs off and does not block the others.
/// </summary>
public sealed class WorkQueue
{
    private readonly JournalSubscriber _owner;
    private readonly ReadTable<Job> _jobs;
    private readonly Func<string, CancellationToken, Task> _work;
    private readonly AsyncSignal _added = new();
    private readonly AsyncSignal _attempted = new();
    private readonly JobRetries _retries;

    /// <summary>
    /// For each job that was queued again while running, the sequence number of its last successful run.
    /// </summary>
    private readonly ConcurrentDictionary<string, long> _lastRun = [];
    private long _runs;
    private int _running;
    private int _failures;

    internal WorkQueue(JournalSubscriber owner, string name, ReadTable<Job> jobs, Func<string, CancellationToken, Task> work)
    {
        (_owner, _jobs, _work) = (owner, jobs, work);
        _retries = owner.Runtime.Jobs.Track($"{owner.Name}/{name}", owner.Log, _ => _added.Notify());
    }

    internal bool NewestFirst { get; init; }

    /// <summary>Returns how many different jobs may run at once; null to run one at a time.</summary>
    internal Func<int>? MaxRunning { get; init; }

    /// <summary>The number of pending jobs that were queued while catching up.</summary>
    internal int Backlog => _jobs.Open.Values.Count(job => job.IsBacklog);

    internal int Failures => Volatile.Read(ref _failures);

    /// <summary>Queues a job. If the job is running, it runs once more.</summary>
    public void Add(string key)
    {
        _jobs.Put(key, new Job(_owner.Handled, IsBacklog: !_owner.HasCaughtUp));
        _owner.AfterCommit(() =>
        {
            // Retry a failed job immediately, because the event that queued it again may have removed the cause of the
            // failure.
            _retries.EndDelay(key);
            _added.Notify();
        });
    }

    /// <summary>Cancels a job. Call it for the event that records the job's outcome, so that a rebuild skips the job.</summary>
    public void Remove(string key)
    {
        if (Contains(key))
        {
            _jobs.Delete(key);
            _owner.AfterCommit(() => Finish(key));
        }
    }

    public bool Contains(string key) => _jobs.Open.ContainsKey(key);

    /// <summary>Completes when each job that is pending now has run, and returns the keys of those that failed.</summary>
    internal async Task<IReadOnlyList<string>> WaitUntilAttempted(CancellationToken cancellation)
    {
        var (pending, runs) = (_jobs.Open.Keys.ToList(), Interlocked.Read(ref _runs));
        foreach (var key in pending.Where(_retries.AwaitsReadModel))
        {
            _retries.EndDelay(key);
            _added.Notify();
        }

        for (var next = _attempted.Next; pending.Exists(IsWaiting); next = _attempted.Next)
        {
            await next.WaitAsync(cancellation);
        }

        return pending.FindAll(_retries.HasFailed);

        bool IsWaiting(string key) =>
            Contains(key) && (!_retries.HasFailed(key) || _retries.AwaitsReadModel(key)) && _lastRun.GetValueOrDefault(key) <= runs;
    }

    /// <summary>
    /// Completes when no job is queued or running. Both are checked because an event that a job appends can remove the
    /// job from the queue while it is still running.
    /// </summary>
    internal async Task Drained(CancellationToken cancellation)
    {
        for (var next = _attempted.Next; _jobs.Open.Count > 0 || Volatile.Read(ref _running) > 0; next = _attempted.Next)
        {
            await next.WaitAsync(cancellation);
        }
    }

    internal Task Run(CancellationToken cancellation) =>
        MaxRunning is null ? RunInSequence(cancellation) : RunSideBySide(MaxRunning, cancellation);

    private List<KeyValuePair<string, Job>> DueJobs() =>
    [
        .. _jobs.Open.Where(one => _retries.IsDue(one.Key))
            .OrderBy(one => one.Value.IsBacklog)
            .ThenBy(one => one.Value.IsBacklog && NewestFirst ? -one.Value.Position : one.Value.Position),
    ];

    private async Task RunSideBySide(Func<int> maxRunning, CancellationToken cancellation)
    {
        var attempts = new Dictionary<string, Task>();
        try
        {
            while (true)
            {
                cancellation.ThrowIfCancellationRequested();
                var added = _added.Next;
                attempts = attempts.Where(one => !one.Value.IsCompleted).ToDictionary();
                var startable = DueJobs().Select(one => one.Key).Except(attempts.Keys);
                foreach (var key in startable.Take(maxRunning() - attempts.Count).ToList())
                {
                    attempts[key] = Task.Run(() => Attempt(key, cancellation), cancellation);
                }

                Task changed = Task.WhenAny([added, .. attempts.Values]);
                var pause = _jobs.Open.Count > 0 ? _owner.RetryDelay : Timeout.InfiniteTimeSpan;
                await changed.WaitAsync(pause, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
        finally
        {
            await Task.WhenAll(attempts.Values).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task RunInSequence(CancellationToken cancellation)
    {
        while (true)
        {
            cancellation.ThrowIfCancellationRequested();
            var added = _added.Next;
            var due = DueJobs();
            foreach (var (key, job) in due)
            {
                await Attempt(key, cancellation);
                if (job.IsBacklog && _retries.AwaitsReadModel(key))
                {
                    // Pause, because the remaining backlog jobs probably need the same read model, and trying them now
                    // would only slow down its rebuild.
                    await added.WaitAsync(_owner.RetryDelay, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                }

                if (job.IsBacklog && added.IsCompleted)
                {
                    // Leave the loop so that the queue is sorted again. Newly added jobs then run before the older jobs
                    // that a rebuild queued.
                    break;
                }
            }

            if (due.Count == 0)
            {
                await added.WaitAsync(_jobs.Open.Count > 0 ? _owner.RetryDelay : Timeout.InfiniteTimeSpan, cancellation)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private async Task Attempt(string key, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        Interlocked.Increment(ref _running);
        var run = Interlocked.Increment(ref _runs);
        try
        {
            if (_jobs.Open.TryGetValue(key, out var job))
            {
                await _work(key, cancellation);
                _owner.Runtime.Faults.At("subscription.after-job");
                await _owner.Update(() =>
                {
                    if (ReferenceEquals(_jobs.Open.GetValueOrDefault(key), job))
                    {
                        _jobs.Delete(key);
                    }
                });
            }

            _lastRun[key] = run;
            _retries.Clear(key);
        }
        catch (Exception e) when (!cancellation.IsCancellationRequested)
        {
            Interlocked.Add(ref _failures, e is ReadModelBehindException ? 0 : 1);
            _retries.RecordFailure(key, await SubjectOf(key, cancellation), e, _owner.RetryDelay);
        }
        finally
        {
            Interlocked.Decrement(ref _running);
        }

        Finish(key);
    }

    private void Finish(string key)
    {
        if (!Contains(key))
        {
            _retries.Clear(key);
            _lastRun.TryRemove(key, out _);
        }

        _attempted.Notify();
    }

    private async Task<string> SubjectOf(string key, CancellationToken cancellation)
    {
        try
        {
            return await _owner.TenderOfJob(key, cancellation) is { } tender ? $"{tender}/{key}" : key;
        }
        catch (Exception) when (!cancellation.IsCancellationRequested)
        {
            // Fall back to the job's key, because the outage that made the job fail can also make the tender lookup
            // fail.
            return key;
        }
    }

    internal sealed record Job(long Position, bool IsBacklog);
}

using Microsoft.Extensions.Logging;
using Trading.Grains.Shell;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Schedules;

/// <summary>
/// Runs background jobs on Quartz triggers and signals, and reports their failures to <c>FailingJobs</c>. Runs of the
/// same job never overlap. Jobs run outside Quartz's thread pool, so a slow job cannot delay the public log or the
/// health checks.
/// </summary>
public sealed class JobScheduler
{
    private const string WholeJobKey = "";

    /// <summary>
    /// The interval at which the application clock is polled. Polling is needed because the clock can jump without
    /// notification.
    /// </summary>
    private static readonly TimeSpan ClockPollInterval = TimeSpan.FromMilliseconds(500);
    private static long _triggers;

    private readonly QuartzJobs _quartz;
    private readonly TimeProvider _clock;
    private readonly FailingJobs _failing;
    private readonly ILogger _log;

    public JobScheduler(QuartzJobs quartz, TimeProvider clock, SubscriptionRuntime runtime)
        : this(quartz, clock, runtime.Jobs, runtime.Logs.CreateLogger<JobScheduler>())
    {
    }

    internal JobScheduler(QuartzJobs quartz, TimeProvider clock, FailingJobs failing, ILogger log) =>
        (_quartz, _clock, _failing, _log) = (quartz, clock, failing, log);

    /// <summary>Runs a job until cancelled, with a pause before each run.</summary>
    /// <param name="startNow">Whether to skip the first pause.</param>
    internal Task RunPeriodically(
        string name, TimeSpan pause, Func<CancellationToken, Task> work, CancellationToken cancellation, bool startNow = false) => Run(
        name,
        run =>
        {
            run.RerunAfter(pause);
            return Interlocked.Exchange(ref startNow, true) ? work(cancellation) : Task.CompletedTask;
        },
        cancellation);

    /// <summary>
    /// Runs a job now, and again whenever a trigger registered by its previous run fires. A run that throws is retried
    /// with backoff.
    /// </summary>
    /// <param name="debounce">The delay between a trigger and the run, in which further signals are merged.</param>
    internal async Task Run(string name, Func<JobRun, Task> work, CancellationToken cancellation, TimeSpan debounce = default)
    {
        CurrentReads.Require();
        var retryRequested = new AsyncSignal();
        var retries = _failing.Track(name, _log, _ => retryRequested.Notify());
        try
        {
            while (!cancellation.IsCancellationRequested)
            {
                var (run, retry) = (new JobRun(retries, cancellation), retryRequested.Next);
                try
                {
                    await work(run);
                    retries.ClearExcept(run.Failed);
                }
                catch (Exception e) when (!cancellation.IsCancellationRequested)
                {
                    run = new JobRun(retries, cancellation);
                    run.RerunAfter(retries.RecordFailure(WholeJobKey, name, e, JobRun.RetryDelay));
                }

                run.RerunOn(retry);
                await WaitForTrigger(run);
                await WaitUntil(_quartz.Now + debounce, [], cancellation);
            }
        }
        catch (Exception) when (cancellation.IsCancellationRequested)
        {
            // The node is stopping. Jobs find their work again at the next start.
        }
    }

    private async Task WaitForTrigger(JobRun run)
    {
        var end = _quartz.Now + run.Delay;
        do
        {
            var check = _quartz.Now + ClockPollInterval;
            await WaitUntil(run.DueAt is null || end < check ? end : check, run.Signals, run.Cancellation);
        }
        while (!(run.Signals.Exists(signal => signal.IsCompleted) || _quartz.Now >= end || _clock.GetUtcNow() >= run.DueAt));
    }

    private async Task WaitUntil(DateTimeOffset? end, List<Task> signals, CancellationToken cancellation)
    {
        if (end is not { } at)
        {
            await Task.WhenAny(signals).WaitAsync(cancellation);
        }
        else if (at > _quartz.Now)
        {
            var (fired, trigger) = (new AsyncSignal(), FormattableString.Invariant($"job-{Interlocked.Increment(ref _triggers)}"));
            var triggered = Task.WhenAny([fired.Next, .. signals]);
            await _quartz.ScheduleOnce(trigger, at, () =>
            {
                fired.Notify();
                return Task.CompletedTask;
            });
            await triggered.WaitAsync(cancellation);
            await _quartz.Cancel(trigger);
        }
    }
}

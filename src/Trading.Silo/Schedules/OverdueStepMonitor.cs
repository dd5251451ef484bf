using Microsoft.Extensions.Hosting;
using Trading.Grains.Journal;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;
using Trading.Silo.Outages;

namespace Trading.Silo.Schedules;

/// <summary>
/// Compares the unfinished procedures with the clock every minute, so that none depends on a single timer. It sets a
/// new timer for an overdue step, and reports a step that stays overdue as a failing job.
/// </summary>
internal sealed class OverdueStepMonitor(
    IConsistentQuery<RunningProcedureIndex> procedures, IJournal journal, GrainOutageNotifier grains,
    ITimerScheduler timers, AvailabilityMonitor availability, TimeProvider time, JobScheduler jobs) : BackgroundService
{
    public const string Queue = "overdue-steps";

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    /// <summary>The last result for each procedure, so that the grain of an idle one is not activated.</summary>
    private readonly Dictionary<string, NextStep> _known = [];

    /// <summary>Examines every unfinished procedure once. Calls must not overlap.</summary>
    internal async Task Reconcile(JobRun run)
    {
        // No deadline takes effect during an outage, and health already reports its cause.
        if (availability.Current.Failure is not null)
        {
            return;
        }

        var streams = (await procedures.Read(run.Cancellation)).Streams.ToHashSet();
        _known.Keys.Except(streams).ToList().ForEach(finished => _known.Remove(finished));
        foreach (var stream in streams)
        {
            await run.TryProcess(stream, stream, TimeSpan.Zero, () => Examine(stream, run.Cancellation));
        }
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // The timer scheduler reruns unfinished work at startup, so the first run only waits.
        var hasStarted = false;
        return jobs.Run(
            Queue,
            run =>
            {
                run.RerunAfter(Interval);
                return Interlocked.Exchange(ref hasStarted, true) ? Reconcile(run) : Task.CompletedTask;
            },
            stoppingToken);
    }

    private async Task Examine(string stream, CancellationToken cancellation)
    {
        var now = time.GetUtcNow();
        var version = (await journal.Head(new StreamId(stream), cancellation)).Version;
        var before = _known.GetValueOrDefault(stream);
        if (before?.Version == version && !(before.Due <= now))
        {
            return;
        }

        var due = await grains.Find(stream)!.AsReference<IAutomaticStepsGrain>().NextStepDue().WaitAsync(cancellation);
        _known[stream] = new NextStep(version, due, IsOverdue: due <= now);
        if (!(due <= now))
        {
            return;
        }

        var parts = stream.Split('-', 2);
        await timers.ScheduleAt(parts[0], parts[1], "overdue", now, cancellation);

        // The first time, the step's own timer may just be about to fire.
        if (before is { IsOverdue: true })
        {
            throw new IOException($"An automatic step has been due since {due:u}, and its retry had no effect.");
        }
    }

    private sealed record NextStep(long Version, DateTimeOffset? Due, bool IsOverdue);
}

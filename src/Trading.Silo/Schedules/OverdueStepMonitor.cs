using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Trading.Grains.Evaluations;
using Trading.Grains.House;
using Trading.Grains.Journal;
using Trading.Grains.Openings;
using Trading.Grains.Outages;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo.Outages;

namespace Trading.Silo.Schedules;

/// <summary>
/// Compares the unfinished procedures with the clock every minute, so that none depends on a single timer. It sets a
/// new timer for an overdue step, and reports a step that stays overdue as a failing job.
/// </summary>
internal sealed class OverdueStepMonitor(
    IConsistentQuery<RunningProcedureIndex> procedures, IJournal journal, GrainOutageNotifier grains,
    ITimerScheduler timers, AvailabilityMonitor availability, TimeProvider time, JobScheduler jobs,
    IServiceProvider services) : BackgroundService
{
    public const string Queue = FailingJob.OverdueSteps;

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    /// <summary>How long a large lot may take to decrypt, and a committee's sheets to be revealed.</summary>
    private static readonly TimeSpan DecryptionTime = TimeSpan.FromMinutes(15), RevealTime = TimeSpan.FromMinutes(1);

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

        var (grain, seen) = (grains.Find(stream)!, before?.Version == version ? before.Seen : now);
        var timed = await grain.AsReference<IAutomaticStepsGrain>().NextStepDue().WaitAsync(cancellation);
        var due = new[] { timed, seen + await TimeForKeyedStep(grain).WaitAsync(cancellation) }.Min();
        _known[stream] = new NextStep(version, seen, due, IsOverdue: due <= now);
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

    /// <summary>Returns the time allowed for a step that waits only for the server. A lost key waits for its holders.</summary>
    private async Task<TimeSpan?> TimeForKeyedStep(ITimedGrain grain)
    {
        if (grain is not ITenderGrain)
        {
            return null;
        }

        // A host that runs only auctions has neither service.
        var openings = services.GetRequiredService<IBidOpeningService>();
        var sheets = services.GetRequiredService<IScoreSheetService>();
        var tender = new TenderId(grain.GetPrimaryKeyString());
        return (await grain.AsReference<IKeyedStepsGrain>().AwaitedKeyedSteps())
            .Where(step => step.RevealsSheets ? sheets.HasKey(tender, step.Lot) : openings.HasKey(tender, step.Lot))
            .Min(step => (TimeSpan?)(step.RevealsSheets ? RevealTime : DecryptionTime));
    }

    /// <param name="Seen">When this version was first examined.</param>
    private sealed record NextStep(long Version, DateTimeOffset Seen, DateTimeOffset? Due, bool IsOverdue);
}

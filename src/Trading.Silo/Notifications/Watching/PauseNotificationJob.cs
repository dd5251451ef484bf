using Trading.Grains.Notifications;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Silo.Outages;
using Trading.Silo.Schedules;

namespace Trading.Silo.Notifications.Watching;

/// <summary>Tells everybody of a restore, and the participants of a draw, selection or second round of its pause.</summary>
internal sealed class PauseNotificationJob(
    IConsistentQuery<ContactIndex> contactQuery, IConsistentQuery<PausedProcedureIndex> pauseQuery, MessageQueue queue,
    TimeProvider clock, JobScheduler jobs) : NotificationJob("pause-messages", contactQuery, jobs)
{
    private const int BatchSize = 500;
    private static readonly TimeSpan MaxRestoreAge = TimeSpan.FromDays(7);

    private ServiceOutage? _announced;

    protected override async Task QueueMessages(JobRun run, CancellationToken cancellation)
    {
        var index = await pauseQuery.Read(cancellation);
        run.RerunOn(index.NextChange);
        var (paused, now) = (await index.Read(cancellation), clock.GetUtcNow());
        await queue.Enqueue(
            from procedure in paused
            where procedure.ResumesAt is null || procedure.ResumesAt > now
            from person in procedure.Participants.Distinct().SelectMany(ContactDirectory.Of)
            select (person, NewsOf(procedure, now)),
            cancellation);
        if (index.LastRestore is { } lost && lost != _announced && now - lost.Until < MaxRestoreAge)
        {
            await Announce(lost, cancellation);
        }
    }

    /// <summary>The centre no longer knows who acted, and a message to bidders alone would reveal them.</summary>
    private async Task Announce(ServiceOutage lost, CancellationToken cancellation)
    {
        var news = new Notification($"restore\n{lost.Until.UtcTicks}", MessageTemplates.CentreRestored, "/desk", lost.Until)
            .WithDeadline(lost.Since) with { Until = lost.Until + MaxRestoreAge };
        foreach (var people in ContactDirectory.Everybody.Chunk(BatchSize))
        {
            await queue.Enqueue(people.Select(person => (person, news)), cancellation);
        }

        _announced = lost;
    }

    private static Notification NewsOf(PausedProcedure procedure, DateTimeOffset now)
    {
        var template = procedure switch
        {
            { ResumesAt: not null } => MessageTemplates.ResumptionSet,
            { Pause.Cause: PauseCause.Restore } => MessageTemplates.DataLost,
            _ => MessageTemplates.Paused,
        };
        var key = $"{template.Name}\n{procedure.Path()}\n{procedure.Pause.Since.UtcTicks}";

        // The message names no matter, so that no procedure's outbox lists who has applied.
        var news = new Notification(key, template, procedure.Path(), now).With("name", procedure.Name).With("tender", procedure.Id);
        return procedure.ResumesAt is { } start ? news.WithDeadline(start) : news;
    }
}

using Trading.Grains.Notifications;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Silo.Outages;
using Trading.Silo.Schedules;

namespace Trading.Silo.Notifications.Watching;

/// <summary>Tells the participants of a draw, selection or second round of its pause, and of its announced end.</summary>
internal sealed class PauseNotificationJob(
    IConsistentQuery<ContactIndex> contactQuery, IConsistentQuery<PausedProcedureIndex> pauseQuery, MessageQueue queue,
    TimeProvider clock, JobScheduler jobs) : NotificationJob("pause-messages", contactQuery, jobs)
{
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

using Trading.Grains.Feeds;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Silo.Schedules;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Notifications.Watching;

/// <summary>Notifies staff, tenderees and custodians of due tasks in their inboxes.</summary>
internal sealed class TaskNotificationJob(
    IConsistentQuery<ContactIndex> contactQuery, SubscriptionRuntime runtime, IFeedUserResolver readers, IDueTaskQuery tasks, MessageQueue queue,
    TimeProvider clock, JobScheduler jobs) : NotificationJob("task-messages", contactQuery, jobs)
{
    /// <summary>The inbox polling interval. It is fixed, so that a message's timing reveals nothing about other users' actions.</summary>
    public static readonly TimeSpan PollInterval = TimeSpan.FromMinutes(5);

    private readonly Dictionary<string, (UserContactSettings Known, DateTimeOffset Next)> _lastChecks = new(StringComparer.Ordinal);

    protected override async Task QueueMessages(JobRun run, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var people = ContactDirectory.OfStaff
            .Where(one => one.Addresses.Any(address => one.Choice.IsEnabled(MessageTopic.Tasks, address.Channel))).ToList();
        if (people.Count > 0)
        {
            // Wait for the read models, because during a rebuild an inbox shows tasks that were completed long ago.
            await runtime.RequireReadModels(cancellation);
        }

        foreach (var person in people)
        {
            if (_lastChecks.TryGetValue(person.Key, out var last) && now < last.Next && ReferenceEquals(last.Known, person))
            {
                run.RerunAt(last.Next);
            }
            else if (await run.TryProcess(person.Key, "inbox", RetryDelay, () => QueueReminders(person, cancellation)))
            {
                _lastChecks[person.Key] = (person, now + PollInterval);
                run.RerunAt(now + PollInterval);
            }
        }
    }

    private async Task QueueReminders(UserContactSettings person, CancellationToken cancellation)
    {
        if (await readers.Find(person.Person!.Party, person.Person.Key, cancellation) is { } reader
            && reader.Roles.Any(actor => actor.Role is not (Role.Bidder or Role.Expert)))
        {
            var (due, now) = (await tasks.Of(reader, cancellation), clock.GetUtcNow());
            await queue.Enqueue(due.Select(task => task.ReminderAt(now)).OfType<Notification>().Select(news => (person, news)), cancellation);
        }
    }
}

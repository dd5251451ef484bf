using Trading.Grains.Experts;
using Trading.Grains.Journal;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Notifications.Watching;

/// <summary>
/// Tells an expert of being recorded as not coming. The message goes to the expert's own confirmed addresses, which the
/// notifier cannot intercept, and names only the meeting time.
/// </summary>
internal sealed class RefusalMessageSender : JournalSubscriber
{
    private readonly IConsistentQuery<ContactIndex> _contacts;
    private readonly MessageQueue _messages;
    private readonly ReadTable<RecordedRefusal> _refusals;
    private readonly WorkQueue _due;

    public RefusalMessageSender(SubscriptionRuntime runtime, IConsistentQuery<ContactIndex> contacts, MessageQueue messages)
        : base(runtime, "refusal-messages", version: 1, EventFilter.Kind(ExpertPoolGrain.Kind, typeof(RefusalNoted)))
    {
        (_contacts, _messages) = (contacts, messages);
        _refusals = Table<RecordedRefusal>("refusals");
        _due = Queue("due", Send);
    }

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        var refusal = ((RefusalNoted)EventCodec<ExpertEvent>.Instance.Decode(recorded)).Refusal;
        _refusals.Put(refusal.Id, refusal);
        _due.Add(refusal.Id);
        return ValueTask.CompletedTask;
    }

    private async Task Send(string id, CancellationToken cancellation)
    {
        if (_refusals.Get(id) is not { } refusal)
        {
            return;
        }

        var news = new Notification($"refusal\n{id}", MessageTemplates.RefusalRecorded, "/expert", refusal.Meeting)
            .WithDeadline(refusal.Meeting) with { Until = refusal.Until };
        var people = (await _contacts.Read(cancellation)).Of(refusal.Expert);
        await _messages.Enqueue(people.Select(person => (person, news)), cancellation);
        await Update(() => _refusals.Delete(id));
    }
}

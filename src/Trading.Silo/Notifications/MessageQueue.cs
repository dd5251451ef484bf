using System.Data.Common;
using Trading.Grains.Notifications;
using Trading.Silo.Storage;

namespace Trading.Silo.Notifications;

/// <summary>Queues each notification once per subscribed recipient and channel. Callers never wait for a mail server or gateway.</summary>
internal sealed class MessageQueue(MessageStore store, MessageOptions options, TimeProvider clock)
{
    /// <summary>Signals that messages were queued.</summary>
    public AsyncSignal Queued { get; } = new();

    /// <summary>Queues notifications to individuals in one transaction.</summary>
    /// <param name="only">Limits delivery to one channel; null uses all that each recipient has chosen.</param>
    public async Task Enqueue(
        IEnumerable<(UserContactSettings Person, Notification News)> notifications,
        CancellationToken cancellation,
        MessageChannel? only = null)
    {
        var now = clock.GetUtcNow();
        var messages = notifications.SelectMany(one => CreateMessages(one.Person, one.News, now))
            .Where(message => only is null || message.Delivery.Channel == only)
            .ToList();
        // Callers submit the same notifications repeatedly, so check first and usually avoid a write.
        if (messages.Count > 0 && await store.Database.ReadAsync(FindNew, cancellation) is { Count: > 0 } news)
        {
            await Write(connection => store.Add(connection, news));
        }

        async Task<List<StoredMessage>> FindNew(DbConnection connection) => await messages.ToAsyncEnumerable()
            .Where(async (one, _) => !await MessageStore.Has(connection, one.Delivery.Id)).ToListAsync(cancellation);
    }

    /// <summary>
    /// Queues a notification for all followers in one transaction. The mailing is recorded even if there are no
    /// followers. Otherwise the record would reveal that someone is following.
    /// </summary>
    public async Task EnqueueForFollowers(Notification news, IEnumerable<UserContactSettings> followers, CancellationToken cancellation)
    {
        if (await store.Database.ReadAsync(connection => store.HasBatch(connection, news.Key), cancellation))
        {
            return;
        }

        var now = clock.GetUtcNow();
        var messages = followers.SelectMany(person => CreateMessages(person, news, now)).ToList();
        var (chinese, english) = (news.Render(english: false, MessageChannel.Email), news.Render(english: true, MessageChannel.Email));
        var batch = new MessageBatch(news.At, new Wording(chinese.Subject, english.Subject), new Wording(chinese.Text, english.Text));
        await Write(async connection =>
            await store.Add(connection, await store.Add(connection, news.Key, news.Matter!, batch) ? messages : []));
    }

    private async Task Write(Func<DbConnection, Task> work)
    {
        try
        {
            await store.Database.WriteAsync(work);
        }
        finally
        {
            // Signal even after a failure, because the write may have committed.
            Queued.Notify();
        }
    }

    /// <summary>
    /// Creates a message for each channel that the person uses. A notification with a deadline is sent only before that
    /// deadline. One without a deadline goes only to addresses that existed when the event happened.
    /// </summary>
    private IEnumerable<StoredMessage> CreateMessages(UserContactSettings person, Notification news, DateTimeOffset now) =>
        from channel in Enum.GetValues<MessageChannel>()
        let address = person.For(news.Template.Topic, channel, options.IsConnected(channel))
        where address is not null && (news.Until is { } end ? now < end : address.Since <= news.At)
        let rendered = news.Render(person.Choice.IsEnglish, channel)
        let until = news.Until < now + MessageLimits.TriedFor ? news.Until!.Value : now + MessageLimits.TriedFor
        let at = person.Choice.SendAt(now, news.Template.IsUrgent, until)
        let delivery = new MessageDelivery(
            store.IdOf(person.Person!, channel, news.Key), channel, news.Template.Topic, news.Template.Name,
            person.Choice.IsEnglish, rendered.Subject, rendered.Text, news.Link, now)
        {
            State = at > now ? MessageState.Held : MessageState.Queued, At = at, Part = news.Part,
        }
        select new StoredMessage(
            person.Person!, delivery, news.Template.IsUrgent, until,
            news.Values) { Role = news.Role, Matter = news.Matter, Command = news.Command };
}

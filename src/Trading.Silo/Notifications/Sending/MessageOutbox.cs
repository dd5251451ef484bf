using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.Feeds;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Silo.Hosting;
using Trading.Silo.Outboxes;

namespace Trading.Silo.Notifications.Sending;

/// <summary>
/// The outbox that sends email, SMS and WeChat Work messages. Each channel has separate queues for urgent and ordinary
/// messages.
/// </summary>
internal sealed class MessageOutbox(
    MessageStore store, MessageQueue queue, IConsistentQuery<IContactIndex> contacts, IFeedUserResolver readers,
    MessageOptions options, MessageTransportFactory transports,
    TimeProvider clock, IHostApplicationLifetime application, ILogger<MessageOutbox> log) : IOutbox
{
    private ChannelDispatcher[]? _dispatchers;

    public async Task Watch(Action<OutboxQueue> wake, CancellationToken cancellation)
    {
        // Wait for the server to start. If no public URL is configured, links in messages use the listening address,
        // which is unknown until then.
        await application.WaitUntilStarted(cancellation);
        await (await contacts.Read(cancellation)).Wanted.WaitAsync(cancellation);
        _dispatchers ??=
        [
            .. from channel in Enum.GetValues<MessageChannel>()
               from isUrgent in (bool[])[true, false]
               let attempt = new MessageDeliveryAttempt(readers, options, clock, log)
               select new ChannelDispatcher(channel, isUrgent, store, contacts, attempt, () => transports.Connect(channel), wake, clock),
        ];
        while (true)
        {
            var queued = queue.Queued.Next;
            Array.ForEach(_dispatchers, dispatcher => dispatcher.Reload());
            await queued.WaitAsync(cancellation);
        }
    }

    public Task Close() => Task.WhenAll((_dispatchers ?? []).Select(dispatcher => dispatcher.Close()));
}

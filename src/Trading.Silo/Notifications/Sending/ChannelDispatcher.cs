using System.Collections.Concurrent;
using Trading.Connectors.Messaging;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Silo.Outboxes;

namespace Trading.Silo.Notifications.Sending;

/// <summary>
/// Sends the due messages of one channel and priority over several connections, and stores the delivery results in
/// batches. The connections work independently, so a stalled one delays only the message that it is sending.
/// </summary>
internal sealed class ChannelDispatcher(
    MessageChannel channel, bool isUrgent, MessageStore store, IConsistentQuery<IContactIndex> contacts, MessageDeliveryAttempt attempt,
    Func<IMessageTransport> connect, Action<OutboxQueue> wake, TimeProvider clock)
    : OutboxQueue($"Sending messages by {channel}", Retries)
{
    private const int Connections = 4;
    private const int PageSize = 200;

    /// <summary>
    /// How often the clock is polled while a message is scheduled for later. Polling is used because the simulated
    /// clock of demo mode jumps.
    /// </summary>
    private static readonly TimeSpan ClockInterval = TimeSpan.FromMilliseconds(250);

    private static readonly RetrySchedule Retries = new(TimeSpan.FromSeconds(1));

    private readonly ConcurrentQueue<StoredMessage> _ready = new();
    private readonly ConcurrentQueue<StoredMessage> _finished = new();
    private readonly HashSet<string> _inFlight = [];
    private readonly List<Connection> _connections = [];
    private IContactIndex? _contactIndex;
    private DateTimeOffset? _nextDue;
    private bool _isStale;

    /// <summary>Signals that the store may have new due messages.</summary>
    public void Reload()
    {
        Volatile.Write(ref _isStale, true);
        wake(this);
    }

    public override async Task<TimeSpan?> Deliver(CancellationToken cancellation)
    {
        if (Interlocked.Exchange(ref _isStale, false))
        {
            _nextDue = DateTimeOffset.MinValue;
        }

        await SaveResults();
        if (_ready.IsEmpty && clock.GetUtcNow() >= _nextDue)
        {
            _nextDue = await LoadDue(cancellation);
        }

        return _nextDue is null ? null : ClockInterval;
    }

    public Task Close()
    {
        _connections.ForEach(connection => connection.Transport.Dispose());
        return SaveResults();
    }

    /// <summary>Loads the due messages from the store.</summary>
    /// <returns>The time of the first message that is not due yet.</returns>
    private async Task<DateTimeOffset?> LoadDue(CancellationToken cancellation)
    {
        var (lane, count) = (MessageStore.LaneOf(channel, isUrgent), PageSize + _inFlight.Count);
        var page = await store.Database.ReadAsync(connection => store.Next(connection, lane, count), cancellation);
        if (page.Count == 0)
        {
            return null;
        }

        _contactIndex = await contacts.Read(cancellation);
        while (_connections.Count < Connections)
        {
            _connections.Add(new Connection(this, connect()));
        }

        var now = clock.GetUtcNow();
        page.FindAll(one => one.Delivery.At <= now && _inFlight.Add(one.Delivery.Id)).ForEach(_ready.Enqueue);
        _connections.ForEach(wake);
        return page.Find(one => one.Delivery.At > now)?.Delivery.At;
    }

    private async Task SaveResults()
    {
        if (_finished.ToArray() is not { Length: > 0 } finished)
        {
            return;
        }

        await store.Database.WriteAsync(async connection =>
        {
            foreach (var message in finished)
            {
                await store.Save(connection, message);
            }
        });
        foreach (var message in finished)
        {
            _finished.TryDequeue(out _);
            _inFlight.Remove(message.Delivery.Id);
        }
    }

    private async Task<TimeSpan?> SendNext(IMessageTransport transport, CancellationToken cancellation)
    {
        if (!_ready.TryDequeue(out var message))
        {
            await transport.OnIdle(cancellation);
            return null;
        }

        var (delivery, outcome) = await attempt.Deliver(message, _contactIndex!, transport, cancellation);
        _finished.Enqueue(message with { Delivery = delivery });
        Reload();
        if (outcome?.Result == SendResult.Unreachable)
        {
            await Task.Delay(Retries.DelayAfter(1), cancellation);
        }

        return TimeSpan.Zero;
    }

    private sealed class Connection(ChannelDispatcher dispatcher, IMessageTransport line) : OutboxQueue(dispatcher.Activity, Retries)
    {
        public IMessageTransport Transport => line;

        public override Task<TimeSpan?> Deliver(CancellationToken cancellation) => dispatcher.SendNext(line, cancellation);
    }
}

using Trading.Grains.Shell;
using Trading.Silo.Outages;

namespace Trading.Silo.Clocks;

/// <summary>
/// Assigns receive times to the commands on this node, and sends commands for the same key in that order. The times are
/// truncated to milliseconds and never decrease, even if the system clock is set back. After a restart they continue
/// from <paramref name="floor"/>, the last time in the journal.
/// </summary>
public sealed class CommandSequencer(TimeProvider time, DateTimeOffset floor = default) : ICommandSequencer
{
    /// <summary>The longest real time that a command waits for an earlier one. The timeout breaks deadlocks.</summary>
    private static readonly TimeSpan OrderingTimeout = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, TicketsOfKey> _keys = [];
    private DateTimeOffset _last = TruncateToMilliseconds(floor);

    /// <summary>
    /// The check for service outages and an untrusted clock, which every command passes before it is sent to its grain.
    /// It is set before the host starts.
    /// </summary>
    internal OutageGate? Outages { get; set; }

    public IReceiveTimeTicket IssueTicket(string key)
    {
        Outages?.RequireTrustedClock(key);
        lock (_gate)
        {
            return CreateTicket(key, Advance());
        }
    }

    /// <summary>
    /// Recreates the ticket of a command that was still pending when the server last stopped, with its original receive
    /// time.
    /// </summary>
    internal IReceiveTimeTicket Restore(string key, DateTimeOffset receivedAt)
    {
        lock (_gate)
        {
            _last = receivedAt > _last ? receivedAt : _last;
            return CreateTicket(key, receivedAt);
        }
    }

    public bool IsOutstanding(string key, DateTimeOffset before)
    {
        lock (_gate)
        {
            return _keys.TryGetValue(key, out var tickets) && tickets.Earliest < before;
        }
    }

    /// <summary>Returns the earliest receive time of all commands in flight, at most the given time.</summary>
    internal DateTimeOffset EarliestOutstanding(DateTimeOffset orElse)
    {
        lock (_gate)
        {
            return _keys.Values.Select(tickets => tickets.Earliest).Append(orElse).Min();
        }
    }

    public async Task WaitForOutstanding(string key, DateTimeOffset before, CancellationToken cancellation = default)
    {
        while (true)
        {
            Task returned;
            lock (_gate)
            {
                // Advance the last assigned time to now, so that no later command can get an earlier receive time.
                Advance();
                if (!_keys.TryGetValue(key, out var tickets) || tickets.Earliest >= before)
                {
                    return;
                }

                returned = tickets.Returned.Task;
            }

            await returned.WaitAsync(cancellation).ConfigureAwait(false);
        }
    }

    private Ticket CreateTicket(string key, DateTimeOffset receivedAt)
    {
        if (!_keys.TryGetValue(key, out var tickets))
        {
            _keys.Add(key, tickets = new TicketsOfKey());
        }

        AdjustCount(tickets.Outstanding, receivedAt, 1);
        AdjustCount(tickets.Waiting, receivedAt, 1);
        return new Ticket(this, key, receivedAt);
    }

    private DateTimeOffset Advance()
    {
        var now = TruncateToMilliseconds(time.GetUtcNow());
        return _last = now > _last ? now : _last;
    }

    private void ReleaseTicket(string key, DateTimeOffset receivedAt)
    {
        TaskCompletionSource returned;
        lock (_gate)
        {
            var tickets = _keys[key];
            AdjustCount(tickets.Outstanding, receivedAt, -1);
            if (tickets.Outstanding.Count == 0)
            {
                _keys.Remove(key);
            }

            returned = tickets.Renew();
        }

        returned.SetResult();
    }

    /// <summary>
    /// Waits until every command that was received earlier for the same grain has been sent, or until a timeout.
    /// </summary>
    private async ValueTask WaitForTurn(string key, DateTimeOffset receivedAt)
    {
        var turn = NewSignal();
        lock (_gate)
        {
            var tickets = _keys[key];
            if (First(tickets.Waiting) >= receivedAt)
            {
                return;
            }

            tickets.Turns.Enqueue(turn, receivedAt);
        }

        await turn.Task.WaitAsync(OrderingTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>
    /// Marks a command as sent or abandoned. Wakes only the commands that are next by receive time, because thousands
    /// may be waiting.
    /// </summary>
    private void StopWaiting(string key, DateTimeOffset receivedAt)
    {
        lock (_gate)
        {
            var tickets = _keys[key];
            AdjustCount(tickets.Waiting, receivedAt, -1);
            while (tickets.Turns.TryPeek(out _, out var next) && next <= First(tickets.Waiting))
            {
                tickets.Turns.Dequeue().SetResult();
            }
        }
    }

    private static void AdjustCount(SortedDictionary<DateTimeOffset, int> tickets, DateTimeOffset receivedAt, int delta)
    {
        if ((tickets[receivedAt] = tickets.GetValueOrDefault(receivedAt) + delta) == 0)
        {
            tickets.Remove(receivedAt);
        }
    }

    private static DateTimeOffset First(SortedDictionary<DateTimeOffset, int> tickets) => tickets.Count == 0 ? DateTimeOffset.MaxValue : tickets.First().Key;

    private static DateTimeOffset TruncateToMilliseconds(DateTimeOffset moment)
    {
        var utc = moment.ToUniversalTime();
        return utc.AddTicks(-(utc.Ticks % TimeSpan.TicksPerMillisecond));
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private sealed class TicketsOfKey
    {
        public SortedDictionary<DateTimeOffset, int> Outstanding { get; } = [];

        /// <summary>Counts of unsent commands, by receive time.</summary>
        public SortedDictionary<DateTimeOffset, int> Waiting { get; } = [];

        /// <summary>Commands that are ready to be sent but wait for an earlier one.</summary>
        public PriorityQueue<TaskCompletionSource, DateTimeOffset> Turns { get; } = new();

        /// <summary>
        /// Completes the next time a command disposes its <c>Ticket</c>, the object that holds the command's receive
        /// time.
        /// </summary>
        public TaskCompletionSource Returned { get; private set; } = NewSignal();

        public DateTimeOffset Earliest => First(Outstanding);

        /// <summary>Replaces the signal and returns the old one, which current waiters hold.</summary>
        public TaskCompletionSource Renew()
        {
            var before = Returned;
            Returned = NewSignal();
            return before;
        }
    }

    private sealed class Ticket(CommandSequencer sequencer, string key, DateTimeOffset receivedAt) : IReceiveTimeTicket
    {
        private int _disposed;
        private int _stoppedWaiting;

        public DateTimeOffset ReceivedAt => receivedAt;

        public async Task<T> SendInOrder<T>(Func<Task<T>> send)
        {
            await sequencer.WaitForTurn(key, receivedAt).ConfigureAwait(false);
            if (sequencer.Outages is { } outages)
            {
                await outages.Admit(key, receivedAt).ConfigureAwait(false);
            }

            var sent = send();
            StopWaiting();
            return await sent.ConfigureAwait(false);
        }

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _disposed, 1) == 0)
            {
                StopWaiting();
                sequencer.ReleaseTicket(key, receivedAt);
            }
        }

        private void StopWaiting()
        {
            if (Interlocked.Exchange(ref _stoppedWaiting, 1) == 0)
            {
                sequencer.StopWaiting(key, receivedAt);
            }
        }
    }
}

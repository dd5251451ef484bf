using Trading.Grains.Shell;
using Trading.Silo.Outages;

namespace Trading.Silo.Clocks;

/// <summary>
/// The node's one stamp desk. Stamps are floored to the millisecond and never run backwards: not when the machine's clock is
/// set back, and not over a restart, because it begins at <paramref name="floor"/>, the last stamp in the journal.
/// </summary>
public sealed class StampDesk(TimeProvider time, DateTimeOffset floor = default) : IStampDesk
{
    /// <summary>How long an act waits for one stamped before it, in real time: two that wait for each other go on.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, KeyStamps> _keys = [];
    private DateTimeOffset _last = Floor(floor);

    /// <summary>Every command passes it on the way to its grain. It is set before the host starts.</summary>
    internal OutageGate? Outages { get; set; }

    public IStampTicket Take(string key)
    {
        Outages?.RequireTrustedClock(key);
        lock (_gate)
        {
            return Give(key, Advance());
        }
    }

    /// <summary>A stamp that was given before this start, and is outstanding still.</summary>
    internal IStampTicket Restore(string key, DateTimeOffset stamp)
    {
        lock (_gate)
        {
            _last = stamp > _last ? stamp : _last;
            return Give(key, stamp);
        }
    }

    public bool IsOutstanding(string key, DateTimeOffset before)
    {
        lock (_gate)
        {
            return _keys.TryGetValue(key, out var stamps) && stamps.Earliest < before;
        }
    }

    public async Task Outstanding(string key, DateTimeOffset before, CancellationToken cancellation = default)
    {
        while (true)
        {
            Task returned;
            lock (_gate)
            {
                // Reading the clock here raises the floor: once the moment has been seen, nobody is stamped before it.
                Advance();
                if (!_keys.TryGetValue(key, out var stamps) || stamps.Earliest >= before)
                {
                    return;
                }

                returned = stamps.Returned.Task;
            }

            await returned.WaitAsync(cancellation).ConfigureAwait(false);
        }
    }

    private Ticket Give(string key, DateTimeOffset stamp)
    {
        if (!_keys.TryGetValue(key, out var stamps))
        {
            _keys.Add(key, stamps = new KeyStamps());
        }

        Count(stamps.Outstanding, stamp, 1);
        Count(stamps.Waiting, stamp, 1);
        return new Ticket(this, key, stamp);
    }

    private DateTimeOffset Advance()
    {
        var now = Floor(time.GetUtcNow());
        return _last = now > _last ? now : _last;
    }

    private void Return(string key, DateTimeOffset stamp)
    {
        TaskCompletionSource returned;
        lock (_gate)
        {
            var stamps = _keys[key];
            Count(stamps.Outstanding, stamp, -1);
            if (stamps.Outstanding.Count == 0)
            {
                _keys.Remove(key);
            }

            returned = stamps.Renew();
        }

        returned.SetResult();
    }

    /// <summary>Completes when no earlier stamp of this key waits to be sent, or the patience with it is over.</summary>
    private async ValueTask Turn(string key, DateTimeOffset stamp)
    {
        var turn = NewSignal();
        lock (_gate)
        {
            var stamps = _keys[key];
            if (First(stamps.Waiting) >= stamp)
            {
                return;
            }

            stamps.Turns.Enqueue(turn, stamp);
        }

        await turn.Task.WaitAsync(Patience).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>The act of this stamp is on its way, or will never be. Those alone are woken whose turn it is now: thousands may wait.</summary>
    private void Leave(string key, DateTimeOffset stamp)
    {
        lock (_gate)
        {
            var stamps = _keys[key];
            Count(stamps.Waiting, stamp, -1);
            while (stamps.Turns.TryPeek(out _, out var next) && next <= First(stamps.Waiting))
            {
                stamps.Turns.Dequeue().SetResult();
            }
        }
    }

    private static void Count(SortedDictionary<DateTimeOffset, int> stamps, DateTimeOffset stamp, int more)
    {
        if ((stamps[stamp] = stamps.GetValueOrDefault(stamp) + more) == 0)
        {
            stamps.Remove(stamp);
        }
    }

    private static DateTimeOffset First(SortedDictionary<DateTimeOffset, int> stamps) => stamps.Count == 0 ? DateTimeOffset.MaxValue : stamps.First().Key;

    private static DateTimeOffset Floor(DateTimeOffset moment)
    {
        var utc = moment.ToUniversalTime();
        return utc.AddTicks(-(utc.Ticks % TimeSpan.TicksPerMillisecond));
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private sealed class KeyStamps
    {
        public SortedDictionary<DateTimeOffset, int> Outstanding { get; } = [];

        /// <summary>Those not yet sent.</summary>
        public SortedDictionary<DateTimeOffset, int> Waiting { get; } = [];

        /// <summary>Those of them that are ready to be, and wait for an earlier one.</summary>
        public PriorityQueue<TaskCompletionSource, DateTimeOffset> Turns { get; } = new();

        /// <summary>Completes when the next one is given back.</summary>
        public TaskCompletionSource Returned { get; private set; } = NewSignal();

        public DateTimeOffset Earliest => First(Outstanding);

        /// <summary>The signal for those who wait now; the next change has another.</summary>
        public TaskCompletionSource Renew()
        {
            var before = Returned;
            Returned = NewSignal();
            return before;
        }
    }

    private sealed class Ticket(StampDesk desk, string key, DateTimeOffset stamp) : IStampTicket
    {
        private int _returned;
        private int _left;

        public DateTimeOffset ReceivedAt => stamp;

        public async Task<T> InTurn<T>(Func<Task<T>> send)
        {
            await desk.Turn(key, stamp).ConfigureAwait(false);
            if (desk.Outages is { } outages)
            {
                await outages.Admit(key, stamp).ConfigureAwait(false);
            }

            var sent = send();
            Leave();
            return await sent.ConfigureAwait(false);
        }

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _returned, 1) == 0)
            {
                Leave();
                desk.Return(key, stamp);
            }
        }

        private void Leave()
        {
            if (Interlocked.Exchange(ref _left, 1) == 0)
            {
                desk.Leave(key, stamp);
            }
        }
    }
}

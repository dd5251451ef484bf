using System.Text.Json;
using Trading.Grains.House;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Silo.Storage;

namespace Trading.Silo.Subscriptions;

/// <summary>The position at which a subscriber starts.</summary>
public enum SubscriptionStart
{
    /// <summary>
    /// Resumes from the stored checkpoint. A subscriber with this setting runs only on the leader node. No other kind
    /// of subscriber can have read-model tables.
    /// </summary>
    Checkpoint,

    /// <summary>Replays from the first event at every start. Use it for a single short stream.</summary>
    Beginning,

    /// <summary>
    /// Starts at the end of the journal at every startup, so the subscriber receives only new events.
    /// </summary>
    End,
}

/// <summary>
/// A subscription whose state is in <see cref="ReadTable{T}"/>s. Rows and checkpoint commit together, so each event
/// changes the tables exactly once. Other effects repeat after a crash and in a rebuild, and must be idempotent.
/// </summary>
public abstract class JournalSubscriber : Subscription
{
    /// <summary>
    /// A rebuild is reported as unfinished while more than this number of its queued jobs are still pending.
    /// </summary>
    private const int RebuildBacklog = 100;

    private readonly List<IReadTable> _tables = [];
    private readonly List<WorkQueue> _queues = [];
    private readonly List<Action> _afterCommit = [];
    private readonly SemaphoreSlim _writeLock = new(1);
    private readonly AsyncLocal<object?> _callerScope = new();
    private readonly CooperativeLock _loadLock = new();
    private readonly AsyncSignal _rowsChanged = new();
    private volatile object? _scope;
    private volatile bool _isLoaded;
    private long _handledPosition;
    private long _storedPosition;

    /// <param name="name">The unique name of the checkpoint.</param>
    /// <param name="version">
    /// The subscriber's version. Increase it when the filter, the handler or a row type changes, so that the tables are
    /// rebuilt.
    /// </param>
    protected JournalSubscriber(SubscriptionRuntime runtime, string name, int version, EventFilter filter)
        : base(runtime, name, version, filter)
    {
    }

    public override IEnumerable<ReadModelState> States => base.States.Select(state => state with
    {
        Failures = state.Failures + _queues.Sum(queue => queue.Failures),
        RebuildPercent = state.RebuildPercent ?? (Backlog > RebuildBacklog ? 90 : null),
    });

    /// <summary>
    /// How many jobs are still pending, out of those queued while the subscriber was catching up with the journal.
    /// Returns 0 while it is still catching up.
    /// </summary>
    public int Backlog => HasCaughtUp ? _queues.Sum(queue => queue.Backlog) : 0;

    /// <summary>Whether the caller is inside <see cref="Handle"/> or <see cref="Update"/>.</summary>
    internal bool IsWriting => _scope is { } scope && _callerScope.Value == scope;

    /// <summary>Completes at the next commit that changes a row.</summary>
    internal Task NextChange => _rowsChanged.Next;

    /// <summary>The position of the last handled event.</summary>
    internal long Handled => _handledPosition;

    protected virtual SubscriptionStart Start => SubscriptionStart.Checkpoint;

    private protected override IEnumerable<Func<CancellationToken, Task>> Workers =>
        [.. base.Workers, .. _queues.Select(queue => (Func<CancellationToken, Task>)queue.Run)];

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        if (Start == SubscriptionStart.End)
        {
            Load();
        }

        return base.StartAsync(cancellationToken);
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        if (_isLoaded)
        {
            // Try to save the checkpoint at shutdown. If that fails, the next start handles the events since the last
            // saved checkpoint again.
            await RunExclusive(() => Commit(force: true)).WaitAsync(TimeSpan.FromMilliseconds(250), cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Completes when every work queue is empty.</summary>
    internal Task Drained(CancellationToken cancellation) => Task.WhenAll(_queues.Select(queue => queue.Drained(cancellation)));

    /// <summary>On first use, loads the checkpoint and the table rows that are kept in memory.</summary>
    internal void Load()
    {
        Runtime.Faults.BeforeRead(Name);
        if (_isLoaded)
        {
            return;
        }

        using (_loadLock.Enter())
        {
            if (!_isLoaded)
            {
                _handledPosition = _storedPosition = Start switch
                {
                    SubscriptionStart.Checkpoint => LoadTables(),
                    SubscriptionStart.End => Runtime.Journal.LastPosition(),
                    _ => 0,
                };
                _isLoaded = true;
            }
        }
    }

    /// <summary>
    /// Applies and commits a table change from background work, outside the event handler. The change does not come
    /// from an event, so a rebuild does not reproduce it.
    /// </summary>
    protected internal Task Update(Action change) => IsWriting
        ? throw new InvalidOperationException("A handler writes to its tables directly.")
        : RunExclusive(async () =>
        {
            Load();
            await Stage(() =>
            {
                change();
                return ValueTask.CompletedTask;
            });
            await Commit(force: false);
        });

    /// <summary>Runs an action once other threads can see the current changes. The action must not throw.</summary>
    protected internal void AfterCommit(Action action)
    {
        RequireWriting();
        _afterCommit.Add(action);
    }

    internal void RequireWriting()
    {
        if (!IsWriting)
        {
            throw new InvalidOperationException($"{Name} can only be changed inside Handle or Update.");
        }
    }

    /// <summary>Handles one event. If it throws, its table changes are discarded and the event is retried.</summary>
    protected abstract ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation);

    /// <summary>
    /// Returns the tender that a failing job belongs to. Override it if the job's key does not already name the tender.
    /// </summary>
    protected internal virtual ValueTask<TenderId?> TenderOfJob(string key, CancellationToken cancellation) => default;

    /// <summary>Declares a table. Call it from the constructor.</summary>
    /// <param name="isOpen">Selects the rows that are also kept in memory; none by default.</param>
    /// <param name="terms">Returns a row's secondary index terms.</param>
    /// <param name="order">Returns a row's sort key, which is stored in plaintext. Ties keep insertion order.</param>
    protected ReadTable<T> Table<T>(
        string name, Func<T, bool>? isOpen = null, Func<T, IEnumerable<string>>? terms = null, Func<T, long>? order = null)
        where T : class
    {
        var table = new ReadTable<T>(this, $"{Name}/{name}", isOpen ?? (_ => false), terms ?? (_ => []), order ?? (_ => 0));
        _tables.Add(table);
        return table;
    }

    /// <summary>Declares a durable queue of idempotent jobs. Call it from the constructor.</summary>
    /// <param name="newestFirst">Whether the jobs found while catching up run in reverse order.</param>
    /// <param name="maxRunning">Returns how many different jobs may run at once; one by default.</param>
    protected WorkQueue Queue(
        string name, Func<string, CancellationToken, Task> work, bool newestFirst = false, Func<int>? maxRunning = null)
    {
        var queue = new WorkQueue(this, name, Table<WorkQueue.Job>(name, isOpen: _ => true), work)
        {
            NewestFirst = newestFirst,
            MaxRunning = maxRunning,
        };
        _queues.Add(queue);
        return queue;
    }

    private protected sealed override ValueTask<long> Resume(CancellationToken cancellation)
    {
        Load();
        return new(_handledPosition);
    }

    private protected sealed override Task Process(EventPage page, CancellationToken cancellation) => RunExclusive(async () =>
    {
        foreach (var recorded in page.Events)
        {
            try
            {
                await Stage(() => Handle(recorded, cancellation));
            }
            catch (Exception e) when (!cancellation.IsCancellationRequested)
            {
                await Commit(force: false);
                throw new EventFailedException(recorded, e);
            }

            _handledPosition = recorded.Position;
        }

        _handledPosition = page.Through;
        await Commit(force: !HasCaughtUp && page.Remaining == 0);
    });

    private long LoadTables()
    {
        if (Runtime.Store.Checkpoint(Name, Version) is { } position)
        {
            try
            {
                _tables.ForEach(table => table.Load());
                return position;
            }
            catch (Exception e) when (e is JsonException or InvalidDataException)
            {
                // The stored rows cannot be read, so fall through and rebuild the tables, as after a version change.
            }
        }

        Runtime.Store.Reset(Name);
        _tables.ForEach(table => table.Load());
        return 0;
    }

    private async Task RunExclusive(Func<Task> work)
    {
        await _writeLock.WaitAsync();
        try
        {
            await work();
        }
        finally
        {
            _writeLock.Release();
        }
    }

    private async ValueTask Stage(Func<ValueTask> change)
    {
        var actions = _afterCommit.Count;
        _callerScope.Value = _scope = new object();
        try
        {
            await change();
            _tables.ForEach(table => table.Accept());
        }
        catch
        {
            _tables.ForEach(table => table.Reject());
            _afterCommit.RemoveRange(actions, _afterCommit.Count - actions);
            throw;
        }
        finally
        {
            _scope = null;
        }
    }

    /// <summary>
    /// Commits the changed rows with the checkpoint. After a failure the changes stay pending, and the next commit
    /// writes them again.
    /// </summary>
    private async Task Commit(bool force)
    {
        var changes = _tables.SelectMany(table => table.Changes()).ToList();
        if (Start == SubscriptionStart.Checkpoint
            && (changes.Count > 0 || _handledPosition - _storedPosition >= (force ? 1 : CheckpointInterval)))
        {
            await Runtime.Store.Commit(Name, Version, _handledPosition, changes, Runtime.Faults);
            _storedPosition = _handledPosition;
            _tables.ForEach(table => table.Publish());
        }

        var actions = _afterCommit.ToArray();
        _afterCommit.Clear();
        Array.ForEach(actions, action => action());
        if (changes.Count > 0)
        {
            _rowsChanged.Notify();
        }
    }
}

using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Journal;

/// <summary>
/// Reads and decrypts new events once for all of a node's subscribers. A slow subscriber reads from the store until it
/// has caught up.
/// </summary>
internal sealed class JournalFanOut(SqlJournal store) : IJournal
{
    /// <summary>
    /// The maximum number of events in a page passed to subscribers. Events written together stay together, so that
    /// subscribers can batch their writes.
    /// </summary>
    public const int PageSize = 64;

    /// <summary>Pages buffered per subscriber. On overflow, the subscriber reads from the store.</summary>
    public const int PagesAhead = 64;

    private readonly Lock _gate = new();
    private ImmutableList<ChannelWriter<List<RecordedEvent>>> _subscribers = [];
    private CancellationTokenSource? _readerCancellation;

    public ValueTask<bool> Append(JournalEntry entry, CancellationToken cancellation = default) => store.Append(entry, cancellation);

    public IAsyncEnumerable<RecordedEvent> Read(StreamId stream, long fromVersion = 1, CancellationToken cancellation = default) =>
        store.Read(stream, fromVersion, cancellation);

    public IAsyncEnumerable<RecordedEvent> ReadAll(long fromPosition = 1, CancellationToken cancellation = default) =>
        store.ReadAll(fromPosition, cancellation);

    public ValueTask<StreamHead> Head(StreamId stream, CancellationToken cancellation = default) => store.Head(stream, cancellation);

    public IAsyncEnumerable<CommandId> Commands(StreamId stream, CancellationToken cancellation = default) => store.Commands(stream, cancellation);

    public ValueTask<StoredCommand?> FindCommand(StreamId stream, CommandId command, CancellationToken cancellation = default) =>
        store.FindCommand(stream, command, cancellation);

    public async IAsyncEnumerable<RecordedEvent> Tail(long afterPosition, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        await foreach (var page in Pages(afterPosition, EventFilter.All, cancellation).ConfigureAwait(false))
        {
            foreach (var recorded in page.Events)
            {
                yield return recorded;
            }
        }
    }

    /// <summary>
    /// Streams pages of the matching events after a position, and keeps waiting for new events until cancelled. The
    /// first page is returned immediately, even if it is empty.
    /// </summary>
    public async IAsyncEnumerable<EventPage> Pages(
        long afterPosition, EventFilter filter, [EnumeratorCancellation] CancellationToken cancellation)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(afterPosition);
        var position = afterPosition;
        while (true)
        {
            // Subscribe before reading the store, so that no event is missed. Duplicates are skipped.
            var channel = Channel.CreateBounded<List<RecordedEvent>>(new BoundedChannelOptions(PagesAhead) { SingleReader = true });
            await Subscribe(channel.Writer, cancellation).ConfigureAwait(false);
            try
            {
                var last = await store.LastPositionAsync(cancellation).ConfigureAwait(false);
                do
                {
                    cancellation.ThrowIfCancellationRequested();
                    var stored = await store.ReadPage(position, last, filter, cancellation).ConfigureAwait(false);
                    position = stored.Through;
                    yield return stored;
                }
                while (position < last);

                while (await channel.Reader.WaitToReadAsync(cancellation).ConfigureAwait(false))
                {
                    var events = new List<RecordedEvent>();
                    for (var waiting = channel.Reader.Count; waiting > 0 && channel.Reader.TryRead(out var page); waiting--)
                    {
                        events.AddRange(page.Where(recorded => recorded.Position > position && filter.Matches(recorded)));
                        position = Math.Max(position, page[^1].Position);
                    }

                    yield return new EventPage(events, position, 0);
                }
            }
            finally
            {
                Unsubscribe(channel.Writer);
            }
        }
    }

    private async Task Subscribe(ChannelWriter<List<RecordedEvent>> subscriber, CancellationToken cancellation)
    {
        // Query the last position before registering the subscriber, so that a failed query leaves nothing registered.
        var last = await store.LastPositionAsync(cancellation).ConfigureAwait(false);
        lock (_gate)
        {
            _subscribers = _subscribers.Add(subscriber);
            if (_readerCancellation is null)
            {
                var reading = _readerCancellation = new CancellationTokenSource();
                _ = Task.Run(() => RunSharedReader(last, reading));
            }
        }
    }

    /// <summary>Unsubscribes, and stops the shared reader after the last subscriber.</summary>
    private void Unsubscribe(ChannelWriter<List<RecordedEvent>> subscriber)
    {
        lock (_gate)
        {
            _subscribers = _subscribers.Remove(subscriber);
            if (_subscribers.IsEmpty && _readerCancellation is { } reading)
            {
                _readerCancellation = null;
                reading.Cancel();
            }
        }
    }

    private async Task RunSharedReader(long position, CancellationTokenSource reading)
    {
        try
        {
            await using var events = store.Tail(position, reading.Token).GetAsyncEnumerator(reading.Token);
            var page = new List<RecordedEvent>();
            while (true)
            {
                var next = events.MoveNextAsync();
                if (page.Count == PageSize || (page.Count > 0 && !next.IsCompleted))
                {
                    Broadcast(page);
                    page = [];
                }

                await next.ConfigureAwait(false);
                page.Add(events.Current);
            }
        }
        catch (Exception failure)
        {
            // Pass the error to every subscriber. The next one to subscribe starts a new reader.
            lock (_gate)
            {
                if (_readerCancellation == reading)
                {
                    _readerCancellation = null;
                    _subscribers.ForEach(subscriber => subscriber.TryComplete(failure));
                }
            }
        }
    }

    private void Broadcast(List<RecordedEvent> page)
    {
        store.Guard?.Remember(new JournalMark(page[^1].Position, page[^1].RecordedAt.ToUnixTimeMilliseconds()));
        foreach (var subscriber in Volatile.Read(ref _subscribers))
        {
            if (!subscriber.TryWrite(page))
            {
                subscriber.TryComplete();
            }
        }
    }
}

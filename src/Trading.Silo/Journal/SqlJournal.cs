using System.Collections.Immutable;
using System.Data.Common;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Silo.AtRest;
using Trading.Silo.Faults;
using Trading.Silo.Snapshots;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Journal;

/// <summary>
/// The event journal, stored in SQLite or PostgreSQL. A single thread writes. Readers read durable events
/// (<see cref="DurablePosition"/>) page by page and never block the writer.
/// </summary>
public sealed class SqlJournal : IJournal, IPersonalDataEraser, IDisposable
{
    /// <summary>The name under which the journal is opened in the node's databases.</summary>
    public const string Store = "journal";

    /// <summary>
    /// Command ids per query. The page is large because ids are short and a grain waits for all of them.
    /// </summary>
    private const int CommandPageSize = 16_384;

    /// <summary>The maximum number of journal positions that one filtered query scans.</summary>
    private const int ScanWindow = 4096;

    private readonly Database _database;
    private readonly JournalRowCipher _cipher;
    private readonly JournalOptions _options;
    private readonly JournalWriter _writer;

    /// <summary>Opens or creates the journal.</summary>
    /// <exception cref="InvalidDataException">
    /// The journal was written with another data key or by an incompatible release.
    /// </exception>
    public SqlJournal(IDatabases databases, IAtRestKey key, JournalOptions? options = null, FaultInjectionPoints? faults = null)
    {
        _options = options ?? new JournalOptions();
        _database = databases.Open(Store, JournalSchema.Migrations, _options.Patience);
        _database.Write(connection => CheckKey(connection, key));
        _cipher = new JournalRowCipher(key);
        Snapshots = new SnapshotTable(databases, key);
        _writer = new JournalWriter(_database, _cipher, _options, faults ?? FaultInjectionPoints.None);
    }

    internal SnapshotTable Snapshots { get; }

    internal Database Database => _database;

    /// <summary>Is told of every event that this node commits or follows. It is set before the node starts.</summary>
    internal RollbackGuard? Guard { get => _writer.Guard; set => _writer.Guard = value; }

    /// <summary>Returns the streams that are long enough to have a snapshot.</summary>
    internal ValueTask<List<StreamId>> LongStreams(CancellationToken cancellation) => Snapshots.Streams(cancellation);

    public ValueTask<bool> Append(JournalEntry entry, CancellationToken cancellation = default) =>
        _writer.Append(entry, cancellation);

    /// <summary>
    /// Reports a failed write to the journal's database, which <see cref="ProbeWrite"/> then examines.
    /// </summary>
    internal void NoteWriteFailure() => _writer.IsFailing = true;

    /// <summary>After a failed write, tests whether the journal can write again. It stores a command without events.</summary>
    internal Task ProbeWrite() => !_writer.IsFailing ? Task.CompletedTask : Append(new JournalEntry(
        StreamId.Of("health", "probe"), 0, [], new StoredCommand(CommandId.Create(RandomNumberGenerator.GetHexString(32)), default, "{}"))).AsTask();

    public async IAsyncEnumerable<RecordedEvent> Read(
        StreamId stream, long fromVersion = 1, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(fromVersion, 1);
        var next = fromVersion;
        while (true)
        {
            cancellation.ThrowIfCancellationRequested();
            var page = await Page("stream = @stream and version >= @from order by version", next, stream.Value, cancellation).ConfigureAwait(false);
            if (PersonalStreams.Includes(stream))
            {
                await _database.ReadAsync(
                    connection => PersonalStreamReader.Fill(connection, _cipher, stream, next, page, _options.PageSize), cancellation).ConfigureAwait(false);
                await WaitUntilDurable(page, cancellation).ConfigureAwait(false);
            }

            foreach (var @event in page)
            {
                Expect(@event.Version == next, $"{stream} version {next}, found {@event.Version}");
                next++;
                yield return @event;
            }

            if (page.Count < _options.PageSize)
            {
                yield break;
            }
        }
    }

    public async IAsyncEnumerable<RecordedEvent> ReadAll(
        long fromPosition = 1, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(fromPosition, 1);
        var next = fromPosition;
        while (true)
        {
            cancellation.ThrowIfCancellationRequested();
            var page = await Page("position >= @from order by position", next, stream: null, cancellation).ConfigureAwait(false);
            foreach (var @event in page)
            {
                Expect(@event.Position == next, $"position {next}, found {@event.Position}");
                next++;
                yield return @event;
            }

            if (page.Count < _options.PageSize)
            {
                yield break;
            }
        }
    }

    public ValueTask<StreamHead> Head(StreamId stream, CancellationToken cancellation = default) => _database.ReadAsync(
        async connection =>
        {
            var last = await connection.ReadRowAsync(
                $"select {JournalSchema.Columns} from event where stream = @stream order by version desc limit 1",
                _cipher.Read,
                ("@stream", stream.Value));
            var known = last is null ? StreamHead.Empty : EventHashChain.HeadAfter(last);
            return await PersonalStreamReader.HeadAsync(connection, _cipher, stream, known);
        },
        cancellation);

    public async IAsyncEnumerable<CommandId> Commands(StreamId stream, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        var last = "";
        while (true)
        {
            cancellation.ThrowIfCancellationRequested();
            var after = last;
            var page = await _database.ReadAsync(
                connection => connection.ReadRowsAsync(
                    $"select command_id from command where {CommandsOf(stream)} and command_id > @last order by command_id limit @count",
                    row => row.GetString(0),
                    ("@stream", stream.Value),
                    ("@stored", _cipher.CommandsName(stream)),
                    ("@last", after),
                    ("@count", CommandPageSize)),
                cancellation).ConfigureAwait(false);
            foreach (var id in page)
            {
                yield return new CommandId(last = id);
            }

            if (page.Count < CommandPageSize)
            {
                yield break;
            }
        }
    }

    public async ValueTask<StoredCommand?> FindCommand(
        StreamId stream, CommandId command, CancellationToken cancellation = default)
    {
        // A command's row has no position, so its answer waits for the last event that was visible with it.
        var (stored, position) = await _database.ReadAsync(
            connection => connection.ReadRowAsync(
                $"""
                 select {JournalSchema.CommandColumns}, coalesce(({JournalSchema.LastPositionSql}), 0)
                 from command where {CommandsOf(stream)} and command_id = @id
                 """,
                row => (_cipher.ReadCommand(row).Command, row.GetInt64(row.FieldCount - 1)),
                ("@stream", stream.Value),
                ("@stored", _cipher.CommandsName(stream)),
                ("@id", command.Value)),
            cancellation).ConfigureAwait(false);
        await _writer.Durable.WaitFor(position, cancellation).ConfigureAwait(false);
        return stored;
    }

    public async IAsyncEnumerable<RecordedEvent> Tail(
        long afterPosition, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(afterPosition);
        var position = afterPosition;
        while (true)
        {
            var next = _database.WriteSignal.Next;
            await foreach (var @event in ReadAll(position + 1, cancellation).ConfigureAwait(false))
            {
                position = @event.Position;
                yield return @event;
            }

            await next.WaitAsync(cancellation).ConfigureAwait(false);
        }
    }

    public async ValueTask<bool> Erase(StreamId stream, long version, CancellationToken cancellation = default)
    {
        await Snapshots.Erase(stream).ConfigureAwait(false);
        var erased = await _database.WriteAsync(connection => connection.RunAsync(
            "update event set private = null where ((stream = @stream and version = @version) or stream = @concealed) and private is not null",
            ("@concealed", _cipher.RowName(stream, version)),
            ("@stream", stream.Value),
            ("@version", version))).ConfigureAwait(false);
        if (erased > 0)
        {
            _database.PurgeDeleted("event");
        }

        return erased > 0;
    }

    /// <summary>The position of the last durable event, or 0 if the journal is empty.</summary>
    public long LastPosition() => LastPositionAsync().AsTask().GetAwaiter().GetResult();

    /// <inheritdoc cref="LastPosition()"/>
    public async ValueTask<long> LastPositionAsync(CancellationToken cancellation = default)
    {
        var position = await _database.ReadAsync(
            connection => connection.ReadNumberAsync(JournalSchema.LastPositionSql),
            cancellation).ConfigureAwait(false);
        await _writer.Durable.WaitFor(position, cancellation).ConfigureAwait(false);
        return position;
    }

    /// <summary>
    /// Returns the latest receive time recorded in the journal. After a restart, no command may be given an earlier
    /// receive time.
    /// </summary>
    public DateTimeOffset LastRecordedAt() => DateTimeOffset.FromUnixTimeMilliseconds(
        _database.Read(connection => connection.ReadNumberAsync("select max(recorded_at) from event")));

    /// <summary>Returns the bid openings that have begun in a stream, in journal order.</summary>
    public async ValueTask<ImmutableArray<OpeningDisclosure>> OpeningsOf(StreamId stream, CancellationToken cancellation = default) =>
        [
            .. (await ReadEvents(
                connection => connection.ReadRowsAsync(
                    $"select {JournalSchema.Columns} from event where stream = @stream and begins_opening = 1 order by position",
                    _cipher.Read,
                    ("@stream", stream.Value)),
                cancellation).ConfigureAwait(false)).Select(OpeningDisclosure.Of),
        ];

    /// <summary>Reads the next matching events after a position and up to <paramref name="last"/>, and decrypts no others.</summary>
    internal async ValueTask<EventPage> ReadPage(long after, long last, EventFilter filter, CancellationToken cancellation)
    {
        if (after >= last)
        {
            return new EventPage([], after, 0);
        }

        // Adding zero makes the query planner use the stream index instead of scanning by position.
        var (position, end) = filter.IsIndexed ? ("position + 0", last) : ("position", Math.Min(last, after + ScanWindow));
        var events = await ReadEvents(
            connection => connection.ReadRowsAsync(
                $"""
                 select {JournalSchema.Columns} from event
                 where {position} > @after and {position} <= @end and {filter.Sql} order by {position} limit @count
                 """,
                _cipher.Read,
                ("@after", after), ("@end", end), ("@count", _options.PageSize)),
            cancellation).ConfigureAwait(false);
        var through = events.Count < _options.PageSize ? end : events[^1].Position;
        Expect(filter != EventFilter.All || events.Count == through - after, $"no gap after position {after}");
        return new EventPage(events, through, last - through);
    }

    /// <summary>
    /// Returns the events of one type in a time range, in time order, without decrypting any other event. The end of
    /// the range, <paramref name="until"/>, is exclusive.
    /// </summary>
    internal async IAsyncEnumerable<RecordedEvent> OfType(
        string type, DateTimeOffset from, DateTimeOffset until, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var last = (At: from.ToUnixTimeMilliseconds(), Position: 0L);
        while (true)
        {
            var after = last;
            var page = await ReadEvents(
                connection => connection.ReadRowsAsync(
                    $"""
                     select {JournalSchema.Columns} from event
                     where recorded_at >= @at and recorded_at < @until and (recorded_at > @at or position > @position) and type = @type
                     order by recorded_at, position limit @count
                     """,
                    _cipher.Read,
                    ("@at", after.At), ("@until", until.ToUnixTimeMilliseconds()), ("@position", after.Position),
                    ("@type", type), ("@count", _options.PageSize)),
                cancellation).ConfigureAwait(false);
            foreach (var @event in page)
            {
                last = (@event.RecordedAt.ToUnixTimeMilliseconds(), @event.Position);
                yield return @event;
            }

            if (page.Count < _options.PageSize)
            {
                yield break;
            }
        }
    }

    /// <summary>Writes what is queued, then closes.</summary>
    public void Dispose()
    {
        _writer.Dispose();
        Snapshots.Close();
        _database.Close();
    }

    /// <summary>
    /// Returns a fingerprint of the data key. The journal stores it to detect being opened with a different key.
    /// </summary>
    internal static byte[] KeyCheckValueOf(IAtRestKey key) => key.KeyedHash("trading data key check"u8).ToArray();

    /// <summary>
    /// Ensures that the journal is opened with the key that it is encrypted with. The first call stores a fingerprint
    /// of the key. Later calls reject a key that does not match the stored fingerprint, before it can encrypt anything.
    /// </summary>
    private static async Task CheckKey(DbConnection connection, IAtRestKey key)
    {
        var checkValue = KeyCheckValueOf(key);
        await connection.RunAsync(
            "insert into data_key (id, word) values (1, @word) on conflict (id) do nothing", ("@word", checkValue));
        var stored = await connection.ReadRowAsync("select word from data_key", row => row.Bytes(0));
        if (!stored.AsSpan().SequenceEqual(checkValue))
        {
            throw new InvalidDataException("The data key does not match this journal. Restore data.key from the key backup.");
        }
    }

    /// <summary>Re-encrypts non-public data with a new key, unless that is already done.</summary>
    /// <exception cref="InvalidDataException">The journal matches neither key.</exception>
    internal static async Task Reencrypt(DbConnection connection, IAtRestKey from, IAtRestKey to)
    {
        var checkValue = await connection.ReadRowAsync("select word from data_key", row => row.Bytes(0));
        if (checkValue.AsSpan().SequenceEqual(KeyCheckValueOf(to)))
        {
            return;
        }

        await CheckKey(connection, from);
        var (before, after) = (new JournalRowCipher(from), new JournalRowCipher(to));
        const int page = 500;
        for (var last = 0L; ;)
        {
            var events = await connection.ReadRowsAsync(
                $"select {JournalSchema.Columns} from event where position > @last order by position limit @page",
                before.Read, ("@last", last), ("@page", page));
            foreach (var one in events.Where(one => one.Visibility != Visibility.Public || one.Private is not null || PersonalStreams.Includes(one.Stream)))
            {
                // Rebuilding the row also pseudonymises personal streams that earlier releases stored under their plain
                // names.
                var row = after.Row(one);
                await connection.RunAsync(
                    """
                    update event set stream = @stream, version = @version, previous = @previous, salt = @salt,
                      body = coalesce(@body, body), private = @private
                    where position = @position
                    """,
                    ("@stream", row.Stream), ("@version", row.Version), ("@previous", row.Previous.ToArray()), ("@salt", row.Salt.ToArray()),
                    ("@body", row.Body as byte[]), ("@private", row.Private), ("@position", one.Position));
            }

            if (events.Count < page)
            {
                break;
            }

            last = events[^1].Position;
        }

        foreach (var (stream, id) in await connection.ReadRowsAsync(
            "select stream, command_id from command", row => (row.GetString(0), row.GetString(1))))
        {
            var stored = await connection.ReadRowAsync(
                $"select {JournalSchema.CommandColumns} from command where stream = @stream and command_id = @id",
                before.ReadCommand, ("@stream", stream), ("@id", id));
            var next = after.Row(stored.Stream, stored.Command);
            await connection.RunAsync(
                "update command set stream = @name, content_digest = @content, answer = @answer where stream = @stream and command_id = @id",
                ("@name", next.Stream.Value), ("@content", next.Content.ToArray()), ("@answer", next.Answer), ("@stream", stream), ("@id", id));
        }

        await connection.RunAsync("update data_key set word = @word", ("@word", KeyCheckValueOf(to)));
    }

    /// <summary>
    /// Returns the SQL condition that selects a stream's commands. A personal stream is stored under a pseudonym, but
    /// earlier releases used its real name, so the condition matches both.
    /// </summary>
    private static string CommandsOf(StreamId stream) => PersonalStreams.Includes(stream) ? "stream in (@stream, @stored)" : "stream = @stream";

    private ValueTask<List<RecordedEvent>> Page(
        string where, long from, string? stream, CancellationToken cancellation) => ReadEvents(
        connection => connection.ReadRowsAsync(
            $"select {JournalSchema.Columns} from event where {where} limit @count",
            _cipher.Read,
            ("@from", from),
            ("@stream", stream),
            ("@count", _options.PageSize)),
        cancellation);

    private async ValueTask<List<RecordedEvent>> ReadEvents(
        Func<DbConnection, Task<List<RecordedEvent>>> query, CancellationToken cancellation)
    {
        var events = await _database.ReadAsync(query, cancellation).ConfigureAwait(false);
        await WaitUntilDurable(events, cancellation).ConfigureAwait(false);
        return events;
    }

    private ValueTask WaitUntilDurable(List<RecordedEvent> events, CancellationToken cancellation) =>
        _writer.Durable.WaitFor(events.Count == 0 ? 0 : events.Max(one => one.Position), cancellation);

    private static void Expect(bool condition, string what)
    {
        if (!condition)
        {
            throw new InvalidDataException($"The journal is damaged: expected {what}.");
        }
    }
}

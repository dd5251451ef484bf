using System.Text;
using Npgsql;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Silo.Storage;

namespace Trading.Silo.Journal;

/// <summary>
/// Writes a journal batch to PostgreSQL in two round trips. The first takes the lock and fetches any stream head that
/// another node has advanced. The second inserts and commits. A node that writes frequently and appears to be the only
/// writer skips the first trip (<see cref="SoleWriterPredictor"/>).
/// </summary>
internal sealed class PostgresJournalWriteSession : JournalWriteSession
{
    /// <summary>
    /// Rows per statement. An array of the largest events, 12 MB each, still fits PostgreSQL's 1 GB value limit.
    /// </summary>
    private const int RowsPerStatement = 64;

    /// <summary>
    /// SQL that aborts the transaction with a division by zero unless the journal's last position equals parameter $1.
    /// </summary>
    private const string AssertLastPosition = "select 1 / (coalesce(max(position), 0) = $1)::int from event";

    private const string InsertEvents =
        $"""
         insert into event ({JournalSchema.Columns}) select * from unnest(
           $1::bigint[], $2::text[], $3::bigint[], $4::text[], $5::bigint[], $6::bytea[],
           $7::bigint[], $8::bigint[], $9::bytea[], $10::bytea[], $11::bytea[], $12::bytea[])
         """;

    private const string InsertCommands =
        "insert into command (stream, command_id, content_digest, answer) select * from unnest($1::text[], $2::text[], $3::bytea[], $4::bytea[])";

    private readonly PostgresDatabase _database;
    private readonly JournalRowCipher _cipher;
    private readonly NpgsqlConnection _connection;
    private readonly HashSet<(StreamId, CommandId)> _knownCommands = [];
    private readonly List<(long Position, PreparedEvent Prepared)> _events = [];
    private readonly List<CommandRow> _commands = [];
    private readonly SoleWriterPredictor _soleWriter = new();
    private string _beginSql = "";
    private string[] _beginStatements = [];
    private bool _isBegun;
    private long? _lease;

    public PostgresJournalWriteSession(PostgresDatabase database, JournalRowCipher cipher) =>
        (_database, _cipher, _connection) = (database, cipher, (NpgsqlConnection)database.Open());

    public override long Begin(IReadOnlyList<PreparedEntry> batch)
    {
        UseLease(_database.Lease is > 0 and var own ? own : batch.Max(one => one.Lease));
        ClearCacheIfFull();
        _knownCommands.Clear();
        _events.Clear();
        _commands.Clear();
        var streams = batch.Select(one => one.Entry.Stream).Distinct().ToArray();
        _isBegun = !_soleWriter.CanUseCachedHeads(streams) || Array.Exists(streams, stream => CachedHead(stream) is null);
        if (!_isBegun)
        {
            return _soleWriter.Position;
        }

        var commands = batch.Where(one => one.Entry.Command is not null).ToArray();
        using var command = new NpgsqlCommand(_beginSql, _connection)
        {
            Parameters =
            {
                new("streams", Values(streams, stream => stream.Value)),
                new("versions", Values(streams, stream => CachedHead(stream)?.Version ?? 0)),
                new("senders", Values(commands, one => one.Command!.Stream.Value)),
                new("ids", Values(commands, one => one.Entry.Command!.Id.Value)),
            },
        };
        using var reader = command.ExecuteReader();
        reader.NextResult();
        reader.Read();
        var last = reader.GetInt64(0);
        reader.NextResult();
        while (reader.Read())
        {
            var newest = _cipher.Read(reader);
            CacheHead(newest.Stream, EventHashChain.HeadAfter(newest));
        }

        reader.NextResult();
        while (reader.Read())
        {
            _knownCommands.Add((new StreamId(reader.GetString(0)), new CommandId(reader.GetString(1))));
        }

        reader.Close();
        foreach (var stream in streams.Where(PersonalStreams.Includes))
        {
            CacheHead(stream, PersonalStreamReader.Head(_connection, _cipher, stream, Head(stream)));
        }

        _soleWriter.RecordRead(last, streams);
        return last;
    }

    /// <summary>
    /// Builds the SQL that begins a transaction, with the leader's lease number as a fencing token. On a node that is
    /// not the leader, the number comes from the grain calls in the batch, and the newest one is used.
    /// </summary>
    private void UseLease(long lease)
    {
        if (lease == _lease)
        {
            return;
        }

        // Each statement after the lock sees everything committed before the lock was granted.
        (_lease, _beginStatements) = (lease, _database.FencedBeginStatements(lease));
        _beginSql =
            $"""
             {_database.FencedBeginSql(lease)};
             select coalesce(max(position), 0) from event;
             select newest.* from unnest(@streams, @versions) as asked (stream, version) cross join lateral (
               select {JournalSchema.Columns} from event
               where event.stream = asked.stream and event.version > asked.version order by event.version desc limit 1) as newest;
             select known.* from unnest(@senders, @ids) as asked (stream, id) cross join lateral (
               select stream, command_id from command where command.stream = asked.stream and command_id = asked.id limit 1) as known
             """;
    }

    /// <summary>
    /// Returns false for an entry sent under a former leader's lease. The new leader processes those commands instead.
    /// </summary>
    public override bool IsFromCurrentLeader(PreparedEntry entry) => entry.Lease == 0 || entry.Lease == _lease;

    public override StreamHead Head(StreamId stream) => CachedHead(stream) ?? StreamHead.Empty;

    public override void Insert(long position, PreparedEvent prepared)
    {
        _events.Add((position, prepared));
        CacheHead(prepared.Event.Stream, new StreamHead(prepared.Event.Version, prepared.Digest));
    }

    public override bool TryInsert(CommandRow command)
    {
        if (!_knownCommands.Add((command.Stream, command.Id)))
        {
            return false;
        }

        _commands.Add(command);
        return true;
    }

    public override bool Commit()
    {
        using var batch = new NpgsqlBatch(_connection);
        if (!_isBegun)
        {
            Array.ForEach(_beginStatements, statement => Add(batch, statement));
            Add(batch, AssertLastPosition, _soleWriter.Position);
        }

        foreach (var rows in _events.Chunk(RowsPerStatement))
        {
            Add(batch, InsertEvents,
                Values(rows, row => row.Position),
                Values(rows, row => row.Prepared.Row.Stream),
                Values(rows, row => row.Prepared.Row.Version),
                Values(rows, row => row.Prepared.Event.Type),
                Values(rows, row => row.Prepared.Event.RecordedAt.ToUnixTimeMilliseconds()),
                Values(rows, row => row.Prepared.Row.Previous.ToArray()),
                Values(rows, row => (long)row.Prepared.Event.Visibility),
                Values(rows, row => row.Prepared.Event.BeginsOpening ? 1L : 0),
                Values(rows, row => row.Prepared.Row.Body as byte[] ?? Encoding.UTF8.GetBytes((string)row.Prepared.Row.Body)),
                Values(rows, row => row.Prepared.Row.Private),
                Values(rows, row => row.Prepared.Event.PrivateSm3?.ToArray()),
                Values(rows, row => row.Prepared.Row.Salt.ToArray()));
        }

        foreach (var rows in _commands.Chunk(RowsPerStatement))
        {
            Add(batch, InsertCommands,
                Values(rows, row => row.Stream.Value),
                Values(rows, row => row.Id.Value),
                Values(rows, row => row.Content.ToArray()),
                Values(rows, row => row.Answer));
        }

        if (_events.Count > 0)
        {
            Add(batch, _database.NotifySql);
        }

        Add(batch, "commit");
        using var confirmation = new ReplicaConfirmation(_connection);
        try
        {
            batch.ExecuteNonQuery();
        }
        catch (PostgresException e) when (!_isBegun && e.SqlState is PostgresErrorCodes.DivisionByZero or PostgresErrorCodes.UniqueViolation)
        {
            return false;
        }

        confirmation.Require();
        _soleWriter.RecordWrite(_events.Count);
        return true;
    }

    /// <summary>Closes the connection. The driver rolls back any open transaction.</summary>
    public override void Dispose() => _connection.Dispose();

    private static TValue[] Values<TRow, TValue>(TRow[] rows, Func<TRow, TValue> value) => Array.ConvertAll(rows, row => value(row));

    private static void Add(NpgsqlBatch batch, string sql, params ReadOnlySpan<object> columns)
    {
        var command = new NpgsqlBatchCommand(sql);
        foreach (var column in columns)
        {
            command.Parameters.Add(new NpgsqlParameter { Value = column });
        }

        batch.BatchCommands.Add(command);
    }
}

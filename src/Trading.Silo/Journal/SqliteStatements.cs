using System.Data.Common;
using System.Globalization;
using Trading.Grains.Journal;
using Trading.Silo.Storage;

namespace Trading.Silo.Journal;

/// <summary>One prepared statement for each row: the database is in the process, and a call costs nothing.</summary>
internal sealed class SqliteStatements : JournalStatements
{
    /// <summary>Commits after which the write-ahead log is copied back, beside the next ones.</summary>
    private const int CopyAfter = 200;

    private readonly SqliteFile _file;
    private readonly DbConnection _connection;
    private readonly EventBoxes _boxes;
    private readonly DbCommand _head;
    private readonly DbCommand _event;
    private readonly DbCommand _command;
    private int _commits;

    public SqliteStatements(SqliteFile file, EventBoxes boxes)
    {
        (_file, _boxes, _connection) = (file, boxes, file.Open());

        // Ids of commands are random, so each touches another page of their index: it stays in memory (KiB), and the writer itself copies
        // pages back from the log after many batches alone (pages).
        _connection.Run("pragma cache_size = -16384; pragma wal_autocheckpoint = 8192");
        _head = Prepare(
            $"select {JournalSchema.Columns} from event where stream = @stream order by version desc limit 1", "@stream");
        _event = Prepare(
            $"""
             insert into event ({JournalSchema.Columns}) values
               (@position, @stream, @version, @type, @at, @previous, @visibility, @begins, @body, @private, @sm3, @salt)
             """,
            "@position", "@stream", "@version", "@type", "@at", "@previous",
            "@visibility", "@begins", "@body", "@private", "@sm3", "@salt");
        _command = Prepare(
            "insert into command (stream, command_id, content_digest, answer) values (@stream, @id, @digest, @answer) on conflict do nothing",
            "@stream", "@id", "@digest", "@answer");
    }

    public override long Begin(IReadOnlyList<PreparedEntry> batch)
    {
        if (_file.PageLimit is { } pages)
        {
            _connection.ReadNumber(string.Create(CultureInfo.InvariantCulture, $"pragma max_page_count = {pages}"));
        }

        ForgetMany();
        _connection.Run("begin immediate");
        return _connection.ReadNumber("select max(position) from event");
    }

    public override StreamHead Head(StreamId stream)
    {
        if (Remembered(stream) is { } head)
        {
            return head;
        }

        Set(_head, stream.Value);
        using var reader = _head.ExecuteReader();
        return Remember(stream, reader.Read() ? EventChain.HeadAfter(_boxes.Read(reader)) : StreamHead.Empty);
    }

    public override void Insert(long position, PreparedEvent prepared)
    {
        var e = prepared.Event;
        Set(
            _event,
            position,
            e.Stream.Value,
            e.Version,
            e.Type,
            e.RecordedAt.ToUnixTimeMilliseconds(),
            e.Previous.ToArray(),
            (int)e.Visibility,
            e.BeginsOpening ? 1 : 0,
            prepared.Body,
            prepared.Private,
            e.PrivateSm3?.ToArray(),
            e.Salt.ToArray());
        _event.ExecuteNonQuery();
        Remember(e.Stream, new StreamHead(e.Version, prepared.Digest));
    }

    public override bool TryInsert(StreamId stream, StoredCommand command, byte[] answer)
    {
        Set(_command, stream.Value, command.Id.Value, command.Content.ToArray(), answer);
        return _command.ExecuteNonQuery() == 1;
    }

    public override bool Commit()
    {
        _connection.Run("commit");
        if (++_commits == CopyAfter)
        {
            _commits = 0;
            _file.CopyBack();
        }

        return true;
    }

    public override void Dispose()
    {
        _head.Dispose();
        _event.Dispose();
        _command.Dispose();
        Database.Abandon(_connection);
        _connection.Dispose();
    }

    private DbCommand Prepare(string sql, params ReadOnlySpan<string> parameters)
    {
        var command = _connection.CreateCommand();
        command.CommandText = sql;
        foreach (var name in parameters)
        {
            var parameter = command.CreateParameter();
            (parameter.ParameterName, parameter.Value) = (name, DBNull.Value);
            command.Parameters.Add(parameter);
        }

        return command;
    }

    private static void Set(DbCommand command, params ReadOnlySpan<object?> values)
    {
        for (var i = 0; i < values.Length; i++)
        {
            command.Parameters[i].Value = values[i] ?? DBNull.Value;
        }
    }
}

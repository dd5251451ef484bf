using System.Data.Common;
using System.Text;
using Microsoft.Extensions.Logging;
using Trading.Silo.AtRest;
using Trading.Silo.Faults;
using Trading.Silo.Journal;
using Trading.Silo.Storage;

namespace Trading.Silo.Subscriptions;

/// <summary>
/// Stores subscribers' checkpoints and rows. Rows are encrypted, and their keys and index terms are stored as keyed
/// hashes. In PostgreSQL all nodes share the store but only the leader can write, so a new leader continues from the
/// old leader's checkpoints.
/// </summary>
/// <remarks>Reads block their caller, because the released read model interfaces are synchronous.</remarks>
internal sealed class ReadModelStore(IDatabases databases, SqlJournal journal, IAtRestKey key, ILogger log)
{
    public const string Store = "subscriptions";

    public static readonly string[] Migrations =
    [
        """
        create table if not exists read_checkpoint (
          subscriber text primary key, version integer not null, position integer not null, fingerprint blob not null);
        create table if not exists read_row (
          id blob primary key, subscriber text not null, inserted integer not null, body blob not null);
        create index if not exists read_row_subscriber on read_row (subscriber, inserted);
        create table if not exists read_term (
          id blob not null, term blob not null, sort_key integer not null, inserted integer not null, primary key (id, term));
        create index if not exists read_term_order on read_term (term, sort_key, inserted, id);
        """,
    ];

    private const int HashSize = 16;

    private readonly Database _database = databases is SqliteDatabases files
        ? RebuildableSqliteFile.Open(files.PathOf(Store), Migrations, log)
        : databases.Open(Store, Migrations);

    public static Task Clear(DbConnection connection) =>
        connection.RunAsync("delete from read_checkpoint; delete from read_term; delete from read_row");

    /// <summary>
    /// Returns the subscriber's stored journal position. Returns null if there is none, or if it was stored for a
    /// different subscriber version, journal or data key.
    /// </summary>
    public long? Checkpoint(string subscriber, int version)
    {
        var (position, fingerprint) = _database.Read(connection => connection.ReadRowAsync(
            "select position, fingerprint from read_checkpoint where subscriber = @name and version = @version",
            row => (row.GetInt64(0), row.Bytes(1)),
            ("@name", subscriber), ("@version", version)));
        return fingerprint is not null
            && fingerprint.AsSpan().SequenceEqual(journal.Database.Read(connection => Fingerprint(connection, position)))
            ? position
            : null;
    }

    public void Reset(string subscriber) => _database.Write(connection => connection.RunAsync(
        """
        delete from read_checkpoint where subscriber = @name;
        delete from read_term where id in (select id from read_row where subscriber = @name);
        delete from read_row where subscriber = @name
        """,
        ("@name", subscriber)));

    /// <summary>Writes rows and checkpoint in one transaction. Repeating a commit is harmless.</summary>
    public async Task Commit(string subscriber, int version, long position, List<RowChange> changes, FaultInjectionPoints faults)
    {
        var fingerprint = await journal.Database.ReadAsync(connection => Fingerprint(connection, position));
        await _database.WriteAsync(async connection =>
        {
            var last = await connection.ReadNumberAsync(
                "select max(inserted) from read_row where subscriber = @name", ("@name", subscriber));
            foreach (var change in changes)
            {
                await Write(connection, subscriber, change, ++last);
            }

            faults.At("subscription.before-checkpoint");
            await connection.RunAsync(
                """
                insert into read_checkpoint (subscriber, version, position, fingerprint)
                values (@name, @version, @position, @fingerprint)
                on conflict (subscriber) do update set version = @version, position = @position, fingerprint = @fingerprint
                """,
                ("@name", subscriber), ("@version", version), ("@position", position), ("@fingerprint", fingerprint));
        });
        faults.At("subscription.after-commit");
    }

    public byte[]? Get(string table, string rowKey) => _database.Read(connection =>
        connection.ReadRowAsync(
            "select id, body from read_row where id = @id", Decrypt, ("@id", Hash("key", table, rowKey))));

    public List<byte[]> Page(string table, string term, int skip, int take, bool descending, long? after = null)
    {
        var order = descending ? "t.sort_key desc, t.inserted desc" : "t.sort_key, t.inserted";
        return _database.Read(connection => connection.ReadRowsAsync(
            $"""
             select r.id, r.body
             from (select id, sort_key, inserted from read_term t
                   where term = @term and sort_key >= @from order by {order} limit @take offset @skip) t
             join read_row r on r.id = t.id order by {order}
             """,
            Decrypt,
            ("@term", Hash("term", table, term)), ("@from", after + 1 ?? long.MinValue), ("@take", take), ("@skip", skip)));
    }

    public int Count(string table, string term) => (int)_database.Read(connection =>
        connection.ReadNumberAsync(
            "select count(*) from read_term where term = @term", ("@term", Hash("term", table, term))));

    /// <summary>
    /// Counts the rows that have any of the index terms, and returns a function that reads a page of those rows in
    /// descending order.
    /// </summary>
    public (int Count, Func<int, int, List<byte[]>> Page) Union(string table, IEnumerable<string> terms, IEnumerable<string> except)
    {
        // Builds the SQL parameters for an IN list. SQL does not allow an empty list, so an empty string, which matches
        // no row, is used instead.
        Dictionary<string, byte[]> Parameters(string purpose, IEnumerable<string> texts) =>
            texts.Distinct().DefaultIfEmpty("").Index().ToDictionary(one => $"@{purpose}{one.Index}", one => Hash(purpose, table, one.Item));

        var (wanted, excluded) = (Parameters("term", terms), Parameters("key", except));
        (string, object?)[] values = [.. wanted.Concat(excluded).Select(one => (one.Key, (object?)one.Value))];
        var matches = "select distinct id, sort_key, inserted from read_term "
            + $"where term in ({string.Join(", ", wanted.Keys)}) and id not in ({string.Join(", ", excluded.Keys)})";
        var count = _database.Read(connection => connection.ReadNumberAsync(
            $"select count(*) from ({matches}) t", values));
        return ((int)count, (skip, take) => _database.Read(connection => connection.ReadRowsAsync(
            $"""
             select r.id, r.body from ({matches} order by sort_key desc, inserted desc limit @take offset @skip) t
             join read_row r on r.id = t.id order by t.sort_key desc, t.inserted desc
             """,
            Decrypt,
            [.. values, ("@take", take), ("@skip", skip)])));
    }

    public void Clear() => _database.Write(Clear);

    public void Close() => _database.Close();

    private async Task Write(DbConnection connection, string subscriber, RowChange change, long next)
    {
        var id = Hash("key", change.Table, change.Key);
        await connection.RunAsync("delete from read_term where id = @id", ("@id", id));
        if (change.Json is null)
        {
            await connection.RunAsync("delete from read_row where id = @id", ("@id", id));
            return;
        }

        await connection.RunAsync(
            """
            insert into read_row (id, subscriber, inserted, body) values (@id, @name, @next, @body)
            on conflict (id) do update set body = excluded.body
            """,
            ("@id", id), ("@name", subscriber), ("@next", next), ("@body", key.Encrypt(change.Json, id)));
        foreach (var term in change.Terms)
        {
            await connection.RunAsync(
                "insert into read_term (id, term, sort_key, inserted) select id, @term, @order, inserted from read_row where id = @id",
                ("@id", id), ("@term", Hash("term", change.Table, term)), ("@order", change.Order));
        }
    }

    private byte[] Decrypt(DbDataReader row) => key.Decrypt(row.Bytes(1), row.Bytes(0));

    /// <summary>
    /// Returns a hash that reveals whether a checkpoint was made with another journal or data key. It covers the random
    /// salt of the event at the checkpoint's position, which differs between journals. It is computed with the data
    /// key, so it also differs between keys.
    /// </summary>
    private async Task<byte[]> Fingerprint(DbConnection connection, long position) =>
        Hash("checkpoint", "", await connection.ReadRowAsync(
            "select previous, salt from event where position = @position",
            row => Convert.ToHexString([.. row.Bytes(0)!, .. row.Bytes(1)!]),
            ("@position", position)) ?? "");

    private byte[] Hash(string purpose, string table, string text) =>
        key.KeyedHash(Encoding.UTF8.GetBytes($"read model {purpose}\n{table}\n{text}")).ToArray()[..HashSize];
}

/// <summary>A pending change to one row.</summary>
/// <param name="Json">The new row, or null to delete it.</param>
internal sealed record RowChange(string Table, string Key, byte[]? Json, string[] Terms, long Order);

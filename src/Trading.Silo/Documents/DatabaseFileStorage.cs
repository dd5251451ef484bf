using System.Data.Common;
using Trading.Silo.Storage;

namespace Trading.Silo.Documents;

/// <summary>
/// Stores files in the centre's main database, so that every node with access to it can read them. Files are split into pieces to bound memory use.
/// </summary>
internal sealed class DatabaseFileStorage(IDatabases databases) : IFileStorage
{
    /// <summary>The name under which the file tables are opened in the node's databases.</summary>
    public const string Store = "files";

    /// <summary>The size of a stored piece, in bytes. The last piece of each write may be shorter.</summary>
    public const int PieceSize = 64 * 1024;

    /// <summary>
    /// The schema migrations. A file's chunks (the <c>piece</c> table) refer to its original id rather than its name,
    /// so renaming a file changes only one row. Compression is off, because encrypted files do not compress.
    /// </summary>
    private static readonly string[] Migrations =
    [
        """
        create table if not exists file (name text primary key, id text not null, aside integer not null);
        create table if not exists piece (file text not null, at integer not null, bytes blob not null, primary key (file, at));
        alter table piece alter column bytes set storage external;
        """,
    ];

    private readonly Lazy<(Database Rows, GroupCommitWriter Writes)> _opened = new(() =>
    {
        var database = databases.Open(Store, Migrations);
        return (database, new GroupCommitWriter(database));
    }, LazyThreadSafetyMode.PublicationOnly); // The default mode would cache a failure until the next restart.

    public string Name => $"{databases}";

    public string Quarantine => $"{databases}";

    /// <summary>
    /// The marker that identifies this storage location. A constant is enough: the files are in the same database as
    /// their index, so the index can never be paired with the wrong files.
    /// </summary>
    public string Mark => DocumentStorageLocation.Database;

    public string Initialize() => Mark;

    public Task ProbeWrite(byte[] bytes) => Writes.Write(async connection =>
    {
        var id = UploadWriter.NewId();
        await FileChunkQueries.Add(connection, id, 0, bytes);
        await connection.RunAsync("delete from piece where file = @file", ("@file", id));
    });

    public ValueTask Create(string name) => new(Writes.Write(connection => connection.RunAsync(
        "insert into file (name, id, aside) values (@name, @name, 0)", ("@name", name))));

    public IFileWriter Write(string name, long at) => new DatabaseFileWriter(Rows, Writes, name, at);

    public async ValueTask<Stream?> Open(string name) => await Rows.ReadAsync(connection => FileChunkQueries.Find(connection, name)).ConfigureAwait(false)
        is { } found
            ? new ChunkedFileStream(
                found.Length,
                (at, cancellation) =>
                    Rows.ReadAsync(connection => FileChunkQueries.Read(connection, found.Id, at), cancellation))
            : null;

    public async ValueTask<bool> Contains(string name) => await Rows.ReadAsync(connection => connection.ReadNumberAsync(
        "select count(*) from file where name = @name and aside = 0", ("@name", name))).ConfigureAwait(false) > 0;

    public ValueTask Rename(string name, string to) => new(Writes.Write(async connection =>
    {
        await Delete(connection, to);
        ThrowIfNotFound(await connection.RunAsync(
            "update file set name = @to where name = @name and aside = 0", ("@to", to), ("@name", name)), name);
    }));

    public async ValueTask Delete(string name)
    {
        if (await Writes.Write(connection => Delete(connection, name)).ConfigureAwait(false))
        {
            Rows.PurgeDeleted("piece");
        }
    }

    public ValueTask MoveToQuarantine(string name) => new(Writes.Write(async connection => ThrowIfNotFound(
        await connection.RunAsync("update file set aside = 1 where name = @name", ("@name", name)), name)));

    public async ValueTask<bool> RestoreQuarantined(string name) => await Writes.Write(connection => connection.RunAsync(
        "update file set aside = 0 where name = @name and aside = 1", ("@name", name))).ConfigureAwait(false) > 0;

    public async ValueTask<List<string>> ListNames() => await databases.ExistsAsync(Store).ConfigureAwait(false)
        ? await Rows.ReadAsync(connection => connection.ReadRowsAsync(
            "select name from file where aside = 0", row => row.GetString(0))).ConfigureAwait(false)
        : [];

    public async ValueTask<bool> IsEmpty() => (await ListNames().ConfigureAwait(false)).Count == 0;

    public IPointInTimeCopy CopyTo(string folder, bool skipDamaged = false) => new DatabasePointInTimeCopy(Rows, folder);

    public Task ImportFrom(IFileStorage from) => StreamedDocumentCopy.CopyMissing(from, this);

    public async Task Clear()
    {
        await Writes.Write(async connection =>
        {
            await connection.RunLongAsync("delete from piece where file in (select id from file where aside = 0)");
            await connection.RunAsync("delete from file where aside = 0");
        }).ConfigureAwait(false);
        Rows.PurgeDeleted("piece");
    }

    private Database Rows => _opened.Value.Rows;

    private GroupCommitWriter Writes => _opened.Value.Writes;

    private static async Task<bool> Delete(DbConnection connection, string name)
    {
        await connection.RunAsync(
            "delete from piece where file = (select id from file where name = @name)", ("@name", name));
        return await connection.RunAsync("delete from file where name = @name", ("@name", name)) > 0;
    }

    private static void ThrowIfNotFound(int rows, string name)
    {
        if (rows == 0)
        {
            throw new FileNotFoundException($"There is no file {name} in the database.");
        }
    }
}

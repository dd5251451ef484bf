using System.Data.Common;
using Trading.IO;
using Trading.Proofs.Primitives;
using Trading.Silo.Storage;

namespace Trading.Silo.Documents;

/// <summary>Copies a snapshot of the documents in a database to a folder in the backup layout.</summary>
internal sealed class DatabasePointInTimeCopy(Database database, string folder) : IPointInTimeCopy
{
    private DbConnection? _snapshotConnection;

    public void CopyInAdvance()
    {
        using var connection = database.Open();
        CopyAndWait(connection);
    }

    /// <summary>Starts a snapshot transaction, which still sees files that are deleted later.</summary>
    public void TakeSnapshot()
    {
        _snapshotConnection = database.Open();
        database.TranslateErrors(() =>
        {
            // Disable the idle timeout: this transaction waits while the databases are copied.
            _snapshotConnection.Run("begin isolation level repeatable read read only; set local idle_in_transaction_session_timeout = 0");
            return _snapshotConnection.ReadNumber("select count(*) from (select 1 from file limit 1) one");
        });
    }

    public void Finish() => CopyAndWait(_snapshotConnection!);

    public void Dispose()
    {
        if (_snapshotConnection is not null)
        {
            Database.RollBack(_snapshotConnection);
            _snapshotConnection.Dispose();
        }
    }

    private void CopyAndWait(DbConnection connection) =>
        database.TranslateErrors(() => Task.Run(() => Copy(connection)).GetAwaiter().GetResult());

    private async Task<int> Copy(DbConnection connection)
    {
        var count = 0;
        foreach (var name in await connection.ReadRowsAsync(
            "select name from file where aside = 0", row => row.GetString(0)))
        {
            var copy = Path.Combine(folder, name[..2], name);
            if (Digest.TryParse(name, out _) && !File.Exists(copy)
                && await FileChunkQueries.Find(connection, name) is { } file)
            {
                await Write(connection, file.Id, file.Length, copy);
                count++;
            }
        }

        return count;
    }

    /// <summary>Copies through a temporary file, so that a partial copy is never mistaken for a complete one.</summary>
    private static async Task Write(DbConnection connection, string id, long length, string copy)
    {
        Folders.Create(Path.GetDirectoryName(copy)!);
        using var to = AtomicFile.Beside(copy);
        try
        {
            using var from = new ChunkedFileStream(length, (at, _) => new(FileChunkQueries.Read(connection, id, at)));
            await from.CopyToAsync(to.Stream);
        }
        catch (FileNotFoundException)
        {
            // Skip a source file that has disappeared. It was either deleted or replaced by an encrypted copy, and the
            // backup's final pass picks up that copy.
            return;
        }

        to.Commit(copy, overwrite: false, flushToDisk: false);
    }
}

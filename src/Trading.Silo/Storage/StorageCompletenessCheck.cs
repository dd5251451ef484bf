using Trading.Silo.Backups;
using Trading.Silo.Documents;
using Trading.Silo.Journal;
using Trading.Silo.Log;

namespace Trading.Silo.Storage;

/// <summary>
/// Checks, before startup changes anything, that none of the data key, journal, document index and document files is
/// missing.
/// </summary>
internal static class StorageCompletenessCheck
{
    /// <summary>Runs the read-only check. An empty installation passes.</summary>
    /// <param name="data">The data directory.</param>
    /// <param name="databases">The centre's databases.</param>
    /// <param name="documentLocation">The configured location of the documents.</param>
    /// <exception cref="InvalidDataException">
    /// The data key, journal or document index is missing. The message is for the operator.
    /// </exception>
    public static void Check(string data, IDatabases databases, string documentLocation)
    {
        if (File.Exists(Path.Combine(data, CentreRestore.UnfinishedFile)))
        {
            throw new InvalidDataException(
                $"The restore into {data} did not finish. Repeat it with an empty directory and database. "
                + "Nothing was changed.");
        }

        var hasJournal = databases.Exists(SqlJournal.Store);
        if (hasJournal && !File.Exists(DataKeyOf(data)))
        {
            throw new InvalidDataException(
                $"There is a journal in {databases}, but {data} has no data.key. Restore it from the key backup. Nothing was changed.");
        }

        var files = FolderFileStorage.Count(data);

        // When documents are stored outside the data directory, there are no local files to count, so history.db serves
        // as evidence that the directory has been used.
        var hasHistory = documentLocation.Length > 0 && File.Exists(Path.Combine(data, "history.db"));
        if (!hasJournal
            && (files > 0
                || hasHistory
                || databases.Exists(SqlPublicLog.Store)
                || File.Exists(Path.Combine(data, $"{SqlJournal.Store}.db{SqliteToPostgresMigration.Moved}"))))
        {
            throw Missing("journal");
        }

        if (files > 0 && !databases.Exists(DocumentIndex.Store))
        {
            throw Missing("document index");
        }

        InvalidDataException Missing(string part) => new(
            $"{data} contains a centre with {files} documents, but there is no {part} in {databases}. Start with the database that belongs "
            + "to it, or restore it from its backup. Nothing was changed.");
    }

    /// <summary>
    /// Stops startup if the journal has events but the public transparency log is missing. A replacement log must not
    /// reuse an old name, so startup continues only if <c>Log:Origin</c> gives a name that the centre has never used.
    /// </summary>
    /// <exception cref="InvalidDataException">The log is missing, and the configured name is not known to be new.</exception>
    public static void CheckLog(SiloOptions options, IDatabases databases, SqlJournal journal)
    {
        if (HasLog(databases) || journal.LastPosition() == 0)
        {
            return;
        }

        // Earlier releases did not record the log's name. If no name is recorded, an existing document index is taken
        // as evidence that the centre already had a log.
        var used = UsedLogNames.Read(options.Data);
        if (used.Length == 0 ? databases.Exists(DocumentIndex.Store) : UsedLogNames.Includes(used, options.Log.Origin))
        {
            var first = used.Length == 0 ? $"write its name into {Path.Combine(options.Data, UsedLogNames.FileName)}, " : "";
            throw new InvalidDataException(
                $"There is a journal in {databases}, but no public log (log.db). Put the latest log back. If it is lost, {first}"
                + $"set an unused name such as Log:Origin={used.LastOrDefault(options.Log.Origin)}/2 and announce it. Nothing was changed.");
        }
    }

    /// <summary>Returns the path of the data key.</summary>
    public static string DataKeyOf(string data) => Path.Combine(data, "data.key");

    private static bool HasLog(IDatabases databases)
    {
        var log = databases.Exists(SqlPublicLog.Store) ? databases.Open(SqlPublicLog.Store, SqlPublicLog.Migrations) : null;
        var checkpoints = log?.Read(connection => connection.ReadNumber("select count(*) from head"));
        log?.Close();
        return checkpoints > 0;
    }
}

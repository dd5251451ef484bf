using Microsoft.Data.Sqlite;
using Trading.Proofs.Primitives;
using Trading.Silo.Documents;
using Trading.Silo.Journal;
using Trading.Silo.Log;
using Trading.Silo.Storage;

namespace Trading.Silo.Backups;

/// <summary>
/// Restores a backup into an empty target. Before changing anything, it checks that all parts are from one backup, the
/// key matches the journal, and the files match the index.
/// </summary>
public static class CentreRestore
{
    /// <summary>Exists during a restore, so that an interrupted one cannot start without recording its loss.</summary>
    internal const string UnfinishedFile = "restore.unfinished";

    /// <summary>
    /// The files and folders that the restore's target directory may already contain: the keys, the failed
    /// installation's public log, and <c>lost+found</c>.
    /// </summary>
    private static readonly string[] AllowedEntries = ["data.key", "keys", "log.db", "log.db-wal", "log.db-shm", "lost+found"];

    /// <summary>Restores a backup and returns its manifest and any damage.</summary>
    /// <param name="folder">The backup.</param>
    /// <param name="keys">
    /// The folder with <c>data.key</c> and <c>keys/</c>; null if they are already in the target.
    /// </param>
    /// <param name="options">The target data directory and database, and the log's name after the restore.</param>
    /// <param name="logKey">
    /// The key that signs the first checkpoint if a new public log is started. That checkpoint fixes the log's name.
    /// </param>
    /// <param name="time">The system clock.</param>
    /// <exception cref="InvalidDataException">A check failed. The message is for the operator.</exception>
    public static (BackupManifest Note, BackupDamage Damage) Run(
        string folder, string? keys, SiloOptions options, ISm2PrivateKey logKey, TimeProvider time, bool acceptDamage = false)
    {
        var (manifest, damage) = BackupVerifier.Run(folder, keys ?? options.Data);

        // Refuse a damaged backup, but tolerate files that the centre had already lost when the backup was made. Those
        // are no reason to prefer an older backup.
        if (!acceptDamage && (!damage.Databases.IsEmpty || damage.Lines.Except(manifest.KnownDamage().Lines).Any()))
        {
            throw new InvalidDataException(string.Join('\n', damage.Lines.Append(
                "Use another backup, or add --accept-damage to restore the rest and then run --repair. Nothing was changed.")));
        }

        CheckKeys(keys ?? options.Data);
        using var databases = SiloSetup.DatabasesOf(options);
        var files = DocumentStorageLocation.Find(options.Documents, options.Data, databases);
        RequireEmptyTarget(options.Data, databases, files);
        var usedNames = UsedLogNames.Find(folder, manifest, options.Data);
        var isNewLog = CheckLog(manifest, options, usedNames);
        var recordings = new RecordingBackup(options, folder);
        recordings.CheckTarget();

        var unfinished = Path.Combine(Folders.Create(options.Data), UnfinishedFile);
        TextFile.Replace(unfinished);
        Folders.Flush(options.Data);
        CopyFiles(folder, keys, options.Data, isNewLog);
        recordings.Restore();
        var place = new DocumentStorageLocation(options.Documents.Place, files.Initialize());
        files.ImportFrom(new FolderFileStorage(folder)).GetAwaiter().GetResult();
        using (var stores = options.Database is null ? null : new MigratedBackupStores(folder, options.Data))
        {
            databases.ImportFrom(
                stores?.Folder ?? folder,
                isNewLog
                    ? [.. AuthoritativeTables.All.Where(one => one.Store != SqlPublicLog.Store)]
                    : AuthoritativeTables.All);
        }

        var index = databases.Open(DocumentIndex.Store, DocumentIndex.Migrations);
        index.Write(connection => DocumentIndex.MoveTo(connection, place, former: null));
        index.Close();
        var journal = databases.Open(SqlJournal.Store, JournalSchema.Migrations);
        journal.Write(connection => RecoveryPoint.MarkRestored(connection, manifest.MadeAt));
        journal.Close();
        if (isNewLog)
        {
            SqlPublicLog.OpenOrCreate(databases, options.Log.Origin, logKey).Close();
            UsedLogNames.Add(options.Data, [.. usedNames, options.Log.Origin]);
        }

        new RestoreMarker(manifest.MadeAt, time.GetUtcNow(), isNewLog ? manifest.LogSize + options.Log.BatchSize : 0).Write(options.Data);
        FolderCopy.Flush();
        File.Delete(unfinished);
        Folders.Flush(options.Data);
        return (manifest, damage);
    }

    private static void CheckKeys(string keys)
    {
        if (!Directory.Exists(Path.Combine(keys, "keys")))
        {
            throw new InvalidDataException(
                $"{keys} does not contain data.key and keys/. A backup has no keys, so pass their folder with --keys. Nothing was changed.");
        }
    }

    private static void RequireEmptyTarget(string data, IDatabases databases, IFileStorage files)
    {
        if (Directory.Exists(data)
            && Directory.EnumerateFileSystemEntries(data)
                .FirstOrDefault(path => !AllowedEntries.Contains(Path.GetFileName(path))) is { } found)
        {
            throw new InvalidDataException(
                $"{data} is not empty: it contains {Path.GetFileName(found)}. Restore into an empty directory. Nothing was changed.");
        }

        if (databases.Exists(SqlJournal.Store))
        {
            throw new InvalidDataException($"The database {databases} already contains a centre. Restore into an empty database. Nothing was changed.");
        }

        if (files.Mark is not null && !files.IsEmpty().AsTask().GetAwaiter().GetResult())
        {
            throw new InvalidDataException($"{files.Name} already contains documents. Restore into an empty document store. Nothing was changed.");
        }
    }

    /// <summary>
    /// Validates the public log's configured name, and returns whether a new log must be started. The old name may be
    /// kept only if the log has not grown since the backup. Otherwise readers who hold later checkpoints would see what
    /// looks like a rewritten log.
    /// </summary>
    private static bool CheckLog(BackupManifest manifest, SiloOptions options, string[] usedNames)
    {
        if (options.Log.Origin != manifest.LogOrigin)
        {
            return !UsedLogNames.Includes(usedNames, options.Log.Origin) ? true : throw new InvalidDataException(
                $"This centre has already published a log named {options.Log.Origin}. "
                + $"Choose an unused name, such as --Log:Origin={usedNames[^1]}/2. Nothing was changed.");
        }

        var advice = $"start a new log with --Log:Origin={manifest.LogOrigin}/2 and announce its name. Nothing was changed.";
        if (!File.Exists(Path.Combine(options.Data, SqlPublicLog.Store + ".db")))
        {
            throw new InvalidDataException(
                $"The log {manifest.LogOrigin} may have grown since the backup of {manifest.MadeAt:u}. Copy the centre's last log.db into {options.Data}, or {advice}");
        }

        return LogHead.ReadFrom(options.Data) == new LogHead(manifest.LogOrigin, manifest.LogSize)
            ? false
            : throw new InvalidDataException($"The log {manifest.LogOrigin} has grown since the backup of {manifest.MadeAt:u}, so you must {advice}");
    }

    private static void CopyFiles(string folder, string? keys, string data, bool isNewLog)
    {
        if (keys is not null)
        {
            File.Copy(StorageCompletenessCheck.DataKeyOf(keys), StorageCompletenessCheck.DataKeyOf(data));
            FolderCopy.CopyMissing(Path.Combine(keys, "keys"), Path.Combine(data, "keys"));
        }

        var stores = AuthoritativeTables.All.Select(one => one.Store + ".db").Append("backup.json").ToHashSet();
        foreach (var path in Directory.EnumerateFiles(folder).Where(path => !stores.Contains(Path.GetFileName(path))))
        {
            File.Copy(path, Path.Combine(data, Path.GetFileName(path)));
        }

        FolderCopy.CopyMissing(Path.Combine(folder, "records"), Path.Combine(data, "records"));
        var oldLogPath = Path.Combine(data, SqlPublicLog.Store + ".db");
        if (File.Exists(oldLogPath))
        {
            // Checkpoint and remove the old log.db's SQLite write-ahead log, so that it is not applied to the restored
            // file of the same name.
            using var log = SqliteSnapshotCopier.Open(oldLogPath, SqliteOpenMode.ReadWrite);
            log.Run("pragma journal_mode = delete");
        }

        if (isNewLog)
        {
            // Keep the old log: existing receipts and archives depend on it.
            File.Copy(File.Exists(oldLogPath) ? oldLogPath : Path.Combine(folder, SqlPublicLog.Store + ".db"), Path.Combine(data, "log.before-restore.db"));
            File.Delete(oldLogPath);
        }
    }
}

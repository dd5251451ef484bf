using System.Collections.Immutable;
using Microsoft.Data.Sqlite;
using Trading.Proofs.Log;
using Trading.Silo.Documents;
using Trading.Silo.Journal;
using Trading.Silo.Log;
using Trading.Silo.Storage;

namespace Trading.Silo.Backups;

/// <summary>
/// Backs up a running centre: a consistent snapshot of its databases, always as SQLite files, and every file that they
/// reference. Keys are excluded, because the keys and the backups must be held by different people.
/// </summary>
public static class CentreBackup
{
    /// <summary>
    /// The small state files that are backed up in addition to the databases and documents. Read models that a backup
    /// lacks are rebuilt after a restore.
    /// </summary>
    private static readonly string[] StateFiles = ["auctions.alive", "demo.txt", UsedLogNames.FileName, DocumentIntegrity.WrittenOffFile];

    /// <summary>Writes a backup and returns its manifest.</summary>
    /// <param name="options">The settings of the centre to back up. Its server may be running.</param>
    /// <param name="folder">The target folder, which must be empty or not exist.</param>
    /// <param name="time">The system clock.</param>
    /// <param name="withRecordings">Whether to copy the audio and video recordings too.</param>
    /// <exception cref="InvalidDataException">
    /// The centre's journal was not found, a database is damaged, or the target folder is not empty.
    /// </exception>
    public static BackupManifest Make(SiloOptions options, string folder, TimeProvider time, bool withRecordings = false)
    {
        using var databases = SiloSetup.DatabasesOf(options);
        if (!databases.Exists(SqlJournal.Store))
        {
            throw new InvalidDataException($"No centre was found in {databases}. Check --data and --database. Nothing was backed up.");
        }

        if (Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any())
        {
            throw new InvalidDataException($"{folder} is not empty. Use a new folder for each backup. Nothing was changed.");
        }

        Folders.Create(folder);
        try
        {
            var archives = ArchiveFiles.ListIn(options.Data).ToArray();
            var acknowledged = HistoryMark.ReadFrom(options.Data).Journal;
            Copy(options, databases, folder);
            var outdated = RemoveLostHistory(options.Data, folder, acknowledged);
            return Finish(options, folder, [.. archives.Except(outdated)], time, withRecordings);
        }
        catch (SqliteException e) when (RebuildableSqliteFile.IsCorrupt(e))
        {
            throw new InvalidDataException(
                $"A database in {databases} is damaged, so {folder} is not a complete backup. Keep the earlier backups. {e.Message}", e);
        }
    }

    private static void Copy(SiloOptions options, IDatabases databases, string folder)
    {
        // Copy the archives and read models before the databases, so that they are never newer than the copied
        // databases.
        FolderCopy.CopyMissing(Path.Combine(options.Data, "records"), Path.Combine(folder, "records"), skipDamaged: true);
        CopyViews(options.Data, folder);
        using (var documents = DocumentStorageLocation.Find(options.Documents, options.Data, databases)
            .CopyTo(Path.Combine(folder, "documents"), skipDamaged: true))
        {
            databases.CopyTo(folder, documents);
            documents.Finish();
        }

        DocumentIndexVerifier.CheckLocation(folder, options.Documents.Place);
        foreach (var stateFile in StateFiles.Where(stateFile => File.Exists(Path.Combine(options.Data, stateFile))))
        {
            File.Copy(Path.Combine(options.Data, stateFile), Path.Combine(folder, stateFile));
        }
    }

    /// <summary>
    /// Copies the read models' database. A damaged one is left out, because a restored centre rebuilds it.
    /// </summary>
    private static void CopyViews(string data, string folder)
    {
        try
        {
            SqliteSnapshotCopier.CopySnapshot(data, folder, RebuildableSqliteFile.MarkedIn(data).Contains("views.db") ? [] : ["views"]);
        }
        catch (SqliteException e) when (RebuildableSqliteFile.IsCorrupt(e))
        {
            File.Delete(Path.Combine(folder, "views.db"));
        }
    }

    /// <summary>
    /// If the database was rolled back, removes the read models and the newer archives from the copy, because they may
    /// show lost events. A restored centre builds them again. Returns the archives that it removed.
    /// </summary>
    private static string[] RemoveLostHistory(string data, string folder, JournalMark acknowledged)
    {
        var path = Path.Combine(folder, SqlJournal.Store + ".db");
        using var journal = SqliteSnapshotCopier.Open(path, SqliteOpenMode.ReadOnly);
        if (!acknowledged.IsMissingFrom(journal).GetAwaiter().GetResult())
        {
            return [];
        }

        var last = JournalMark.ReadLast(journal).GetAwaiter().GetResult();
        var since = DateTimeOffset.FromUnixTimeMilliseconds(last.RecordedAt);
        string[] newer =
        [
            .. ArchiveFiles.ListIn(folder).GroupBy(name => Path.ChangeExtension(name, null))
                .Where(files => files.Any(name => File.GetLastWriteTimeUtc(Path.Combine(data, name)) > since))
                .SelectMany(files => files),
        ];
        Array.ForEach([.. newer, "views.db"], name => File.Delete(Path.Combine(folder, name)));
        return newer;
    }

    /// <summary>Verifies the copy and writes its manifest.</summary>
    /// <param name="archives">The archives that the centre had before the copy.</param>
    private static BackupManifest Finish(SiloOptions options, string folder, string[] archives, TimeProvider time, bool withRecordings)
    {
        // Delete copied files that the copied index does not list. Files that the centre deleted during the copy, such
        // as withdrawn bids, must not survive in the backup.
        var (unknown, plaintext) = DocumentIndexVerifier.Compare(folder);
        unknown.ForEach(File.Delete);
        if (withRecordings)
        {
            new RecordingBackup(options, folder).Save();
        }

        FolderCopy.Flush();
        var (head, damage) = (LogHead.ReadFrom(folder), BackupVerifier.VerifyContents(folder, BackupVerifier.KeyOf(folder, options.Data)));
        var manifest = new BackupManifest(time.GetUtcNow(), head.Origin, head.Size, damage.Documents, BackupManifest.FilesIn(folder))
        {
            PlaintextDocuments = plaintext,
            DamagedDatabases = damage.Databases,
            DamagedFiles = [.. damage.Files.Union(archives.Except(ArchiveFiles.ListIn(folder)))],
            Archives = ArchiveFiles.ListIn(folder).Except(damage.Files)
                .ToImmutableSortedDictionary(name => name, name => BackupManifest.Hash(Path.Combine(folder, name)), StringComparer.Ordinal),
        };
        manifest.Write(folder);
        FolderCopy.Flush();
        LastBackupMarker.Record(options.Data, manifest.MadeAt, foundDamage: !manifest.KnownDamage().IsEmpty);
        return manifest;
    }
}

/// <summary>A public log's name and size.</summary>
internal sealed record LogHead(string Origin, long Size)
{
    /// <summary>Reads the public log's name and size from the <c>log.db</c> file in a folder.</summary>
    public static LogHead ReadFrom(string folder)
    {
        using var log = SqliteSnapshotCopier.Open(Path.Combine(folder, SqlPublicLog.Store + ".db"), SqliteOpenMode.ReadOnly);
        var checkpoint = Checkpoint.Parse(SignedNote.Parse(log.ReadRow("select checkpoint from head", row => row.GetString(0))!).Text);
        return new LogHead(checkpoint.Origin, checkpoint.Size);
    }
}

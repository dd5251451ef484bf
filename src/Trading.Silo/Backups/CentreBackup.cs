using Microsoft.Data.Sqlite;
using Trading.Proofs.Log;
using Trading.Silo.Documents;
using Trading.Silo.Journal;
using Trading.Silo.Log;
using Trading.Silo.Storage;

namespace Trading.Silo.Backups;

/// <summary>
/// Makes a whole and consistent backup of a centre that goes on working: its databases of one moment, as SQLite files wherever they lie, and
/// every file that they name. Keys are kept apart from it, under other hands.
/// </summary>
public static class CentreBackup
{
    /// <summary>What a centre has beside its stores and documents; the read models are made anew where they are missing.</summary>
    private static readonly string[] Marks = ["auctions.alive", "demo.txt", UsedLogNames.FileName];

    /// <param name="options">The centre, which may run.</param>
    /// <param name="folder">Where the backup is made: a folder that is empty, or not there yet.</param>
    /// <param name="time">The machine's clock.</param>
    /// <param name="withRecordings">Whether to copy the audio and video recordings too.</param>
    /// <exception cref="InvalidDataException">There is no centre, or the folder is not empty.</exception>
    public static BackupNote Make(SiloOptions options, string folder, TimeProvider time, bool withRecordings = false)
    {
        using var databases = SiloSetup.DatabasesOf(options);
        if (!databases.Holds(SqlJournal.Store))
        {
            throw new InvalidDataException($"No centre was found in {databases}. Check --data and --database. Nothing was backed up.");
        }

        if (Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any())
        {
            throw new InvalidDataException($"{folder} is not empty. Use a new folder for each backup. Nothing was changed.");
        }

        Folders.Create(folder);

        // Before the databases: what a record or a read model knows is then in their copies too.
        FolderCopy.Make(Path.Combine(options.Data, "records"), Path.Combine(folder, "records"));
        SqliteCopies.Make(options.Data, folder, "views");
        using (var documents = StoredPlace.Find(options.Documents, options.Data, databases).CopyTo(Path.Combine(folder, "documents")))
        {
            databases.CopyTo(folder, documents);
            documents.Finish();
        }

        IndexedFiles.CheckPlace(folder, options.Documents.Place);
        var (lost, unknown, plaintext) = IndexedFiles.Compare(folder);

        // What was destroyed meanwhile is not kept here.
        unknown.ForEach(File.Delete);
        foreach (var mark in Marks.Where(mark => File.Exists(Path.Combine(options.Data, mark))))
        {
            File.Copy(Path.Combine(options.Data, mark), Path.Combine(folder, mark));
        }

        if (withRecordings)
        {
            new RecordingBackup(options, folder).Save();
        }

        var head = LogHead.In(folder);
        FolderCopy.Flush();
        var note = new BackupNote(time.GetUtcNow(), head.Origin, head.Size, [.. lost], BackupNote.FilesIn(folder))
        {
            PlaintextDocuments = plaintext,
        };
        note.Write(folder);
        FolderCopy.Flush();
        return note;
    }
}

/// <summary>Where a log ends.</summary>
internal sealed record LogHead(string Origin, long Size)
{
    /// <summary>The head of the log in <c>log.db</c> of a folder.</summary>
    public static LogHead In(string folder)
    {
        using var log = SqliteCopies.Open(Path.Combine(folder, SqlPublicLog.Store + ".db"), SqliteOpenMode.ReadOnly);
        var checkpoint = Checkpoint.Parse(SignedNote.Parse(log.ReadRow("select checkpoint from head", row => row.GetString(0))!).Text);
        return new LogHead(checkpoint.Origin, checkpoint.Size);
    }
}

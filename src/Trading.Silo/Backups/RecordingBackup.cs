using Microsoft.Data.Sqlite;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Journal;
using Trading.Silo.Onsite.Recordings;
using Trading.Silo.Storage;

namespace Trading.Silo.Backups;

/// <summary>
/// Copies and counts the audio and video segments that a backup's journal lists. The segments are already encrypted.
/// </summary>
public sealed class RecordingBackup(SiloOptions options, string backup)
{
    private string InBackup => Path.Combine(backup, "recordings");

    /// <summary>The centre's recordings folder.</summary>
    public string InCentre => options.Recordings.FolderIn(options.Data);

    /// <summary>
    /// Counts the recording segments that the journal lists but the backup lacks. Needs the data key only if the backup
    /// has recordings.
    /// </summary>
    public long CountMissingFromBackup()
    {
        using var journal = OpenJournal();
        return Directory.Exists(InBackup) ? MissingFrom(InBackup).Count() : RecordedSegments.Count(journal);
    }

    public int CountMissingFromCentre() => MissingFrom(InCentre).Count();

    /// <summary>
    /// Returns the recording segments in a backup whose content does not match the digest in their file name.
    /// </summary>
    internal static IEnumerable<string> DamagedIn(string folder) => Folders.FilesBelow(folder, Path.Combine(folder, "recordings"))
        .Where(path => Digest.TryParse(Path.GetFileNameWithoutExtension(path), out var digest)
            && BackupManifest.DigestOf(Path.Combine(folder, path)) != digest);

    internal void Save() => Copy(InCentre, InBackup);

    /// <summary>
    /// Throws if the backup has recordings but the configured recordings folder does not exist. The folder is not
    /// created automatically, because its disk may not be mounted, and the copy would then fill another disk.
    /// </summary>
    internal void CheckTarget()
    {
        if (Directory.Exists(InBackup) && options.Recordings.Folder.Length > 0 && !Directory.Exists(InCentre))
        {
            throw new InvalidDataException(
                $"Recordings:Folder {InCentre} does not exist. Mount or create it. Nothing was changed.");
        }
    }

    internal void Restore() => Copy(InBackup, InCentre);

    private SqliteConnection OpenJournal() =>
        SqliteSnapshotCopier.Open(Path.Combine(backup, SqlJournal.Store + ".db"), SqliteOpenMode.ReadOnly);

    private void Copy(string from, string to)
    {
        foreach (var path in MissingFrom(to).Where(path => File.Exists(Path.Combine(from, path))))
        {
            FolderCopy.CopyFile(File.OpenRead(Path.Combine(from, path)), Path.Combine(to, path), skipDamaged: true);
        }
    }

    private IEnumerable<string> MissingFrom(string folder)
    {
        using var journal = OpenJournal();
        var key = DataKeyFile.Open(StorageCompletenessCheck.DataKeyOf(options.Data));
        var paths = RecordedSegments.Paths(journal, key).ToBlockingEnumerable();
        foreach (var path in paths.Where(path => !File.Exists(Path.Combine(folder, path))))
        {
            yield return path;
        }
    }
}

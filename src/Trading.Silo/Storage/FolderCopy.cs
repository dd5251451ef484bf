using System.Runtime.InteropServices;
using Trading.IO;

namespace Trading.Silo.Storage;

/// <summary>Copies folders of immutable files, skipping those that the target already has.</summary>
internal static class FolderCopy
{
    /// <param name="from">The source folder. If it does not exist, nothing is copied.</param>
    /// <param name="to">The target folder.</param>
    /// <param name="skipDamaged">Leaves out files that the disk cannot read. The caller must report them.</param>
    public static void CopyMissing(string from, string to, bool skipDamaged = false)
    {
        foreach (var (path, copy) in Missing(from, to))
        {
            if (OpenRead(path) is { } file)
            {
                CopyFile(file, copy, skipDamaged);
            }
        }
    }

    /// <summary>Returns the source and target path of each file that the target lacks.</summary>
    public static IEnumerable<(string Path, string Copy)> Missing(string from, string to) => Directory.Exists(from)
        ? Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories)
            .Select(path => (path, Path.Combine(to, Path.GetRelativePath(from, path))))
            .Where(one => !File.Exists(one.Item2))
        : [];

    /// <summary>Opens a file so that it stays readable if it is deleted. Returns null if it is already gone.</summary>
    public static FileStream? OpenRead(string path)
    {
        try
        {
            return new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        }
        catch (FileNotFoundException)
        {
            return null;
        }
    }

    /// <summary>
    /// Copies and closes a file. The copy is renamed into place, so that a partial one never looks complete.
    /// </summary>
    public static void CopyFile(FileStream file, string copy, bool skipDamaged = false)
    {
        using var from = file;
        Folders.Create(Path.GetDirectoryName(copy)!);
        using var to = AtomicFile.Beside(copy);
        try
        {
            from.CopyTo(to.Stream);
        }
        catch (IOException e) when (skipDamaged && CorruptionErrors.IsCorruption(e))
        {
            return;
        }

        to.Commit(copy, flushToDisk: false);
    }

    /// <summary>Flushes all file systems to disk. Does nothing on Windows.</summary>
    public static void Flush()
    {
        if (!OperatingSystem.IsWindows())
        {
            Sync();
        }
    }

    [DllImport("libc", EntryPoint = "sync")]
    private static extern void Sync();
}

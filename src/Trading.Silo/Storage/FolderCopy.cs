using System.Runtime.InteropServices;

namespace Trading.Silo.Storage;

/// <summary>Copies folders whose files are never changed, only made and deleted: those that are there already are left.</summary>
internal static class FolderCopy
{
    /// <param name="from">The folder; it need not exist.</param>
    /// <param name="to">Gets what it lacks.</param>
    /// <param name="skipDamaged">Leaves out files that the disk cannot read. The caller must report them.</param>
    public static void Make(string from, string to, bool skipDamaged = false)
    {
        foreach (var (path, copy) in Missing(from, to))
        {
            if (OpenRead(path) is { } file)
            {
                Take(file, copy, skipDamaged);
            }
        }
    }

    /// <summary>The files that the other folder lacks, each with the place of its copy.</summary>
    public static IEnumerable<(string Path, string Copy)> Missing(string from, string to) => Directory.Exists(from)
        ? Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories)
            .Select(path => (path, Path.Combine(to, Path.GetRelativePath(from, path))))
            .Where(one => !File.Exists(one.Item2))
        : [];

    /// <summary>Opens a file so that it can be read to its end although it is deleted meanwhile; null where it was deleted before.</summary>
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

    /// <summary>Copies a file and closes it. The copy is renamed into place, so that one that was cut off is not taken for whole.</summary>
    public static void Take(FileStream file, string copy, bool skipDamaged = false)
    {
        using var from = file;
        Folders.Create(Path.GetDirectoryName(copy)!);
        var aside = copy + ".new";
        try
        {
            using var to = new FileStream(aside, FileMode.Create, FileAccess.Write);
            from.CopyTo(to);
        }
        catch (IOException e) when (skipDamaged && Damage.Is(e))
        {
            File.Delete(aside);
            return;
        }

        File.Move(aside, copy, overwrite: true);
    }

    /// <summary>Everything that was written is on the disk when it returns.</summary>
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

using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Trading.Silo.Storage;

/// <summary>Directory helpers, including the flush that lets file names survive a power failure.</summary>
internal static class Folders
{
    private const int ReadOnly = 0;

    /// <summary>Writes and flushes a file that is deleted at once, to test that its folder can be written.</summary>
    public static void WriteTestFile(string path, byte[] bytes)
    {
        using var file = new FileStream(
            path, FileMode.Create, FileAccess.Write, FileShare.None, bufferSize: 0, FileOptions.DeleteOnClose);
        file.Write(bytes);
        file.Flush(flushToDisk: true);
    }

    /// <summary>Creates a folder that only the server's user can access.</summary>
    public static string Create(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(path);
        }
        else
        {
            Directory.CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }

        return path;
    }

    /// <summary>
    /// Flushes a directory, so that renames and deletions in it are durable. Windows file systems journal them already.
    /// </summary>
    public static void Flush(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        using var folder = new SafeFileHandle(Open(path, ReadOnly), ownsHandle: true);
        if (folder.IsInvalid)
        {
            throw new IOException($"The folder {path} could not be opened (errno {Marshal.GetLastPInvokeError()}).");
        }

        if (Sync(folder) != 0)
        {
            throw new IOException($"The folder {path} could not be flushed (errno {Marshal.GetLastPInvokeError()}).");
        }
    }

    [DllImport("libc", EntryPoint = "open", SetLastError = true)]
    private static extern nint Open([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static extern int Sync(SafeFileHandle handle);

    /// <summary>
    /// Returns the paths of all files in a folder and its subfolders, relative to <c>root</c>. Returns nothing if the
    /// folder does not exist.
    /// </summary>
    public static IEnumerable<string> FilesBelow(string root, string folder) => !Directory.Exists(folder) ? []
        : Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories).Select(path => Path.GetRelativePath(root, path));
}

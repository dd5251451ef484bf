namespace Trading.IO;

/// <summary>
/// Writes a temporary file and renames it into place, so that nobody sees a partial file. Disposing it without a
/// commit deletes the temporary file. The projects that write files each compile a copy of this class.
/// </summary>
internal sealed class AtomicFile : IDisposable
{
    private readonly string _temporaryPath;
    private bool _isCommitted;

    /// <param name="temporaryPath">A path on the same file system as the final one.</param>
    /// <param name="ownerOnly">Whether the file gets mode 0600. Windows ignores it.</param>
    public AtomicFile(string temporaryPath, bool ownerOnly = false)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.ReadWrite };
        if (ownerOnly && !OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        // A file that a crash left behind would keep its own permissions if it were reused.
        File.Delete(temporaryPath);
        (_temporaryPath, Stream) = (temporaryPath, new FileStream(temporaryPath, options));
    }

    /// <summary>The temporary file's stream, which can also be read.</summary>
    public FileStream Stream { get; }

    /// <summary>Creates the temporary file <c>PATH.new</c>. A path must have one writer at a time.</summary>
    public static AtomicFile Beside(string path, bool ownerOnly = false) => new(path + ".new", ownerOnly);

    /// <summary>Writes a whole file and flushes it to disk.</summary>
    public static void Write(string path, ReadOnlySpan<byte> content, bool ownerOnly = false, bool overwrite = true)
    {
        using var file = Beside(path, ownerOnly);
        file.Stream.Write(content);
        file.Commit(path, overwrite);
    }

    /// <summary>Closes the file and renames it. Flush the folder too if the name must survive a power failure.</summary>
    /// <param name="flushToDisk">False if the content may be lost, or if the caller flushes many files at once.</param>
    /// <exception cref="IOException">The path exists and <paramref name="overwrite"/> is false.</exception>
    public void Commit(string path, bool overwrite = true, bool flushToDisk = true)
    {
        Stream.Flush(flushToDisk);

        // Windows cannot rename a file that is open.
        Stream.Dispose();
        File.Move(_temporaryPath, path, overwrite);
        _isCommitted = true;
    }

    public void Dispose()
    {
        if (_isCommitted)
        {
            return;
        }

        try
        {
            // Closing writes the buffer, which fails on a full disk.
            Stream.Dispose();
        }
        finally
        {
            File.Delete(_temporaryPath);
        }
    }
}

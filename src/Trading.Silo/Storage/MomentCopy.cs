namespace Trading.Silo.Storage;

/// <summary>Copies files as they are together at one moment, while others make and delete some.</summary>
internal interface IMomentCopy : IDisposable
{
    /// <summary>Copies what is there already, so that little is left for the moment.</summary>
    void CatchUp();

    /// <summary>This is the moment: whoever calls sees to it that nothing is dropped until it returns.</summary>
    void Hold();

    /// <summary>Copies what was held.</summary>
    void Finish();
}

/// <summary>
/// Copies a folder, whose files are only made and deleted, as it is at one moment. What came since the last look is opened at that moment, and
/// so can be read to its end although it is deleted right after.
/// </summary>
/// <param name="from">The folder; it need not exist.</param>
/// <param name="to">Where the copies go.</param>
internal sealed class MomentCopy(string from, string to, bool skipDamaged = false) : IMomentCopy
{
    private readonly Queue<(FileStream File, string Copy)> _held = [];

    public void CatchUp() => FolderCopy.Make(from, to, skipDamaged);

    public void Hold()
    {
        foreach (var (path, copy) in FolderCopy.Missing(from, to))
        {
            if (FolderCopy.OpenRead(path) is { } file)
            {
                _held.Enqueue((file, copy));
            }
        }
    }

    public void Finish()
    {
        while (_held.TryDequeue(out var one))
        {
            FolderCopy.Take(one.File, one.Copy, skipDamaged);
        }
    }

    public void Dispose()
    {
        foreach (var (file, _) in _held)
        {
            file.Dispose();
        }
    }
}

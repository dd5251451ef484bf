using Microsoft.Win32.SafeHandles;

namespace Trading.Silo.Documents;

/// <summary>
/// Writes a file on a disk. A long one is flushed while it is still written, so that disk and processors work at the same time and little is left
/// for the end. The system tells of lost bytes only once: a flush that failed on the way fails all that follow.
/// </summary>
internal sealed class DiskWriter(SafeFileHandle file, long at, Func<SafeFileHandle, Task> flush) : IFileWriter
{
    /// <summary>After so many bytes the next flush is begun, unless the last one still runs.</summary>
    public const int Stride = 4 * 1024 * 1024;

    private long _at = at;
    private long _flushedAt = at;
    private Task _flushing = Task.CompletedTask;

    public ValueTask Write(ReadOnlyMemory<byte> piece)
    {
        RandomAccess.Write(file, piece.Span, _at);
        _at += piece.Length;
        if (_at - _flushedAt >= Stride && _flushing.IsCompletedSuccessfully)
        {
            (_flushedAt, _flushing) = (_at, flush(file));
        }

        return ValueTask.CompletedTask;
    }

    public async ValueTask Flush()
    {
        await _flushing.ConfigureAwait(false);
        (_flushedAt, _flushing) = (_at, flush(file));
        await _flushing.ConfigureAwait(false);
    }

    public void Dispose()
    {
        // Who gives a file up does not ask how its flush went.
        _ = _flushing.ContinueWith(static done => done.Exception, CancellationToken.None, TaskContinuationOptions.OnlyOnFaulted, TaskScheduler.Default);
        file.Dispose();
    }
}

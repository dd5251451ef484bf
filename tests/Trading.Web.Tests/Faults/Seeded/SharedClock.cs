using System.IO.MemoryMappedFiles;

namespace Trading.Web.Tests.Faults.Seeded;

/// <summary>
/// A clock that runs at the real pace and that several processes share through a file. A move also advances the
/// monotonic clock, so a node trusts it and records the skipped time as an outage.
/// </summary>
internal sealed class SharedClock : TimeProvider, IDisposable
{
    private readonly MemoryMappedFile _file;
    private readonly MemoryMappedViewAccessor _offset;

    public SharedClock(string path)
    {
        var stream = new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite);
        _file = MemoryMappedFile.CreateFromFile(
            stream, null, sizeof(long), MemoryMappedFileAccess.ReadWrite, HandleInheritability.None, leaveOpen: false);
        _offset = _file.CreateViewAccessor();
    }

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => System.GetElapsedTime(0).Ticks + _offset.ReadInt64(0);

    public override DateTimeOffset GetUtcNow() => System.GetUtcNow().AddTicks(_offset.ReadInt64(0));

    public void MoveTo(DateTimeOffset instant) => _offset.Write(0, (instant - System.GetUtcNow()).Ticks);

    public void Dispose()
    {
        _offset.Dispose();
        _file.Dispose();
    }
}

using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.IO;
using Trading.Proofs.Primitives;
using Trading.Silo.Storage;

namespace Trading.Silo.Onsite.Recordings;

/// <summary>
/// Stores encrypted recording segments by digest, in a folder separate from the documents. A storage error is returned
/// as a refusal, so that the sender keeps its copy of the segment.
/// </summary>
/// <param name="data">The centre's data directory.</param>
/// <param name="used">Returns the total size of all segments.</param>
internal sealed partial class RecordingStore(RecordingOptions options, string data, Func<long> used, ILogger log)
{
    /// <summary>The limit on concurrent writes, which bounds the threads that a hung disk can block.</summary>
    private const int MaxConcurrentWrites = 16;

    private readonly string _folder = options.FolderIn(data);
    private int _writing;

    /// <summary>
    /// The size of the most recent segment, if that segment was refused for lack of space. The store reports itself as
    /// full until a segment of that size would fit.
    /// </summary>
    private long _refusedSize;

    public RecordingStoreState State { get; private set; } = new(StorageSpaceLevel.Enough, 0);

    private string StagingFolder => Path.Combine(_folder, "arriving");

    /// <summary>Measures the free space and deletes partial files left by a crash.</summary>
    public void MeasureAndCleanUp()
    {
        try
        {
            if (Measure(Interlocked.Read(ref _refusedSize)).Room != StorageSpaceLevel.Away)
            {
                var old = TimeProvider.System.GetUtcNow().AddDays(-1);
                foreach (var file in new DirectoryInfo(StagingFolder).EnumerateFiles("*.part").Where(file => file.LastWriteTimeUtc < old.UtcDateTime))
                {
                    file.Delete();
                }
            }
        }
        catch (Exception e) when (IsDiskError(e))
        {
            UpdateState(State with { Room = StorageSpaceLevel.Away });
        }
    }

    /// <summary>Returns a refusal if this many bytes cannot be stored now; otherwise null.</summary>
    public Refusal? Check(long size)
    {
        StorageSpaceLevel room;
        try
        {
            room = Measure(size).Room;
        }
        catch (Exception e) when (IsDiskError(e))
        {
            room = UpdateState(State with { Room = StorageSpaceLevel.Away }).Room;
        }

        Interlocked.Exchange(ref _refusedSize, room == StorageSpaceLevel.Full ? size : 0);
        return room == StorageSpaceLevel.Full ? RecordingRefusal.RecordingStoreFull
            : room == StorageSpaceLevel.Away ? RecordingRefusal.RecordingStoreAway : null;
    }

    /// <summary>
    /// Stores a recording segment. Returns null once the segment is flushed to disk, or a refusal if the store is full
    /// or unavailable.
    /// </summary>
    /// <param name="size">The approximate size in bytes.</param>
    /// <param name="write">Writes the segment and returns its digest.</param>
    public async Task<Refusal?> Put(long size, Func<Stream, Task<Digest>> write)
    {
        var part = Path.Combine(StagingFolder, $"{RandomNumberGenerator.GetHexString(32, lowercase: true)}.part");
        try
        {
            if (Interlocked.Increment(ref _writing) > MaxConcurrentWrites)
            {
                return RecordingRefusal.RecordingStoreAway;
            }

            if (Check(size) is { } refusal)
            {
                return refusal;
            }

            await Write(part, write);
            return null;
        }
        catch (Exception e) when (IsDiskError(e))
        {
            SegmentWriteFailed(log, e.Message);
            UpdateState(State with { Room = StorageSpaceLevel.Away });
            return RecordingRefusal.RecordingStoreAway;
        }
        finally
        {
            Interlocked.Decrement(ref _writing);
        }
    }

    public Stream? Open(Digest piece)
    {
        try
        {
            return File.OpenRead(PathOf(piece));
        }
        catch (Exception e) when (IsDiskError(e))
        {
            return null;
        }
    }

    public static bool IsDiskError(Exception failure) => failure is IOException or UnauthorizedAccessException;

    private async Task Write(string part, Func<Stream, Task<Digest>> write)
    {
        using var file = new AtomicFile(part);
        var path = PathOf(await write(file.Stream));
        var folder = Folders.Create(Path.GetDirectoryName(path)!);
        file.Commit(path);
        Folders.Flush(folder);
        Folders.Flush(Path.GetDirectoryName(folder)!);
        Folders.Flush(_folder);
    }

    /// <summary>
    /// Measures the free space. A missing configured folder is never created: if its disk is not mounted, recordings
    /// would fill another disk.
    /// </summary>
    private RecordingStoreState Measure(long incomingBytes)
    {
        if (options.Folder.Length > 0 && !Directory.Exists(_folder))
        {
            return UpdateState(State with { Room = StorageSpaceLevel.Away });
        }

        if (!Directory.Exists(StagingFolder) && (options.Folder.Length == 0 || Directory.Exists(_folder)))
        {
            Folders.Create(_folder);
            Folders.Create(StagingFolder);
        }

        var disk = new DriveInfo(_folder);
        var (free, held) = (disk.AvailableFreeSpace, used());
        var (taken, total) = options.Capacity > 0
            ? (held, options.Capacity)
            : (disk.TotalSize - disk.TotalFreeSpace, disk.TotalSize - disk.TotalFreeSpace + free);
        var percent = (int)Math.Clamp(100.0 * taken / Math.Max(total, 1), 0, 100);
        var isFull = free - incomingBytes < options.Reserve || (options.Capacity > 0 && held + incomingBytes > options.Capacity);
        return UpdateState(new RecordingStoreState(
            isFull ? StorageSpaceLevel.Full
                : percent >= RecordingStoreState.WarningPercent ? StorageSpaceLevel.Low : StorageSpaceLevel.Enough,
            percent));
    }

    private RecordingStoreState UpdateState(RecordingStoreState state)
    {
        if (state.Room != State.Room && state.Room != StorageSpaceLevel.Enough)
        {
            StorageStateChanged(log, state.Room, state.Percent);
        }

        return State = state;
    }

    private string PathOf(Digest piece) => Path.Combine(_folder, RelativePathOf(piece));

    internal static string RelativePathOf(Digest piece)
    {
        var name = piece.ToString();
        return Path.Combine(name[..2], name[2..4], $"{name}.bidseal");
    }

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "The recording store is {Room}, at {Percent} %. Other functions are not affected.")]
    private static partial void StorageStateChanged(ILogger log, StorageSpaceLevel room, int percent);

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "Could not store a recording segment; it remains at its source: {Cause}")]
    private static partial void SegmentWriteFailed(ILogger log, string cause);
}

using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Recordings;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Venues;
using Trading.Grains.Workstations;

namespace Trading.Silo.Onsite.Recordings;

/// <summary>
/// Imports video files from the folder that cameras write to. A file is deleted only after the journal records that it
/// was encrypted and stored, or that it was discarded because it is several days old and the room was not booked. All
/// other files stay, and are listed with the reason.
/// </summary>
internal sealed class CameraFileImporter(
    RecordingOptions options,
    RecordingSegmentReceiver intake,
    ISeatDirectory seats,
    InstalledCentres centres,
    TimeProvider time)
{
    /// <summary>
    /// The maximum number of files examined in one scan. Further files are picked up once earlier ones have been
    /// removed.
    /// </summary>
    internal const int MaxFilesPerScan = 200_000;

    /// <summary>Skips links, and the dot-prefixed temporary files of copying tools.</summary>
    private static readonly EnumerationOptions ScanOptions = new()
    {
        RecurseSubdirectories = true, MaxRecursionDepth = 4, IgnoreInaccessible = false, AttributesToSkip = FileAttributes.Hidden | FileAttributes.ReparsePoint,
    };

    /// <summary>
    /// Refusals that are cached until the file changes, since rechecking would read the whole file on every scan.
    /// </summary>
    private static readonly Refusal[] CachedRefusals = [RecordingRefusal.CamerasShareName, RecordingRefusal.TooManyPieces, CentreRefusal.CentreElsewhere];

    private static readonly Refusal[] CentreWideRefusals =
    [
        RecordingRefusal.RecordingStoreFull,
        RecordingRefusal.RecordingStoreAway,
        RecordingRefusal.RecordingKeepersMissing
    ];

    private Dictionary<string, ObservedFile> _seen = [];

    public ImmutableArray<UnimportedCameraFile> Waiting { get; private set; } = [];

    public bool IsUnavailable { get; private set; }

    public async Task Scan(CancellationToken cancellation)
    {
        try
        {
            _seen = new DirectoryInfo(options.Inbox).EnumerateFiles("*", ScanOptions).Take(MaxFilesPerScan).ToDictionary(file => file.FullName, Observe);
            IsUnavailable = false;
        }
        catch (Exception e) when (RecordingStore.IsDiskError(e))
        {
            (IsUnavailable, Waiting) = (true, []);
            return;
        }

        var scan = new CameraScanState();
        foreach (var seen in _seen.Values.Where(one => one.IsSettled).OrderBy(one => Path.GetFileName(one.File.FullName), StringComparer.Ordinal))
        {
            cancellation.ThrowIfCancellationRequested();
            var path = Path.GetRelativePath(options.Inbox, seen.File.FullName);
            var (centre, camera) = CameraFile.Read(path, centres);
            var refusal = seen.Verdict ?? await TryImport(seen, camera, scan, cancellation);
            seen.Verdict = CachedRefusals.Contains(refusal) ? refusal : null;
            if (CentreWideRefusals.Contains(refusal))
            {
                scan.BlockedCentres[centre ?? CentreId.All] = refusal!;
            }

            if (refusal is not null)
            {
                var deleted = refusal == RecordingRefusal.RecordingUnbooked
                    ? BeijingDay.EndOf(BeijingDay.Of(seen.Written)).AddDays(options.UnbookedDays)
                    : (DateTimeOffset?)null;
                scan.Waiting.Add((new UnimportedCameraFile(centre, path, refusal, deleted), seen, camera));
            }
        }

        await Discard(scan);
    }

    private ObservedFile Observe(FileInfo file)
    {
        var systemNow = TimeProvider.System.GetUtcNow();
        var before = _seen.GetValueOrDefault(file.FullName);
        if (before is not null && before.File == FileSnapshot.Of(file))
        {
            before.IsSettled = systemNow - before.Since >= options.Settled;
            return before;
        }

        // File times use the system clock, which may differ from the centre's clock. To convert the modification time,
        // subtract the file's age from the centre's current time.
        var age = systemNow - file.LastWriteTimeUtc;
        return new ObservedFile(FileSnapshot.Of(file), before?.First ?? systemNow, systemNow, time.GetUtcNow() - (age > TimeSpan.Zero ? age : TimeSpan.Zero));
    }

    /// <summary>
    /// Tries to import a camera file. Returns the refusal, or null if the file was stored or is still being written.
    /// </summary>
    private async Task<Refusal?> TryImport(ObservedFile seen, CameraFile? camera, CameraScanState scan, CancellationToken cancellation)
    {
        try
        {
            if (seen.File.Length == 0)
            {
                return RecordingRefusal.PieceEmpty;
            }

            if (seen.File.Length > PieceTerms.CameraBytes)
            {
                return RecordingRefusal.CameraFileTooLarge;
            }

            if (camera is null)
            {
                return RecordingRefusal.CameraFileMisnamed;
            }

            return await Import(seen, camera, scan, cancellation);
        }
        catch (Exception e) when (RecordingStore.IsDiskError(e))
        {
            return File.Exists(seen.File.FullName) ? RecordingRefusal.CameraFileStuck : null;
        }
    }

    private async Task<Refusal?> Import(ObservedFile seen, CameraFile camera, CameraScanState scan, CancellationToken cancellation)
    {
        if (seen.Length is null)
        {
            await using var head = File.OpenRead(seen.File.FullName);
            seen.Length = Mp4DurationReader.Of(head) ?? TimeSpan.Zero;
        }

        var until = camera.From + seen.Length.Value;
        var (isKnown, bookings) = await RoomOf(camera, until, scan);
        var times = RecordingCoverageCalculator.MergePeriods(
            bookings.Select(one => (one.From - SegmentTimeRules.Margin, one.Until + SegmentTimeRules.Margin)));
        if (bookings.IsEmpty && !isKnown)
        {
            return RecordingRefusal.CameraRoomUnknown;
        }

        if (seen.Length == TimeSpan.Zero)
        {
            return RecordingRefusal.CameraFileUnreadable;
        }

        if (camera.IsClockOff(until, seen.Written, seen.Since - seen.First))
        {
            return RecordingRefusal.RecorderClockOff;
        }

        if (bookings.IsEmpty)
        {
            return RecordingRefusal.RecordingUnbooked;
        }

        if (!times.Any(one => one.From <= camera.From && until <= one.Until))
        {
            return RecordingRefusal.PieceBeyondBooking;
        }

        var refusal = scan.BlockedCentres.GetValueOrDefault(camera.Centre ?? CentreId.All);
        if (refusal is not null)
        {
            return refusal;
        }

        if (!seen.IsKept)
        {
            await using var video = File.OpenRead(seen.File.FullName);
            refusal = await intake.Receive(camera, until, video, bookings, cancellation);
            seen.IsKept = refusal is null;
        }

        if (seen.IsKept)
        {
            Remove(seen);
        }

        return refusal;
    }

    /// <summary>
    /// Returns whether the room exists, and its bookings for tenders or for external openings and evaluations.
    /// </summary>
    private async Task<(bool IsKnown, ImmutableArray<RoomOccupancy> Holders)> RoomOf(CameraFile camera, DateTimeOffset until, CameraScanState scan)
    {
        var (centre, room, day) = (camera.Centre, camera.Source.Room, BeijingDay.Of(camera.From));
        if (!scan.Rooms.TryGetValue((centre, room, day), out var found))
        {
            // Load the room's bookings for the start day and the next day. That is enough, because a video file is at
            // most one day long.
            found = scan.Rooms[(centre, room, day)] = (
                (await seats.Day(centre, day)).Venues.Contains(room),
                await seats.OfRoom(centre, room, BeijingDay.StartOf(day), BeijingDay.EndOf(day.AddDays(1))));
        }

        return (
            found.IsKnown,
            [
                .. found.Holders.Where(one =>
                    one.From < until
                    && camera.From < one.Until
                    && (one.Tender is not null || one.Use != VenueUse.Other))
            ]);
    }

    private async Task Discard(CameraScanState scan)
    {
        var now = time.GetUtcNow();
        var left = scan.Waiting.Where(one => !(one.Shown.Deleted <= now)).Select(one => one.Shown).ToList();
        foreach (var day in scan.Waiting.Where(one => one.Shown.Deleted <= now)
            .GroupBy(one => (one.Camera!.Centre, one.Camera.Source.Room, BeijingDay.Of(one.Camera.From))))
        {
            await intake.RecordDiscarded(new DiscardedCameraFiles(
                day.Key.Centre, day.Key.Room, day.Min(one => one.Camera!.From),
                day.Max(one => one.Camera!.From + one.Seen.Length!.Value), day.Count(),
                day.Sum(one => one.Seen.File.Length)));
            foreach (var (shown, seen, _) in day)
            {
                try
                {
                    Remove(seen);
                }
                catch (Exception e) when (RecordingStore.IsDiskError(e))
                {
                    left.Add(shown with { Why = RecordingRefusal.CameraFileStuck, Deleted = null });
                }
            }
        }

        Waiting = [.. left];
    }

    /// <summary>Deletes the file only if it is unchanged since the scan.</summary>
    private static void Remove(ObservedFile seen)
    {
        if (new FileInfo(seen.File.FullName) is { Exists: true } file && seen.File == FileSnapshot.Of(file))
        {
            file.Delete();
        }
    }

    /// <summary>A file's state at one moment. A <see cref="FileInfo"/> forgets it when the file is opened.</summary>
    private sealed record FileSnapshot(string FullName, long Length, DateTime LastWriteTimeUtc)
    {
        public static FileSnapshot Of(FileInfo file) => new(file.FullName, file.Length, file.LastWriteTimeUtc);
    }

    /// <summary>A camera file seen by the scans.</summary>
    /// <param name="First">When a file of this name was first seen, by the system clock.</param>
    /// <param name="Since">When the file was last seen to change.</param>
    /// <param name="Written">When the file was last modified, by the centre's clock.</param>
    private sealed record ObservedFile(FileSnapshot File, DateTimeOffset First, DateTimeOffset Since, DateTimeOffset Written)
    {
        public bool IsSettled { get; set; }

        /// <summary>The video's duration: null if not yet read, zero if unreadable.</summary>
        public TimeSpan? Length { get; set; }

        public bool IsKept { get; set; }

        public Refusal? Verdict { get; set; }
    }

    /// <summary>The state of one scan.</summary>
    private sealed class CameraScanState
    {
        public Dictionary<(CentreId? Centre, string Room, DateOnly Day), (bool IsKnown, ImmutableArray<RoomOccupancy> Holders)> Rooms { get; } = [];

        /// <summary>
        /// For each centre, the reason why none of its files can be imported in this scan, such as full storage. The
        /// installation's default centre has no id, so it is stored under <c>CentreId.All</c>.
        /// </summary>
        public Dictionary<CentreId, Refusal> BlockedCentres { get; } = [];

        public List<(UnimportedCameraFile Shown, ObservedFile Seen, CameraFile? Camera)> Waiting { get; } = [];
    }
}

using System.Globalization;
using Trading.Grains.Law;
using Trading.Grains.Recordings;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Venues;

namespace Trading.Silo.Onsite.Recordings;

/// <summary>
/// A camera file's parsed path, <c>[DIVISION/]ROOM/[CAMERA/]yyyyMMdd-HHmmss.mp4</c>, with the start in Beijing time.
/// </summary>
internal sealed record CameraFile(CentreId? Centre, RecordingSource Source, DateTimeOffset From)
{
    /// <param name="path">The file's path, relative to the folder that cameras write to.</param>
    /// <returns>The centre and the parsed file. The file is null if the path does not match the pattern.</returns>
    public static (CentreId? Centre, CameraFile? File) Read(string path, InstalledCentres centres)
    {
        var parts = path.Split(Path.DirectorySeparatorChar);
        CentreId? centre = null;
        if (parts.Length > 2 && centres.TryFind(parts[0], out var named))
        {
            (centre, parts) = (named.Id, parts[1..]);
        }

        return (centre, parts.Length is 2 or 3 && parts[..^1].All(name => name.Length <= VenueState.MaxNameLength && !name.Any(char.IsControl))
            && DateTime.TryParseExact(parts[^1].ToLowerInvariant(), "yyyyMMdd-HHmmss'.mp4'", CultureInfo.InvariantCulture, DateTimeStyles.None, out var begin)
            && begin.Year is > 1900 and < 9000
                ? new CameraFile(
                    centre,
                    new RecordingSource(parts[0], Camera: parts.Length == 3 ? parts[1] : null),
                    new DateTimeOffset(begin, BeijingDay.Offset).ToUniversalTime())
                : null);
    }

    /// <summary>
    /// Whether the camera's clock appears to be wrong. The clock is fast if the video claims to end after the file was
    /// written. A slow clock looks the same as a late export, so it is detected only if the file was seen growing
    /// during the recording.
    /// </summary>
    /// <param name="written">When the file was last modified, by the centre's clock.</param>
    /// <param name="grew">How long the file was observed to grow.</param>
    public bool IsClockOff(DateTimeOffset until, DateTimeOffset written, TimeSpan grew)
    {
        var late = written - until;
        return late < -SegmentTimeRules.MaxClockSkew
            || (grew >= (until - From) / 2
                && Math.Round(late.TotalHours) is >= 1 and var hours
                && (late - TimeSpan.FromHours(hours)).Duration() <= SegmentTimeRules.MaxClockSkew);
    }
}

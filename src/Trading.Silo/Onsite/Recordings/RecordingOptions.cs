namespace Trading.Silo.Onsite.Recordings;

/// <summary>Settings for storing and importing audio and video recordings (docs/concepts/onsite/recordings.md).</summary>
public sealed record RecordingOptions
{
    public const string Section = "Recordings";

    internal string FolderIn(string data) => Path.GetFullPath(Folder.Length > 0 ? Folder : Path.Combine(data, "recordings"));

    /// <summary>
    /// Existing folder for recordings, ideally on its own disk; if empty, <c>recordings</c> in the data directory.
    /// </summary>
    public string Folder { get; init; } = "";

    /// <summary>Maximum bytes of recordings; 0 for no limit other than the disk.</summary>
    public long Capacity { get; init; }

    /// <summary>Bytes to leave free, so that recordings cannot fill a shared disk.</summary>
    public long Reserve { get; init; } = 5L * 1024 * 1024 * 1024;

    /// <summary>The folder into which the centre's cameras write; none if empty.</summary>
    public string Inbox { get; init; } = "";

    /// <summary>
    /// Interval, in real time, at which the recordings folder and the cameras' inbox folder are polled.
    /// </summary>
    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Time for which a camera's file must be unchanged before it is imported.</summary>
    public TimeSpan Settled { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>
    /// Days to keep a camera file that matches no room booking, so that staff have time to notice a wrong camera clock.
    /// </summary>
    public int UnbookedDays { get; init; } = 3;

    /// <summary>
    /// Length of each segment that the browser at an evaluation seat records, 1 to 120 seconds. A browser crash loses
    /// the current segment.
    /// </summary>
    public int PieceSeconds { get; init; } = 60;

    /// <exception cref="InvalidDataException">A setting is out of range.</exception>
    internal RecordingOptions Validate()
    {
        if (PieceSeconds is < 1 or > 120)
        {
            throw new InvalidDataException("Recordings:PieceSeconds must be from 1 to 120.");
        }

        if (UnbookedDays is < 0 or > 366)
        {
            throw new InvalidDataException("Recordings:UnbookedDays must be from 0 to 366.");
        }

        if (Capacity < 0 || Reserve < 0)
        {
            throw new InvalidDataException(
                "Recordings:Capacity and Recordings:Reserve are sizes in bytes and must not be negative.");
        }

        if (Interval <= TimeSpan.Zero || Interval > TimeSpan.FromDays(1) || Settled < TimeSpan.Zero)
        {
            throw new InvalidDataException(
                "Recordings:Interval must be positive and at most one day, and Recordings:Settled must not be negative.");
        }

        return this;
    }
}

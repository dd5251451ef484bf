using System.Globalization;
using Trading.Proofs.Log;

namespace Trading.Grains.Records;

/// <summary>
/// Checks an archive's times against third-party evidence: the RFC 3161 timestamps of its log checkpoints.
/// </summary>
public static class TimestampChecks
{
    /// <summary>The tolerated clock skew.</summary>
    private static readonly TimeSpan MaxClockSkew = TimeSpan.FromMinutes(10);

    /// <summary>
    /// The maximum tolerated delay between recording an event and publishing it in the log. The delay is normally under
    /// a minute, but can reach hours after a very busy bid deadline.
    /// </summary>
    private static readonly TimeSpan MaxPublishDelay = TimeSpan.FromDays(1);

    /// <summary>
    /// Checks that each timestamp is valid and covers an earlier or current state (checkpoint) of the archive's log.
    /// Also detects backdated events: an event must not be missing from a checkpoint that was timestamped well after
    /// the event's claimed time. Returns a sentence that states from when the timestamps prove the events, and how many
    /// events have no timestamp.
    /// </summary>
    public static string Verify(PublishedRecord record)
    {
        var events = Coverage(record);
        if (events.Find(one => one.Stamp is not null)?.Stamp is not { } first)
        {
            return "no timestamp: the event times are not independently confirmed, "
                + "so a backdated archive signed with the same keys could not be detected";
        }

        var uncovered = events.FindAll(one => one.Stamp is null);
        var lag = events.Select(one => one.Stamp?.At - one.Line.RecordedAt ?? TimeSpan.Zero).Append(TimeSpan.Zero).Max();
        return (uncovered.Find(one => ArchivedOutcome.IsDecisive(record, one.Line)) is { Line: var decisive }
                ? $"no timestamp covers event {decisive.Version} ({decisive.Type})"
                : string.Create(
                    CultureInfo.InvariantCulture,
                    $"first timestamped by {first.Service} at {first.At:yyyy-MM-dd HH:mm} UTC; each timestamp is at most {FormatLag(lag)} later than its event"))
            + (uncovered.Count > 0
                ? string.Create(
                    CultureInfo.InvariantCulture,
                    $"; {uncovered.Count} events have no timestamp, so their times are not independently confirmed")
                : "")
            + (record.StampServices is null ? "; the timestamp authority's certificate comes from the archive itself (supply your own with --stamp-ca)" : "");
    }

    /// <summary>
    /// Verifies the archive's timestamps and pairs each event with the earliest timestamp that covers it, if any.
    /// </summary>
    internal static List<EventTimestampCoverage> Coverage(PublishedRecord record)
    {
        var stamps = record.Stamps.Select(one => Read(record, one)).OrderBy(one => one.Size).ToArray();
        var events = new List<EventTimestampCoverage>();
        foreach (var (shown, proof) in record.Events.Zip(record.Proofs))
        {
            var (version, at) = (shown.Line.Version, shown.Line.RecordedAt);
            var before = stamps.LastOrDefault(one => one.Size <= proof.Index && one.From <= version);
            ArchiveAssert.That(
                before is null || at >= before.At - MaxPublishDelay,
                () => $"event {version} is dated {FormatTime(at)}, but was not yet in the centre's audit log when "
                    + $"{before!.Service} timestamped the log at {FormatTime(before.At)}: the event is backdated");
            if (stamps.FirstOrDefault(one => one.Size > proof.Index && one.From <= version) is not { } covering)
            {
                events.Add(new EventTimestampCoverage(shown.Line, null));
                continue;
            }

            ArchiveAssert.That(
                at <= covering.At + MaxClockSkew,
                () => $"event {version} is dated {FormatTime(at)}, but {covering.Service} had already timestamped it "
                    + $"at {FormatTime(covering.At)}: the event is postdated");
            ArchiveAssert.That(
                covering.At - at <= ArchivedTimestamp.Longest,
                () => $"event {version} is dated {FormatTime(at)}, but was not timestamped until "
                    + $"{FormatTime(covering.At)}, by {covering.Service}: a gap of more than "
                    + $"{ArchivedTimestamp.Longest.Days} days is treated as backdating");
            events.Add(new EventTimestampCoverage(shown.Line, covering));
        }

        return events;
    }

    private static VerifiedTimestamp Read(PublishedRecord record, ArchivedTimestamp one)
    {
        var (note, checkpoint) = (SignedNote.Parse(one.Stamp.Checkpoint), one.Stamp.Read());
        ArchiveAssert.Same(
            record.Checkpoint.Origin, checkpoint.Origin, "log name (origin) in the timestamped checkpoint");
        ArchiveAssert.That(
            new ConsistencyProof(checkpoint.Size, record.Checkpoint.Size, one.Path).Check(checkpoint.Root, record.Checkpoint.Root),
            () => string.Create(
                CultureInfo.InvariantCulture,
                $"the centre's audit log as it was timestamped ({checkpoint.Size} entries) is not an earlier state of "
                + $"the audit log in this archive"));
        ArchiveAssert.That(
            note.Signatures.Length > 0 && one.Stamp.Fault(record.StampServices) is null,
            () => $"the timestamp on the first {checkpoint.Size.ToString(CultureInfo.InvariantCulture)} entries of the "
                + $"centre's audit log is invalid: {one.Stamp.Fault(record.StampServices)}");
        var stamp = one.Stamp.Stamps()[0];
        return new VerifiedTimestamp(one.From, checkpoint.Size, stamp.At, stamp.Service);
    }

    private static string FormatLag(TimeSpan lag) => lag < TimeSpan.FromHours(2) ? $"{(int)Math.Ceiling(lag.TotalMinutes)} minutes"
        : lag < TimeSpan.FromDays(2) ? $"{(int)Math.Ceiling(lag.TotalHours)} hours"
        : $"{(int)Math.Ceiling(lag.TotalDays)} days";

    private static string FormatTime(DateTimeOffset at) => at.ToString("yyyy-MM-dd HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    internal sealed record EventTimestampCoverage(ArchivedEventHeader Line, VerifiedTimestamp? Stamp);

    internal sealed record VerifiedTimestamp(long From, long Size, DateTimeOffset At, string Service);
}

using System.Collections.Immutable;
using Trading.Grains.Venues;
using Trading.Grains.Workstations;

namespace Trading.Grains.Recordings;

/// <summary>A period during which a room, or one seat in it, must be recorded.</summary>
/// <param name="Seat">The seat's code; null if the whole room is to be recorded.</param>
public sealed record BookedRecordingPeriod(string Room, string? Seat, DateTimeOffset From, DateTimeOffset Until);

/// <summary>
/// Compares recorded segments with the booked periods to find gaps in a tender's recordings. Gaps are computed on
/// demand and never stored.
/// </summary>
public static class RecordingCoverageCalculator
{
    /// <summary>The booking number of a committee's call. The time between two takes of a call is no gap.</summary>
    internal const int CallBooking = 0;

    /// <summary>
    /// Returns the periods to record: rooms booked for openings or evaluations, and camera seats while occupied.
    /// </summary>
    public static ImmutableArray<BookedRecordingPeriod> BookedPeriodsOf(TenderAttendance attendance) =>
    [
        .. attendance.Rooms.Where(one => one.Use != VenueUse.Other).Select(one => new BookedRecordingPeriod(one.Venue, null, one.From, one.Until))
            .Concat(attendance.Seats.SelectMany(one => one.Seats.Select(seat => new BookedRecordingPeriod(seat.Venue, null, one.From, one.Until))))
            .Concat(
                from checkIn in attendance.CheckIns
                join booking in attendance.Seats on checkIn.Booking equals booking.Number
                where checkIn.Seat.HasCamera
                select new BookedRecordingPeriod(
                    checkIn.Seat.Venue,
                    checkIn.Seat.Code,
                    Later(checkIn.At, booking.From),
                    Earlier(checkIn.LeftAt ?? booking.Until, booking.Until)))
            .Where(one => one.From < one.Until).Distinct(),
    ];

    public static RecordingList ListOf(TenderRecordings state, ImmutableArray<BookedRecordingPeriod> booked, DateTimeOffset now)
    {
        var (times, stored) = (booked.ToLookup(one => (one.Room, one.Seat)), state.Tracks.ToLookup(one => (one.Source.Room, one.Source.Seat)));
        ImmutableArray<RecordingTrack> tracks =
        [
            .. times.Select(place => place.Key).Union(stored.Select(place => place.Key))
                .SelectMany(place => TracksOf(new RecordingSource(place.Room, place.Seat), times[place], stored[place], now))
                .OrderBy(track => track.From).ThenBy(track => track.Source.ToString(), StringComparer.Ordinal),
        ];
        Proofs.Primitives.Digest[] digests = [.. tracks.SelectMany(track => track.Pieces).Select(piece => piece.Sm3).Distinct()];
        var recorded = tracks.GroupBy(track => track.Source)
            .Sum(source => MergePeriods(
                source.SelectMany(track => track.Pieces).Select(piece => (piece.From, piece.Until)))
                .Sum(time => (time.Until - time.From).Ticks));
        var sum = new RecordingSum(
            RecordingSum.RootOf(digests),
            digests.Length,
            recorded / TimeSpan.TicksPerSecond,
            tracks.SelectMany(track => track.Gaps).Sum(gap => gap.Seconds));
        return new RecordingList(state.Tender, tracks, sum, state.Published?.Sum);
    }

    /// <summary>Merges adjacent and overlapping periods, earliest first.</summary>
    public static List<(DateTimeOffset From, DateTimeOffset Until)> MergePeriods(IEnumerable<(DateTimeOffset From, DateTimeOffset Until)> times)
    {
        var merged = new List<(DateTimeOffset From, DateTimeOffset Until)>();
        foreach (var time in times.OrderBy(one => one.From))
        {
            if (merged.Count > 0 && time.From <= merged[^1].Until)
            {
                merged[^1] = (merged[^1].From, Later(merged[^1].Until, time.Until));
            }
            else
            {
                merged.Add(time);
            }
        }

        return merged;
    }

    private static IEnumerable<RecordingTrack> TracksOf(
        RecordingSource place,
        IEnumerable<BookedRecordingPeriod> booked,
        IEnumerable<StoredRecordingTrack> stored,
        DateTimeOffset now)
    {
        var times = MergePeriods(booked.Select(one => (one.From, one.Until)));

        // Some recorded segments may lie outside every booking, for example because a booking was cancelled midway.
        // Check these for gaps only from the first such segment to the last.
        times = MergePeriods(times.Concat(
            from track in stored
            from unbooked in track.Pieces.Select(one => one.Piece)
                .Where(piece => !times.Any(time => Overlaps(piece, time)))
                .GroupBy(piece => track.Booking == CallBooking ? piece.Take : "")
            select (unbooked.Min(piece => piece.From), unbooked.Max(piece => piece.Until))));
        foreach (var time in times.Where(time => time.From < now + SegmentTimeRules.MaxClockSkew))
        {
            var sources = stored.SelectMany(track => track.Pieces.Select(one => one.Piece)
                .Where(piece => Overlaps(piece, time))
                .Select(piece => (track.Source, Piece: piece)))
                .ToLookup(one => one.Source, one => one.Piece);
            foreach (var source in sources.Select(one => one.Key).DefaultIfEmpty(place))
            {
                ImmutableArray<RecordedPiece> pieces = [.. sources[source].DistinctBy(piece => piece.Sm3).OrderBy(piece => piece.From)];
                yield return new RecordingTrack(source, time.From, time.Until, pieces, [.. GapsOf(pieces, time.From, time.Until, now)]);
            }
        }
    }

    /// <summary>
    /// Finds the periods that no recording segment covers. The time just before now is ignored, because its segments
    /// may still be uploading.
    /// </summary>
    private static IEnumerable<RecordingGap> GapsOf(ImmutableArray<RecordedPiece> pieces, DateTimeOffset from, DateTimeOffset until, DateTimeOffset now)
    {
        var end = Earlier(until, now - SegmentTimeRules.Margin);
        foreach (var covered in MergePeriods(pieces.Select(piece => (piece.From, piece.Until))).Append((From: end, Until: end)))
        {
            if (covered.From - from >= SegmentTimeRules.MinGap)
            {
                yield return new RecordingGap(from, covered.From);
            }

            from = Later(from, covered.Until);
        }
    }

    private static bool Overlaps(RecordedPiece piece, (DateTimeOffset From, DateTimeOffset Until) time) => piece.From < time.Until && time.From < piece.Until;

    private static DateTimeOffset Later(DateTimeOffset one, DateTimeOffset other) => one > other ? one : other;

    private static DateTimeOffset Earlier(DateTimeOffset one, DateTimeOffset other) => one < other ? one : other;
}

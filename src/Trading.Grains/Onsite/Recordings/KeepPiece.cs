using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Recordings;

/// <summary>
/// Adds the digest and times of a stored audio and video segment to a tender's recordings. Adding the same segment
/// again has no effect.
/// </summary>
/// <param name="Key">
/// The encrypted key shares from the segment's header. They are stored only for the first segment of a take (one
/// recording run).
/// </param>
[Act("登记录音录像片段", "Records the digest and times of a sealed recording segment.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record KeepPiece(CentreId? Centre, RecordingSource Source, int Booking, KeptPiece Kept, RecordingKeyEnvelopes Key) : RecordingCommand
{
    internal override Decision<RecordingEvent> Decide(TenderRecordings state, CommandEnvelope<RecordingCommand> act)
    {
        var piece = Kept.Piece;
        var pieces = state.Tracks
            .FirstOrDefault(track => track.Source == Source && track.Booking == Booking)?.Pieces ?? [];
        var isNewTake = !state.Takes.ContainsKey(piece.Take);
        var recorded = new PieceKept(Source, Booking, Kept) { At = act.ReceivedAt, By = act.Actor };
        if (!state.Takes.IsEmpty && Centre != state.Centre)
        {
            return CentreRefusal.CentreElsewhere;
        }

        if (pieces.Any(one => one.Piece.Sm3 == piece.Sm3))
        {
            return Nothing;
        }

        if (SegmentTimeRules.Check(piece.From, piece.Until, act.ReceivedAt) is { } refusal)
        {
            return refusal;
        }

        // Refuse overlapping recording segments only if they come from a room camera. A member's seat can produce
        // overlaps when its browser page is open twice, and it cannot resend those segments.
        if (Source.Seat is null && state.FindOverlapping(Source, piece.From, piece.Until).Any())
        {
            return RecordingRefusal.CamerasShareName;
        }

        if (pieces.Count >= TenderRecordings.MostPieces
            || (isNewTake && state.Takes.Count >= TenderRecordings.MostTakes))
        {
            return RecordingRefusal.TooManyPieces;
        }

        if (isNewTake)
        {
            return ImmutableArray.Create<RecordingEvent>(
                new TakeBegun(Centre, Key) { At = act.ReceivedAt, By = act.Actor }, recorded);
        }

        return recorded;
    }
}

[Title("开始一段录音录像", "Recording started")]
[Visible(Visibility.Restricted)]
public sealed record TakeBegun(CentreId? Centre, RecordingKeyEnvelopes Key) : RecordingEvent
{
    internal override TenderRecordings Evolve(TenderRecordings state) => state with { Centre = Centre, Takes = state.Takes.SetItem(Key.Take, Key) };
}

[Title("登记录音录像片段", "Recording segment stored")]
[Visible(Visibility.Restricted)]
public sealed record PieceKept(RecordingSource Source, int Booking, KeptPiece Kept) : RecordingEvent
{
    internal override TenderRecordings Evolve(TenderRecordings state) => state with
    {
        Tracks = state.Tracks.FirstOrDefault(track => track.Source == Source && track.Booking == Booking) is { } own
            ? state.Tracks.Replace(own, own with { Pieces = own.Pieces.Add(Kept) })
            : state.Tracks.Add(new StoredRecordingTrack(Source, Booking, [Kept])),
    };
}

/// <summary>
/// Publishes the Merkle root of a tender's recording segments once the tender has a result, and again if a segment
/// arrives later. Has no effect if nothing changed.
/// </summary>
/// <param name="Booked">The periods that should have been recorded.</param>
[Act("公布录音录像摘要", "Publishes the root digest of a tender's recording segments, with the time recorded and missing.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record PublishRecordingRoot(ImmutableArray<BookedRecordingPeriod> Booked) : RecordingCommand
{
    internal override Decision<RecordingEvent> Decide(TenderRecordings state, CommandEnvelope<RecordingCommand> act) =>
        state.Takes.IsEmpty ? RecordingRefusal.NothingRecorded
        : RecordingCoverageCalculator.ListOf(state, Booked, act.ReceivedAt).Sum is var sum && sum == state.Published?.Sum ? Nothing
        : new RecordingRootPublished(sum) { At = act.ReceivedAt, By = act.Actor };
}

[Title("公布录音录像摘要", "Digest of recordings published")]
public sealed record RecordingRootPublished(RecordingSum Sum) : RecordingEvent
{
    internal override TenderRecordings Evolve(TenderRecordings state) => state with { Published = new PublishedRoot(Sum, At) };
}

using Trading.Grains.Shell;

namespace Trading.Grains.Recordings;

/// <summary>Stores the sealed recordings of a committee's call. The caller must check the membership.</summary>
public interface ICallRecordingService
{
    Task<(PieceTerms? Terms, Refusal? Refusal)> Terms(CentreId? centre, TenderId tender);

    /// <summary>Stores a segment, whose seat is the member's number in the committee.</summary>
    Task<(RecordedPiece? Piece, Refusal? Refusal)> Receive(
        TenderId tender, LotId lot, SeatRecordingSegment sent, CancellationToken cancellation);
}

using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Recordings;

/// <summary>The machine beside recordings, as pages and the interface ask it. What it knows by heart may lag the journal by a moment.</summary>
public interface IRecordingDesk
{
    /// <summary>Who keeps recordings, and what was deleted.</summary>
    KeeperBook Book { get; }

    /// <summary>Returns a page of a centre's recorded tenders, latest first.</summary>
    Paged<RecordedTender> Latest(CentreId? centre, int page, int size);

    /// <summary>Returns a centre's tenders with a playback request, or with takes sealed to other keys than the current ones.</summary>
    IEnumerable<RecordedTender> AwaitingKeepers(CentreId? centre, KeeperKeys current);

    /// <summary>Null where there is no piece of it.</summary>
    RecordedTender? Find(TenderId tender);

    /// <summary>Whether a seat or a camera of this centre had something to seal, and found no keepers.</summary>
    bool WantsKeepers(CentreId? centre);

    /// <summary>As it was last seen: asking never waits for a disk.</summary>
    RecordingStoreState Store { get; }

    /// <summary>What lies in the cameras' folder, and was not taken.</summary>
    ImmutableArray<WaitingFile> Waiting { get; }

    /// <summary>Whether the cameras' folder is set, and cannot be read.</summary>
    bool IsInboxAway { get; }

    /// <summary>For whoever is checked in for this seat now.</summary>
    Task<(PieceTerms? Terms, Refusal? Refusal)> Terms(Actor sitter, string seat);

    /// <summary>Takes a piece from whoever was checked in for the seat at that time; the same one again does no harm.</summary>
    Task<(RecordedPiece? Piece, Refusal? Refusal)> Take(Actor sitter, SeatPiece piece, CancellationToken cancellation);
}

/// <summary>A sealed piece as a seat sends it.</summary>
public sealed record SeatPiece(CentreId? Centre, string Seat, DateTimeOffset From, DateTimeOffset Until, ReadOnlyMemory<byte> File);

/// <summary>What lists and the inbox need to know of a tender's recordings.</summary>
/// <param name="Last">When its latest piece ended.</param>
/// <param name="Takes">How many have envelopes for which keys.</param>
/// <param name="Asked">Playbacks for which no second keeper has come.</param>
public sealed record RecordedTender(
    TenderId Tender, CentreId? Centre, int Pieces, long Bytes, DateTimeOffset Last, ImmutableDictionary<KeeperKeys, int> Takes, ImmutableArray<Playback> Asked, ShareOffer? Offer)
{
    /// <summary>Null before the result.</summary>
    public PublishedRoot? Published { get; init; }
}

/// <param name="Percent">How much of it is in use.</param>
public sealed record RecordingStoreState(StoreRoom Room, int Percent)
{
    public const int WarningPercent = 80;
}

public enum StoreRoom
{
    Enough,

    /// <summary>From <see cref="RecordingStoreState.WarningPercent"/> on.</summary>
    Low,

    Full,

    /// <summary>Its folder is not there, or cannot be written.</summary>
    Away,
}

/// <param name="Path">Below the cameras' folder.</param>
/// <param name="Deleted">When it will be, where it lies outside every booking; null where it stays until somebody takes it away.</param>
public sealed record WaitingFile(CentreId? Centre, string Path, Refusal Why, DateTimeOffset? Deleted = null);

using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Recordings;

/// <summary>The recording service used by pages and the API. Its cached state may briefly lag the journal.</summary>
public interface IRecordingService
{
    /// <summary>The appointed key-share holders and the recent deletions of camera files.</summary>
    RecordingCustodyState Book { get; }

    /// <summary>Returns a page of a centre's recorded tenders, latest first.</summary>
    Paged<TenderRecordingSummary> Latest(CentreId? centre, int page, int size);

    /// <summary>
    /// Returns a centre's tenders on which key-share holders must act, because a playback request is pending or
    /// recordings are not yet encrypted to the current holders' keys.
    /// </summary>
    IEnumerable<TenderRecordingSummary> AwaitingKeyShareHolders(CentreId? centre, KeeperKeys current);

    /// <summary>Returns a tender's recording summary; null if it has no segments.</summary>
    TenderRecordingSummary? Find(TenderId tender);

    /// <summary>
    /// Whether a seat or camera could not encrypt a recording because the centre has no key-share holders.
    /// </summary>
    bool NeedsKeyShareHolders(CentreId? centre);

    /// <summary>The last known storage state. Reading it never blocks on disk.</summary>
    RecordingStoreState Store { get; }

    /// <summary>The files in the camera folder that were not imported.</summary>
    ImmutableArray<UnimportedCameraFile> Waiting { get; }

    /// <summary>Whether the camera folder is configured but cannot be read.</summary>
    bool IsInboxAway { get; }

    /// <summary>
    /// Returns the parameters with which the person checked in to this seat must encrypt the seat's recordings.
    /// </summary>
    Task<(PieceTerms? Terms, Refusal? Refusal)> Terms(Actor sitter, string seat);

    /// <summary>
    /// Stores an encrypted recording segment uploaded from a seat. The uploader must have been checked in to the seat
    /// when the segment was recorded. Repeating an upload has no effect.
    /// </summary>
    Task<(RecordedPiece? Piece, Refusal? Refusal)> AcceptSegment(Actor sitter, SeatRecordingSegment piece, CancellationToken cancellation);
}

/// <summary>An encrypted recording segment uploaded from an evaluation workstation (seat).</summary>
public sealed record SeatRecordingSegment(CentreId? Centre, string Seat, DateTimeOffset From, DateTimeOffset Until, ReadOnlyMemory<byte> File);

/// <summary>A summary of a tender's recordings, for lists and the inbox.</summary>
/// <param name="Last">The end of the latest segment.</param>
/// <param name="Takes">
/// The number of recording runs, grouped by the set of key-share holders' keys that they were encrypted for.
/// </param>
/// <param name="Asked">The playback requests that a second key-share holder has yet to approve.</param>
public sealed record TenderRecordingSummary(
    TenderId Tender,
    CentreId? Centre,
    int Pieces,
    long Bytes,
    DateTimeOffset Last,
    ImmutableDictionary<KeeperKeys, int> Takes,
    ImmutableArray<Playback> Asked,
    KeyShareHandover? Offer)
{
    /// <summary>The published Merkle root of the recording segments; null until the tender has a result.</summary>
    public PublishedRoot? Published { get; init; }
}

/// <summary>The status and usage of the recording storage.</summary>
/// <param name="Percent">The percentage of storage in use.</param>
public sealed record RecordingStoreState(StorageSpaceLevel Room, int Percent)
{
    public const int WarningPercent = 80;
}

public enum StorageSpaceLevel
{
    Enough,

    /// <summary>Storage usage has reached <see cref="RecordingStoreState.WarningPercent"/>.</summary>
    Low,

    Full,

    /// <summary>The storage folder is missing or not writable.</summary>
    Away,
}

/// <summary>A camera file that was not imported, and the reason.</summary>
/// <param name="Path">The path relative to the camera folder.</param>
/// <param name="Deleted">
/// The time at which the file will be deleted because it was recorded while the room was not booked; null if the file
/// must be removed manually.
/// </param>
public sealed record UnimportedCameraFile(CentreId? Centre, string Path, Refusal Why, DateTimeOffset? Deleted = null);

using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Recordings;

/// <summary>A tender's recording segments, key envelopes and playback requests.</summary>
public sealed record TenderRecordings(TenderId Tender)
{
    /// <summary>The maximum number of recording segments per camera or evaluation seat in one booking.</summary>
    public const int MostPieces = 10_000;

    public const int MostTakes = 10_000;

    public const int MostPlaybacks = 1_000;

    /// <summary>The trading centre that owns the recordings; null for the installation's first centre.</summary>
    public CentreId? Centre { get; init; }

    public ImmutableArray<StoredRecordingTrack> Tracks { get; init; } = [];

    public ImmutableSortedDictionary<string, RecordingKeyEnvelopes> Takes { get; init; } = ImmutableSortedDictionary<string, RecordingKeyEnvelopes>.Empty;

    /// <summary>The playback requests in number order, from 1.</summary>
    public ImmutableArray<Playback> Playbacks { get; init; } = [];

    /// <summary>
    /// The key shares that one key-share holder passed to another, so that a newly appointed holder's shares can be
    /// created for existing recordings. Null if no such handover is pending.
    /// </summary>
    public KeyShareHandover? Offer { get; init; }

    /// <summary>The published Merkle root of the recording segments; null until the tender has a result.</summary>
    public PublishedRoot? Published { get; init; }

    /// <summary>
    /// Returns a placeholder tender id under which to store the recordings of a booking that has no tender. An example
    /// is a booking for another centre's committee.
    /// </summary>
    public static TenderId OfBooking(CentreId? centre, int booking) =>
        TenderId.Create(
            FormattableString.Invariant($"booking.{Settings.InstalledCentre.IdentifierOf(centre)}.{booking}"));

    public KeptPiece? Find(Digest piece) => Tracks.SelectMany(track => track.Pieces).FirstOrDefault(one => one.Piece.Sm3 == piece);

    /// <summary>
    /// Returns the recording segments of one camera or seat that overlap the given period. The small overlap allowed
    /// between consecutive files (<c>MaxOverlap</c>) is ignored.
    /// </summary>
    public IEnumerable<RecordedPiece> FindOverlapping(RecordingSource source, DateTimeOffset from, DateTimeOffset until) =>
        Tracks.Where(track => track.Source == source).SelectMany(track => track.Pieces).Select(one => one.Piece)
            .Where(one => one.From == from || (one.From < until - SegmentTimeRules.MaxOverlap && from + SegmentTimeRules.MaxOverlap < one.Until));
}

/// <summary>The stored segments of one camera or seat during one booking.</summary>
/// <param name="Booking">The booking's number.</param>
public sealed record StoredRecordingTrack(RecordingSource Source, int Booking, ImmutableList<KeptPiece> Pieces);

/// <summary>A stored segment of a recording, with the centre's part of its decryption key.</summary>
/// <param name="Release">
/// The centre's part of the segment's decryption key, in base64. It plays the same role as the bidder's secret in an
/// encrypted bid. Decryption also needs the shares of two key-share holders. The value stays usable after the centre's
/// own key is replaced.
/// </param>
public sealed record KeptPiece(RecordedPiece Piece, string Release);

/// <summary>
/// The key shares for one recording run (a take), each encrypted for its holder. They come from the run's first
/// segment, or from a later re-encryption for a new holder.
/// </summary>
/// <param name="Context">SM3 of the first segment's metadata lines, used to derive the shares.</param>
/// <param name="Envelopes">The encrypted key share of each holder, in base64.</param>
public sealed record RecordingKeyEnvelopes(string Take, Digest Context, KeeperKeys Keys, ImmutableArray<string> Envelopes);

/// <summary>
/// A key-share holder's request to play back a tender's recordings (调阅). A second holder must approve it.
/// </summary>
/// <param name="Keeper">The requesting holder's number.</param>
/// <param name="Key">The id of the requester's encryption key at the time of the request.</param>
/// <param name="Until">The time at which the request expires (exclusive).</param>
public sealed record Playback(int Number, int Keeper, string Name, Digest Key, string Reason, DateTimeOffset At, DateTimeOffset Until)
{
    public const int ReasonCharacters = 200;

    public const int Hours = 24;

    /// <summary>
    /// The name of the second key-share holder, who approved this playback request; null until it is approved.
    /// </summary>
    public string? AllowedBy { get; init; }

    /// <summary>
    /// The approver's key shares, encrypted for the requester, in base64; null before approval. Once this request has
    /// expired, the next playback request clears them.
    /// </summary>
    public string? Shares { get; init; }

    /// <summary>How many times recording segments were played under this request.</summary>
    public int Played { get; init; }

    /// <summary>
    /// Whether the playback request has not expired and its requester is still one of the people who hold a key share
    /// for recordings.
    /// </summary>
    public bool IsActive(RecordingKeyShareHolders holders, DateTimeOffset now) => now < Until && holders.People[Keeper - 1].Key == Key;
}

/// <summary>
/// The key shares that one key-share holder passed to another, so that a newly appointed holder's shares can be created
/// for existing recordings.
/// </summary>
/// <param name="Keys">The previous set of holders' keys, to which the affected recordings are still encrypted.</param>
/// <param name="For">The keys of the holders who were in office when the shares were passed on.</param>
/// <param name="To">The receiving holder's number.</param>
public sealed record KeyShareHandover(KeeperKeys Keys, KeeperKeys For, int To, string Shares);

/// <summary>The published recording summary and its publication time.</summary>
public sealed record PublishedRoot(RecordingSum Sum, DateTimeOffset At);

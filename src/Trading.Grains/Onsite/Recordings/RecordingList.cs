using System.Collections.Immutable;
using System.Text;
using System.Text.Json.Serialization;
using Trading.Grains.Shell;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Recordings;

/// <summary>A tender's recordings and gaps. It names no person.</summary>
/// <param name="Tracks">The recordings of each camera or seat per booking, earliest first.</param>
/// <param name="Published">
/// The most recently published summary of the recordings; null until the tender has a result.
/// </param>
public sealed record RecordingList(TenderId Tender, ImmutableArray<RecordingTrack> Tracks, RecordingSum Sum, RecordingSum? Published);

/// <summary>The recorded segments and the gaps of one camera or seat during one booking.</summary>
/// <param name="From">When the booking begins.</param>
/// <param name="Until">The end of the booking (exclusive).</param>
/// <param name="Pieces">The recorded segments, earliest first; empty if nothing was received for the booking.</param>
public sealed record RecordingTrack(
    RecordingSource Source,
    DateTimeOffset From,
    DateTimeOffset Until,
    ImmutableArray<RecordedPiece> Pieces,
    ImmutableArray<RecordingGap> Gaps);

/// <summary>A segment's source: a seat or a room camera.</summary>
/// <param name="Seat">The seat's code; null for a camera of the centre.</param>
/// <param name="Camera">The camera's name if the room has several cameras; otherwise null.</param>
public sealed record RecordingSource(string Room, string? Seat = null, string? Camera = null)
{
    public override string ToString() => (Seat ?? Camera) is { } name ? $"{Room}/{name}" : Room;
}

/// <summary>An encrypted audio and video segment.</summary>
/// <param name="Sm3">The SM3 digest of the encrypted file.</param>
/// <param name="Size">The size of the encrypted file in bytes.</param>
/// <param name="Take">
/// The id of the take (recording run) to which the segment belongs. The same key shares apply to all segments of a
/// take.
/// </param>
/// <param name="Original">SM3 of the original camera file; null for a seat, which sends only ciphertext.</param>
public sealed record RecordedPiece(Digest Sm3, long Size, DateTimeOffset From, DateTimeOffset Until, string Take, Digest? Original = null);

/// <summary>A period without a recording.</summary>
public sealed record RecordingGap(DateTimeOffset From, DateTimeOffset Until)
{
    /// <summary>The duration, rounded up to whole seconds.</summary>
    [JsonIgnore]
    public long Seconds => (long)Math.Ceiling((Until - From).TotalSeconds);
}

/// <summary>The public summary of a tender's recordings.</summary>
/// <param name="Root">
/// The Merkle root of the segments' digests, written in hexadecimal and sorted. The tree is built in the same way as
/// that of the public log.
/// </param>
/// <param name="Seconds">
/// The recorded seconds, summed over all cameras and seats. Time covered by overlapping segments of one source counts
/// once.
/// </param>
public sealed record RecordingSum(Digest Root, int Pieces, long Seconds, long SecondsMissing)
{
    public static Digest RootOf(IEnumerable<Digest> pieces) =>
        new MerkleTree(pieces.Select(piece => piece.ToString())
            .Distinct()
            .Order(StringComparer.Ordinal)
            .Select(text => MerkleHash.Leaf(Encoding.ASCII.GetBytes(text)))).Root;
}

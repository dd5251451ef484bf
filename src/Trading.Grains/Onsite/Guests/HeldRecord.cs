using System.Collections.Immutable;
using Trading.Grains.Recordings;
using Trading.Grains.Workstations;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Guests;

/// <summary>
/// A period in the recordings made at the guest centre (副场), which provides seats for another centre's evaluation. It
/// is either one recorded segment or a gap.
/// </summary>
/// <param name="Source">The recorded location: a seat's code, or <c>room</c> for the whole room.</param>
/// <param name="Sm3">The encrypted segment's digest; null for a gap.</param>
public sealed record RemoteRecordingInterval(string Source, DateTimeOffset From, DateTimeOffset Until, Digest? Sm3 = null);

/// <summary>
/// An incident at a remote evaluation seat, observed by the attestation staff of the centre that provides the seat.
/// Their free-text notes may name people, so the notes are not sent to the centre that hosts the evaluation.
/// </summary>
public sealed record RemoteConductObservation(string Seat, DateTimeOffset At, RemoteConductKind Kind);

public enum RemoteConductKind
{
    DeviceKept,

    /// <summary>The seat appeared empty, but the person was present.</summary>
    There,
    Excused,
    Left,
}

/// <summary>
/// The list of recordings retained for a finished booking (留存清单), in the format <c>held/1</c>. It comes from the centre
/// that provided the seat for a remote evaluation. If a recording segment arrives late, that centre issues a new
/// version of the list.
/// </summary>
/// <param name="Count">
/// The total number of recording segments. Only the first <see cref="MostPieces"/> are listed.
/// </param>
/// <param name="Root">The Merkle root of all segments, from <see cref="RecordingSum.RootOf"/>.</param>
public sealed record HeldRecord(
    RemoteBookingId Stay, int Version, int Count, Digest Root, long SecondsMissing,
    ImmutableArray<RemoteRecordingInterval> Pieces, ImmutableArray<RemoteRecordingInterval> Gaps,
    ImmutableArray<RemoteConductObservation> Conduct,
    DateTimeOffset Time) : GuestRecord(Stay)
{
    public const int MostPieces = 4_000;

    /// <summary>The maximum number of entries in each of <c>Gaps</c> and <c>Conduct</c>.</summary>
    public const int MostNotes = 500;

    public const int MostVersions = 100;

    public static RecordShape Layout { get; } = new("held/1", "留存清单", "副场交易中心",
    [
        .. HeaderFields,
        new("version", "版本", RecordForm.Number(1, MostVersions)),
        new("pieces", "录音录像的段数", RecordForm.Number(0, int.MaxValue)),
        new("root", "全部各段的根摘要", RecordForm.Digest32),
        new("seconds-missing", "缺失的秒数", RecordForm.Number(0, int.MaxValue)),
        new("piece", "来源、起止时间与摘要", [RecordForm.Short, RecordForm.Time, RecordForm.Time, RecordForm.Digest32]) { Min = 0, Max = MostPieces },
        new("gap", "来源与缺失的时段", [RecordForm.Short, RecordForm.Time, RecordForm.Time]) { Min = 0, Max = MostNotes },
        new("conduct", "工位号、时间与情况", [RecordForm.Short, RecordForm.Time, RecordForm.OneOf<RemoteConductKind>()]) { Min = 0, Max = MostNotes },
        new("time", "时间", RecordForm.Time),
    ]);

    public override RecordShape Shape => Layout;

    /// <summary>
    /// Parses a guest centre's statement of the recordings that it holds for a seat booking (format <c>held/1</c>).
    /// </summary>
    /// <exception cref="RecordException">The text is invalid; the exception gives the cause.</exception>
    public static HeldRecord Parse(string text) => Read(text, Layout, g => new HeldRecord(
        ReadBookingId(g), (int)g.Number("version"), (int)g.Number("pieces"), g.Digest("root"), g.Number("seconds-missing"),
        g.Many("piece", one => new RemoteRecordingInterval(one[0], TimeOf(one[1]), TimeOf(one[2]), Digest.FromBase64(one[3]))),
        g.Many("gap", one => new RemoteRecordingInterval(one[0], TimeOf(one[1]), TimeOf(one[2]))),
        g.Many("conduct", one => new RemoteConductObservation(one[0], TimeOf(one[1]), ParseEnum<RemoteConductKind>(one[2]))), g.Time("time")));

    public static HeldRecord Of(RemoteBookingId bookingId, int version, RecordingList list, IEnumerable<SeatCheckIn> checkIns, DateTimeOffset now) => new(
        bookingId, version, list.Sum.Pieces, list.Sum.Root, list.Sum.SecondsMissing,
        [
            .. list.Tracks.SelectMany(track => track.Pieces.Select(one => TimeOf(track, one.From, one.Until, one.Sm3)))
                .DistinctBy(one => one.Sm3)
                .Take(MostPieces)
        ],
        [
            .. list.Tracks.SelectMany(track => track.Gaps.Select(one => TimeOf(track, one.From, one.Until, null)))
                .Take(MostNotes)
        ],
        ConductOf(checkIns), Floor(now));

    public static ImmutableArray<RemoteConductObservation> ConductOf(IEnumerable<SeatCheckIn> checkIns) =>
    [
        .. checkIns.SelectMany(one => one.Losses.Where(loss => loss.Look is not null)
            .Select(loss => new RemoteConductObservation(one.Seat.Code, Floor(loss.Since), Enum.Parse<RemoteConductKind>(loss.Look!.Finding.ToString())))
            .Concat(
                one.KeepsDevice
                    ? [new RemoteConductObservation(one.Seat.Code, Floor(one.At), RemoteConductKind.DeviceKept)]
                    : []))
            .OrderBy(one => one.At)
            .Take(MostNotes),
    ];

    protected override void Write(LineWriter lines) => WriteHeader(lines)
        .Line("version", Version)
        .Line("pieces", Count)
        .Line("root", Root)
        .Line("seconds-missing", SecondsMissing)
        .Each(Pieces, (w, one) => w.Line("piece", one.Source, UtcTime.Format(one.From), UtcTime.Format(one.Until), one.Sm3!.Value.ToBase64()))
        .Each(Gaps, (w, one) => w.Line("gap", one.Source, UtcTime.Format(one.From), UtcTime.Format(one.Until)))
        .Each(Conduct, (w, one) => w.Line("conduct", one.Seat, UtcTime.Format(one.At), FormatEnum(one.Kind)))
        .Line("time", Time);

    protected override string? Contradiction() =>
        Pieces.Length != Math.Min(Count, MostPieces) ? "as many pieces are listed as there are, up to the limit"
        : Count <= MostPieces && RecordingSum.RootOf(Pieces.Select(one => one.Sm3!.Value)) != Root ? "the root is that of the pieces" : null;

    private static RemoteRecordingInterval TimeOf(
        RecordingTrack track, DateTimeOffset from, DateTimeOffset until, Digest? piece) =>
        new(track.Source.Seat ?? "room", Floor(from), Floor(until), piece);
}

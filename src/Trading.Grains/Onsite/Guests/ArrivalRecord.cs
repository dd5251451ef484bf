using Trading.Grains.Draws;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Guests;

/// <summary>
/// The message that a person checked in to a remote evaluation seat (到场签到), sent by the centre that provides the seat.
/// Its format is <c>arrival/1</c>.
/// </summary>
/// <param name="Certificate">The digest of the signing key of the person who checked in.</param>
/// <param name="ComparedBy">
/// The key digest of the officer who checked the identity card or is responsible for the gate.
/// </param>
public sealed record ArrivalRecord(
    RemoteBookingId Stay,
    string Seat,
    Digest Certificate,
    CheckInKind Kind,
    Digest ComparedBy,
    DateTimeOffset Time) : GuestRecord(Stay)
{
    public static RecordShape Layout { get; } = new("arrival/1", "到场签到", "副场交易中心",
    [
        .. HeaderFields,
        new("seat", "工位号", RecordForm.Short),
        new("certificate", "到场人签名证书公钥摘要", RecordForm.Digest32),
        new("kind", "核验方式", RecordForm.OneOf<CheckInKind>()),
        new("compared-by", "核验人签名证书公钥摘要", RecordForm.Digest32),
        new("time", "签到时间", RecordForm.Time),
    ]);

    public override RecordShape Shape => Layout;

    /// <summary>Parses an <c>arrival/1</c> record.</summary>
    /// <exception cref="RecordException">The text is invalid; the exception gives the cause.</exception>
    public static ArrivalRecord Parse(string text) => Read(text, Layout, g => new ArrivalRecord(
        ReadBookingId(g), g.Text("seat"), g.Digest("certificate"), ParseEnum<CheckInKind>(g.Text("kind")), g.Digest("compared-by"), g.Time("time")));

    protected override void Write(LineWriter lines) => WriteHeader(lines)
        .Line("seat", Seat)
        .Line("certificate", Certificate)
        .Line("kind", FormatEnum(Kind))
        .Line("compared-by", ComparedBy)
        .Line("time", Time);
}

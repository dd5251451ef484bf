using Trading.Grains.Venues;
using Trading.Proofs.Records;

namespace Trading.Grains.Guests;

/// <summary>
/// The host centre's message that requests seats or cancels a booking (工位预约), in the format <c>booking/1</c>.
/// </summary>
/// <param name="Until">
/// The end of the booking (exclusive). It must fall on the same day as the start, in Beijing time.
/// </param>
public sealed record BookingRecord(
    RemoteBookingId Stay,
    bool IsCancelled,
    DateTimeOffset From,
    DateTimeOffset Until,
    int Seats,
    DateTimeOffset Time) : GuestRecord(Stay)
{
    public static RecordShape Layout { get; } = new("booking/1", "工位预约", "主场交易中心",
    [
        .. HeaderFields,
        new("state", "预约或取消", RecordForm.OneOf("asked", "cancelled")),
        new("from", "开始时间", RecordForm.Time),
        new("until", "结束时间", RecordForm.Time),
        new("seats", "工位数", RecordForm.Number(1, SeatBooking.MostSeats)),
        new("time", "时间", RecordForm.Time),
    ]);

    public override RecordShape Shape => Layout;

    /// <summary>Parses a <c>booking/1</c> record.</summary>
    /// <exception cref="RecordException">The text is invalid; the exception gives the cause.</exception>
    public static BookingRecord Parse(string text) => Read(text, Layout, g => new BookingRecord(
        ReadBookingId(g), g.Text("state") == "cancelled", g.Time("from"), g.Time("until"), (int)g.Number("seats"), g.Time("time")));

    protected override void Write(LineWriter lines) => WriteHeader(lines)
        .Line("state", IsCancelled ? "cancelled" : "asked")
        .Line("from", From)
        .Line("until", Until)
        .Line("seats", Seats)
        .Line("time", Time);
}

using System.Collections.Immutable;
using Trading.Grains.Venues;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Guests;

public enum RemoteBookingAnswer
{
    Accepted,
    Declined,

    /// <summary>The centre that provides the seats had accepted the booking, but has now withdrawn.</summary>
    Withdrawn,
}

/// <summary>
/// The answer (预约答复) of a centre that was asked to provide seats for another centre's evaluation committee, in the
/// format <c>booked/1</c>.
/// </summary>
/// <param name="Booking">SM3 of the <c>booking/1</c> request.</param>
/// <param name="Seats">The codes of the allocated seats.</param>
/// <param name="FeeFen">The fee per seat and hour.</param>
public sealed record BookedRecord(
    RemoteBookingId Stay,
    Digest Booking,
    RemoteBookingAnswer Answer,
    ImmutableArray<string> Seats,
    long FeeFen,
    DateTimeOffset Time) : GuestRecord(Stay)
{
    public static RecordShape Layout { get; } = new("booked/1", "预约答复", "副场交易中心",
    [
        .. HeaderFields,
        new("booking", "预约的摘要", RecordForm.Digest32),
        new("answer", "答复", RecordForm.OneOf<RemoteBookingAnswer>()),
        new("seat", "工位号", RecordForm.Short) { Min = 0, Max = SeatBooking.MostSeats },
        new("fee-fen", "每工位每小时的费用(分)", Fen),
        new("time", "时间", RecordForm.Time),
    ]);

    public override RecordShape Shape => Layout;

    /// <summary>Parses a <c>booked/1</c> record.</summary>
    /// <exception cref="RecordException">The text is invalid; the exception gives the cause.</exception>
    public static BookedRecord Parse(string text) => Read(text, Layout, g => new BookedRecord(
        ReadBookingId(g), g.Digest("booking"), ParseEnum<RemoteBookingAnswer>(g.Text("answer")), g.Texts("seat"), g.Number("fee-fen"), g.Time("time")));

    protected override void Write(LineWriter lines) => WriteHeader(lines)
        .Line("booking", Booking)
        .Line("answer", FormatEnum(Answer))
        .Each(Seats, (w, seat) => w.Line("seat", seat))
        .Line("fee-fen", FeeFen)
        .Line("time", Time);

    protected override string? Contradiction() =>
        (Answer == RemoteBookingAnswer.Accepted) == Seats.IsEmpty || !AreDistinct(Seats)
            ? "an acceptance names its seats, each once, and no other answer names any"
            : null;
}

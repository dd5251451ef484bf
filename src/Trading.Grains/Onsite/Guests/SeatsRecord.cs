using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Venues;
using Trading.Proofs.Records;

namespace Trading.Grains.Guests;

/// <summary>A seat that other centres may book, with its free periods.</summary>
public sealed record SharedSeat(string Code, bool HasCamera, ImmutableArray<(DateTimeOffset From, DateTimeOffset Until)> Free);

/// <summary>
/// The seats that a centre offers to other centres on one day (共享工位目录), in the format <c>seats/1</c>.
/// </summary>
/// <param name="Day">The start of the day in Beijing.</param>
/// <param name="FeeFen">The fee per seat and hour.</param>
public sealed record SeatsRecord(string Guest, DateTimeOffset Day, long FeeFen, ImmutableArray<SharedSeat> Seats, DateTimeOffset Time) : LineRecord
{
    /// <summary>The first bookable hour, in Beijing time. Availability is listed in whole hours.</summary>
    private const int FirstHour = 8;

    private const int Hours = 12;

    public static RecordShape Layout { get; } = new("seats/1", "共享工位目录", "副场交易中心",
    [
        GuestRecord.GuestLine,
        new("day", "当日零时", RecordForm.Time),
        new("fee-fen", "每工位每小时的费用(分)", GuestRecord.Fen),
        new("seat", "工位号与摄像方式", [RecordForm.Short, RecordForm.OneOf("own-camera", "room-camera")])
        {
            Min = 0, Max = OfferSeats.MostSeats, Inner = [new("free", "空闲时段", [RecordForm.Time, RecordForm.Time]) { Min = 0, Max = Hours }],
        },
        new("time", "时间", RecordForm.Time),
    ]);

    public override RecordShape Shape => Layout;

    /// <summary>Parses a <c>seats/1</c> record.</summary>
    /// <exception cref="RecordException">The text is invalid; the exception gives the cause.</exception>
    public static SeatsRecord Parse(string text) => Read(text, Layout, g => new SeatsRecord(
        g.Text("guest"), g.Time("day"), g.Number("fee-fen"),
        g.Many(
            "seat",
            seat => new SharedSeat(
                seat[0],
                seat[1] == "own-camera",
                seat.Many("free", free => (GuestRecord.TimeOf(free[0]), GuestRecord.TimeOf(free[1]))))),
        g.Time("time")));

    /// <summary>
    /// Lists the seats that other centres may book on one day, with the hours in which each seat is still free.
    /// </summary>
    public static SeatsRecord Of(string guest, RemoteBookingIndex offer, SeatDayView day, DateTimeOffset now)
    {
        var begins = BeijingDay.StartOf(day.Day).ToUniversalTime();
        var hours = Enumerable.Range(FirstHour, Hours).Select(hour => begins.AddHours(hour)).Where(hour => hour >= now)
            .SelectMany(hour => day.Free(hour, hour.AddHours(1)).Select(seat => (seat.Code, Hour: hour)))
            .ToLookup(one => one.Code, one => (one.Hour, one.Hour.AddHours(1)));
        return new SeatsRecord(
            guest, begins, offer.FeeFen,
            [
                .. day.Seats.Where(seat => offer.Seats.Contains(seat.Code))
                    .Select(seat => new SharedSeat(
                        seat.Code,
                        seat.HasCamera,
                        [.. Recordings.RecordingCoverageCalculator.MergePeriods(hours[seat.Code])]))
            ],
            GuestRecord.Floor(now));
    }

    protected override void Write(LineWriter lines) => lines
        .Line("guest", Guest)
        .Line("day", Day)
        .Line("fee-fen", FeeFen)
        .Each(Seats, (w, seat) => w.Line("seat", seat.Code, seat.HasCamera ? "own-camera" : "room-camera")
            .Each(seat.Free, (inner, free) => inner.Line("free", UtcTime.Format(free.From), UtcTime.Format(free.Until))))
        .Line("time", Time);
}

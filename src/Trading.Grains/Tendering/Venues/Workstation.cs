using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Venues;

/// <summary>A seat (工位): a desk with a computer at which one member of a committee works.</summary>
/// <param name="Code">
/// The seat's code, which appears on its sign and in its page's URL. It is unique within the centre.
/// </param>
/// <param name="Venue">The room's name.</param>
/// <param name="Zone">The name of the access-controlled zone (区域) that contains the seat.</param>
/// <param name="HasCamera">
/// Whether the seat's computer records video. If not, the room's cameras record the seat, and the seat's web page is
/// not monitored.
/// </param>
public sealed record Workstation(string Code, string Venue, string Zone, bool HasCamera)
{
    public const int CodeCharacters = 16;

    public static bool IsCode(string? text) =>
        text is { Length: > 0 and <= CodeCharacters } && text[0] != '-' && text.All(c => char.IsAsciiLetterUpper(c) || char.IsAsciiDigit(c) || c == '-');
}

/// <summary>A booking of seats within one day. A seat has one booking at a time.</summary>
/// <param name="Number">The booking number. Seat and room bookings share one sequence of numbers.</param>
/// <param name="Seats">The booked seats, with their details at the time of booking.</param>
/// <param name="Until">
/// The end of the booking, exclusive. For a booking released early, this is the release time, or the start time if the
/// booking had not begun.
/// </param>
/// <param name="Tender">
/// The tender whose committee uses the seats. If null, the note says who uses them, such as another centre's experts.
/// </param>
public sealed record SeatBooking(
    int Number,
    ImmutableArray<Workstation> Seats,
    DateTimeOffset From,
    DateTimeOffset Until,
    TenderId? Tender,
    LotId? Lot,
    string? Note)
{
    public const int MostSeats = 50;

    /// <summary>
    /// Whether the booking was cancelled or ended early. A released booking is kept, because check-ins may refer to it.
    /// </summary>
    public bool IsReleased { get; init; }

    public bool Overlaps(DateTimeOffset from, DateTimeOffset until) => From < Until && From < until && from < Until;

    /// <summary>Whether the booking is current or in the future.</summary>
    public bool Stands(DateTimeOffset now) => !IsReleased && now < Until;

    public Workstation? SeatOf(string? code) => Seats.FirstOrDefault(seat => seat.Code == code);
}

/// <summary>A centre's rooms and seats, and one day's bookings, earliest first.</summary>
public sealed record SeatDayView(
    DateOnly Day, ImmutableArray<string> Venues, ImmutableArray<Workstation> Seats, ImmutableArray<VenueBooking> Rooms, ImmutableArray<SeatBooking> Bookings)
{
    /// <summary>Returns the seats that are free throughout a period: neither they nor their room is booked.</summary>
    /// <param name="tender">The requesting tender, whose own room bookings are ignored.</param>
    public ImmutableArray<Workstation> Free(DateTimeOffset from, DateTimeOffset until, TenderId? tender = null)
    {
        var seats = Bookings.Where(one => one.Overlaps(from, until)).SelectMany(one => one.Seats).Select(seat => seat.Code).ToHashSet();
        var rooms = Rooms.Where(one => one.From < until && from < one.Until && (tender is null || one.Tender != tender)).Select(one => one.Venue).ToHashSet();
        return Seats.RemoveAll(seat => seats.Contains(seat.Code) || rooms.Contains(seat.Venue));
    }
}

/// <summary>A tender's bookings, earliest first.</summary>
public sealed record TenderBookings(ImmutableArray<VenueBooking> Rooms, ImmutableArray<SeatBooking> Seats);

using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Venues;

/// <summary>
/// The state of one centre's rooms (场地) and bookings. Only centre staff may see it, because randomly selected experts
/// must not find out which room they will work in.
/// </summary>
/// <param name="Centre">The trading centre that owns the rooms; null for the installation's first centre.</param>
public sealed record VenueState(CentreId? Centre)
{
    public const int MaxVenues = 100;

    public const int MaxSeats = 500;

    public const int MaxNameLength = 40;

    public const int MaxNoteLength = 100;

    public const int MaxBookingsPerDay = 500;

    /// <summary>The maximum number of days that a room can be booked in advance.</summary>
    public const int MaxDaysAhead = 366;

    /// <summary>The room names, in the order added.</summary>
    public ImmutableArray<string> Venues { get; init; } = [];

    /// <summary>The uncancelled room bookings, by day in Beijing.</summary>
    public ImmutableDictionary<DateOnly, ImmutableArray<VenueBooking>> Days { get; init; } = ImmutableDictionary<DateOnly, ImmutableArray<VenueBooking>>.Empty;

    /// <summary>The seats, in the order added.</summary>
    public ImmutableArray<Workstation> Seats { get; init; } = [];

    /// <summary>The bookings of seats, by their day in Beijing.</summary>
    public ImmutableDictionary<DateOnly, ImmutableArray<SeatBooking>> SeatDays { get; init; } =
        ImmutableDictionary<DateOnly, ImmutableArray<SeatBooking>>.Empty;

    /// <summary>The number of bookings ever made, so that no booking number is reused.</summary>
    public int Made { get; init; }

    /// <summary>The days of each tender's bookings, by tender id, which members' requests look up.</summary>
    public ImmutableDictionary<string, ImmutableArray<DateOnly>> TenderDays { get; init; } =
        ImmutableDictionary<string, ImmutableArray<DateOnly>>.Empty;

    public ImmutableArray<VenueBooking> BookingsOn(DateOnly day) => Days.GetValueOrDefault(day, []);

    public ImmutableArray<SeatBooking> SeatsOn(DateOnly day) => SeatDays.GetValueOrDefault(day, []);

    public SeatDayView DayOf(DateOnly day) =>
        new(
            day, Venues, Seats, [.. BookingsOn(day).OrderBy(one => one.From)],
            [.. SeatsOn(day).OrderBy(one => one.From)]);

    public TenderBookings BookingsOf(TenderId tender) => new(
        [.. DaysOf(tender).SelectMany(day => BookingsOn(day)).Where(one => one.Tender == tender)
            .OrderBy(one => one.From).ThenBy(one => one.Number)],
        [.. DaysOf(tender).SelectMany(day => SeatsOn(day)).Where(one => one.Tender == tender)
            .OrderBy(one => one.From).ThenBy(one => one.Number)]);

    /// <summary>Returns the week, Monday to Sunday, that contains a day.</summary>
    public VenueWeekView WeekOf(DateOnly day)
    {
        var monday = day.AddDays(-(((int)day.DayOfWeek + 6) % 7));
        return new VenueWeekView(
            monday,
            Venues,
            [
                .. Enumerable.Range(0, 7)
                    .SelectMany(after => BookingsOn(monday.AddDays(after)))
                    .OrderBy(one => one.From)
                    .ThenBy(one => one.Number)
            ]);
    }

    internal VenueState With(VenueBooking booking)
    {
        var day = BeijingDay.Of(booking.From);
        return this with { Days = Days.SetItem(day, BookingsOn(day).Add(booking)), Made = booking.Number };
    }

    internal VenueState Indexed(TenderId? tender, DateTimeOffset from) => tender is not { } id ? this
        : this with { TenderDays = TenderDays.SetItem(id.Value, [.. DaysOf(id).Union([BeijingDay.Of(from)])]) };

    private ImmutableArray<DateOnly> DaysOf(TenderId tender) => TenderDays.GetValueOrDefault(tender.Value, []);
}

/// <summary>A room booking within one day.</summary>
/// <param name="Until">The end of the booking, exclusive, so the next booking may begin at this time.</param>
/// <param name="Tender">The tender; if null, the note gives the purpose.</param>
public sealed record VenueBooking(int Number, string Venue, DateTimeOffset From, DateTimeOffset Until, VenueUse Use, TenderId? Tender, string? Note)
{
    /// <summary>The number of the seat booking with which the room was booked; null if it was booked alone.</summary>
    public int? SeatBooking { get; init; }
}

/// <summary>A room booking's purpose.</summary>
public enum VenueUse
{
    /// <summary>A bid opening (开标).</summary>
    Opening,

    /// <summary>A bid evaluation (评标).</summary>
    Evaluation,

    /// <summary>Any other use (其他), such as a meeting, a draw or repairs.</summary>
    Other,
}

/// <summary>A centre's rooms, and their bookings of one week, the earliest first.</summary>
public sealed record VenueWeekView(DateOnly Monday, ImmutableArray<string> Venues, ImmutableArray<VenueBooking> Bookings);

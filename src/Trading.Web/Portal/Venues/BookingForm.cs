using System.Globalization;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Venues;

namespace Trading.Web.Portal.Venues;

/// <summary>The raw input of a booking, from the form or a link, kept to refill the form after a refusal. Times are in Beijing time.</summary>
public sealed class BookingForm
{
    public string? Venue { get; set; }

    public string? Day { get; set; }

    public string? From { get; set; }

    /// <summary>The booking's end time. 00:00 means the end of the day.</summary>
    public string? Until { get; set; }

    public VenueUse Use { get; set; }

    public string? Tender { get; set; }

    public string? Note { get; set; }

    /// <summary>For seat bookings, the committee's lot as TENDER/LOT.</summary>
    public string? Lot { get; set; }

    /// <summary>The codes of the seats that are ticked.</summary>
    public List<string> Seats { get; } = [];

    /// <summary>For a committee's seats, whether their rooms are booked too.</summary>
    public bool WithRooms { get; set; }

    /// <summary>Parses a date; null if it is invalid or outside 2000 to 2100, which indicates a typing error.</summary>
    internal static DateOnly? DayOf(string? text) =>
        DateOnly.TryParseExact(text, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) && day.Year is >= 2000 and <= 2100 ? day : null;

    internal static string TextOf(DateOnly day) => day.ToString("O", CultureInfo.InvariantCulture);

    internal static string TextOf(DateTimeOffset at) => at.ToOffset(BeijingDay.Offset).ToString("HH:mm", CultureInfo.InvariantCulture);

    /// <summary>Builds a room booking; null if the date or a time is invalid.</summary>
    /// <exception cref="FormatException">The tender number is invalid.</exception>
    internal BookVenue? Read() => DayOf(Day) is { } day && TimeOf(From) is { } from && TimeOf(Until) is { } until
        ? new BookVenue(
            Venue ?? "", BeijingDay.StartOf(day) + from, until == TimeSpan.Zero ? BeijingDay.EndOf(day) : BeijingDay.StartOf(day) + until, Use,
            string.IsNullOrEmpty(Tender) ? null : TenderId.Create(Tender), string.IsNullOrWhiteSpace(Note) ? null : Note.Trim())
        : null;

    /// <summary>Builds a seat booking; null if the date or a time is invalid.</summary>
    /// <exception cref="FormatException">The lot is not written as TENDER/LOT.</exception>
    internal BookSeats? ReadSeats() => Read() is not { } time ? null : (Lot ?? "").Split('/') switch
    {
        [""] => new BookSeats([.. Seats], time.From, time.Until, Note: time.Note),
        [var tender, var lot] => new BookSeats([.. Seats], time.From, time.Until, TenderId.Create(tender), LotId.Create(lot), time.Note)
        {
            WithRooms = WithRooms ? true : null,
        },
        _ => throw new FormatException("A lot is written TENDER/LOT."),
    };

    private static TimeSpan? TimeOf(string? text) =>
        TimeOnly.TryParseExact(text, "HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out var time) ? time.ToTimeSpan() : null;
}

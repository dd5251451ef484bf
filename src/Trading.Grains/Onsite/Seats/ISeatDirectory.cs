using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Venues;

namespace Trading.Grains.Workstations;

/// <summary>
/// Queries the occupancy of rooms and seats. A null centre means the installation's first (default) centre. Check-ins
/// name committee members, so callers must check access.
/// </summary>
public interface ISeatDirectory
{
    /// <summary>Rooms, seats and bookings of a day; <see cref="SeatDayView.Free"/> says which seats are free.</summary>
    Task<SeatDayView> Day(CentreId? centre, DateOnly day);

    /// <summary>Returns a day's check-ins, and the other records of people entering.</summary>
    Task<DoorDay> EntriesOf(CentreId? centre, DateOnly day);

    /// <summary>
    /// Returns the bookings of a room or its seats that overlap a period, earliest first. It makes one query per day.
    /// </summary>
    /// <param name="until">The end of the period (exclusive).</param>
    Task<ImmutableArray<RoomOccupancy>> OfRoom(CentreId? centre, string venue, DateTimeOffset from, DateTimeOffset until);

    /// <summary>
    /// Returns the booking that occupies a seat at the given time. A booking later that day also counts if a person has
    /// checked in early for it. Returns null if there is neither.
    /// </summary>
    Task<SeatOccupancy?> OfSeat(CentreId? centre, string code, DateTimeOffset at);

    /// <summary>Returns a tender's bookings, check-ins and other entries.</summary>
    Task<TenderAttendance> OfTender(CentreId? centre, TenderId tender);
}

/// <summary>A period for which a room, or seats in it, are booked.</summary>
/// <param name="Booking">The booking number. Room and seat bookings share one sequence.</param>
/// <param name="Lot">The lot for which seats are booked; null if the room is booked as a whole.</param>
public sealed record RoomOccupancy(int Booking, DateTimeOffset From, DateTimeOffset Until, VenueUse Use, TenderId? Tender, LotId? Lot, string? Note);

/// <summary>A seat with its booking and current occupant.</summary>
/// <param name="CheckIn">The check-in of the seat's occupant; null if nobody has checked in.</param>
public sealed record SeatOccupancy(Workstation Seat, SeatBooking Booking, SeatCheckIn? CheckIn);

/// <summary>
/// A tender's room and seat bookings, check-ins and records of people entering. Each list is ordered earliest first.
/// </summary>
public sealed record TenderAttendance(
    ImmutableArray<VenueBooking> Rooms, ImmutableArray<SeatBooking> Seats, ImmutableArray<SeatCheckIn> CheckIns, ImmutableArray<EntryNoted> Entries);

/// <summary>Reads occupancy from the venue and entry control grains.</summary>
public sealed class SeatDirectory(IGrainFactory grains) : ISeatDirectory
{
    public Task<SeatDayView> Day(CentreId? centre, DateOnly day) => Venues(centre).Day(day);

    public Task<DoorDay> EntriesOf(CentreId? centre, DateOnly day) => grains.GetGrain<IDoorGrain>(new DoorId(centre, day).ToString()).View();

    public async Task<ImmutableArray<RoomOccupancy>> OfRoom(CentreId? centre, string venue, DateTimeOffset from, DateTimeOffset until)
    {
        var found = new List<RoomOccupancy>();
        for (var day = BeijingDay.Of(from); BeijingDay.StartOf(day) < until; day = day.AddDays(1))
        {
            var booked = await Day(centre, day);
            found.AddRange(booked.Rooms.Where(one => one.Venue == venue && one.From < until && from < one.Until)
                .Select(one => new RoomOccupancy(one.Number, one.From, one.Until, one.Use, one.Tender, null, one.Note)));
            found.AddRange(booked.Bookings.Where(one => one.Overlaps(from, until) && one.Seats.Any(seat => seat.Venue == venue))
                .Select(one => new RoomOccupancy(one.Number, one.From, one.Until, VenueUse.Evaluation, one.Tender, one.Lot, one.Note)));
        }

        return [.. found.OrderBy(one => one.From).ThenBy(one => one.Booking)];
    }

    public async Task<SeatOccupancy?> OfSeat(CentreId? centre, string code, DateTimeOffset at)
    {
        var day = BeijingDay.Of(at);
        SeatBooking[] bookings = [.. (await Day(centre, day)).Bookings.Where(one => at < one.Until && one.From < one.Until && one.SeatOf(code) is not null)];
        if (bookings.Length == 0)
        {
            return null;
        }

        var entryLog = await EntriesOf(centre, day);
        return bookings.Select(one => new SeatOccupancy(one.SeatOf(code)!, one, entryLog.At(one, code, at)))
            .FirstOrDefault(one => one.Booking.From <= at || one.CheckIn is not null);
    }

    public async Task<TenderAttendance> OfTender(CentreId? centre, TenderId tender)
    {
        var booked = await Venues(centre).BookingsOf(tender);
        var entryLogs = await Task.WhenAll(booked.Seats.Select(one => BeijingDay.Of(one.From)).Distinct().Select(day => EntriesOf(centre, day)));
        return new TenderAttendance(
            booked.Rooms, booked.Seats,
            [.. entryLogs.SelectMany(entryLog => entryLog.CheckIns).Where(one => one.Tender == tender)],
            [.. entryLogs.SelectMany(entryLog => entryLog.Entries).Where(one => one.Tender == tender)]);
    }

    private IVenuesGrain Venues(CentreId? centre) => grains.GetGrain<IVenuesGrain>(InstalledCentre.IdentifierOf(centre));
}

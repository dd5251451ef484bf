using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Venues;

/// <summary>
/// Books evaluators' workstations (预约工位). Unlike rooms, seats cannot be double-booked, because a seat's recordings are
/// attributed to its occupant. Repeating a booking does nothing. Repeating it with a later end time extends it and
/// keeps its check-ins.
/// </summary>
/// <param name="Seats">Seat codes.</param>
/// <param name="Until">
/// The end of the booking, exclusive. It must be on the same day as the start, in Beijing time.
/// </param>
/// <param name="Tender">
/// The tender whose committee uses the seats. It must be given together with the lot. If it is null, a note is
/// required.
/// </param>
[Act("预约工位", "Books seats for a committee for a period within one day.")]
[By(Role.Reception, Role.Organisation, Role.Attestation)]
public sealed record BookSeats(
    ImmutableArray<string> Seats, DateTimeOffset From, DateTimeOffset Until, TenderId? Tender = null, LotId? Lot = null, string? Note = null) : VenueCommand
{
    /// <summary>
    /// True to book the rooms of a committee's seats for the same period, as far as the tender has not booked them.
    /// </summary>
    public bool? WithRooms { get; init; }

    internal override Decision<VenueEvent> Decide(VenueState book, CommandEnvelope<VenueCommand> act)
    {
        var decision = DecideSeats(book, act);
        if (WithRooms != true || Tender is null || decision is not Decision<VenueEvent>.Accepted { Events: [var seats] })
        {
            return decision;
        }

        var rooms = RoomsFor(seats.Evolve(book), seats is SeatsExtended longer ? longer.Number : book.Made + 1);
        return book.BookingsOn(BeijingDay.Of(From)).Length + rooms.Length > VenueState.MaxBookingsPerDay
            ? VenueRefusal.TooManyBookings
            : ImmutableArray.Create<VenueEvent>(
                [seats, .. rooms.Select(room => new VenueBooked(room) { At = act.ReceivedAt, By = act.Actor })]);
    }

    private ImmutableArray<VenueBooking> RoomsFor(VenueState book, int seatBooking)
    {
        var day = BeijingDay.Of(From);
        var seats = book.SeatsOn(day).Single(one => one.Number == seatBooking);
        var rooms = ImmutableArray.CreateBuilder<VenueBooking>();
        foreach (var venue in seats.Seats.Select(seat => seat.Venue).Distinct())
        {
            var bookedUntil = book.BookingsOn(day).Where(one => (one.Venue, one.Tender) == (venue, Tender))
                .OrderBy(one => one.From)
                .Aggregate(seats.From, (end, one) => one.From <= end && end < one.Until ? one.Until : end);
            if (bookedUntil < seats.Until)
            {
                var number = book.Made + rooms.Count + 1;
                rooms.Add(new(number, venue, bookedUntil, seats.Until, VenueUse.Evaluation, Tender, Note: null)
                {
                    SeatBooking = seatBooking,
                });
            }
        }

        return rooms.ToImmutable();
    }

    private Decision<VenueEvent> DecideSeats(VenueState book, CommandEnvelope<VenueCommand> act)
    {
        if (!IsTimeToBook(From, Until, act.ReceivedAt))
        {
            return VenueRefusal.BookingTimeWrong;
        }

        var namesOnlyTenderOrLot = (Tender is null) != (Lot is null);
        if (namesOnlyTenderOrLot)
        {
            return VenueRefusal.BookingUnexplained;
        }

        var hasValidPurpose = Note is null ? Tender is not null : IsLine(Note, VenueState.MaxNoteLength);
        if (!hasValidPurpose)
        {
            return VenueRefusal.BookingUnexplained;
        }

        if (Seats.IsDefaultOrEmpty || Seats.Length > SeatBooking.MostSeats || Seats.Distinct().Count() != Seats.Length)
        {
            return VenueRefusal.SeatsNotChosen;
        }

        if (Seats.Any(code => book.Seats.All(seat => seat.Code != code)))
        {
            return VenueRefusal.WorkstationUnknown;
        }

        var day = book.DayOf(BeijingDay.Of(From));
        var seats = book.Seats.RemoveAll(seat => !Seats.Contains(seat.Code));
        var same = day.Bookings.FirstOrDefault(one =>
            one.Stands(act.ReceivedAt)
            && one.Until <= Until
            && (one.From, one.Tender, one.Lot, one.Note) == (From, Tender, Lot, Note)
            && one.Seats.SequenceEqual(seats));
        if (same?.Until == Until)
        {
            return Nothing;
        }

        if (seats.Except(day.Free(same?.Until ?? From, Until, Tender)).FirstOrDefault() is { } taken)
        {
            return VenueRefusal.SeatBookedAlready.With("seat", taken.Code);
        }

        if (same is not null)
        {
            return new SeatsExtended(day.Day, same.Number, Until.ToUniversalTime())
            {
                At = act.ReceivedAt,
                By = act.Actor,
            };
        }

        if (day.Bookings.Length >= VenueState.MaxBookingsPerDay)
        {
            return VenueRefusal.TooManyBookings;
        }

        var booking = new SeatBooking(
            book.Made + 1, seats, From.ToUniversalTime(), Until.ToUniversalTime(), Tender, Lot, Note);
        return new SeatsBooked(booking) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("预约工位", "Seats booked")]
[Visible(Visibility.Restricted)]
public sealed record SeatsBooked(SeatBooking Booking) : VenueEvent
{
    internal override VenueState Evolve(VenueState book)
    {
        var day = BeijingDay.Of(Booking.From);
        return book.Indexed(Booking.Tender, Booking.From) with
        {
            SeatDays = book.SeatDays.SetItem(day, book.SeatsOn(day).Add(Booking)), Made = Booking.Number,
        };
    }
}

[Title("延长工位预约", "Seat booking extended")]
[Visible(Visibility.Restricted)]
public sealed record SeatsExtended(DateOnly Day, int Number, DateTimeOffset Until) : VenueEvent
{
    internal override VenueState Evolve(VenueState book) =>
        book with { SeatDays = book.SeatDays.SetItem(Day, [.. book.SeatsOn(Day).Select(one => one.Number != Number ? one : one with { Until = Until })]) };
}

/// <summary>
/// Ends or cancels a seat booking (释放工位) and the room bookings that were made with it. Does nothing if there is none.
/// </summary>
[Act("释放工位", "Releases booked seats before or during their use.")]
[By(Role.Reception, Role.Organisation, Role.Attestation)]
public sealed record ReleaseSeats(DateOnly Day, int Number) : VenueCommand
{
    internal override Decision<VenueEvent> Decide(VenueState book, CommandEnvelope<VenueCommand> act) =>
        book.SeatsOn(Day).FirstOrDefault(one => one.Number == Number) is not { IsReleased: false } booking ? Nothing
        : booking.Until <= act.ReceivedAt ? VenueRefusal.BookingOver
        : new SeatsReleased(Day, Number) { At = act.ReceivedAt, By = act.Actor };
}

[Title("释放工位", "Seats released")]
[Visible(Visibility.Restricted)]
public sealed record SeatsReleased(DateOnly Day, int Number) : VenueEvent
{
    internal override VenueState Evolve(VenueState book) => book with
    {
        SeatDays = book.SeatDays.SetItem(
            Day, [.. book.SeatsOn(Day).Select(one => one.Number != Number ? one : one with { IsReleased = true, Until = At > one.From ? At : one.From })]),
        Days = book.BookingsOn(Day).All(room => room.SeatBooking != Number) ? book.Days : book.Days.SetItem(Day,
        [
            .. from room in book.BookingsOn(Day)
               where room.SeatBooking != Number || room.From < At
               select room.SeatBooking == Number && At < room.Until ? room with { Until = At } : room,
        ]),
    };
}

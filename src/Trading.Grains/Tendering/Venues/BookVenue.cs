using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Venues;

/// <summary>
/// Books a room (预约场地). Overlapping bookings are accepted and shown as conflicts for staff to resolve, because opening
/// times are already fixed by published tender notices. Repeating a booking does nothing.
/// </summary>
/// <param name="Until">
/// The end of the booking, exclusive. It must be on the same day as the start, in Beijing time.
/// </param>
/// <param name="Tender">The tender; if null, the note gives the purpose.</param>
[Act("预约场地", "Books a room for a period within one day.")]
[By(Role.Reception, Role.Organisation, Role.Attestation)]
public sealed record BookVenue(
    string Venue,
    DateTimeOffset From,
    DateTimeOffset Until,
    VenueUse Use,
    TenderId? Tender = null,
    string? Note = null) : VenueCommand
{
    internal override Decision<VenueEvent> Decide(VenueState book, CommandEnvelope<VenueCommand> act)
    {
        var booking = new VenueBooking(
            book.Made + 1, Venue, From.ToUniversalTime(), Until.ToUniversalTime(), Use, Tender, Note);
        var day = BeijingDay.Of(From);
        if (!book.Venues.Contains(Venue))
        {
            return VenueRefusal.VenueUnknown;
        }

        if (!IsTimeToBook(From, Until, act.ReceivedAt))
        {
            return VenueRefusal.BookingTimeWrong;
        }

        var hasValidPurpose = Note is null ? Tender is not null : IsLine(Note, VenueState.MaxNoteLength);
        if (!hasValidPurpose)
        {
            return VenueRefusal.BookingUnexplained;
        }

        var isRepeated = book.BookingsOn(day)
            .Any(one => one == booking with { Number = one.Number, SeatBooking = one.SeatBooking });
        if (isRepeated)
        {
            return Nothing;
        }

        if (book.BookingsOn(day).Length >= VenueState.MaxBookingsPerDay)
        {
            return VenueRefusal.TooManyBookings;
        }

        return new VenueBooked(booking) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("预约场地", "Room booked")]
[Visible(Visibility.Restricted)]
public sealed record VenueBooked(VenueBooking Booking) : VenueEvent
{
    internal override VenueState Evolve(VenueState book) => book.With(Booking).Indexed(Booking.Tender, Booking.From);
}

/// <summary>Cancels a room booking (取消预约), if it exists.</summary>
[Act("取消场地预约", "Cancels a booking that is not over.")]
[By(Role.Reception, Role.Organisation, Role.Attestation)]
public sealed record CancelBooking(DateOnly Day, int Number) : VenueCommand
{
    internal override Decision<VenueEvent> Decide(VenueState book, CommandEnvelope<VenueCommand> act) =>
        book.BookingsOn(Day).FirstOrDefault(one => one.Number == Number) is not { } booking ? Nothing
        : booking.Until <= act.ReceivedAt ? VenueRefusal.BookingOver
        : new BookingCancelled(Day, Number) { At = act.ReceivedAt, By = act.Actor };
}

[Title("取消场地预约", "Room booking cancelled")]
[Visible(Visibility.Restricted)]
public sealed record BookingCancelled(DateOnly Day, int Number) : VenueEvent
{
    internal override VenueState Evolve(VenueState book) =>
        book with { Days = book.Days.SetItem(Day, book.BookingsOn(Day).RemoveAll(one => one.Number == Number)) };
}

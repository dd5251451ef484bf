using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Venues;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Guests;

/// <summary>
/// Validates and stores a message between two centres about booking seats for a remote evaluation. Its signature has
/// already been verified. The sender runs this command before sending, and the recipient on receipt. A duplicate
/// message has no effect.
/// </summary>
/// <param name="IsOurs">Whether this centre is the sender.</param>
/// <param name="Purpose">
/// The lot for which the seats are booked. It is set only for this centre's own booking request, and is otherwise null.
/// </param>
[Act("留存异地评标的往来记录", "Stores a message sent to or received from another centre.")]
[By(Role.Organisation, Role.Platform)]
public sealed record KeepGuestRecord(SignedText Signed, bool IsOurs, RemoteBookingPurpose? Purpose = null) : GuestCommand
{
    internal override Decision<RemoteBookingEvent> Decide(RemoteBookingDay day, CommandEnvelope<GuestCommand> act)
    {
        if (GuestRecord.TryParse(Signed.Text) is not { } record || record.Stay.Day() != day.Day)
        {
            return RemoteBookingRefusal.GuestRecordWrong;
        }

        var existing = day.Find(record.Stay);
        if (act.Actor.Role != Role.Platform && CentreRefusal.Check((existing is null ? Purpose : existing.Purpose)?.Centre, act.Actor) is { } wrongCentre)
        {
            return wrongCentre;
        }

        var isKnown = existing is not null && (existing.Records.Any(one => one.Signed.Text == Signed.Text) || record switch
        {
            BookingRecord { IsCancelled: true } => existing.IsCancelled,
            HeldRecord held => held.Version < existing.Held?.Version,
            _ => false,
        });
        return isKnown ? Nothing
            : (existing is null ? CheckNewBooking(day, record, act.ReceivedAt) : Check(existing, record)) is { } refusal ? refusal
            : new GuestRecordKept(Signed, IsOurs, existing is null ? Purpose : null) { At = act.ReceivedAt, By = act.Actor };
    }

    private Refusal? CheckNewBooking(RemoteBookingDay day, GuestRecord record, DateTimeOffset now)
    {
        if (record is not BookingRecord { IsCancelled: false } booking)
        {
            return RemoteBookingRefusal.GuestBookingUnknown;
        }

        // Only this centre's own booking request has a purpose, and it must have one.
        if (IsOurs != (Purpose is not null))
        {
            return RemoteBookingRefusal.GuestBookingUnknown;
        }

        if (booking.From >= booking.Until
            || booking.Until <= now
            || booking.From < BeijingDay.StartOf(day.Day)
            || booking.Until > BeijingDay.EndOf(day.Day)
            || booking.From > now.AddDays(VenueState.MaxDaysAhead))
        {
            return VenueRefusal.BookingTimeWrong;
        }

        var bookingsBetweenCentres = day.Stays
            .Count(one => (one.Id.Host, one.Id.Guest) == (record.Stay.Host, record.Stay.Guest));
        if (bookingsBetweenCentres >= RemoteBookingDay.MostStays)
        {
            return RemoteBookingRefusal.TooManyGuestRecords;
        }

        return null;
    }

    private Refusal? Check(RemoteBooking existing, GuestRecord record) =>
        existing.IsHost() != (record is BookingRecord == IsOurs)
            ? RemoteBookingRefusal.GuestRecordDiffers
            : record switch
            {
                BookingRecord booking =>
                    booking.IsCancelled
                    && (booking.From, booking.Until, booking.Seats) == (existing.From, existing.Until, existing.Seats)
                        ? null
                        : RemoteBookingRefusal.GuestRecordDiffers,
                BookedRecord booked => CheckAnswer(existing, booked),
                _ when existing.Codes.IsEmpty => RemoteBookingRefusal.GuestSeatsNotGiven,
                ArrivalRecord arrival => CheckArrival(existing, arrival),
                HeldRecord held when held.Version != existing.Held?.Version => null,
                _ => RemoteBookingRefusal.GuestRecordDiffers,
            };

    private Refusal? CheckAnswer(RemoteBooking existing, BookedRecord booked)
    {
        var answersOtherRequest = booked.Booking != existing.Records[0].Sm3;
        if (answersOtherRequest)
        {
            return RemoteBookingRefusal.GuestRecordDiffers;
        }

        var acceptsOtherSeatCount = booked.Answer == RemoteBookingAnswer.Accepted
            && booked.Seats.Length != existing.Seats;
        if (acceptsOtherSeatCount)
        {
            return RemoteBookingRefusal.GuestRecordDiffers;
        }

        if (existing.Answer is not null)
        {
            var withdrawsAcceptance = existing.Answer == RemoteBookingAnswer.Accepted
                && booked.Answer == RemoteBookingAnswer.Withdrawn;
            return withdrawsAcceptance ? null : RemoteBookingRefusal.GuestAnsweredAlready;
        }

        if (booked.Answer == RemoteBookingAnswer.Withdrawn)
        {
            return RemoteBookingRefusal.GuestSeatsNotGiven;
        }

        if (IsOurs && existing.IsCancelled)
        {
            return RemoteBookingRefusal.GuestBookingCancelled;
        }

        return null;
    }

    private static Refusal? CheckArrival(RemoteBooking existing, ArrivalRecord arrival)
    {
        var matchesBooking = existing.Codes.Contains(arrival.Seat)
            && arrival.Time >= BeijingDay.StartOf(existing.Id.Day())
            && arrival.Time < existing.Until;
        if (!matchesBooking)
        {
            return RemoteBookingRefusal.GuestRecordDiffers;
        }

        if (existing.Arrivals.Length >= RemoteBookingDay.MostArrivals)
        {
            return RemoteBookingRefusal.TooManyGuestRecords;
        }

        return null;
    }
}

[Title("异地评标的往来记录", "Record exchanged with another centre")]
[Visible(Visibility.Restricted)]
public sealed record GuestRecordKept(SignedText Signed, bool IsOurs, RemoteBookingPurpose? Purpose) : RemoteBookingEvent
{
    internal override RemoteBookingDay Evolve(RemoteBookingDay day)
    {
        if (GuestRecord.TryParse(Signed.Text) is not { } record)
        {
            return day;
        }

        var begun = record is BookingRecord booking && day.Find(record.Stay) is null
            ? day with { Stays = day.Stays.Add(new RemoteBooking(record.Stay, Purpose, booking.From, booking.Until, booking.Seats)) } : day;
        return begun.With(record.Stay, existing => existing.With(record, new RemoteBookingRecord(Signed, Signed.Sm3(), IsOurs, At)));
    }
}

/// <summary>
/// Records that the other centre accepted or refused an outgoing booking message. Has no effect unless that message is
/// awaiting delivery.
/// </summary>
/// <param name="Record">The SM3 digest of the delivered message's text.</param>
/// <param name="Refused">The other centre's refusal code; null if it accepted the record.</param>
[Act("记载送达", "Records that the other centre acknowledged a message.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record NoteGuestReceipt(RemoteBookingId Stay, Digest Record, string? Refused) : GuestCommand
{
    internal override Decision<RemoteBookingEvent> Decide(RemoteBookingDay day, CommandEnvelope<GuestCommand> act) =>
        day.Find(Stay)?.Records.Any(one => one.Sm3 == Record && one.IsPending()) == true
            ? new GuestReceiptNoted(Stay, Record, Refused) { At = act.ReceivedAt, By = act.Actor } : Nothing;
}

[Title("往来记录已送达", "Record acknowledged by the other centre")]
[Visible(Visibility.Restricted)]
public sealed record GuestReceiptNoted(RemoteBookingId Stay, Digest Record, string? Refused) : RemoteBookingEvent
{
    internal override RemoteBookingDay Evolve(RemoteBookingDay day) =>
        day.With(
            Stay,
            existing => existing with
            {
                Records =
                [
                    .. existing.Records.Select(one =>
                        one.Sm3 == Record ? one with { AnsweredAt = At, Refused = Refused } : one)
                ]
            });
}

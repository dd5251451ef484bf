using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Guests;
using Trading.Grains.Law;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Venues;
using Trading.Grains.Workstations;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Application.Onsite.Guests;

/// <summary>
/// Handles seat bookings for remote evaluation, in which the host centre runs the evaluation and a guest centre
/// provides seats. Methods that send a command return a refusal, or null on success.
/// </summary>
public sealed class GuestSeatService(
    PartnerCentreRegistry partners,
    RemoteBookingDirectory directory,
    ISeatDirectory seats,
    FormCommandSender commands,
    ICentreKeys keys,
    TimeProvider clock)
{
    public DateTimeOffset Now => GuestRecord.Floor(clock.GetUtcNow());

    /// <summary>
    /// Returns the note text that links a local seat booking to the remote booking for which it was made.
    /// </summary>
    public static string NoteOf(RemoteBooking booking) => $"远程异地评标 {booking.Id.Number} {Digest.OfUtf8(booking.Id.Host).ToString()[..8]}";

    /// <summary>
    /// Returns the local seat booking that this centre made for another centre's remote evaluation, or null if there is
    /// none.
    /// </summary>
    public async Task<SeatBooking?> SeatsOf(RemoteBooking booking) =>
        booking.IsHost() ? null : (await seats.Day(null, booking.Id.Day())).Bookings.Where(one => one.Note == NoteOf(booking)).MaxBy(one => one.Number);

    public Task<Refusal?> Offer(Actor actor, OfferSeats offer) => commands.Send(IGuestIndexGrain.Key, actor, offer);

    public async Task<SignedText> Catalogue(DateOnly day) =>
        SeatsRecord.Of(partners.Own, await directory.Index(), await seats.Day(null, day), Now).SignWith(keys.Signer);

    /// <param name="nonce">Twelve hexadecimal digits that serve as the idempotency key of the form.</param>
    public async Task<Refusal?> RequestSeats(
        Actor actor,
        string? guest,
        RemoteBookingPurpose purpose,
        DateTimeOffset from,
        DateTimeOffset until,
        int count,
        string nonce)
    {
        var id = new RemoteBookingId(partners.Own, guest ?? "", RemoteBookingId.NumberOf(from, nonce));
        var refusal = partners.Find(guest) is not { } partner ? RemoteBookingRefusal.GuestCentreUnknown
            : partner.CheckTime(Now)
                ?? (RemoteBookingId.DayOf(id.Number) is null ? VenueRefusal.BookingTimeWrong
                    : count is < 1 or > SeatBooking.MostSeats ? VenueRefusal.SeatsNotChosen : null);
        return refusal is not null
            || (await directory.Day(id.Day())).Find(id) is { } same
                && (same.Purpose, same.From, same.Until, same.Seats) == (purpose, from, until, count)
            ? refusal
            : await SendRecord(actor, new BookingRecord(id, IsCancelled: false, from.ToUniversalTime(), until.ToUniversalTime(), count, Now), purpose);
    }

    public Task<Refusal?> Cancel(Actor actor, RemoteBooking booking) =>
        SendRecord(
            actor, new BookingRecord(booking.Id, IsCancelled: true, booking.From, booking.Until, booking.Seats, Now));

    /// <summary>
    /// Accepts another centre's seat request: books the first free seats among those offered to partners, and sends a
    /// confirmation. A retry reuses the seats already booked.
    /// </summary>
    public async Task<Refusal?> Accept(Actor actor, RemoteBooking booking)
    {
        if (booking.Answer is not null || booking.IsCancelled)
        {
            return booking.IsCancelled ? RemoteBookingRefusal.GuestBookingCancelled : RemoteBookingRefusal.GuestAnsweredAlready;
        }

        var (offer, day) = (await directory.Index(), await seats.Day(null, booking.Id.Day()));
        string[] codes = day.Bookings.LastOrDefault(one => !one.IsReleased && one.Note == NoteOf(booking)) is { } booked
            ? [.. booked.Seats.Select(seat => seat.Code)]
            : [.. day.Free(booking.From, booking.Until).Select(seat => seat.Code).Where(offer.Seats.Contains).Take(booking.Seats)];
        return codes.Length < booking.Seats ? RemoteBookingRefusal.GuestSeatsTaken
            : await SendVenueCommand(actor, new BookSeats([.. codes], booking.From, booking.Until, Note: NoteOf(booking)))
            ?? await SendRecord(actor, new BookedRecord(booking.Id, booking.Records[0].Sm3, RemoteBookingAnswer.Accepted, [.. codes], offer.FeeFen, Now));
    }

    public Task<Refusal?> SendRecord(Actor actor, RemoteBooking booking, RemoteBookingAnswer answer) =>
        SendRecord(actor, new BookedRecord(booking.Id, booking.Records[0].Sm3, answer, [], 0, Now));

    /// <summary>
    /// Releases the local seats of a remote booking. If the requesting centre still needs the seats, it is notified of
    /// the withdrawal through the outbox.
    /// </summary>
    public async Task<Refusal?> Release(Actor actor, RemoteBooking booking) =>
        await SeatsOf(booking) is { } booked
            ? await SendVenueCommand(actor, new ReleaseSeats(booking.Id.Day(), booked.Number))
            : RemoteBookingRefusal.GuestSeatsNotGiven;

    /// <summary>
    /// Signs and stores a message about a remote booking. The outbox then sends the message to the partner centre.
    /// </summary>
    public Task<Refusal?> SendRecord(Actor actor, GuestRecord record, RemoteBookingPurpose? purpose = null) =>
        StoreRecord(actor, record, new KeepGuestRecord(record.SignWith(keys.Signer), IsOurs: true, purpose));

    /// <summary>
    /// Stores a partner centre's signed message if it is addressed to this centre. Booking requests and their
    /// cancellations must be signed by the requesting centre, and all other messages by the centre that provides the
    /// seats.
    /// </summary>
    public async Task<Refusal?> ReceiveRecord(SignedText signed)
    {
        if (GuestRecord.TryParse(signed.Text) is not { } record)
        {
            return RemoteBookingRefusal.GuestRecordWrong;
        }

        var (from, to) = record is BookingRecord ? (record.Stay.Host, record.Stay.Guest) : (record.Stay.Guest, record.Stay.Host);
        return (to == partners.Own && partners.Find(from) is { } partner ? partner.Check(signed, Now) : RemoteBookingRefusal.GuestCentreUnknown)
            ?? await StoreRecord(Actor.Platform, record, new KeepGuestRecord(signed, IsOurs: false));
    }

    public Task<Refusal?> RecordArrival(DoorId door, NoteGuestArrival arrival) => commands.Send(door.ToString(), Actor.Platform, arrival);

    private async Task<Refusal?> StoreRecord(Actor actor, GuestRecord record, KeepGuestRecord command)
    {
        var (day, today) = (record.Stay.Day(), BeijingDay.Of(Now));
        if (record is BookingRecord { IsCancelled: false } && day >= today && day <= today.AddDays(VenueState.MaxDaysAhead))
        {
            await commands.Send(IGuestIndexGrain.Key, Actor.Platform, new NoteGuestDay(day, command.Purpose?.Tender));
        }

        return await commands.Send(IGuestsGrain.KeyOf(day), actor, command);
    }

    private Task<Refusal?> SendVenueCommand(Actor actor, VenueCommand command) => commands.Send(InstalledCentre.FirstWord, actor, command);
}

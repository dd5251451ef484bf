using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Pipeline;
using Trading.Grains.Settings;
using Trading.Grains.Venues;
using Trading.Web.Onsite.Seats;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Portal.Venues;

/// <summary>
/// Seat booking (工位预约): a day's seats and bookings, with forms to add and book seats. Shows no member's name and works without script.
/// </summary>
internal sealed class VenueSeatsModel(
    CurrentUserAccessor visitors,
    VenueQueries venues,
    FormCommandSender commands,
    InstalledCentres centres,
    TimeProvider clock) : VenuePage(visitors, venues, commands, centres, clock)
{
    public SeatDayView Booked { get; private set; } = null!;

    public ImmutableArray<(string Lot, string Name)> Lots { get; private set; } = [];

    /// <summary>The values submitted in the form that adds a seat, kept to refill the form after a refusal.</summary>
    public AddSeat? Typed { get; private set; }

    public bool ReadsDoor => Actors.Any(actor => EntryListBuilder.Readers.Roles.Contains(actor.Role) && actor.Serves(Shown.Id));

    /// <summary>False if the form is refilled with the seats of a refused or an existing booking.</summary>
    public bool BooksRoomsByDefault => Form.Seats.Count == 0;

    public string Address => $"/venues/seats?day={BookingForm.TextOf(Day)}&centre={Shown.Word}";

    protected override string Again => Address;

    /// <summary>
    /// Returns the URL of the form for extending a seat booking, prefilled with all of the booking's values except its
    /// end time.
    /// </summary>
    public string AddressToExtend(SeatBooking booking) => Address + string.Concat(
        booking.Seats.Select(seat => ("seats", (string?)seat.Code))
            .Concat(
                [
                    ("from", BookingForm.TextOf(booking.From)),
                    ("lot", booking.Tender is null ? null : $"{booking.Tender}/{booking.Lot}"),
                    ("note", booking.Note)
                ])
            .Append(("withRooms", Booked.Rooms.Any(room => room.SeatBooking == booking.Number) ? "true" : null))
            .Where(one => one.Item2 is not null).Select(one => $"&{one.Item1}={Uri.EscapeDataString(one.Item2!)}")) + "#book";

    public Task<IActionResult> OnPostAsync() => SendCommand(Form.ReadSeats);

    public Task<IActionResult> OnPostReleaseAsync(int number) => SendCommand(() => new ReleaseSeats(Day, number));

    public Task<IActionResult> OnPostAddAsync(string? code, string? zone, bool camera) =>
        SendCommand(() => Typed = new AddSeat(code?.Trim().ToUpperInvariant() ?? "", Form.Venue ?? "", zone?.Trim() ?? "", camera));

    public Task<IActionResult> OnPostRemoveAsync(string? code) => SendCommand(() => new RemoveSeat(code ?? ""));

    protected override async Task<IActionResult> Show()
    {
        (Booked, Lots) = (await Desk.Day(Shown.Id, Day), Desk.RunningLots(Shown.Id));
        return Page();
    }
}

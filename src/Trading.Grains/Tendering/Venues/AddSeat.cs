using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Venues;

/// <summary>
/// Adds a seat (添加工位), which is a workstation for one evaluator, to a room. Does nothing if an identical seat exists.
/// </summary>
/// <param name="HasCamera">Whether the seat's computer has a camera; null is treated as true.</param>
[Act("添加工位", "Adds a seat to a room, by its code.")]
[By(Role.Reception, Role.Organisation, Role.Attestation)]
public sealed record AddSeat(string Code, string Venue, string Zone, bool? HasCamera = null) : VenueCommand
{
    internal override Decision<VenueEvent> Decide(VenueState book, CommandEnvelope<VenueCommand> act)
    {
        var seat = new Workstation(Code, Venue, Zone, HasCamera != false);
        if (!book.Venues.Contains(Venue))
        {
            return VenueRefusal.VenueUnknown;
        }

        if (!Workstation.IsCode(Code))
        {
            return VenueRefusal.SeatCodeWrong;
        }

        if (!IsLine(Zone, VenueState.MaxNameLength))
        {
            return VenueRefusal.ZoneNameWrong;
        }

        if (book.Seats.Contains(seat))
        {
            return Nothing;
        }

        if (book.Seats.Any(one => one.Code == Code))
        {
            return VenueRefusal.SeatCodeTaken;
        }

        if (book.Seats.FirstOrDefault(one => one.Venue == Venue && one.Zone != Zone) is { } other)
        {
            return VenueRefusal.VenueInOtherZone.With("zone", other.Zone);
        }

        if (book.Seats.Length >= VenueState.MaxSeats)
        {
            return VenueRefusal.TooManySeats;
        }

        return new SeatAdded(seat) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("添加工位", "Seat added")]
[Visible(Visibility.Restricted)]
public sealed record SeatAdded(Workstation Seat) : VenueEvent
{
    internal override VenueState Evolve(VenueState book) => book with { Seats = book.Seats.Add(Seat) };
}

/// <summary>Deactivates a seat (停用工位), keeping past bookings. Does nothing for an unknown seat.</summary>
[Act("停用工位", "Deactivates a seat that has no bookings.")]
[By(Role.Reception, Role.Organisation, Role.Attestation)]
public sealed record RemoveSeat(string Code) : VenueCommand
{
    internal override Decision<VenueEvent> Decide(VenueState book, CommandEnvelope<VenueCommand> act) =>
        book.Seats.All(one => one.Code != Code) ? Nothing
        : book.SeatDays.Values.Any(day => day.Any(one => one.Stands(act.ReceivedAt) && one.SeatOf(Code) is not null)) ? VenueRefusal.SeatStillBooked
        : new SeatRemoved(Code) { At = act.ReceivedAt, By = act.Actor };
}

[Title("停用工位", "Seat taken out of use")]
[Visible(Visibility.Restricted)]
public sealed record SeatRemoved(string Code) : VenueEvent
{
    internal override VenueState Evolve(VenueState book) => book with { Seats = book.Seats.RemoveAll(one => one.Code == Code) };
}

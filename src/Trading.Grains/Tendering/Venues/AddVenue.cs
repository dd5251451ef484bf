using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Venues;

/// <summary>Adds a room (添加场地). Does nothing if it exists.</summary>
[Act("添加场地", "Adds a room of the centre, by its name.")]
[By(Role.Reception, Role.Organisation, Role.Attestation)]
public sealed record AddVenue(string Venue) : VenueCommand
{
    internal override Decision<VenueEvent> Decide(VenueState book, CommandEnvelope<VenueCommand> act)
    {
        if (!IsLine(Venue, VenueState.MaxNameLength))
        {
            return VenueRefusal.VenueNameWrong;
        }

        if (book.Venues.Contains(Venue))
        {
            return Nothing;
        }

        if (book.Venues.Length >= VenueState.MaxVenues)
        {
            return VenueRefusal.TooManyVenues;
        }

        return new VenueAdded(Venue) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("添加场地", "Room added")]
[Visible(Visibility.Restricted)]
public sealed record VenueAdded(string Venue) : VenueEvent
{
    internal override VenueState Evolve(VenueState book) => book with { Venues = book.Venues.Add(Venue) };
}

/// <summary>Deactivates a room (停用场地), keeping past bookings. Does nothing for an unknown room.</summary>
[Act("停用场地", "Deactivates a room that has no bookings.")]
[By(Role.Reception, Role.Organisation, Role.Attestation)]
public sealed record RemoveVenue(string Venue) : VenueCommand
{
    internal override Decision<VenueEvent> Decide(VenueState book, CommandEnvelope<VenueCommand> act)
    {
        if (!book.Venues.Contains(Venue))
        {
            return Nothing;
        }

        if (book.Days.Values.Any(day => day.Any(one => one.Venue == Venue && one.Until > act.ReceivedAt)))
        {
            return VenueRefusal.VenueStillBooked;
        }

        if (book.Seats.Any(seat => seat.Venue == Venue))
        {
            return VenueRefusal.VenueHasSeats;
        }

        return new VenueRemoved(Venue) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("停用场地", "Room taken out of use")]
[Visible(Visibility.Restricted)]
public sealed record VenueRemoved(string Venue) : VenueEvent
{
    internal override VenueState Evolve(VenueState book) => book with { Venues = book.Venues.Remove(Venue) };
}

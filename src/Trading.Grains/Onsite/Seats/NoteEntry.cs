using Trading.Grains.Acts;
using Trading.Grains.Draws;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Venues;

namespace Trading.Grains.Workstations;

/// <summary>The details of an entry into the evaluation area by a visitor who has no seat.</summary>
/// <param name="Booking">The seat booking's number.</param>
/// <param name="Note">A note that names the visitor and the purpose of the visit.</param>
/// <param name="Party">The visitor's company, if known.</param>
/// <param name="IsPermitted">True if the centre permitted entry.</param>
public sealed record AreaEntry(int Booking, CheckInKind Kind, string Note, PartyId? Party = null, bool? IsPermitted = null);

/// <summary>
/// Records a visitor's entry into the evaluation area (登记进入评标区). A duplicate within a minute has no effect.
/// </summary>
/// <param name="Booking">The referenced booking, or null; set by the server.</param>
/// <param name="Agency">The tender's agency; set by the server.</param>
[Act("登记进入评标区", "Notes that somebody without a seat came into the evaluation area.")]
[By(Role.Attestation)]
public sealed record NoteEntry(AreaEntry Entry, SeatBooking? Booking, PartyId? Agency) : DoorCommand
{
    internal override Decision<DoorEvent> Decide(DoorDay door, CommandEnvelope<DoorCommand> act)
    {
        if (BeijingDay.Of(act.ReceivedAt) != door.Day)
        {
            return EntryControlRefusal.DoorDayOther;
        }

        if (Booking is null)
        {
            return EntryControlRefusal.SeatsNotBooked;
        }

        if (!IsLine(Entry.Note, DoorDay.NoteCharacters))
        {
            return EntryControlRefusal.DoorNoteWrong;
        }

        var isRepeated = door.Entries.Any(one => one.Entry == Entry && act.ReceivedAt < one.At.AddMinutes(1));
        if (isRepeated)
        {
            return Nothing;
        }

        if (door.Entries.Length >= DoorDay.MostEntries)
        {
            return EntryControlRefusal.TooManyAtDoor;
        }

        var isOfAgency = Agency is not null && Entry.Party == Agency;
        return new EntryNoted(Entry, Booking.Tender, Booking.Lot, isOfAgency) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A visitor without a seat entered the evaluation area.</summary>
/// <param name="IsAgency">
/// Whether the visitor represents the tender's agency, which needs permission (发改委令第43号 第三十四条).
/// </param>
[Title("登记进入评标区", "Entry into the evaluation area recorded")]
[Visible(Visibility.Restricted)]
public sealed record EntryNoted(AreaEntry Entry, TenderId? Tender, LotId? Lot, bool IsAgency) : DoorEvent
{
    internal override DoorDay Evolve(DoorDay door) => door with { Entries = door.Entries.Add(this) };
}

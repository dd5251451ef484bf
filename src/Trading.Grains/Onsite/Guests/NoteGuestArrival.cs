using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Venues;
using Trading.Grains.Workstations;

namespace Trading.Grains.Guests;

/// <summary>
/// Checks in a committee member who takes part remotely from another trading centre (the guest centre). The check-in is
/// added to this centre's entry list, with the arrival time from the guest centre's signed message. Repeating the
/// command has no effect.
/// </summary>
/// <param name="Booking">
/// The committee's local seat booking, under which the entry list shows the member; 0 if there is none.
/// </param>
/// <param name="Place">The guest centre's name.</param>
[Act("记载异地签到", "The platform notes that a member has checked in at another centre.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record NoteGuestArrival(
    int Booking,
    DateTimeOffset Until,
    TenderId Tender,
    LotId Lot,
    string Place,
    PartyId Party,
    StayArrival Arrival) : DoorCommand
{
    /// <summary>The zone name recorded for every seat at another centre. It means "secondary venue".</summary>
    public const string Zone = "副场";

    /// <summary>Whether this arrival is already recorded.</summary>
    public static bool IsNoted(DoorDay door, TenderId tender, LotId lot, StayArrival arrival) =>
        door.CheckIns.Any(one => (one.Tender, one.Lot, one.Certificate, one.At) == (tender, lot, arrival.Certificate, arrival.At));

    internal override Decision<DoorEvent> Decide(DoorDay door, CommandEnvelope<DoorCommand> act) =>
        IsNoted(door, Tender, Lot, Arrival) ? Nothing
        : door.CheckIns.Length >= DoorDay.MostEntries ? EntryControlRefusal.TooManyAtDoor
        : new GuestArrivalNoted(Booking, Until, Tender, Lot, Place, Party, Arrival) { At = act.ReceivedAt, By = act.Actor };
}

[Title("异地签到", "Checked in at another centre")]
[Visible(Visibility.Restricted)]
public sealed record GuestArrivalNoted(
    int Booking,
    DateTimeOffset Until,
    TenderId Tender,
    LotId Lot,
    string Place,
    PartyId Party,
    StayArrival Arrival) : DoorEvent
{
    /// <summary>
    /// Adds a check-in for the remote seat. The seat code gets a prefix so that it cannot clash with a local code, and
    /// the seat counts as having no camera because this centre does not monitor it.
    /// </summary>
    internal override DoorDay Evolve(DoorDay door) => door with
    {
        CheckIns = door.CheckIns.Add(new SeatCheckIn(
            door.CheckIns.Length + 1, Booking, Until, Tender, Lot,
            new Workstation($"{NoteGuestArrival.Zone} {Arrival.Seat}", Place, NoteGuestArrival.Zone, HasCamera: false),
            Party, Arrival.Certificate, Arrival.Kind, null, KeepsDevice: false, WasLoggedIn: false, Arrival.At, By)),
    };
}

using Trading.Grains.Acts;
using Trading.Grains.Draws;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Venues;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Workstations;

/// <summary>An arrival reported by attestation staff or a gate.</summary>
/// <param name="Booking">The seat booking's number.</param>
/// <param name="Certificate">The person's signing certificate from the entry list.</param>
/// <param name="Seat">The seat code; defaults to the seat where the person logged in, or the first free one.</param>
/// <param name="Locker">
/// The number of the locker in which the person's phone was deposited; null if no phone was deposited.
/// </param>
/// <param name="KeepsDevice">True if the person kept their phone instead of depositing it in a locker.</param>
public sealed record Arrival(int Booking, Digest Certificate, CheckInKind Kind, string? Seat = null, string? Locker = null, bool? KeepsDevice = null);

/// <summary>
/// Checks a person in to the evaluation area (签到入场). Staff or a gate check the identity card; there is no face
/// recognition.
/// </summary>
/// <param name="Booking">The referenced booking, or null; set by the server.</param>
/// <param name="Party">
/// Set by the server: the party under which the arriving person's certificate appears on the list of people allowed to
/// enter; null if it is not listed.
/// </param>
/// <param name="LoggedInAt">The seat where the person logged in; set by the server.</param>
[Act("签到入场", "Checks a member in to a seat after an identity check or a report from the entry gate.", IsFinal = true)]
[By(Role.Attestation)]
public sealed record AdmitPerson(Arrival Arrival, SeatBooking? Booking, PartyId? Party, string? LoggedInAt = null) : DoorCommand
{
    internal override Decision<DoorEvent> Decide(DoorDay door, CommandEnvelope<DoorCommand> act)
    {
        var now = act.ReceivedAt;
        if (BeijingDay.Of(now) != door.Day)
        {
            return EntryControlRefusal.DoorDayOther;
        }

        if (Booking is null || !Booking.Stands(now))
        {
            return EntryControlRefusal.SeatsNotBooked;
        }

        Workstation[] free = [.. Booking.Seats.Where(one => door.At(Booking, one.Code, now) is null)];
        var seat = free.FirstOrDefault(one => one.Code == (Arrival.Seat ?? LoggedInAt))
            ?? (Arrival.Seat is null ? free.FirstOrDefault() : null);
        if (Booking.Tender is not null && Party is null)
        {
            return EntryControlRefusal.NotOnDoorList;
        }

        var isCheckedIn = door.CheckIns.Any(one =>
            one.Booking == Booking.Number && one.LeftAt is null && one.Certificate == Arrival.Certificate);
        if (isCheckedIn)
        {
            return EntryControlRefusal.AdmittedAlready;
        }

        if (seat is null)
        {
            return EntryControlRefusal.SeatNotFree;
        }

        if (Arrival.Locker is not null)
        {
            if (Arrival.KeepsDevice == true)
            {
                return EntryControlRefusal.LockerWrong;
            }

            var checkInsOfOthers = door.CheckIns.RemoveAll(one => one.Certificate == Arrival.Certificate);
            if (CheckLocker(door with { CheckIns = checkInsOfOthers }, Arrival.Locker) is { } refusal)
            {
                return refusal;
            }
        }

        if (door.CheckIns.Length >= DoorDay.MostEntries)
        {
            return EntryControlRefusal.TooManyAtDoor;
        }

        return new PersonAdmitted(
            Booking.Number, Booking.Until, Booking.Tender, Booking.Lot, seat, Party, Arrival.Certificate,
            Arrival.Kind, Arrival.Locker, Arrival.KeepsDevice == true, LoggedInAt == seat.Code)
        {
            At = now,
            By = act.Actor,
        };
    }
}

/// <inheritdoc cref="SeatCheckIn"/>
[Title("签到入场", "Checked in to a seat")]
[Visible(Visibility.Restricted)]
public sealed record PersonAdmitted(
    int Booking, DateTimeOffset Until, TenderId? Tender, LotId? Lot, Workstation Seat, PartyId? Party,
    Digest Certificate, CheckInKind Kind, string? Locker, bool KeepsDevice,
    bool WasLoggedIn) : DoorEvent
{
    internal override DoorDay Evolve(DoorDay door) => door with
    {
        CheckIns = door.CheckIns.Add(new SeatCheckIn(
            door.CheckIns.Length + 1, Booking, Until, Tender, Lot, Seat, Party, Certificate, Kind, Locker, KeepsDevice,
            WasLoggedIn, At, By)),
    };
}

/// <summary>
/// Records that a person put their phone in a locker after check-in (补交通讯设备). Ignored unless the person had kept a
/// phone.
/// </summary>
/// <param name="Number">The check-in number.</param>
[Act("寄存通讯设备", "Records the locker of a phone that was not deposited at check-in.")]
[By(Role.Attestation)]
public sealed record LockDevice(int Number, string Locker) : DoorCommand
{
    internal override Decision<DoorEvent> Decide(DoorDay door, CommandEnvelope<DoorCommand> act)
    {
        if (door.Find(Number) is not { } found)
        {
            return EntryControlRefusal.AdmissionUnknown;
        }

        var stillHoldsDevice = found is { KeepsDevice: true, HandedInAt: null, LeftAt: null };
        if (!stillHoldsDevice)
        {
            return Nothing;
        }

        if (CheckLocker(door, Locker) is { } refusal)
        {
            return refusal;
        }

        return new DeviceLocked(Number, Locker) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("寄存通讯设备", "Phone deposited")]
[Visible(Visibility.Restricted)]
public sealed record DeviceLocked(int Number, string Locker) : DoorEvent
{
    internal override DoorDay Evolve(DoorDay door) => door.With(Number, one => one with { Locker = Locker, HandedInAt = At });
}

/// <summary>Checks a person out (签退) and frees the seat and locker. Has no effect if the person has left.</summary>
/// <param name="Number">The check-in number.</param>
[Act("签退", "Notes that a member has left, with its telephone.")]
[By(Role.Attestation)]
public sealed record DischargePerson(int Number) : DoorCommand
{
    internal override Decision<DoorEvent> Decide(DoorDay door, CommandEnvelope<DoorCommand> act) =>
        door.Find(Number) is not { } found ? EntryControlRefusal.AdmissionUnknown
        : found.LeftAt is not null ? Nothing
        : new PersonDischarged(Number) { At = act.ReceivedAt, By = act.Actor };
}

[Title("签退", "Checked out")]
[Visible(Visibility.Restricted)]
public sealed record PersonDischarged(int Number) : DoorEvent
{
    internal override DoorDay Evolve(DoorDay door) => door.With(Number, one => one with { LeftAt = At });
}

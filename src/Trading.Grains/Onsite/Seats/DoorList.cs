using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Grains.Venues;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Workstations;

/// <summary>
/// The entry list (入场名单): the people who may enter the evaluation area on one day, and those who have entered. It is
/// computed from bookings and committees, and is not stored.
/// </summary>
/// <param name="Groups">The entry list's groups, one per seat booking, earliest first.</param>
public sealed record DoorList(DateOnly Day, ImmutableArray<DoorGroup> Groups);

/// <summary>The part of the entry list that belongs to one seat booking.</summary>
/// <param name="Name">The tender's name or, if the booking has no tender, the booking's note.</param>
/// <param name="Agency">The tender's agency, which needs permission to enter.</param>
/// <param name="IsSealed">
/// Whether the result of an expert draw is still sealed. If so, the drawn experts are not listed.
/// </param>
/// <param name="Entries">Visitors without a seat.</param>
public sealed record DoorGroup(
    SeatBooking Booking,
    string Name,
    PartyId? Agency,
    bool IsSealed,
    ImmutableArray<DoorPerson> People,
    ImmutableArray<OtherEntry> Entries);

/// <summary>A person on the entry list, with their check-ins.</summary>
/// <param name="Name">The person's name. Both the name and the party are null for another centre's expert.</param>
/// <param name="CheckIns">The check-ins for this booking, including re-entries, earliest first.</param>
public sealed record DoorPerson(string? Name, PartyId? Party, Digest Certificate, ImmutableArray<SeatCheckIn> CheckIns);

/// <inheritdoc cref="EntryNoted"/>
public sealed record OtherEntry(DateTimeOffset At, string Note, PartyId? Party, bool IsAgency, bool IsPermitted);

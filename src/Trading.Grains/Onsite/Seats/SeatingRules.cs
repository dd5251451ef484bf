using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Venues;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Workstations;

/// <summary>Derives a member's <see cref="Seating"/> from the bookings and the entry log.</summary>
public static class SeatingRules
{
    /// <summary>
    /// Whether a committee has booked seats. A booking that has begun counts even after its release or end, so that
    /// neither one clerk nor waiting can lift the duty to check in.
    /// </summary>
    public static bool IsBooked(IEnumerable<SeatBooking> bookings, LotId lot, DateTimeOffset formed) =>
        bookings.Any(one => one.Lot == lot && one.From < one.Until && BeijingDay.Of(one.From) >= BeijingDay.Of(formed));

    /// <summary>
    /// Returns a member's seating. A check-in lasts for its day, even beyond the booking, and covers all lots of the
    /// tender, because a person occupies only one seat.
    /// </summary>
    public static Seating Of(DoorDay today, TenderId tender, Digest member) =>
        today.CheckIns.Where(one => one.Tender == tender && one.Certificate == member)
            .OrderBy(one => one.LeftAt is null).LastOrDefault() switch
        {
            null => Seating.NotCheckedIn,
            { LeftAt: not null } => Seating.CheckedOut,
            { Losses: [.., { BackAt: null, Look: null }] } => Seating.CameraLost,
            { Losses: [.., { BackAt: null, Look.Finding: not SeatFinding.There }] } => Seating.LeftSeat,
            _ => Seating.Seated,
        };
}

using Trading.Application.Onsite.Seats;
using Trading.Grains.Draws;
using Trading.Grains.Guests;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Grains.Venues;
using Trading.Grains.Workstations;

namespace Trading.Application.Onsite.Guests;

/// <summary>
/// Updates a seat booking between two centres with the latest check-ins and recordings. Each run compares current
/// state, so it is safe to repeat, even after a restart.
/// </summary>
internal sealed class RemoteBookingSynchronizer(
    PartnerCentreRegistry partners, GuestSeatService guestSeats, ISeatDirectory seats, EntryListQuery entryList, IConsistentQuery<IExpertDrawIndex> draws,
    IEntryAlertService alerts, IGrainFactory grains)
    : IRemoteBookingSynchronizer
{
    public Task Synchronize(RemoteBooking stay, CancellationToken cancellation) =>
        stay.Purpose is { } purpose ? SynchronizeAsHost(stay, purpose, cancellation) : SynchronizeAsGuest(stay);

    /// <summary>
    /// Records the arrivals that the partner centre has reported as local check-ins. An arrival is recorded only once
    /// its certificate matches a committee member, which may require the list of drawn experts to be unsealed first.
    /// </summary>
    private async Task SynchronizeAsHost(RemoteBooking booking, RemoteBookingPurpose purpose, CancellationToken cancellation)
    {
        var id = new DoorId(purpose.Centre, booking.Id.Day());
        var entries = booking.Arrivals.IsEmpty ? null : await seats.EntriesOf(id.Centre, id.Day);
        StayArrival[] arrivals = [.. booking.Arrivals.Where(one => !NoteGuestArrival.IsNoted(entries!, purpose.Tender, purpose.Lot, one))];
        if (arrivals.Length == 0)
        {
            return;
        }

        var expected = await entryList.Of(
            new SeatBooking(0, [], booking.From, booking.Until, purpose.Tender, purpose.Lot, null), await draws.Read(cancellation));
        var own = (await seats.Day(id.Centre, id.Day)).Bookings.FirstOrDefault(one =>
            (one.Tender, one.Lot) == (purpose.Tender, purpose.Lot) && one.Overlaps(booking.From, booking.Until));
        foreach (var (arrival, member) in arrivals.Join(expected, one => one.Certificate, one => one.Certificate, (arrival, member) => (arrival, member)))
        {
            await guestSeats.RecordArrival(
                id,
                new NoteGuestArrival(
                    own?.Number ?? 0, booking.Until, purpose.Tender, purpose.Lot, partners.NameOf(booking.Id.Guest),
                    member.Party, arrival));
            if (member.Drawn is var (draw, _))
            {
                await alerts.RaiseForMeeting(draw, cancellation);
            }
        }
    }

    private async Task SynchronizeAsGuest(RemoteBooking booking)
    {
        if (booking.Codes.IsEmpty || await guestSeats.SeatsOf(booking) is not { } booked)
        {
            return;
        }

        SeatCheckIn[] checkIns = [.. (await seats.EntriesOf(null, booking.Id.Day())).CheckIns.Where(one => one.Booking == booked.Number)];
        // Report only check-ins made before the end of the period that the other centre requested. This centre's own
        // booking of the seats may last longer.
        foreach (var one in checkIns.Take(RemoteBookingDay.MostArrivals)
            .Where(one =>
                one.At < booking.Until
                && !booking.Arrivals.Contains(new StayArrival(one.Seat.Code, one.Certificate, one.Kind, one.At))))
        {
            await guestSeats.SendRecord(Actor.Platform, new ArrivalRecord(booking.Id, one.Seat.Code, one.Certificate, one.Kind, one.By.Certificate, one.At));
        }

        // If the booked seats were released, tell the requesting centre that the booking is withdrawn. Skip this if the
        // seats were used and everyone had already left.
        if (booked.IsReleased
            && booking is { Answer: RemoteBookingAnswer.Accepted, IsCancelled: false }
            && (checkIns.Length == 0 || checkIns.Any(one => !(one.LeftAt <= booked.Until))))
        {
            await guestSeats.SendRecord(Actor.Platform, booking, RemoteBookingAnswer.Withdrawn);
        }

        if (checkIns.Length > 0 && guestSeats.Now >= booked.Until + SegmentTimeRules.Margin && booking.Held?.Version != HeldRecord.MostVersions)
        {
            await ReportRecordings(booking, booked, checkIns);
        }
    }

    private async Task ReportRecordings(RemoteBooking booking, SeatBooking booked, SeatCheckIn[] checkIns)
    {
        var recordings = await grains.GetGrain<IRecordingsGrain>(TenderRecordings.OfBooking(null, booked.Number).Value).Whole();
        if (booking.Held is not { } held
            || held.Pieces != recordings.Tracks.SelectMany(track => track.Pieces)
                .DistinctBy(one => one.Piece.Sm3)
                .Count()
            || !held.Conduct.SequenceEqual(HeldRecord.ConductOf(checkIns)))
        {
            var list = RecordingCoverageCalculator.ListOf(
                recordings,
                RecordingCoverageCalculator.BookedPeriodsOf(new TenderAttendance([], [booked], [.. checkIns], [])),
                guestSeats.Now);
            var next = HeldRecord.Of(booking.Id, (booking.Held?.Version ?? 0) + 1, list, checkIns, guestSeats.Now);
            if (booking.Held is not { } last || last.Root != next.Root || !last.Conduct.SequenceEqual(next.Conduct))
            {
                await guestSeats.SendRecord(Actor.Platform, next);
            }
        }
    }
}

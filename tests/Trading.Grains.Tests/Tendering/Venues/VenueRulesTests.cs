using Trading.Grains.Journal;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Support;
using Trading.Grains.Venues;
using Trading.Proofs.Primitives;
using Kept = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Venues.VenueState, Trading.Grains.Venues.VenueCommand, Trading.Grains.Venues.VenueEvent, Trading.Grains.Venues.VenueRules>;

namespace Trading.Grains.Tests.Venues;

public sealed class VenueRulesTests
{
    private const string Room = "第一开标室";

    /// <summary>The default time at which test commands are received: a Monday, 09:00 Beijing time.</summary>
    private static readonly DateTimeOffset At = new(2027, 3, 1, 1, 0, 0, TimeSpan.Zero);
    private static readonly DateOnly Day = new(2027, 3, 1);
    private static readonly Actor Clerk = new(new PartyId("914403000000001017"), Digest.OfUtf8("clerk"), Role.Reception);
    private static readonly BookVenue Booking = new(Room, At.AddHours(1), At.AddHours(2), VenueUse.Opening, new TenderId("T1"), "测试");
    private static readonly Kept WithRoom = Kept.Initial(InstalledCentre.FirstWord).When(AsClerk(new AddVenue(Room)));
    private static readonly Kept Booked = WithRoom.When(AsClerk(Booking));
    private static readonly AddSeat Seat = new("A-1", Room, "评标区");
    private static readonly Kept WithSeats = WithRoom.When(AsClerk(Seat)).When(AsClerk(Seat with { Code = "A-2" }));
    private static readonly BookSeats ForCommittee = new(["A-1"], Booking.From, Booking.Until, Booking.Tender, new LotId("1"));

    [Fact]
    public void A_room_can_be_booked_only_by_authorised_staff_of_its_own_centre()
    {
        WithRoom.AssertRefused(AsClerk(Booking) with { Actor = Clerk with { Role = Role.Finance, Centre = new CentreId("440305") } }, VenueRefusal.VenueRoleOther);
        WithRoom.AssertRefused(AsClerk(Booking with { Venue = "" }) with { Actor = Clerk with { Centre = new CentreId("440305") } }, CentreRefusal.CentreElsewhere);
        Assert.IsType<VenueBooked>(WithRoom.AssertSingleEvent(AsClerk(Booking) with { Actor = Clerk with { Role = Role.Attestation, Centre = CentreId.All } }));
    }

    [Fact]
    public void Adding_a_room_validates_its_name_ignores_duplicates_and_enforces_the_room_limit()
    {
        Assert.All(["", " a", "a\nb", new string('室', VenueState.MaxNameLength + 1)], name => WithRoom.AssertRefused(AsClerk(new AddVenue(name)), VenueRefusal.VenueNameWrong));
        var full = Enumerable.Range(1, VenueState.MaxVenues - 1).Aggregate(WithRoom, (scenario, number) => scenario.When(AsClerk(new AddVenue($"{number}".PadLeft(VenueState.MaxNameLength, '室')))));
        full.AssertRefused(AsClerk(new AddVenue("another")), VenueRefusal.TooManyVenues);
        Assert.Equal(VenueState.MaxVenues, full.When(AsClerk(new AddVenue(Room))).Events.Length);
    }

    [Fact]
    public void A_booking_must_fit_in_one_day_that_is_neither_past_nor_too_far_ahead()
    {
        var (midnight, last) = (At.AddHours(15), At.AddDays(VenueState.MaxDaysAhead));
        CommandEnvelope<VenueCommand> Book(DateTimeOffset from, DateTimeOffset until) => AsClerk(Booking with { From = from, Until = until });

        Assert.All(
            [Book(At, At), Book(At.AddHours(-1), At), Book(At, midnight.AddTicks(1)), Book(last.AddTicks(1), last.AddHours(1)), Book(DateTimeOffset.MinValue, DateTimeOffset.MaxValue)],
            envelope => WithRoom.AssertRefused(envelope, VenueRefusal.BookingTimeWrong));
        Assert.All([Book(At.AddHours(-1), At.AddTicks(1)), Book(At, midnight), Book(last, last.AddHours(1))], envelope => Assert.IsType<VenueBooked>(WithRoom.AssertSingleEvent(envelope)));
        WithRoom.AssertRefused(AsClerk(Booking with { Venue = "another", Until = At }), VenueRefusal.VenueUnknown);
        WithRoom.AssertRefused(AsClerk(Booking with { Tender = null, Note = null }), VenueRefusal.BookingUnexplained);
        WithRoom.AssertRefused(AsClerk(Booking with { Note = new string('x', VenueState.MaxNoteLength + 1) }), VenueRefusal.BookingUnexplained);
    }

    [Fact]
    public void Bookings_may_overlap_up_to_a_daily_limit_and_duplicates_are_ignored()
    {
        var full = Enumerable.Range(1, VenueState.MaxBookingsPerDay - 1).Aggregate(Booked, (scenario, number) => scenario.When(AsClerk(Booking with { Note = $"{number}" })));
        full.AssertRefused(AsClerk(Booking with { Note = "another" }), VenueRefusal.TooManyBookings);
        Assert.Equal(VenueState.MaxBookingsPerDay, full.When(AsClerk(Booking)).State.WeekOf(Day.AddDays(6)).Bookings.Length);
        Assert.Empty(full.State.WeekOf(Day.AddDays(7)).Bookings);
    }

    [Fact]
    public void Past_bookings_cannot_be_cancelled_and_future_ones_block_removing_the_room()
    {
        var before = Booking.Until.AddTicks(-1);
        Booked.AssertRefused(AsClerk(new RemoveVenue(Room)) with { ReceivedAt = before }, VenueRefusal.VenueStillBooked);
        Assert.Empty(Booked.When(AsClerk(new CancelBooking(Day, 1)) with { ReceivedAt = before }).State.BookingsOn(Day));
        Booked.AssertRefused(AsClerk(new CancelBooking(Day, 1)) with { ReceivedAt = Booking.Until }, VenueRefusal.BookingOver);
        var week = Booked.When(AsClerk(new RemoveVenue(Room)) with { ReceivedAt = Booking.Until }).State.WeekOf(Day);
        Assert.Equal((0, 1), (week.Venues.Length, week.Bookings.Length));
    }

    [Fact]
    public void A_seat_needs_a_unique_valid_code_and_the_zone_of_its_room()
    {
        WithSeats.AssertRefused(AsClerk(Seat with { Venue = "another", Code = "" }), VenueRefusal.VenueUnknown);
        Assert.All(["", "a1", "-1", "A/1", "工位", new string('A', Workstation.CodeCharacters + 1)], code => WithSeats.AssertRefused(AsClerk(Seat with { Code = code }), VenueRefusal.SeatCodeWrong));
        WithSeats.AssertRefused(AsClerk(Seat with { Zone = "" }), VenueRefusal.ZoneNameWrong);
        WithSeats.AssertRefused(AsClerk(Seat with { HasCamera = false }), VenueRefusal.SeatCodeTaken);
        WithSeats.AssertRefused(AsClerk(Seat with { Code = "B-1", Zone = "开标区" }), VenueRefusal.VenueInOtherZone);
        WithSeats.AssertRefused(AsClerk(new RemoveVenue(Room)), VenueRefusal.VenueHasSeats);
        var full = Enumerable.Range(3, VenueState.MaxSeats - 2).Aggregate(WithSeats, (scenario, number) => scenario.When(AsClerk(Seat with { Code = $"A-{number}" })));
        full.AssertRefused(AsClerk(Seat with { Code = "B-1" }), VenueRefusal.TooManySeats);
        Assert.Equal(VenueState.MaxSeats, full.When(AsClerk(Seat)).State.Seats.Length);
        full.AssertRefused(AsClerk(ForCommittee with { Seats = [.. full.State.Seats.Take(SeatBooking.MostSeats + 1).Select(seat => seat.Code)] }), VenueRefusal.SeatsNotChosen);
    }

    [Fact]
    public void A_seat_cannot_be_double_booked()
    {
        WithSeats.AssertRefused(AsClerk(ForCommittee with { Until = ForCommittee.From }), VenueRefusal.BookingTimeWrong);
        WithSeats.AssertRefused(AsClerk(ForCommittee with { Lot = null }), VenueRefusal.BookingUnexplained);
        Assert.All([ForCommittee with { Seats = [] }, ForCommittee with { Seats = ["A-1", "A-1"] }], one => WithSeats.AssertRefused(AsClerk(one), VenueRefusal.SeatsNotChosen));
        WithSeats.AssertRefused(AsClerk(ForCommittee with { Seats = ["A-1", "A-9"] }), VenueRefusal.WorkstationUnknown);

        var taken = WithSeats.When(AsClerk(ForCommittee)).When(AsClerk(ForCommittee));
        var guests = new BookSeats(["A-2", "A-1"], Booking.Until.AddTicks(-1), Booking.Until.AddHours(1), Note: "测试");
        Assert.Single(taken.State.SeatsOn(Day));
        Assert.Equal("A-1", taken.AssertRefused(AsClerk(guests), VenueRefusal.SeatBookedAlready).Facts["seat"]);
        Assert.IsType<SeatsBooked>(taken.AssertSingleEvent(AsClerk(guests with { From = Booking.Until })));
        Assert.Equal(["A-2"], taken.State.DayOf(Day).Free(At, guests.Until).Select(seat => seat.Code));

        // A booking can be extended up to the start of the next one.
        var (next, later) = (taken.When(AsClerk(guests with { From = Booking.Until.AddMinutes(30) })), Booking.Until.AddMinutes(30));
        next.AssertRefused(AsClerk(ForCommittee with { Until = later.AddTicks(1) }), VenueRefusal.SeatBookedAlready);
        Assert.Equal([later, guests.Until], next.When(AsClerk(ForCommittee with { Until = later })).State.SeatsOn(Day).Select(one => one.Until));

        // When a whole room is booked for a tender, its seats can be booked only for that tender.
        var room = WithSeats.When(AsClerk(Booking));
        room.AssertRefused(AsClerk(guests), VenueRefusal.SeatBookedAlready);
        var both = room.When(AsClerk(ForCommittee)).State.BookingsOf(Booking.Tender!.Value);
        Assert.Equal((1, 2), (both.Rooms.Single().Number, both.Seats.Single().Number));
    }

    [Fact]
    public void Released_seats_are_free_only_from_the_time_of_release()
    {
        var (taken, midway) = (WithSeats.When(AsClerk(ForCommittee)), Booking.From.AddMinutes(30));
        taken.AssertRefused(AsClerk(new RemoveSeat("A-1")), VenueRefusal.SeatStillBooked);
        taken.AssertRefused(AsClerk(new ReleaseSeats(Day, 1)) with { ReceivedAt = Booking.Until }, VenueRefusal.BookingOver);
        Assert.Equal(2, taken.When(AsClerk(new ReleaseSeats(Day, 1))).State.DayOf(Day).Free(At, Booking.Until).Length);
        var day = taken.When(AsClerk(new ReleaseSeats(Day, 1)) with { ReceivedAt = midway }).State.DayOf(Day);
        Assert.Equal((1, 2), (day.Free(midway.AddTicks(-1), Booking.Until).Length, day.Free(midway, Booking.Until).Length));
    }

    [Fact]
    public void Rooms_that_are_booked_with_their_seats_are_extended_and_released_with_them()
    {
        var (from, until) = (Booking.From, Booking.Until);
        var together = ForCommittee with { WithRooms = true };
        var booked = WithSeats.When(AsClerk(together));
        var extended = booked.When(AsClerk(together with { Until = until.AddHours(1) }));
        var release = AsClerk(new ReleaseSeats(Day, 1));
        static IEnumerable<(DateTimeOffset, DateTimeOffset)> Periods(Kept kept) =>
            kept.State.BookingsOf(Booking.Tender!.Value).Rooms.Select(room => (room.From, room.Until));

        Assert.Empty(Periods(WithSeats.When(AsClerk(ForCommittee))));
        Assert.Equal([(from, until)], Periods(booked.When(AsClerk(together))));
        Assert.Equal([(from, until)], Periods(WithSeats.When(AsClerk(Booking)).When(AsClerk(together))));
        Assert.Equal([(from, until), (until, until.AddHours(1))], Periods(extended));
        Assert.Empty(Periods(extended.When(release)));
        Assert.Equal([(from, from.AddMinutes(5))], Periods(extended.When(release with { ReceivedAt = from.AddMinutes(5) })));
        Assert.Single(Periods(WithSeats.When(AsClerk(ForCommittee)).When(AsClerk(Booking)).When(release)));
    }

    [Fact]
    public void Stored_events_stay_readable_and_none_is_public()
    {
        GoldenFiles.Write(IVenuesGrain.Kind, [.. Booked.When(AsClerk(new CancelBooking(Day, 1))).When(AsClerk(new RemoveVenue(Room))).Events]);
        var extended = WithSeats.When(AsClerk(ForCommittee)).When(AsClerk(ForCommittee with { Until = Booking.Until.AddHours(1) }));
        GoldenFiles.Write(IVenuesGrain.Kind, [.. extended.When(AsClerk(new ReleaseSeats(Day, 1))).When(AsClerk(new RemoveSeat("A-1"))).Events.Skip(2)]);
        GoldenFiles.Check<VenueEvent>(IVenuesGrain.Kind);
        var codec = EventCodec<VenueEvent>.Instance;
        Assert.All(codec.Types, type => Assert.Equal(Visibility.Restricted, codec.VisibilityOf(type)));
    }

    private static CommandEnvelope<VenueCommand> AsClerk(VenueCommand command) => new(new CommandId("c1"), Clerk, At, command);
}

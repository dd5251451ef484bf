using System.Collections.Immutable;
using Trading.Application.Experts.Draws;
using Trading.Application.Onsite.Seats;
using Trading.Application.Parties;
using Trading.Application.Platform.Access;
using Trading.Grains.Draws;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Venues;
using Trading.Grains.Workstations;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Onsite.Seats;

/// <summary>
/// Builds the list of people who may enter the evaluation area for each seat booking. A drawn expert appears only after
/// the draw's list of names has been unsealed.
/// </summary>
internal sealed class EntryListBuilder(
    ISeatDirectory seats,
    IGrainFactory grains,
    IExpertDrawIndex draws,
    EntryListQuery expectedPeople,
    UserDirectory people,
    AccessLog accessLog)
{
    /// <summary>The name under which viewing an entry list appears in the access log.</summary>
    public const string AccessLogName = "door_list";

    /// <summary>The roles that may see an unsealed list of drawn experts.</summary>
    public static RoleAccessRule Readers { get; } = RoleAccessRule.Of([.. DrawnNamesAccess.Roles]);

    /// <summary>
    /// Returns the list of people who may enter the evaluation area on a given day. The read is first recorded in the
    /// access log for each lot that has anyone on the list.
    /// </summary>
    public async Task<DoorList> Read(HttpContext http, Actor reader, DoorId id)
    {
        var booked = await seats.Day(id.Centre, id.Day);
        var entryLog = booked.Bookings.IsEmpty ? new DoorDay(id.Centre, id.Day) : await seats.EntriesOf(id.Centre, id.Day);
        var groups = ImmutableArray.CreateBuilder<DoorGroup>();
        foreach (var booking in booked.Bookings)
        {
            var group = await GroupOf(booking, entryLog);
            if (booking.From == booking.Until && group.Entries.IsEmpty && group.People.All(one => one.CheckIns.IsEmpty))
            {
                continue;
            }

            if (booking.Tender is { } tender && !group.People.IsEmpty)
            {
                var shown = Digest.OfUtf8(string.Join('\n', group.People.Select(one => one.Certificate)));
                await accessLog.Record(
                    http,
                    new AuthenticatedUser(reader.Party, reader.Certificate),
                    new AccessEvent.ContentViewed(
                        reader.Role, AccessLogName, tender.Value, booking.Lot?.Value, shown) { At = default });
            }

            groups.Add(group);
        }

        return new DoorList(id.Day, groups.ToImmutable());
    }

    public Task<ImmutableArray<EntryListPerson>> ListExpectedPeople(SeatBooking booking) => expectedPeople.Of(booking, draws);

    /// <summary>
    /// Returns the booking that lets a person open an evaluation seat's page now, or null. If someone has checked in at
    /// the seat, only that person may open it. If the seat is free, anyone who is expected for the booking and has not
    /// yet checked in may open it.
    /// </summary>
    public async Task<SeatOccupancy?> FindSeatEntitlement(CentreId? centre, string code, Actor person, DateTimeOffset now)
    {
        var day = BeijingDay.Of(now);
        SeatBooking[] bookings = [.. (await seats.Day(centre, day)).Bookings.Where(one => one.Stands(now) && one.SeatOf(code) is not null)];
        if (bookings.Length == 0)
        {
            return null;
        }

        var (entryLog, first) = (await seats.EntriesOf(centre, day), bookings[0]);
        var occupancy = await seats.OfSeat(centre, code, now) ?? new SeatOccupancy(first.SeatOf(code)!, first, null);
        var isOwn = occupancy.CheckIn is { } checkIn ? person.Is(checkIn.Certificate)
            : !entryLog.CheckIns.Any(one => one.Booking == occupancy.Booking.Number && person.Is(one.Certificate))
                && (await ListExpectedPeople(occupancy.Booking)).Any(one => person.Is(one.Certificate));
        return isOwn ? occupancy : null;
    }

    private async Task<DoorGroup> GroupOf(SeatBooking booking, DoorDay entryLog)
    {
        var tender = booking.Tender is { } id ? await grains.GetGrain<ITenderGrain>(id.Value).View() : null;
        var checkIns = entryLog.CheckIns.Where(one => one.Booking == booking.Number).ToLookup(one => one.Certificate);
        var expected = await ListExpectedPeople(booking);
        var listed = ImmutableArray.CreateBuilder<DoorPerson>();
        foreach (var (party, certificate, name) in expected.Select(one => ((PartyId?)one.Party, one.Certificate, one.Name))
            .Concat(checkIns.Select(one => (one.First().Party, Certificate: one.Key, Name: (string?)null))).DistinctBy(one => one.Certificate))
        {
            var known = party is { } own ? (await people.View(own, default))?.Certificates.FirstOrDefault(one => one.Id == certificate)?.Name : null;
            listed.Add(new DoorPerson(name ?? known, party, certificate, [.. checkIns[certificate]]));
        }

        return new DoorGroup(
            booking, tender?.Name ?? booking.Note ?? "", tender?.Agency,
            EntryListQuery.DrawsOf(booking, draws)
                .Any(room => room.Stage is not (DrawStage.Unsealed or DrawStage.Void)),
            listed.ToImmutable(),
            [
                .. entryLog.Entries.Where(one => one.Entry.Booking == booking.Number)
                    .Select(one => new OtherEntry(
                        one.At, one.Entry.Note, one.Entry.Party, one.IsAgency, one.Entry.IsPermitted == true))
            ]);
    }
}

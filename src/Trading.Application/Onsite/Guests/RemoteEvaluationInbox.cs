using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Grains.Guests;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Workstations;

namespace Trading.Application.Onsite.Guests;

/// <summary>Inbox items for seat bookings with partner centres, until each booking ends.</summary>
internal sealed class RemoteEvaluationInbox(
    PartnerCentreRegistry partners,
    RemoteBookingDirectory directory,
    GuestSeatService seatService,
    IGuestOutbox outbox,
    ISeatDirectory seats) : IInboxSource
{
    public async Task<IEnumerable<InboxItem>> Of(CurrentUser visitor, CancellationToken cancellation)
    {
        var found = new List<InboxItem>();
        if (partners.All.IsEmpty || !visitor.Is(Role.Organisation) && !visitor.Is(Role.Attestation))
        {
            return found;
        }

        foreach (var booking in (await directory.Since(BeijingDay.Of(seatService.Now))).Where(one => seatService.Now < one.Until))
        {
            found.AddRange(
                from one in await PendingTasksOf(booking)
                where visitor.Is(one.Role) && visitor.As(one.Role).Serves(booking.Purpose?.Centre)
                select new InboxItem(one.Command, one.Role, InboxSubject.General, one.Title, $"/guests#stay-{booking.Id.Number}")
                {
                    Part = booking.Id.Number, Detail = partners.NameOf(booking.Partner()),
                    Due = booking.From > seatService.Now ? booking.From : booking.Until, Article = "发改委令第43号 第十二条",
                });
        }

        return found;
    }

    private async Task<IEnumerable<(string Command, Role Role, string Title)>> PendingTasksOf(RemoteBooking booking)
    {
        var entryLog = booking is { Purpose: { } of, Arrivals.IsEmpty: false } ? await seats.EntriesOf(of.Centre, booking.Id.Day()) : null;
        (bool Waits, string Command, Role Role, string Title)[] all =
        [
            (booking is { Purpose: null, Answer: null, IsCancelled: false }, "answer_guest_booking", Role.Organisation, "答复其他中心的工位预约"),
            ((booking.IsCancelled || booking.Answer == RemoteBookingAnswer.Declined)
                && (await seatService.SeatsOf(booking))?.Stands(seatService.Now) == true,
                "release_seats",
                Role.Organisation,
                "预约已取消，请释放工位"),
            (booking.IsHost()
                && !booking.IsCancelled
                && (booking.Answer is RemoteBookingAnswer.Declined or RemoteBookingAnswer.Withdrawn
                    || booking.Records[0].Refused is not null),
                "cancel_guest_booking", Role.Organisation, "副场不能提供工位，请另行安排"),
            (booking.Records.Any(one => one.IsPending()) && outbox.DeliveryErrorOf(booking.Partner()) is not null,
                "reach_guest_centre",
                Role.Organisation,
                "往来记录尚未送达，请联系对方"),
            (entryLog is not null
                && !booking.IsCancelled
                && booking.Arrivals.GroupBy(one => one.Seat).Any(seat =>
                    !NoteGuestArrival.IsNoted(entryLog, booking.Purpose!.Tender, booking.Purpose.Lot, seat.Last())),
                "compare_guest_arrival", Role.Attestation, "在副场签到的人不在入场名单上，请核实"),
        ];
        return all.Where(one => one.Waits).Select(one => (one.Command, one.Role, one.Title));
    }
}

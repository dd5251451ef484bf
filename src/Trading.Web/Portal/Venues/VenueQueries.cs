using System.Collections.Immutable;
using Trading.Grains.Draws;
using Trading.Grains.Law;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Venues;

namespace Trading.Web.Portal.Venues;

/// <summary>
/// Venue queries for pages and the API. They use only public data of tenders and draws, so they reveal nothing about bids or experts.
/// </summary>
internal sealed class VenueQueries(IGrainFactory grains, ISupervisedTenders running, INoticeIndex notices, IExpertDrawIndex draws)
{
    public Task<VenueWeekView> Week(CentreId? centre, DateOnly day) => GrainOf(centre).Week(day);

    public Task<SeatDayView> Day(CentreId? centre, DateOnly day) => GrainOf(centre).Day(day);

    /// <summary>Returns the id and name of each of the centre's tenders that may still need a room.</summary>
    public ImmutableArray<(TenderId Id, string Name)> RunningTenders(CentreId? centre) =>
        [
            .. running.All.Where(tender => tender.Registration is { } registered && registered.Centre == centre)
                .Select(tender => (tender.Id, tender.Registration!.Name))
        ];

    /// <summary>
    /// Returns the lots whose evaluation committees may still need seats. Each lot is identified as TENDER/LOT.
    /// </summary>
    public ImmutableArray<(string Lot, string Name)> RunningLots(CentreId? centre) =>
    [
        .. from tender in running.All
           where tender.Registration is { } registered && registered.Centre == centre
           from lot in tender.LotsInOrder
           where lot.Stage != LotStage.RecordClosed
           select ($"{tender.Id}/{lot.Id}", tender.Registration!.Name),
    ];

    /// <summary>Returns the week that contains a day, with its scheduled openings and evaluations.</summary>
    public async Task<VenueWeekCalendar> Plan(CentreId? centre, DateOnly day)
    {
        var week = await Week(centre, day);
        DateOnly[] days = [.. Enumerable.Range(0, 7).Select(week.Monday.AddDays)];
        (TenderId Tender, DateTimeOffset At)[] meetings =
        [
            .. days.SelectMany(draws.MeetingOn).Where(draw => draw.Stage != DrawStage.Void).Select(draw => (draw.Terms.Tender, draw.Terms.Meeting)).Distinct(),
        ];
        var tenders = running.All.Select(TenderViews.Of).OfType<TenderView>().ToDictionary(tender => tender.Id);
        var named = days.SelectMany(one => notices.Openings(BeijingDay.StartOf(one), BeijingDay.EndOf(one))).Select(opening => opening.Tender)
            .Concat(meetings.Select(meeting => meeting.Tender)).Concat(week.Bookings.Select(booking => booking.Tender).OfType<TenderId>());
        foreach (var id in named.Except(tenders.Keys).ToArray())
        {
            if (await View(id) is { } closed)
            {
                tenders[id] = closed;
            }
        }

        return VenueWeekCalendar.Of(week, centre, tenders, meetings);
    }

    private Task<TenderView?> View(TenderId tender) => grains.GetGrain<ITenderGrain>(tender.Value).View();

    private IVenuesGrain GrainOf(CentreId? centre) => grains.GetGrain<IVenuesGrain>(InstalledCentre.IdentifierOf(centre));
}

using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Venues;

namespace Trading.Web.Portal.Venues;

/// <summary>A centre's calendar for one week: bookings, unbooked openings and evaluations, and conflicts.</summary>
/// <param name="Entries">The calendar entries, earliest first.</param>
internal sealed record VenueWeekCalendar(DateOnly Monday, ImmutableArray<string> Venues, ImmutableArray<VenueCalendarEntry> Entries)
{
    /// <summary>
    /// The estimated time for which a bid opening continues after the bidders' decryption window has ended.
    /// </summary>
    private static readonly TimeSpan ReadOutDuration = TimeSpan.FromMinutes(30);

    /// <summary>The suggested duration of an evaluation.</summary>
    private static readonly TimeSpan EvaluationDuration = TimeSpan.FromHours(4);

    /// <summary>Builds a week's venue calendar.</summary>
    /// <param name="tenders">
    /// The tenders by id. The dictionary must include every tender that has an entry in this week.
    /// </param>
    /// <param name="meetings">The meeting times of evaluation committees, taken from the tenders' expert draws.</param>
    public static VenueWeekCalendar Of(
        VenueWeekView week, CentreId? centre, IReadOnlyDictionary<TenderId, TenderView> tenders, IEnumerable<(TenderId Tender, DateTimeOffset At)> meetings)
    {
        var (begins, ends) = (BeijingDay.StartOf(week.Monday), BeijingDay.StartOf(week.Monday.AddDays(7)));
        var openings =
            from tender in tenders.Values
            from date in TenderDates.Of(tender)
            where date.IsOpening
            let schedule = tender.Schedule!
            select new VenueCalendarEntry(VenueUse.Opening, date.At, date.At.AddMinutes(schedule.ReleaseWindowMinutes) + ReadOutDuration, tender)
            {
                Venue = week.Venues.Where(venue => schedule.Place.Contains(venue, StringComparison.Ordinal)).MaxBy(venue => venue.Length),
            };
        var evaluations = meetings.Where(one => tenders.ContainsKey(one.Tender))
            .Select(one =>
                new VenueCalendarEntry(VenueUse.Evaluation, one.At, one.At + EvaluationDuration, tenders[one.Tender]));
        VenueCalendarEntry[] scheduled = [.. openings.Concat(evaluations)];
        var times = scheduled.ToLookup(one => ((TenderId?)one.Tender!.Id, one.Use), one => one.From);
        var bookings = week.Bookings.ToLookup(one => (one.Tender, one.Use));

        var booked = week.Bookings.Select(one => new VenueCalendarEntry(
            one.Use, one.From, one.Until, one.Tender is { } id ? tenders.GetValueOrDefault(id) : null)
        {
            Venue = one.Venue,
            Booking = one,
            MovedTo = one.Use == VenueUse.Opening && !times[(one.Tender, one.Use)].Any(at => Covers(one, at))
                ? times[(one.Tender, one.Use)].Select(at => (DateTimeOffset?)at).Max()
                : null,
        });
        var unbooked = scheduled.Where(one =>
            one.Tender!.Centre == centre
            && one.From >= begins
            && one.From < ends
            && !bookings[(one.Tender.Id, one.Use)].Any(booking => Covers(booking, one.From)));
        VenueCalendarEntry[] all =
        [
            .. booked.Concat(unbooked)
                .OrderBy(one => one.From)
                .ThenBy(one => one.Venue, StringComparer.Ordinal)
                .ThenBy(one => one.Tender?.Id.Value, StringComparer.Ordinal)
        ];
        var rooms = all.Where(one => one.Venue is not null).ToLookup(one => (one.Venue, one.Day));
        return new VenueWeekCalendar(
            week.Monday,
            week.Venues,
            [
                .. all.Select(one =>
                    one with { Clash = rooms[(one.Venue, one.Day)].FirstOrDefault(other => Clashes(one, other)) })
            ]);
    }

    private static bool Covers(VenueBooking booking, DateTimeOffset at) => booking.From <= at && at < booking.Until;

    /// <summary>
    /// Whether two entries in one room overlap. Entries of the same tender never conflict, because its evaluation starts when its opening
    /// ends.
    /// </summary>
    private static bool Clashes(VenueCalendarEntry one, VenueCalendarEntry other) =>
        !ReferenceEquals(one, other) && one.From < other.Until && other.From < one.Until && (one.Tender is null || one.Tender.Id != other.Tender?.Id);
}

/// <summary>A calendar entry.</summary>
/// <param name="Until">The end time, which is an estimate if there is no booking.</param>
/// <param name="Tender">The tender that the entry belongs to; null if the booking is not for a tender.</param>
internal sealed record VenueCalendarEntry(VenueUse Use, DateTimeOffset From, DateTimeOffset Until, TenderView? Tender)
{
    /// <summary>
    /// The booked room or, without a booking, the room named in the tender notice; null if there is neither.
    /// </summary>
    public string? Venue { get; init; }

    public VenueBooking? Booking { get; init; }

    /// <summary>The first other entry that uses the room at the same time.</summary>
    public VenueCalendarEntry? Clash { get; init; }

    /// <summary>
    /// The time for which the bid opening is now scheduled, if that time is outside the booked period; otherwise null.
    /// </summary>
    public DateTimeOffset? MovedTo { get; init; }

    public DateOnly Day => BeijingDay.Of(From);

    public string? Name => Tender?.Name ?? Booking?.Note;
}

using Trading.Grains.Law;

namespace Trading.Demo;

/// <summary>The schedule of a demo that can start on any day. It keeps the full statutory periods and puts actions on working days.</summary>
/// <param name="Start">The start of the demo's clock, when all participants register.</param>
/// <param name="Registration">The time at which the tender is registered and its notice is published.</param>
/// <param name="SaleFrom">The time at which the tender documents become available.</param>
/// <param name="LastBids">
/// The time at which the last bids are submitted. Like <paramref name="ExpertsDrawn"/>, it is on the day before the
/// deadline.
/// </param>
/// <param name="PublicityEnds">The end of the candidate notice, at midnight because it counts whole days.</param>
/// <param name="Complaint">The time at which a bidder complains and the authority suspends the tender.</param>
/// <param name="Ruling">The time at which the complaint is decided and the tender resumes.</param>
internal sealed record DemoSchedule(
    DateTimeOffset Start,
    DateTimeOffset Registration,
    DateTimeOffset SaleFrom,
    DateTimeOffset SaleTo,
    DateTimeOffset FirstBid,
    DateTimeOffset Amendment,
    DateTimeOffset LastBids,
    DateTimeOffset ExpertsDrawn,
    DateTimeOffset Deadline,
    DateTimeOffset Evaluation,
    DateTimeOffset Publicity,
    DateTimeOffset PublicityEnds,
    DateTimeOffset Complaint,
    DateTimeOffset Ruling,
    DateTimeOffset Award,
    DateTimeOffset ListingFrom,
    DateTimeOffset ListingTo)
{
    /// <summary>The number of days for which the documents are available, unless the law requires more.</summary>
    private const int SaleDays = 10;

    /// <summary>The demo's maximum length in days, including holidays and the steps after this schedule.</summary>
    private const int MaxDemoDays = 150;

    private static readonly TimeSpan Morning = TimeSpan.FromHours(9);

    private static readonly AuctionRulePack Auctions = AuctionRulePack.Find(DemoAuction.Pack)!;

    /// <summary>Builds the schedule for a start on this Beijing date.</summary>
    /// <exception cref="InvalidOperationException">The demo cannot start on that date; the message gives the reason.</exception>
    public static DemoSchedule From(DateOnly day)
    {
        if (!DemoCalendar.Works.IsInForceOn(day))
        {
            throw new InvalidOperationException(
                $"The demo cannot start on {day:yyyy-MM-dd}: its rules ({DemoCalendar.Works.Name}) take effect on {DemoCalendar.Works.EffectiveFrom:yyyy-MM-dd}.");
        }

        if (!DemoCalendar.Days.Covers(day) || !DemoCalendar.Days.Covers(day.AddDays(MaxDemoDays)))
        {
            throw new InvalidOperationException(
                $"The demo cannot start on {day:yyyy-MM-dd}: the working calendar covers only the years up to {WorkingCalendar.LastYear}.");
        }

        var start = DemoCalendar.At(day, Morning);
        var registration = NextWorkingTime(start, Morning);
        var saleFrom = registration.AddHours(1);
        var saleTo = DemoCalendar.First(
            saleFrom.AddDays(SaleDays),
            TimeSpan.FromHours(17),
            at => DemoCalendar.IsWorkingDay(at) && DemoCalendar.MeetsTimeLimit(RuleIds.DocumentSale, saleFrom, at));
        var firstBid = saleFrom.AddDays(2).AddHours(4);
        var amendment = NextWorkingTime(firstBid, TimeSpan.FromHours(10));
        var deadline = DemoCalendar.First(saleTo, new TimeSpan(9, 30, 0), at =>
            DemoCalendar.MeetsTimeLimit(RuleIds.Preparation, saleFrom, at) && DemoCalendar.MeetsTimeLimit(RuleIds.Clarification, amendment, at)
            // The adjacent days must be working days too: bids and the expert draw come the day before, the candidate notice the day after.
            && DemoCalendar.IsWorkingDay(at.AddDays(-1)) && DemoCalendar.IsWorkingDay(at) && DemoCalendar.IsWorkingDay(at.AddDays(1)));
        var publicity = NextWorkingTime(deadline, Morning);
        var publicityEnds = DemoCalendar.First(publicity, TimeSpan.Zero, at => DemoCalendar.MeetsTimeLimit(RuleIds.Publicity, publicity, at));
        var complaint = NextWorkingTime(publicity.AddDays(1), Morning);
        var ruling = NextWorkingTime(complaint.AddDays(1), Morning);
        var award = NextWorkingTime(DemoCalendar.AfterSuspension(publicity, publicityEnds, complaint, ruling), TimeSpan.FromHours(10));
        var listingFrom = NextWorkingTime(award, Morning);
        return new DemoSchedule(
            start, registration, saleFrom, saleTo, firstBid, amendment,
            LastBids: deadline.AddDays(-1).AddHours(5.5),
            ExpertsDrawn: deadline.AddDays(-1).AddHours(6.5),
            deadline,
            Evaluation: deadline.AddHours(4.5),
            publicity, publicityEnds, complaint, ruling, award, listingFrom,
            ListingTo: DemoCalendar.First(
                listingFrom,
                TimeSpan.FromHours(16),
                at =>
                    DemoCalendar.IsWorkingDay(at)
                    && Auctions.CheckTimeLimits(award, listingFrom, at, DemoCalendar.Days) is null));
    }

    private static DateTimeOffset NextWorkingTime(DateTimeOffset from, TimeSpan hour) => DemoCalendar.First(from, hour, DemoCalendar.IsWorkingDay);
}

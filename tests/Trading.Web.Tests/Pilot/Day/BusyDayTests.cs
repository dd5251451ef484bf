using System.Globalization;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Pilot.Day;

/// <summary>
/// Runs several works tenders with one deadline, without the demo. The three officers and the supervisor act only
/// through pages, in one tab each. All others use the client library. <c>TRADING_TENDERS</c> sets the number of
/// tenders.
/// </summary>
public sealed class BusyDayTests(ITestOutputHelper output)
{
    private static int TenderCount =>
        int.Parse(Environment.GetEnvironmentVariable("TRADING_TENDERS") ?? "3", CultureInfo.InvariantCulture);

    [ChromiumFact]
    public async Task Six_staff_take_tenders_with_one_deadline_through_a_restart_and_a_silent_bidder_to_the_right_winners()
    {
        await using var host = await CentreHost.StartFromData(
            Directory.CreateTempSubdirectory("trading-web-").FullName, DayCentre.FirstDay);
        await using var browser = await ChromiumLauncher.OpenScope();
        var centre = await DayCentre.Create(host, browser, TenderCount);
        var (officials, companies) = (new OfficialSteps(centre), new CompanySteps(centre));

        await companies.HandInDrafts();
        await officials.AcceptDrafts();
        await companies.SignNotices();
        await officials.Publish();
        await companies.RequestDrawsAndBid();

        var opening = new OpeningSteps(centre, companies);
        await officials.DrawExperts(companies);
        await opening.Run();
        await officials.FormCommittees();
        await companies.Evaluate();
        await companies.Award();

        await AssertRightWinners(centre);
        foreach (var official in centre.Officials)
        {
            var (own, name) = (opening.ActionsOf(official), official.Credentials.Name);
            var (ordinary, troubled) = (centre.Tenders[0], centre.Tenders[^1]);
            var forOne = own.Count(tenders => tenders.Contains(ordinary));
            output.WriteLine(
                $"{name}: {official.Actions} actions for {TenderCount} tenders, {own.Count} in the openings "
                + $"({forOne} for one ordinary lot), {official.Effort}");

            // The restart concerns every lot, but the silent bidder only the last. Compare like with like.
            Assert.InRange(own.Count(tenders => tenders.Any(one => one != troubled)), forOne, 2 * forOne);
            Assert.InRange(own.Count, 0, 2 * own.Count(tenders => tenders.Contains(troubled)));
            Assert.Single(official.Page.Context.Pages);
            Assert.Empty(official.Browser.Errors);
        }
    }

    private static async Task AssertRightWinners(DayCentre centre)
    {
        var winners = new HashSet<string>();
        foreach (var tender in centre.Tenders)
        {
            var lot = await centre.LotOf(tender);
            var coefficient =
                decimal.Parse(lot.Opening!.Draw!.DescribeCoefficients()![..^1], CultureInfo.InvariantCulture);
            var ranking = Rank([.. tender.Bids.Where(bid => !bid.IsSilent)], coefficient);
            Assert.Equal(ranking.Select(bid => bid.Bidder.Party), lot.Result!.Candidates);
            Assert.Equal(ranking[0].Bidder.Party, lot.Result.Winner);
            Assert.Equal(ranking[0].Yuan * 100, lot.Result.Price?.Fen);
            Assert.Equal(
                tender.Bids.Where(bid => bid.IsSilent).Select(bid => bid.Bidder.Party),
                lot.Opening.Rows.Where(row => row.Price is null).Select(row => row.Bidder));
            Assert.True(winners.Add(ranking[0].Bidder.Party.Value));
        }
    }

    /// <summary>
    /// Ranks by the tender's terms, with none of the product's code. The committee gives all bids the same scores. The
    /// benchmark is the mean price less the drawn percentage, and 1% above it costs twice as much as 1% below.
    /// </summary>
    private static DayBid[] Rank(DayBid[] bids, decimal percent)
    {
        var benchmark = bids.Average(bid => (decimal)bid.Yuan) * (1 - (percent / 100));
        return [.. bids.OrderBy(bid => bid.Yuan > benchmark ? bid.Yuan - benchmark : (benchmark - bid.Yuan) / 2)];
    }
}

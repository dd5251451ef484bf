using Trading.Grains.Auctions;
using Trading.Grains.Cards;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Tenders;
using Trading.Web.Tests.Auctions;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Deposits;

/// <summary>Tests who is notified of a deposit's fate after its bidder admitted a ground for forfeiture.</summary>
public sealed class ForfeitureNoticeTests
{
    private const string Ground = "documents";

    [Fact]
    public async Task A_forfeiture_appears_only_in_its_bidders_inbox()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var (ledger, bidders) = await ProveGroundAgainstLast(scenario);
        Assert.False(await IsNotified(host, bidders[^1]));

        await scenario.Tenderee.Client.Execute(ledger.Key, new KeepDeposit(bidders[^1].Party, Ground, "业绩不实"));

        Assert.True(await IsNotified(host, bidders[^1]));
        Assert.False(await IsNotified(host, bidders[0]));
    }

    [Fact]
    public async Task A_defaulting_buyers_inbox_shows_the_forfeiture_for_30_days()
    {
        await using var host = await CentreHost.StartNew();
        var (auction, id) = (new AuctionApiScenario(host), AuctionApiScenario.Id);
        await auction.Announce(bidders: 1);
        await auction.Admit();
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await auction.Offer(1);
        host.Clock.MoveTo(AuctionApiScenario.ListingEnd.AddMinutes(5));
        var until = (await auction.WaitForStage(AuctionStage.Sold)).Outcome!.LetterUntil!.Value;
        await auction.Seller.Client.SignLetter(id);
        host.Clock.MoveTo(until);
        await auction.Organiser.Client.Execute(id, new RecordDefault("逾期未签"));
        Assert.False(await IsNotified(host, auction.Bidders[0]));

        await auction.Bidders[0].Client.Execute(id, new AnswerAuctionHearing(1, Admits: true, "属实"));

        host.Clock.Advance(TimeSpan.FromDays(29));
        Assert.True(await IsNotified(host, auction.Bidders[0]));
        host.Clock.Advance(TimeSpan.FromDays(2));
        Assert.False(await IsNotified(host, auction.Bidders[0]));
    }

    [Fact]
    public async Task A_refund_batch_in_spite_of_the_finding_alerts_the_supervisor()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var (ledger, bidders) = await ProveGroundAgainstLast(scenario);
        await scenario.Tenderee.Client.Execute(
            scenario.Tender, new TerminateLot(TenderApiScenario.Lot, "force_majeure", "项目因洪灾取消"));
        host.Clock.Advance(TimeSpan.FromDays(7));

        Assert.Empty(await AlertsAfterRefundTo(bidders[0]));
        var alert = await scenario.Supervisor.Client.Card(Assert.Single(await AlertsAfterRefundTo(bidders[^1])).Id);
        Assert.Matches("^测试投标人3公司.*200,000.00", alert.Fact.Chinese);

        async Task<IEnumerable<CardLine>> AlertsAfterRefundTo(TestUser bidder)
        {
            var payment = (await ledger.View()).Payments.Single(one => one.Party == bidder.Party);
            await ledger.FirstOfficer.Client.PrepareRefunds(
                ledger.Key, BeijingDay.Of(host.Clock.GetUtcNow()), [new RefundRequest(payment.Id)]);
            await host.WaitUntilIdle();
            var alerts = await scenario.Supervisor.Client.Cards(scenario.Tender);
            return alerts.Cards.Where(one => one.Row.Id == "forfeitures_forgone");
        }
    }

    private static async Task<bool> IsNotified(CentreHost host, TestUser bidder)
    {
        await host.WaitUntilIdle();
        using var browser = await BrowserLikeHttpClient.Of(host, bidder);
        return (await browser.Http.GetStringAsync("desk")).Contains("您的保证金不予退还", StringComparison.Ordinal);
    }

    private static async Task<(DepositLedgerScenario, List<TestUser>)> ProveGroundAgainstLast(TenderApiScenario tender)
    {
        var (ledger, bidders, lot) = (new DepositLedgerScenario(tender), new List<TestUser>(), TenderApiScenario.Lot);
        await ledger.Open();
        tender.Host.Clock.Advance(TimeSpan.FromHours(2));
        for (var number = 1; number <= 3; number++)
        {
            bidders.Add(await tender.NewBidder(number));
            await (await tender.Seal(bidders[^1], 1, 900_000_000 + (number * 17_000_000))).Submit();
            var code = await ledger.CodeOf(bidders[^1]);
            ledger.Pay("2026-03-20 10:00:00", "200000", $"测试投标人{number}公司", $"6217000{number}", $"投标保证金 {code}");
        }

        await tender.Close();
        await tender.Organiser.Client.BeginOpening(
            tender.Tender, lot, tender.Officer.Encryption, tender.Supervisor.Encryption);
        await tender.RunToPriceReading(bidders);
        await ledger.Import();
        await tender.Tenderee.Client.Execute(
            tender.Tender, new OpenHearing(lot, bidders[^1].Party, "业绩不实") { Forfeiture = Ground });
        await bidders[^1].Client.Execute(tender.Tender, new AnswerHearing(lot, 1, Admits: true, "属实"));
        return (ledger, bidders);
    }
}

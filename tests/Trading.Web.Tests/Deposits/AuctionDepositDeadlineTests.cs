using AngleSharp.Html.Parser;
using Trading.Grains.Auctions;
using Trading.Web.Tests.Auctions;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Deposits;

public sealed class AuctionDepositDeadlineTests
{
    [Fact]
    public async Task The_payment_page_and_the_inboxes_name_the_notices_deposit_deadline()
    {
        await using var host = await CentreHost.StartNew();
        var auction = new AuctionApiScenario(host);
        var deadline = AuctionApiScenario.ListingEnd.AddDays(-2);
        await auction.Announce(bidders: 1, terms => terms with { DepositDeadline = deadline });
        var bidder = auction.Bidders[0];
        await bidder.Client.Execute(AuctionApiScenario.Id, new ApplyToBid(bidder.Identity.Certificate.ToPem()));
        await host.WaitUntilIdle();

        using var browser = await BrowserLikeHttpClient.Of(host, bidder);
        var page = new HtmlParser().ParseDocument(await browser.Http.GetStringAsync($"auctions/{AuctionApiScenario.Id}/deposit"));
        var shown = page.QuerySelector("[data-deposit-deadline] time")!.GetAttribute("datetime")!;

        Assert.Equal(deadline, DateTimeOffset.Parse(shown, System.Globalization.CultureInfo.InvariantCulture));
        Assert.Equal(deadline, (await host.InboxOf(auction.Finance)).Single(one => one.Command == "open_ledger").Due);
        Assert.Equal(deadline, (await host.InboxOf(auction.Reception)).Single(one => one.Command == "admit_bidder").Due);
    }
}

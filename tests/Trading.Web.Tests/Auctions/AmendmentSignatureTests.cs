using System.Net;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Auctions;

public sealed class AmendmentSignatureTests
{
    [Fact]
    public async Task The_seller_is_asked_to_confirm_both_prices_until_the_proposal_lapses()
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new AuctionApiScenario(host);
        await scenario.Announce(bidders: 1);
        await scenario.Admit();
        var cut = new AmendAuction("更正", new(Start: Money.FromYuan(5_000_000)));
        await scenario.Organiser.Client.Execute(AuctionApiScenario.Id, cut);

        var room = await Page($"auctions/{AuctionApiScenario.Id}");
        Assert.Matches("id=\"sign_terms-tenderee-amendment\".*data-asks-first=\"true\"", room);
        Assert.Matches("data-fact=\"起始价\" data-value=\"6,000,000[^\"]* → 5,000,000", room);
        Assert.Contains("不同意的，不必办理", await Page("desk"), StringComparison.Ordinal);

        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await scenario.Offer(1);
        Assert.DoesNotContain("签署补充公告", await Page("desk"), StringComparison.Ordinal);

        async Task<string> Page(string path)
        {
            await host.WaitUntilIdle();
            using var seller = await BrowserLikeHttpClient.Of(host, scenario.Seller);
            return WebUtility.HtmlDecode(await seller.Http.GetStringAsync(path));
        }
    }

    [Fact]
    public async Task The_client_signs_a_pending_proposal_instead_of_the_old_terms()
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new AuctionApiScenario(host);
        await scenario.Announce(bidders: 1);
        await scenario.Admit();
        var start = Money.FromYuan(5_000_000);
        await scenario.Organiser.Client.Execute(AuctionApiScenario.Id, new AmendAuction("更正", new(Start: start)));

        await scenario.Seller.Client.SignTerms(AuctionApiScenario.Id);

        Assert.Equal(start, (await scenario.Seller.Client.Auction(AuctionApiScenario.Id)).Terms.Ladder.Start);
    }
}

using Trading.Grains.Auctions;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Auctions;

namespace Trading.Web.Tests.Auctions;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class AuctionSaleTests
{
    [Theory]
    [InlineData("350181", null, true)]
    [InlineData("350181", "350181", true)]
    [InlineData("350181", "first", false)]
    [InlineData(null, "first", true)]
    [InlineData(null, "350181", false)]
    public void A_search_by_centre_matches_only_the_sales_of_that_centre(string? centre, string? searched, bool expected)
    {
        var room = new AuctionRoom(AuctionId.Create("SOLD"), null!, default, default, default, null, null!, 0, [], null, 0, [])
        {
            Centre = centre is null ? null : CentreId.Create(centre),
            Outcome = new AuctionOutcome(default, null, null, 1, PartyId.Create("91350100M000100Y43"), null, null, null),
        };

        Assert.Equal(expected, AuctionSale.MatchesFilters(room, new AwardQuery(Centre: searched)));
    }
}

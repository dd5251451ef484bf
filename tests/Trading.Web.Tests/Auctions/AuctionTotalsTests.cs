using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Shell;
using Trading.Web.Auctions;

namespace Trading.Web.Tests.Auctions;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class AuctionTotalsTests
{
    private static readonly DateTimeOffset At = new(2026, 3, 20, 1, 0, 0, TimeSpan.Zero);

    private static readonly AuctionTerms Terms = new(
        "land/2026", new AuctionAsset("测试地块", ["测试"], []), PartyId.Platform, new PriceLadder(Money.FromYuan(100), Money.FromYuan(1)), Money.Zero, At, At,
        AuctionTimes.Usual, []);

    [Fact]
    public void The_total_of_prices_can_exceed_the_maximum_of_a_single_amount()
    {
        var sums = Assert.Single(AuctionTotals.Of([Sold("A"), Sold("B")]));
        Assert.Equal((2, 0, 200m, 2 * (Money.MaxFen / 100m)), (sums.Sold, sums.Unsold, sums.Start, sums.Price));
        Assert.Equal("180,143,985,094,819.82", AuctionLabels.Yuan(sums.Price));
    }

    /// <summary>
    /// Creates an auction that sold at the largest amount a <c>Money</c> can hold. Old data may contain such sales.
    /// </summary>
    private static AuctionRoom Sold(string id) =>
        new(AuctionId.Create(id), Terms, AuctionStage.Sold, At, At, null, new AuctionMoments(At, At, At, At, At, null), 1, [], null, 0, [])
        {
            Outcome = new AuctionOutcome(At, null, null, 1, PartyId.Platform, new Money(Money.MaxFen), null, null),
        };
}

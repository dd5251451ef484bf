using Trading.Grains.Auctions;
using Trading.Grains.Law;
using static Trading.Grains.Tests.Auctions.AuctionFixture;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Auctions.Auction, Trading.Grains.Auctions.AuctionCommand,
    Trading.Grains.Auctions.AuctionEvent, Trading.Grains.Auctions.AuctionRules>;

namespace Trading.Grains.Tests.Auctions;

/// <summary>Neither the host nor a rival can time a bidder out. Timed bidding begins at 12:05 on a working day.</summary>
public sealed class AuctionFairTimeTests
{
    private static readonly DateTimeOffset Start = Moments.Bidding;
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(1);

    [Theory]
    [InlineData(10, null, 15, false)]
    [InlineData(11, null, 41, true)]
    [InlineData(150, null, 180, true)]
    [InlineData(150, 156, 180, true)]
    [InlineData(150, 200, 200, true)]
    [InlineData(285, null, 1275, true)]
    public async Task A_long_pause_by_the_host_gives_half_an_hour_of_working_time_and_raises_an_alert(
        int resumed, int? requested, int expected, bool isReported)
    {
        var resumption = new ResumeAuction(requested is { } minutes ? Start.AddMinutes(minutes) : null);
        var auction = Pause(Timed(Sale), Start).When(ByHost(resumption, Start.AddMinutes(resumed)));

        var from = Start.AddMinutes(expected);
        Assert.Equal((from, from + Sale.Times.Timer), (auction.State.GoesOnAt, auction.State.Moments!.End));
        Assert.Equal(isReported ? ["host_pause_minutes Yellow"] : [], WarningsOf(auction, from));
        await AssertVerifies(auction.When(BySystem(new CloseAuction(), auction.State.Moments.End)));
    }

    [Fact]
    public void Short_pauses_add_up()
    {
        var first = Pause(Timed(Sale), Start).When(ByHost(new ResumeAuction(), Start.AddMinutes(4)));
        var second = Pause(first, Start.AddMinutes(9)).When(ByHost(new ResumeAuction(), Start.AddMinutes(13)));
        Assert.Equal(Start.AddMinutes(43), second.State.GoesOnAt);
    }

    [Fact]
    public void Under_earlier_rules_a_long_pause_ends_after_one_countdown()
    {
        var resumption = ByHost(new ResumeAuction(), Start.AddMinutes(150)) with { Law = Law(12) };
        var auction = Pause(Timed(Sale, rules: 12), Start).When(resumption);
        Assert.Equal(Start.AddMinutes(155), auction.State.GoesOnAt);
        Assert.Empty(WarningsOf(auction, Start.AddMinutes(155)));
    }

    [Theory]
    [InlineData(0, 300)]
    [InlineData(1, 60)]
    public async Task The_holder_of_a_pre_emptive_right_can_match_an_offer_made_in_the_last_second(int within, int seconds)
    {
        var (offered, limit) = LastSecondOffer(within, rules: 13);
        var (price, end) = (offered.State.Top!.Price, limit.AddSeconds(seconds - 1));
        Assert.Equal(end, offered.State.Moments!.End);
        offered.AssertRefused(Offer(offered.State, 3, at: limit), AuctionRefusal.OffersOver);
        offered.AssertRefused(Offer(offered.State, 2, at: limit), AuctionRefusal.OffersOver);
        offered.AssertRefused(Offer(offered.State, 2, price, end), AuctionRefusal.OffersOver);
        Assert.Equal([null, "make_offer", null], Enumerable.Range(1, 3).Select(number =>
            AuctionActions.Of(offered.State, ByBidder(number, new GoOn(), limit).Actor, limit)!.Command));

        var matched = offered.When(Offer(offered.State, 2, price, end - Tick));
        var closed = matched.When(BySystem(new CloseAuction(), end));
        Assert.Equal((2, price), closed.State.Result is AssetSold sold ? (sold.Number, sold.Price) : default);
        await AssertVerifies(closed);
    }

    [Fact]
    public void An_auction_announced_under_earlier_rules_ends_at_its_limit()
    {
        var (offered, limit) = LastSecondOffer(within: 0, rules: 12);
        offered.AssertRefused(Offer(offered.State, 2, offered.State.Top!.Price, limit), AuctionRefusal.OffersOver);
    }

    private static (Story Offered, DateTimeOffset Limit) LastSecondOffer(int within, int rules)
    {
        var terms = Sale with { Priority = [Bidder(2).Party], Times = new(ExtendWithinSeconds: within, LongestSeconds: 300) };
        var (timed, limit) = (Timed(terms, rules), Start.AddSeconds(300));
        return (timed.When(Offer(timed.State, 1, at: limit.AddSeconds(-1))), limit);
    }

    private static LawInForce Law(int rules) => LawInForce.OfRelease with { Rules = rules };

    private static Story Timed(AuctionTerms terms, int rules = LawInForce.CurrentRules) => Enumerable.Range(1, 2).Aggregate(
        Listed(terms, law: Law(rules)), (auction, number) => auction.When(ByBidder(number, new GoOn(), Moments.Asking)));

    private static Story Pause(Story auction, DateTimeOffset at) => auction.When(ByHost(new PauseAuction("系统检查"), at));
}

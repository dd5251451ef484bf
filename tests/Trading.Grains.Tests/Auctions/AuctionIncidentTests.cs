using Trading.Grains.Auctions;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Auctions.AuctionFixture;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Auctions.Auction, Trading.Grains.Auctions.AuctionCommand, Trading.Grains.Auctions.AuctionEvent, Trading.Grains.Auctions.AuctionRules>;

namespace Trading.Grains.Tests.Auctions;

/// <summary>
/// Tests auction pauses, payment of the price and breaches by the buyer or seller, under the current revision of the
/// rules.
/// </summary>
public sealed class AuctionIncidentTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(1);

    private static readonly TimeSpan Timer = Sale.Times.Timer;

    private static readonly DateTimeOffset PausedAt = Moments.End - Tick;

    [Fact]
    public void A_paused_auction_resumes_only_after_advance_notice_and_with_a_full_timer()
    {
        var (paused, now) = (Timed().When(BySupervisor(new PauseAuction("核查"), PausedAt)), PausedAt.AddMinutes(2));
        paused.AssertRefused(BySupervisor(new ResumeAuction(now + Timer - Tick), now), AuctionRefusal.ResumedTooSoon);

        // If the resume command gives no time, the auction resumes as early as allowed. The minimum notice equals the
        // length of the bidding countdown.
        var scheduled = paused.When(BySupervisor(new ResumeAuction(), now));
        var room = AuctionRoom.Of(scheduled.State, now)!;
        Assert.Equal((AuctionStage.Paused, now + Timer, "核查"), (room.Stage, room.Until, room.Paused));
        scheduled.AssertRefused(Offer(scheduled.State, 1, at: now + Timer - Tick), AuctionRefusal.OffersPaused);
        Assert.Equal(AuctionStage.Bidding, scheduled.State.StageAt(now + Timer));
        Assert.Equal(now + Timer + Timer, scheduled.State.Moments!.End);
        Assert.Null(AuctionRoom.Of(scheduled.State, now + Timer)!.Paused);
        Assert.NotNull(scheduled.AssertSingleEvent(Offer(scheduled.State, 1, at: now + Timer)));

        // Postponing the resumption moves the end of the auction by the same amount, so one full timer period still
        // remains.
        var later = scheduled.When(BySupervisor(new ResumeAuction(now.AddMinutes(50)), now));
        Assert.Equal(now.AddMinutes(50) + Timer, later.State.Moments!.End);
        Assert.Equal(AuctionStage.Paused, later.State.StageAt(now.AddMinutes(50) - Tick));

        // The resumption can be brought forward again, and the resumed auction can be paused a second time.
        var again = later.When(BySupervisor(new ResumeAuction(now + Timer), now));
        Assert.Equal(now + Timer + Timer, again.State.Moments!.End);
        var twice = again.When(BySupervisor(new PauseAuction("再次核查"), now + Timer));
        Assert.Equal(AuctionStage.Paused, twice.State.StageAt(now.AddDays(1)));
    }

    [Fact]
    public void A_pause_restarts_the_period_for_bidders_to_confirm_that_they_continue()
    {
        var (listed, now) = (Listed(law: LawInForce.OfRelease), Moments.Bidding.AddMinutes(9));
        var scheduled = listed.When(BySupervisor(new PauseAuction("核查"), Moments.Bidding - Tick)).When(BySupervisor(new ResumeAuction(now + Timer), now));
        Assert.Equal(now + Timer + Sale.Times.Asking, scheduled.State.Moments!.Bidding);
        Assert.Equal(scheduled.State.Moments.Bidding + Timer, scheduled.State.Moments.End);
        Assert.NotNull(scheduled.AssertSingleEvent(ByBidder(1, new GoOn(), scheduled.State.Moments.Bidding - Tick)));
    }

    [Fact]
    public void An_auction_paused_in_its_listing_phase_resumes_without_advance_notice()
    {
        var (listed, now) = (Listed(offers: 1, law: LawInForce.OfRelease), Moments.Listing.AddDays(2));
        var again = listed.When(BySupervisor(new PauseAuction("核查"), now)).When(BySupervisor(new ResumeAuction(), now.AddHours(1)));
        Assert.Equal((AuctionStage.Listing, Moments.End.AddHours(1)), (again.State.StageAt(now.AddHours(1)), again.State.Moments!.End));
    }

    [Fact]
    public void The_buyers_deposit_is_held_until_the_price_is_paid()
    {
        var (signed, at) = (Signed(), Moments.End.AddDays(1));
        var day = new DateOnly(2026, 3, 20);
        Assert.Equal([DepositDisposition.Held, DepositDisposition.Free, DepositDisposition.Free], Dispositions(signed.State, at));
        signed.AssertRefused(BySeller(new NotePricePaid(day.AddDays(-9)), at.AddDays(5)), AuctionRefusal.PricePaidDay);
        signed.AssertRefused(BySeller(new NotePricePaid(day), at), AuctionRefusal.PricePaidDay);
        signed.AssertRefused(ByBidder(3, new NotePricePaid(day), at.AddDays(5)), AuctionRefusal.AuctionRoleOther);
        var paid = signed.When(BySeller(new NotePricePaid(day), at.AddDays(5)));
        Assert.Equal([DepositDisposition.Free, DepositDisposition.Free, DepositDisposition.Free], Dispositions(paid.State, at.AddDays(5)));
        Assert.Equal(day, AuctionRoom.Of(paid.State, at.AddDays(5))!.Outcome!.PaidOn);
        paid.AssertRefused(BySeller(new NotePricePaid(day), at.AddDays(5)), AuctionRefusal.PriceNotOpen);
        paid.AssertRefused(ByHost(new RecordDefault("未付款"), at.AddDays(60)), AuctionRefusal.AuctionStageOther);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_party_that_signs_but_does_not_perform_can_be_declared_in_default(bool isSeller)
    {
        var signed = Signed();
        var due = signed.State.PriceLateFrom!.Value;
        var offered = new BuyerDuty(null) { OfferedAt = Moments.End };
        var party = isSeller ? TestParticipants.TendereeCode : Bidder(3).Party;
        var record = ByHost(new RecordDefault("两次催告后仍未履行", isSeller ? party : null) { Duty = offered }, due);
        signed.AssertRefused(record with { ReceivedAt = due - Tick }, AuctionRefusal.LetterNotDue);
        signed.AssertRefused(ByHost(new RecordDefault("未付款", Bidder(1).Party), due), AuctionRefusal.DefaultOther);
        var defaulted = Established(signed.When(record), offered);
        Assert.Equal((AuctionStage.Defaulted, party), (defaulted.State.StageAt(due), defaulted.State.Default!.Party));
        Assert.Equal([isSeller ? DepositDisposition.Free : DepositDisposition.Forfeited, DepositDisposition.Free, DepositDisposition.Free], Dispositions(defaulted.State, due));
        Assert.True(AuctionRoom.Of(defaulted.State, due)!.Outcome!.Default!.IsAfterLetter);
        Assert.False(AuctionRoom.Of(defaulted.State, due)!.Outcome!.IsSold);
        defaulted.AssertRefused(BySeller(new NotePricePaid(new(2026, 3, 20)), due), AuctionRefusal.AuctionStageOther);
    }

    /// <summary>Returns an auction in its timed phase, with bidders 1 and 2 taking part.</summary>
    private static Story Timed() => new[] { 1, 2 }.Aggregate(Listed(law: LawInForce.OfRelease), (scenario, number) => scenario.When(ByBidder(number, new GoOn(), Moments.Asking)));

    /// <summary>
    /// Returns an auction sold to bidder 3, with the sale confirmation signed by both buyer and seller.
    /// </summary>
    private static Story Signed()
    {
        var sold = Timed().When(BySystem(new CloseAuction(), Moments.End));
        return sold.When(ByBidder(3, new SignLetter(Bidder(3).SignStatement(sold.State.Deal!), Bidder(3).Pem), Moments.End))
            .When(BySeller(new SignLetter(TestParticipants.Tenderee.SignStatement(sold.State.Deal!), TestParticipants.Tenderee.Pem), Moments.End));
    }

    private static CommandEnvelope<AuctionCommand> BySeller(AuctionCommand command, DateTimeOffset at) => By(TestParticipants.Tenderee.As(Role.Tenderee), command, at);

    /// <summary>Returns whether each bidder's deposit is held, freed or forfeited, starting with the buyer's.</summary>
    private static IEnumerable<DepositDisposition> Dispositions(Auction state, DateTimeOffset at) =>
        state.Bidders.Values.OrderByDescending(bidder => bidder.Number).Select(bidder => DepositDispositionRules.Of(state, bidder, at));
}

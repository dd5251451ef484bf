using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Auctions.AuctionFixture;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Auctions.Auction, Trading.Grains.Auctions.AuctionCommand, Trading.Grains.Auctions.AuctionEvent, Trading.Grains.Auctions.AuctionRules>;

namespace Trading.Grains.Tests.Auctions;

/// <summary>
/// Tests a supervisor's orders to suspend an auction (责令暂停). Commands refused during a suspension cite the order
/// number, and the suspended time is given back to bidders.
/// </summary>
public sealed class AuctionSuspensionTests
{
    private static readonly StopAuction Stop = new("测试监停〔2027〕1号", "调查");
    private static readonly LiftAuctionStop Lift = new("测试监复〔2027〕1号");
    private static readonly DateTimeOffset Morning = Moments.Listing.AddDays(1);
    private static readonly Story Listing = Listed(law: LawInForce.OfRelease);

    [Fact]
    public void A_suspension_refuses_offers_at_once_and_extends_the_listing_by_its_duration()
    {
        var stopped = Listing.When(Offer(Listing.State, 1, at: Morning.AddMilliseconds(-1))).When(BySupervisor(Stop, Morning));
        Assert.Equal(Stop.Notice, stopped.AssertRefused(Offer(stopped.State, 2, at: Morning), AuctionRefusal.AuctionIsStopped).Facts["notice"]);
        Assert.Equal((AuctionStage.Paused, Stop.Notice), (stopped.State.StageAt(Moments.End), AuctionRoom.Of(stopped.State, Moments.End)!.Stop!.Notice));

        var lifted = stopped.When(BySupervisor(Lift, Morning.AddDays(30)));
        Assert.Equal(Moments.Asking.AddDays(30), lifted.State.Moments!.Asking);
        Assert.Equal(5, lifted.When(Offer(lifted.State, 2, at: Morning.AddDays(30))).State.Top!.Height);
    }

    [Fact]
    public void A_suspended_auction_resumes_only_after_advance_notice_and_its_bidding_countdown_restarts()
    {
        var (timer, lifting) = (Sale.Times.Timer, Moments.End.AddDays(2));
        var stopped = Listing.When(ByBidder(1, new GoOn(), Moments.Asking)).When(ByBidder(2, new GoOn(), Moments.Asking)).When(BySupervisor(Stop, Moments.End.AddSeconds(-1)));
        stopped.AssertRefused(BySupervisor(Lift with { From = lifting }, lifting), AuctionRefusal.ResumedTooSoon);

        var lifted = stopped.When(BySupervisor(Lift, lifting));
        lifted.AssertRefused(Offer(lifted.State, 1, at: lifting), AuctionRefusal.OffersPaused);
        var from = lifting.AddMinutes(30);
        Assert.Equal((AuctionStage.Bidding, from + timer), (lifted.State.StageAt(from), lifted.State.Moments!.End));
    }

    [Fact]
    public void When_a_pause_and_a_suspension_overlap_the_deadline_is_extended_only_once_for_the_overlap()
    {
        var paused = Listing.When(ByHost(new PauseAuction("设备检查"), Morning));
        var lifted = paused.When(BySupervisor(Stop, Morning.AddHours(1))).When(BySupervisor(Lift, Morning.AddHours(2)));
        Assert.Equal("设备检查", AuctionRoom.Of(lifted.State, Morning.AddHours(2))!.Paused);
        Assert.Equal(Moments.Asking.AddHours(3), lifted.When(ByHost(new ResumeAuction(), Morning.AddHours(3))).State.Moments!.Asking);

        // The pause is scheduled to end after five hours, which falls within the suspension. The listing would end at 17:00,
        // so the pause and the rest of the suspension each move it by a whole day.
        var stopped = paused.When(ByHost(new ResumeAuction(Morning.AddHours(5)), Morning.AddHours(1))).When(BySupervisor(Stop, Morning.AddHours(2)));
        Assert.Equal(AuctionStage.Paused, stopped.State.StageAt(Morning.AddHours(6)));
        Assert.Equal(Moments.Asking.AddDays(2), stopped.When(BySupervisor(Lift, Morning.AddHours(8))).State.Moments!.Asking);
    }

    [Fact]
    public void A_suspension_after_the_last_offer_blocks_decryption_of_prices_until_lifted()
    {
        var closed = SealedPriceFixture.Reserved(Money.FromYuan(6_000_000), law: LawInForce.OfRelease);
        var stopped = closed.When(BySupervisor(Stop, Moments.End));
        stopped.AssertRefused(SealedPriceFixture.ByKeyShareHolder(1, SealedPriceFixture.KeyShareRelease(stopped.State, 1), Moments.End), AuctionRefusal.AuctionIsStopped);
        Assert.Null(AuctionActions.Of(stopped.State, TestParticipants.Host.As(Role.Organisation), Moments.End));

        var lifted = stopped.When(BySupervisor(Lift, Moments.End.AddDays(1)));
        Assert.Equal(closed.State.Moments, lifted.State.Moments);
        Assert.IsType<AssetSold>(SealedPriceFixture.Open(lifted, Moments.End.AddDays(1)).AssertSingleEvent(BySystem(new CloseAuction(), Moments.End.AddDays(1))));
    }

    [Fact]
    public void Invalid_repeated_or_unauthorized_suspension_commands_are_refused()
    {
        Listing.AssertRefused(BySupervisor(Stop with { Notice = " " }, Morning), AuctionRefusal.AuctionStopNumberNeeded);
        Listing.AssertRefused(BySupervisor(Stop with { Notice = new string('号', AuctionStop.NumberCharacters + 1) }, Morning), AuctionRefusal.AuctionStopNumberNeeded);
        Listing.AssertRefused(BySupervisor(Stop with { Reason = "" }, Morning), AuctionRefusal.AuctionReasonNeeded);
        Listing.AssertRefused(ByHost(Stop, Morning), AuctionRefusal.AuctionRoleOther);
        Listing.AssertRefused(BySupervisor(Lift, Morning), AuctionRefusal.AuctionNotStopped);

        var (stopped, other) = (Listing.When(BySupervisor(Stop, Morning)), TestParticipants.Stranger.As(Role.Supervisor));
        stopped.AssertRefused(BySupervisor(Stop, Morning), AuctionRefusal.AuctionIsStopped);
        stopped.AssertRefused(By(other, Lift, Morning), AuctionRefusal.AuctionStopOfAnother);
        stopped.AssertRefused(BySupervisor(Lift with { Notice = "" }, Morning), AuctionRefusal.AuctionStopNumberNeeded);
        stopped.AssertRefused(ByHost(new ResumeAuction(), Morning), AuctionRefusal.AuctionIsStopped);
        stopped.AssertRefused(ByHost(new TerminateAuction("撤回"), Morning), AuctionRefusal.AuctionIsStopped);
        stopped.When(BySupervisor(Lift, Morning)).AssertRefused(BySupervisor(Stop, Morning), AuctionRefusal.AuctionStopKnown);
        Assert.Null(stopped.When(BySupervisor(new TerminateAuction("查实串通"), Morning)).State.Stop);
    }
}

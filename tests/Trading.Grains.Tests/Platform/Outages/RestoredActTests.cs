using Trading.Grains.Law;
using Trading.Grains.Notifications;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Tenders.Support.TenderStageFixture;

namespace Trading.Grains.Tests.Outages;

/// <summary>The backup is from 16:00 on the Friday before the deadline, and is restored at 15:00 on its day.</summary>
public sealed class RestoredActTests
{
    private static readonly DateTimeOffset Backup = TestTenderTerms.Beijing(2026, 3, 20, 16, 0).ToUniversalTime();
    private static readonly DateTimeOffset Received = Backup.AddMinutes(30);
    private static readonly DateTimeOffset Restored = TestTenderTerms.Deadline.AddHours(5).ToUniversalTime();
    private static readonly DateTimeOffset Closing = TestTenderTerms.Beijing(2026, 3, 24, 11, 0);
    private static readonly Actor Supervisor = TestParticipants.Supervisor.As(Role.Supervisor);
    private static readonly Actor Tenderee = TestParticipants.Tenderee.As(Role.Tenderee);
    private static readonly DecideLostPeriod Confirmation = new(Restored, IsConfirmed: true, "磁盘损坏属实");
    private static readonly CloseBidding CloseLot = new(TestTenderTerms.Lot);
    private static readonly SubmitBid ThirdBid = TestBids.Submit(TestParticipants.Bidders[2]);

    private static readonly TenderScenario Lost = TenderTimedPhases.TwoBids.Acts
        .Aggregate(TenderScenario.Empty with { Law = LawInForce.OfRelease }, (one, step) => one.At(step.Act.ReceivedAt).When(step.Act.Actor, step.Act.Command))
        .At(Restored).When(Actor.Platform, new InterruptTender(new(OutageCause.Down, Backup, Restored) { IsRestore = true }));

    private static readonly TenderScenario Accepted = Lost.When(Supervisor, Confirmation);

    private static TenderScenario Opening => Begin(Accepted.When(BidderActor(2), TestReceipts.Present(ThirdBid, Received))
        .When(Tenderee, new KeepDeadline("凭回执恢复")).At(Closing).When(Actor.Platform, CloseLot));

    [Fact]
    public void A_submission_a_replacement_and_a_withdrawal_count_with_their_original_times()
    {
        var lot = Accepted.When(BidderActor(2), TestReceipts.Present(ThirdBid, Received))
            .When(BidderActor(1), Replacement(2, Received.AddMinutes(-1)))
            .When(BidderActor(0), Withdrawal(0, Received)).State.Lots[TestTenderTerms.Lot];

        Assert.Equal([(2, Received.AddMinutes(-1)), (1, Received)], lot.LiveBids.Select(bid => (bid.Version, bid.ReceivedAt)));
        Assert.Equal(Received, lot.Bids[BidderActor(0).Party].WithdrawnAt);
        Assert.Equal([false, false, true], lot.Restored.Select(one => one.IsWithdrawal));
    }

    [Fact]
    public void Only_a_timely_receipt_from_a_confirmed_period_restores_a_bid()
    {
        var presented = TestReceipts.Present(ThirdBid, Backup);
        Accepted.When(BidderActor(2), presented);
        Lost.AssertRefused(TenderRefusal.ReceiptNotLost, BidderActor(2), presented);
        Lost.When(Supervisor, Confirmation with { IsConfirmed = false }).AssertRefused(TenderRefusal.ReceiptNotLost, BidderActor(2), presented);
        Accepted.AssertRefused(TenderRefusal.ReceiptNotLost, BidderActor(2), TestReceipts.Present(ThirdBid, Backup.AddMilliseconds(-1)));
        Accepted.AssertRefused(TenderRefusal.DeadlinePassed, BidderActor(2), TestReceipts.Present(ThirdBid, TestTenderTerms.Deadline));
        Accepted.AssertRefused(TenderRefusal.DeadlinePassed, BidderActor(2), ThirdBid);
        Accepted.AssertRefused(TenderRefusal.LostPeriodUnknown, Supervisor, Confirmation);
        Opening.AssertRefused(TenderRefusal.DeadlinePassed, BidderActor(1), Replacement(2, Received));
    }

    [Fact]
    public void A_receipt_must_be_the_centres_and_for_the_same_bidder_act_and_files()
    {
        var otherFiles = ThirdBid with
        {
            Statement = TestParticipants.Bidders[2].SignStatement(
                TestBids.Statement(TestParticipants.Bidders[2], 1, parts: TestBids.Parts(TestParticipants.Bidders[2], 2))),
        };
        var genuine = TestReceipts.Present(ThirdBid, Received).Receipt!;
        PresentedReceipt?[] wrong =
        [
            TestReceipts.Present(ThirdBid, Received, TestParticipants.Bidders[2]).Receipt, TestReceipts.Present(otherFiles, Received).Receipt,
            Replacement(1, Received).Receipt, Withdrawal(2, Received).Receipt, new("回执"), new(genuine.Text.PadRight(16_001, '\n')),
        ];

        Assert.All(wrong, receipt => Accepted.AssertRefused(TenderRefusal.ReceiptInvalid, BidderActor(2), ThirdBid with { Receipt = receipt }));
        Accepted.AssertRefused(
            TenderRefusal.ReceiptInvalid, BidderActor(0), TestReceipts.Present(TestBids.Withdraw(TestParticipants.Bidders[0]), Received, "question_asked"));
    }

    [Fact]
    public void An_older_receipt_displaces_no_newer_act()
    {
        var replaced = Accepted.When(BidderActor(1), Replacement(3, Received));
        var withdrawn = Accepted.When(BidderActor(1), Withdrawal(1, Received));

        replaced.AssertRefused(TenderRefusal.ReceiptSuperseded, BidderActor(1), Replacement(2, Backup));
        replaced.AssertRefused(TenderRefusal.ReceiptSuperseded, BidderActor(1), Withdrawal(1, Backup, version: 3));
        withdrawn.AssertRefused(TenderRefusal.ReceiptSuperseded, BidderActor(1), TestReceipts.Present(TestBids.Submit(TestParticipants.Bidders[1], 2), Backup));
    }

    [Fact]
    public void A_withdrawal_receipt_restores_only_its_own_bidders_withdrawal_from_its_own_lot()
    {
        var (own, owner) = (Withdrawal(0, Received), BidderActor(0));
        var borrowed = Withdrawal(1, Received) with { Receipt = own.Receipt };
        var otherLot = TestReceipts.Present(own with { Lot = LotId.Create("9") }, Received) with { Lot = own.Lot };

        Accepted.AssertRefused(TenderRefusal.ReceiptInvalid, BidderActor(1), borrowed);
        Accepted.AssertRefused(TenderRefusal.ReceiptInvalid, owner, otherLot);
        Accepted.AssertRefused(TenderRefusal.ReceiptUnbound, owner, own with { Receipt = TestReceipts.Unbound(own) });
        Accepted.When(owner, own);
    }

    [Fact]
    public void A_withdrawal_receipt_that_could_be_anybodys_reaches_the_supervisor_with_an_objection()
    {
        var bound = new RaiseObjection(TestTenderTerms.Lot, "我方已撤回") { Receipt = Withdrawal(0, Received).Receipt };
        var unbound = bound with { Receipt = TestReceipts.Unbound(Withdrawal(0, Received)) };

        Begun.When(BidderActor(0), bound);
        Begun.AssertRefused(TenderRefusal.ReceiptInvalid, BidderActor(1), bound);
        Begun.AssertRefused(TenderRefusal.ReceiptInvalid, BidderActor(3), unbound);
        var raised = Begun.When(BidderActor(0), unbound);
        Assert.Contains(TenderWarnings.Of(raised.State, raised.Now), one => one.Rule.Id == "objections_with_receipts");
    }

    [Fact]
    public void A_receipt_restores_nothing_once_the_custodians_can_see_the_number_of_bids()
    {
        var closed = Accepted.When(BidderActor(2), TestReceipts.Present(ThirdBid, Received))
            .When(Tenderee, new KeepDeadline("凭回执恢复")).At(Closing).When(Actor.Platform, CloseLot);

        closed.AssertRefused(TenderRefusal.DeadlinePassed, BidderActor(0), Withdrawal(0, Received));
    }

    [Fact]
    public void A_bidder_has_a_task_from_the_confirmation_until_it_has_restored_its_act()
    {
        TenderScenario[] steps = [Lost, Accepted, Accepted.When(BidderActor(1), Replacement(2, Received)), Accepted.At(Closing)];

        Assert.Equal(
            [null, Closing, null, null],
            steps.Select(one => TenderTasks.Of(one.State, BidderActor(1), one.Now).SingleOrDefault(task => task.Command == "restore_bid")?.Due));
    }

    [Fact]
    public void Bidding_closes_only_four_working_hours_after_the_confirmation_of_which_bidders_are_told()
    {
        var kept = Lost.When(Tenderee, new KeepDeadline("不顺延"));

        kept.After(TimeSpan.FromDays(9)).AssertRefused(TenderRefusal.RestorationPending, Actor.Platform, CloseLot);
        kept.When(Supervisor, Confirmation).At(Closing.AddTicks(-1)).AssertRefused(TenderRefusal.RestorationPending, Actor.Platform, CloseLot);
        Assert.Equal(
            [("data_lost", null), ("restore_bid", Closing)],
            Accepted.Events[^2..].Select(TenderTimedPhases.MessageOf).Select(news => (news!.Template.Name, news.Until)));
    }

    [Fact]
    public void A_deadline_in_the_lost_period_is_extended_only_if_the_supervisor_allows_it()
    {
        var extension = SuspensionRulesTests.Reschedule(Lost, Closing);

        Lost.AssertRefused(TenderRefusal.ExtensionNotAllowed, Host, extension);
        Accepted.AssertRefused(TenderRefusal.ExtensionNotAllowed, Host, extension);
        Lost.When(Supervisor, Confirmation with { AllowsExtension = true }).When(Host, extension);
    }

    [Fact]
    public void A_bidder_whose_withdrawal_may_be_lost_is_not_blamed_for_not_decrypting()
    {
        var over = Opening.When(BidderActor(0), new FetchForRelease(TestTenderTerms.Lot)).After(TimeSpan.FromHours(1));
        var (lot, bidder) = (over.State.Lots[TestTenderTerms.Lot], BidderActor(0).Party);

        over.AssertRefused(TenderRefusal.BidderWasInterrupted, Host, new DecideFailure(lot.Id, bidder, Attribution.Bidder, "未解密"));
        Assert.Equal(Attribution.Platform, DecryptionFailureAttribution.FixedCause(over.State, lot, lot.Bids[bidder])?.Attribution);
    }

    [Fact]
    public void A_bidder_whose_withdrawal_may_be_lost_is_not_told_that_leaving_the_bid_sealed_revokes_it()
    {
        var status = TenderParticipantStatus.Of(Opening.State, 1, [BidderActor(0)], Closing);
        var message = Assert.Single(BidderNotifications.Of(TestTenderTerms.Id, "测试", status, [], Closing.AddHours(1)));

        Assert.Equal(MessageTemplates.ReleaseAfterRestore, message.Template);
    }

    [Fact]
    public void The_supervisor_learns_of_a_restored_act_and_the_prescribed_wait_does_not_make_the_opening_late()
    {
        var rules = TenderWarnings.Of(Opening.State, Closing).Select(one => one.Rule.Id).ToList();

        Assert.Contains("acts_restored", rules);
        Assert.DoesNotContain("opening_late_minutes", rules);
    }

    [Fact]
    public void A_bidder_without_a_live_bid_objects_with_its_own_receipt()
    {
        var objection = new RaiseObjection(TestTenderTerms.Lot, "我方投标不在名单中");

        Begun.AssertRefused(TenderRefusal.NoLiveBid, BidderActor(3), objection);
        Begun.AssertRefused(TenderRefusal.ReceiptInvalid, BidderActor(3), objection with { Receipt = Replacement(2, Received).Receipt });
        var raised = Begun.When(
            BidderActor(3), objection with { Receipt = TestReceipts.Present(TestBids.Submit(TestParticipants.Bidders[3]), Received).Receipt });
        Assert.Contains(TenderWarnings.Of(raised.State, raised.Now), one => one.Rule.Id == "objections_with_receipts");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Replay_accepts_a_restored_bid_and_refuses_a_backdated_one(bool restricted)
    {
        var released = Enumerable.Range(0, 3).Aggregate(Opening, (one, n) => one.When(BidderActor(n), Release(one, n)));
        var scenario = TenderTimedPhases.Archive(TenderTimedPhases.FromReleased(released));
        var bid = scenario.Events.OfType<BidSubmitted>().Last();
        var forged = scenario with { Events = scenario.Events.Replace(bid, bid with { Receipt = TestReceipts.Present(ThirdBid, Backup.AddDays(-1)).Receipt }) };

        SimulationArchiveVerifier.Verify(scenario, restricted);
        Assert.Equal(Received, Assert.Single(TenderViews.Of(scenario.State)!.Lots[0].Opening!.Restored!.Value).ReceivedAt);
        Assert.Contains("ReceiptNotLost", Record.Exception(() => SimulationArchiveVerifier.Verify(forged, restricted))?.Message, StringComparison.Ordinal);
    }

    private static SubmitBid Replacement(long version, DateTimeOffset received) =>
        TestReceipts.Present(TestBids.Submit(TestParticipants.Bidders[1], version, replaces: true), received);

    private static WithdrawBid Withdrawal(int bidder, DateTimeOffset received, long version = 1) =>
        TestReceipts.Present(TestBids.Withdraw(TestParticipants.Bidders[bidder], version), received);
}

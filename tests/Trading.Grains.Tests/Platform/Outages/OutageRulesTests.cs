using Trading.Grains.Auctions;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Auctions;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Support;
using Trading.Grains.Tests.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Outages;

public sealed class OutageRulesTests
{
    private static readonly DateTimeOffset Deadline = TestTenderTerms.Deadline.ToUniversalTime();
    private static readonly Actor Supervisor = TestParticipants.Supervisor.As(Role.Supervisor);
    private static readonly Actor Tenderee = TestParticipants.Tenderee.As(Role.Tenderee);

    [Theory]
    [InlineData(0, 60, 0)]
    [InlineData(-1, 60, 65)]
    [InlineData(-20, 60, 80)]
    [InlineData(-20, -17, 3)]
    public void An_outage_extends_a_deadline_by_the_lost_time_and_leaves_at_least_five_minutes(int since, int until, int moved) =>
        Assert.Equal(Deadline.AddMinutes(moved), Outage(since * 60, until * 60).Extend(Deadline, Deadline.AddMinutes(until)));

    [Theory]
    [InlineData(-7_200, -3_600, false)]
    [InlineData(-3_659, -3_599, true)]
    [InlineData(-359, -300, false)]
    [InlineData(-305, -299, false)]
    [InlineData(-60, -1, false)]
    [InlineData(-61, -1, true)]
    [InlineData(-5, 0, true)]
    [InlineData(-1, 60, true)]
    [InlineData(0, 60, false)]
    public void Only_an_outage_near_the_bid_deadline_puts_that_deadline_on_hold(int since, int until, bool holds) =>
        Assert.Equal(holds, TenderViews.Of(Interrupt(TenderStageFixture.Published, since, until).State)!.IsDeadlineHeld == true);

    [Theory]
    [InlineData(-1_800, 30, true)]
    [InlineData(-1_800, 29, false)]
    [InlineData(-3_630, 30, false)]
    public void Short_outages_totalling_a_minute_in_the_last_hour_put_the_bid_deadline_on_hold(int since, int seconds, bool holds) => Assert.Equal(
        holds, TenderViews.Of(Interrupt(Interrupt(TenderStageFixture.Published, since, since + seconds), -900, -870).State)!.IsDeadlineHeld == true);

    [Fact]
    public void Under_revision_10_any_outage_in_the_last_five_minutes_holds_the_bid_deadline() => Assert.True(
        TenderViews.Of(Interrupt(TenderStageFixture.Published with { Law = LawInForce.OfRelease with { Rules = 10 } }, -305, -299).State)!.IsDeadlineHeld);

    [Fact]
    public void While_an_outage_puts_the_bid_deadline_on_hold_both_closing_the_bidding_and_late_bids_are_refused()
    {
        var held = Interrupt(TenderTimedPhases.TwoBids, -60, 600);
        held.AssertRefused(TenderRefusal.DeadlineHeld, Actor.Platform, new CloseBidding(TestTenderTerms.Lot));
        held.AssertRefused(TenderRefusal.DeadlinePassed, TenderStageFixture.BidderActor(2), TestBids.Submit(TestParticipants.Bidders[2]));
        held.AssertRefused(TenderRefusal.DeadlineAfterOutage, TenderStageFixture.Host, SuspensionRulesTests.Reschedule(held, held.Now.AddMinutes(59)));
        held.AssertRefused(TenderRefusal.ReasonMissing, Tenderee, new KeepDeadline(" "));
        Assert.Contains(TenderTasks.Of(held.State, Tenderee, held.Now), task => task.Command == "keep_deadline");

        held.When(TenderStageFixture.Host, SuspensionRulesTests.Reschedule(held, held.Now.AddHours(1)))
            .AssertRefused(TenderRefusal.DeadlineNotHeld, Tenderee, new KeepDeadline("不顺延"));
        held.When(Tenderee, new KeepDeadline("不顺延")).When(Actor.Platform, new CloseBidding(TestTenderTerms.Lot));
    }

    [Fact]
    public void Bidding_has_closed_only_when_no_amendment_can_reopen_it()
    {
        static bool HasClosed(TenderScenario one) => LotBonds.Of(one.State, TestTenderTerms.Lot, one.Now)!.HasBiddingClosed;
        var close = new CloseBidding(TestTenderTerms.Lot);
        var due = TenderTimedPhases.TwoBids.At(Deadline);
        var held = Interrupt(TenderTimedPhases.TwoBids, -1, 1);
        var suspended = TenderTimedPhases.TwoBids.When(Supervisor, new OrderStop("1号", "调查")).At(Deadline.AddDays(1));

        Assert.Equal([false, false, false], new[] { due, held, suspended }.Select(HasClosed));
        Assert.True(HasClosed(due.When(Actor.Platform, close)));
        Assert.True(HasClosed(held.When(Tenderee, new KeepDeadline("不顺延")).When(Actor.Platform, close)));
    }

    [Fact]
    public void Reopening_the_bidding_warns_the_supervisor()
    {
        static bool IsWarned(TenderScenario one) =>
            TenderWarnings.Of(one.State, one.Now).Any(warning => warning.Rule.Id == "bidding_reopened");
        static TenderScenario Extend(TenderScenario held) =>
            held.When(TenderStageFixture.Host, SuspensionRulesTests.Reschedule(held, Deadline.AddHours(2)));

        Assert.True(IsWarned(Extend(Interrupt(TenderTimedPhases.TwoBids, -1, 1))));
        Assert.False(IsWarned(Extend(Interrupt(TenderTimedPhases.TwoBids, -600, -60))));
    }

    [Fact]
    public void Extending_the_deadline_after_an_outage_is_not_a_late_amendment_if_only_the_fair_competition_review_also_changes()
    {
        var held = Interrupt(TenderTimedPhases.TwoBids, -60, 600);
        var notice = held.State.Notice!;
        var schedule = ScheduleRecord.Parse(SuspensionRulesTests.Reschedule(held, held.Now.AddHours(1)).Schedule.Text);
        string? Check(TenderDocuments documents) => NoticeRules.CheckChange(
            held.State, notice,
            documents with { FairReview = new(FairResult.Passed, "法规科", "条例", BeijingDay.Of(held.Now), FairReview.DigestOf(documents)) },
            schedule, "顺延", held.Now)?.Code;

        Assert.Null(Check(notice.Documents));
        Assert.Equal("ClarificationTooLate", Check(notice.Documents with { CustodyWaitMinutes = 45 }));
    }

    [Fact]
    public void A_decryption_window_that_begins_during_a_reported_outage_is_counted_from_the_end_of_the_outage()
    {
        var kept = TenderTimedPhases.TwoBids.When(TenderStageFixture.BidderActor(2), TestBids.Submit(TestParticipants.Bidders[2])).At(Deadline)
            .When(Actor.Platform, new InterruptTender(Outage(-60, 3_600) with { Cause = OutageCause.Reported }))
            .When(Tenderee, new KeepDeadline("不顺延"));

        Assert.Equal(Deadline.AddMinutes(90), TenderStageFixture.Begin(TenderStageFixture.Close(kept)).State.Lots[TestTenderTerms.Lot].Opening!.WindowEnds);
    }

    [Fact]
    public void Suspending_the_opening_pauses_the_decryption_window_and_an_interrupted_bidder_cannot_be_blamed()
    {
        var blame = new DecideFailure(TestTenderTerms.Lot, TestParticipants.Bidders[0].Party, Attribution.Bidder, "未解密");
        var closed = TenderTimedPhases.OneUnreleased.At(Deadline.AddMinutes(20)).When(Actor.Platform, new SuspendOpening(TestTenderTerms.Lot))
            .After(TimeSpan.FromHours(2));
        closed.AssertRefused(TenderRefusal.WindowRunning, TenderStageFixture.Host, new CloseWindow(TestTenderTerms.Lot));
        closed.AssertRefused(TenderRefusal.WindowRunning, TenderStageFixture.Host, blame);

        var over = closed.When(Actor.Platform, new ResumeOpening(TestTenderTerms.Lot)).After(TimeSpan.FromMinutes(10));
        Assert.Equal(over.Now, over.State.Lots[TestTenderTerms.Lot].Opening!.WindowEnds);
        over.AssertRefused(TenderRefusal.Undecided, Actor.Platform, new CloseWindow(TestTenderTerms.Lot));
        over.AssertRefused(TenderRefusal.BidderWasInterrupted, TenderStageFixture.Host, blame);

        // The decryption window is reset. If the bidder also fails to decrypt during this new, uninterrupted window,
        // the failure can be attributed to the bidder.
        var reset = blame with { Attribution = Attribution.Reset };
        over.When(TenderStageFixture.Host, reset).When(Supervisor, reset).After(TimeSpan.FromMinutes(30)).When(TenderStageFixture.Host, blame);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Archive_verification_accepts_real_outages_but_rejects_a_bid_deadline_put_on_hold_for_an_unrelated_outage(bool restricted)
    {
        var bidding = TenderTimedPhases.TwoBids.Acts.Aggregate(
            TenderScenario.Empty with { Law = LawInForce.OfRelease }, (one, step) => one.At(step.Act.ReceivedAt).When(step.Act.Actor, step.Act.Command));
        var kept = Interrupt(bidding.When(TenderStageFixture.BidderActor(2), TestBids.Submit(TestParticipants.Bidders[2])), -60, 0).When(Tenderee, new KeepDeadline("不顺延"));
        var resumed = Interrupt(TenderStageFixture.Begin(TenderStageFixture.Close(kept)), 60, 3_600).When(Actor.Platform, new SuspendOpening(TestTenderTerms.Lot))
            .After(TimeSpan.FromHours(1)).When(Actor.Platform, new ResumeOpening(TestTenderTerms.Lot))
            .When(TenderStageFixture.Host, new AnnounceTenderResumption());
        var evaluated = TenderTimedPhases.FromReleased(Enumerable.Range(0, 3).Aggregate(resumed, (one, n) => one.When(TenderStageFixture.BidderActor(n), TenderStageFixture.Release(one, n))));
        var scenario = TenderTimedPhases.Archive(Interrupt(evaluated, 8_000, 9_000));

        SimulationArchiveVerifier.Verify(scenario, restricted);
        var hold = scenario.Events.OfType<TenderInterrupted>().First();
        var forged = scenario with { Events = scenario.Events.Replace(hold, hold with { Outage = Outage(-9_000, -8_000), Hold = null }) };
        Assert.Contains("holds_deadline", Record.Exception(() => SimulationArchiveVerifier.Verify(forged, restricted))?.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void If_an_offer_arrives_during_a_reported_outage_the_auction_countdown_starts_only_when_the_outage_ends()
    {
        var now = AuctionFixture.Moments.Bidding;
        var outage = new ServiceOutage(OutageCause.Reported, now, now.AddMinutes(10), "光缆中断");
        var auction = AuctionFixture.Bidding().When(AuctionFixture.BySystem(new NoteInterruption(now) { Outage = outage }, now));

        Assert.Equal(outage.Until + AuctionTimes.Usual.Timer, auction.When(AuctionFixture.Offer(auction.State, 1, at: now)).State.Moments!.End);
    }

    [Fact]
    public void An_outage_report_is_filed_by_staff_and_must_be_confirmed_by_a_supervisor()
    {
        var report = new ReportOutage(Deadline.AddHours(-72), Deadline.AddHours(24), new string('断', 500));
        var empty = DeciderScenario<OutageRegister, OutageCommand, OutageEvent, OutageRules>.Initial(IOutageGrain.Key);
        empty.AssertRefused(By(Supervisor, report), SettingsRefusal.NotThisActor);
        Assert.All(
            [
                report with { Since = report.Since.AddTicks(-1) }, report with { Until = report.Until.AddTicks(1) },
                report with { Until = report.Since }, report with { Reason = report.Reason + "断" },
            ],
            wrong => empty.AssertRefused(By(TenderStageFixture.Host, wrong), OutageRefusal.OutageMalformed));

        var second = empty.When(By(TenderStageFixture.Host, report)).When(By(Supervisor, new DecideOutage(1, false))).When(By(TenderStageFixture.Host, report));
        second.AssertRefused(By(Supervisor, new DecideOutage(1, true)), OutageRefusal.OutageReportUnknown);
        second.AssertRefused(By(TestParticipants.Host.As(Role.Supervisor), new DecideOutage(2, true)), SettingsRefusal.NotThisActor);
        second.When(By(Supervisor, new DecideOutage(2, true))).AssertRefused(By(TenderStageFixture.Host, report), OutageRefusal.OutageRecordedAlready);
    }

    [Fact]
    public void Stored_events_stay_readable()
    {
        GoldenFiles.Write("outages", DeciderScenario<OutageRegister, OutageCommand, OutageEvent, OutageRules>.Initial(IOutageGrain.Key)
            .When(By(Actor.Platform, new BeginOutage(OutageCause.Store, Deadline))).When(By(Actor.Platform, new RecordOutage(Outage(-60, 0))))
            .When(By(Actor.Platform, new SettleOutage(1))).When(By(TenderStageFixture.Host, new ReportOutage(Deadline, Deadline.AddHours(1), "光缆中断")))
            .When(By(Supervisor, new DecideOutage(1, false)))
            .When(By(Tenderee, new PresentReceipt(
                new("tender", "T1", "测试", null, [Supervisor.Party]), Deadline.AddDays(-9), new("bid_submitted", default, Deadline.AddSeconds(-9)))))
            .When(By(Supervisor, new ReviewLoss(1, 1, "快照回退属实"))).Events);
        GoldenFiles.Check<OutageEvent>("outages");
    }

    private static CommandEnvelope<OutageCommand> By(Actor actor, OutageCommand command) => new(CommandId.Create("c"), actor, Deadline, command);

    /// <summary>Creates an outage whose start and end are given in seconds after the bid deadline.</summary>
    private static ServiceOutage Outage(int since, int until) => new(OutageCause.Down, Deadline.AddSeconds(since), Deadline.AddSeconds(until));

    private static TenderScenario Interrupt(TenderScenario scenario, int since, int until) =>
        scenario.At(Deadline.AddSeconds(until)).When(Actor.Platform, new InterruptTender(Outage(since, until)));
}

using Trading.Grains.Auctions;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Notifications;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Auctions;
using Trading.Grains.Tests.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Tenders.Support.TenderStageFixture;

namespace Trading.Grains.Tests.Outages;

/// <summary>The opening begins at 10:00 on Monday, 23 March 2026, and its decryption window is 30 minutes.</summary>
public sealed class PauseTests
{
    private static readonly Actor Supervisor = TestParticipants.Supervisor.As(Role.Supervisor);
    private static readonly Actor Tenderee = TestParticipants.Tenderee.As(Role.Tenderee);

    private static TenderScenario Overnight => Interrupt(TenderTimedPhases.OneUnreleased, March(23, 10, 20), March(24, 2));

    [Theory]
    [InlineData(600, false)]
    [InlineData(601, true)]
    public void Only_an_outage_of_over_ten_minutes_stops_the_clock(int seconds, bool stops)
    {
        var after = Interrupt(TenderTimedPhases.OneUnreleased, March(23, 10, 5), March(23, 10, 5).AddSeconds(seconds));

        Assert.Equal((stops, stops), (PausedClock.IsStopped(WindowEnd(after)), HasTask(after, Host)));
        Assert.Equal(stops ? "paused" : null, TenderTimedPhases.MessageOf(after.Events[^1])?.Template.Name);
    }

    [Theory]
    [InlineData(24, 2, 30)]
    [InlineData(24, 9, 29)]
    [InlineData(24, 17, 0)]
    [InlineData(28, 10, 0)]
    [InlineData(54, 10, 0)]
    public void A_resumption_needs_notice_and_working_hours_within_thirty_days(int day, int hour, int minute) =>
        Overnight.AssertRefused(OutageRefusal.ResumptionTimeInvalid, Host, new AnnounceTenderResumption(March(day, hour, minute)));

    [Fact]
    public void The_window_starts_again_in_full_and_cannot_be_moved_twice()
    {
        var announced = Overnight.When(Host, new AnnounceTenderResumption(March(24, 14)));

        Assert.Equal(March(24, 10), WindowEnd(Overnight.When(Host, new AnnounceTenderResumption())));
        Assert.Equal(March(24, 14, 30), WindowEnd(announced));
        Assert.Equal(March(24, 14, 30), WindowEnd(Interrupt(announced, March(24, 10), March(24, 12))));
        Assert.True(PausedClock.IsStopped(WindowEnd(Interrupt(announced, March(24, 13), March(24, 14, 1)))));
        announced.AssertRefused(OutageRefusal.NotPaused, Host, new AnnounceTenderResumption());
    }

    [Fact]
    public void A_paused_window_cannot_be_extended() =>
        Overnight.AssertRefused(OutageRefusal.ClockPaused, Host, new ExtendWindow(TestTenderTerms.Lot, 10, "网络故障"));

    [Fact]
    public void A_pause_lapses_if_everybody_acts_without_waiting()
    {
        var closed = Overnight.When(BidderActor(0), Release(Overnight, 0)).When(Host, new CloseWindow(TestTenderTerms.Lot));

        Assert.Equal((March(24, 2, 30), false), (WindowEnd(closed), HasTask(closed, Host)));
        Assert.Null(TenderViews.Of(closed.State)!.Pauses);
    }

    [Fact]
    public void After_four_working_hours_the_supervisor_is_warned_and_can_announce_it_although_the_server_was_down_again()
    {
        var held = Interrupt(TenderTimedPhases.TwoBids, March(23, 9, 50), March(24, 2));
        var late = Interrupt(Overnight, March(24, 11), March(24, 13, 1));

        Assert.Equal([false, true, false, true], new[] { Overnight.At(March(24, 13)), late, held, held.At(late.Now) }
            .Select(one => TenderWarnings.Of(one.State, one.Now).Any(warning => warning.Rule.Id == "pause_overdue_minutes")));
        Assert.Equal((false, true), (HasTask(Overnight, Supervisor), HasTask(late, Supervisor)));
        late.When(Supervisor, new AnnounceTenderResumption());
    }

    [Fact]
    public void A_deadline_that_an_outage_held_gives_bidders_notice_whether_it_is_extended_or_kept()
    {
        var bids = TenderTimedPhases.TwoBids.When(BidderActor(2), TestBids.Submit(TestParticipants.Bidders[2]));
        var held = Interrupt(bids with { Law = LawInForce.OfRelease }, March(23, 9, 50), March(24, 2));

        Assert.Equal("deadline_held", TenderTimedPhases.MessageOf(held.Events[^1])?.Template.Name);
        held.AssertRefused(TenderRefusal.DeadlineAfterOutage, Host, SuspensionRulesTests.Reschedule(held, March(24, 9, 59)));
        held.AssertRefused(TenderRefusal.DeadlineAfterOutage, Host, SuspensionRulesTests.Reschedule(held, March(24, 22)));
        held.When(Host, SuspensionRulesTests.Reschedule(held, March(24, 10)));
        var brief = Interrupt(bids, March(23, 10).AddSeconds(-1), March(23, 10)).At(March(25, 23));
        brief.AssertRefused(TenderRefusal.DeadlineAfterOutage, Host, SuspensionRulesTests.Reschedule(brief, March(26, 0, 5)));
        Assert.Equal(
            March(24, 10), WindowEnd(Begin(held.When(Tenderee, new KeepDeadline("不顺延")).When(Actor.Platform, new CloseBidding(TestTenderTerms.Lot)))));
    }

    [Fact]
    public void A_suspension_stops_the_window_until_the_last_order_is_lifted()
    {
        var suspended = TenderTimedPhases.OneUnreleased.At(March(23, 10, 20)).When(Supervisor, new OrderStop("1号", "调查"));
        var twice = suspended.When(Supervisor, new OrderStop("2号", "调查")).At(March(27, 20)).When(Supervisor, new LiftStop(1, "3号"));

        Assert.Equal(March(23, 10, 55), WindowEnd(suspended.At(March(23, 10, 25)).When(Supervisor, new LiftStop(1, "3号"))));
        suspended.AssertRefused(OutageRefusal.ResumptionTimeInvalid, Supervisor, new LiftStop(1, "3号") { From = March(23, 3) });
        Assert.True(PausedClock.IsStopped(WindowEnd(twice)));
        twice.AssertRefused(OutageRefusal.NotPaused, Host, new AnnounceTenderResumption());
        twice.AssertRefused(OutageRefusal.ResumptionTimeInvalid, Supervisor, new LiftStop(2, "4号") { From = March(27, 21) });
        Assert.Equal(March(30, 10), WindowEnd(twice.When(Supervisor, new LiftStop(2, "4号"))));
    }

    [Fact]
    public void A_clarification_keeps_its_length_through_two_pauses_and_stays_secret()
    {
        var asked = CommitteeFixture.Reviewing.At(March(24, 16)).When(
            CommitteeFixture.MemberActor(0), new AskClarification(TestTenderTerms.Lot, BidderActor(0).Party, "请说明", March(24, 18)));
        var first = Interrupt(asked, March(24, 17), March(25, 8));
        var second = Interrupt(first.When(Host, new AnnounceTenderResumption()), March(25, 10), March(25, 13)).When(Host, new AnnounceTenderResumption());

        Assert.Equal(March(25, 15, 30), second.State.Lots[TestTenderTerms.Lot].Evaluation!.Clarifications[0].Asked.Until);
        Assert.Equal(Interrupt(CommitteeFixture.Reviewing, March(24, 17), March(25, 8)).Events[^1], first.Events[^1]);
        Assert.Null(TenderViews.Of(first.State)!.Pauses);
        Assert.Null(TenderPauses.LotsFor(first.State, BidderActor(1)));
        Assert.Single(TenderPauses.LotsFor(first.State, Supervisor)!.Value);
    }

    [Fact]
    public void A_period_for_objections_that_was_mostly_unavailable_holds_the_award_until_it_is_repeated()
    {
        var published = Evaluated.At(March(23, 16)).PublishResult(Tenderee, March(27, 0));
        var half = Interrupt(published, March(25, 8), March(27, 9));
        var most = Interrupt(published, March(25, 7, 59), March(27, 9));
        var repeated = most.When(Host, new AnnounceTenderResumption()).At(March(31, 0));

        half.When(Tenderee, Award(half));
        most.AssertRefused(TenderRefusal.PublicityRunning, Tenderee, Award(most));
        Assert.True(HasTask(most, Host));
        Assert.Equal(March(31, 0), repeated.State.Lots[TestTenderTerms.Lot].Award.Published!.Until);
        repeated.When(Tenderee, Award(repeated));
    }

    [Fact]
    public void A_paused_period_for_objections_has_no_date_in_views_calendars_or_messages()
    {
        var publication = Evaluated.ResultPublication(March(27, 0));
        var paused = Interrupt(Evaluated.At(March(23, 16)).When(Tenderee, publication), March(24, 0), March(26, 9));
        var objected = paused.When(BidderActor(1), Enquire(TestParticipants.Bidders[1], TestTenderTerms.Lot));
        var view = TenderViews.Of(paused.State)!;
        var resumed = TenderViews.Of(paused.When(Host, new AnnounceTenderResumption()).State)!;

        Assert.True(PausedClock.IsStopped(view.Lots[0].Result!.Until));
        Assert.True(PausedClock.IsStopped(view.Lots[0].Result!.ObjectionsUntil!.At));
        Assert.Contains(
            TenderTasks.Of(objected.State, Tenderee, paused.Now),
            task => task.Command == "award_lot" && PausedClock.IsStopped(task.Due));
        Assert.DoesNotContain(TenderDates.Of(view), one => one.Kind == TenderDateKind.PublicityEnd);
        Assert.Empty(BidderNotifications.Results(view, BidderActor(0).Party));
        Assert.Equal(March(31, 0), Assert.Single(BidderNotifications.Results(resumed, BidderActor(0).Party)).Until);
    }

    [Theory]
    [InlineData(5, false)]
    [InlineData(12, true)]
    public void The_supervisor_is_alerted_if_objections_to_the_documents_were_mostly_impossible(int day, bool alerts)
    {
        var after = Interrupt(Published, March(3, 9), March(day, 9));
        var rules = TenderWarnings.Of(after.State, after.Now).Select(one => one.Rule.Id);

        Assert.Equal(alerts, rules.Contains("document_objections_lost"));
    }

    [Fact]
    public void A_listing_that_a_shutdown_paused_ends_at_its_published_time_of_day()
    {
        var (end, back) = (AuctionFixture.Moments.Asking, AuctionFixture.Moments.Quiet.AddMinutes(-45));
        var outage = new ServiceOutage(OutageCause.Down, back.AddHours(-62), back);
        var paused = AuctionFixture.Admitted().When(AuctionFixture.BySystem(new NoteInterruption(outage.Since) { Outage = outage }, back));
        var moved = paused.When(new(CommandId.Create("c"), Host, back, new ResumeAuction())).State.Moments!.Asking;

        Assert.Equal(AuctionStage.Paused, paused.State.StageAt(end.AddDays(9)));
        Assert.Contains(AuctionWarnings.Of(paused.State, null, end.AddDays(9)), one => one.Rule.Id == "pause_overdue_minutes");
        Assert.Equal(end.UtcDateTime.TimeOfDay, moved.UtcDateTime.TimeOfDay);
        Assert.InRange(moved, end.AddHours(62), end.AddDays(7));
        OfficeDay.AssertIncludes(moved);
    }

    [Fact]
    public void A_host_can_neither_resume_its_own_long_pause_at_night_nor_bring_the_announced_time_forward()
    {
        var (at, asking) = (AuctionFixture.Moments.Bidding, AuctionFixture.Moments.Asking);
        var (night, morning) = (OfficeDay.NightAfter(at), OfficeDay.MorningAfter(at));
        var paused = AuctionFixture.Listed(law: LawInForce.OfRelease).When(AuctionFixture.ByBidder(1, new GoOn(), asking))
            .When(AuctionFixture.ByBidder(2, new GoOn(), asking)).When(AuctionFixture.ByHost(new PauseAuction("核查"), at));
        var announced = paused.When(AuctionFixture.ByHost(new ResumeAuction(morning.AddHours(5)), at));

        paused.AssertRefused(AuctionFixture.ByHost(new ResumeAuction(night), at), OutageRefusal.ResumptionTimeInvalid);
        Assert.Equal(morning.AddMinutes(30), paused.When(AuctionFixture.ByHost(new ResumeAuction(), night)).State.GoesOnAt);
        announced.AssertRefused(AuctionFixture.ByHost(new ResumeAuction(), at), AuctionRefusal.ResumedTooSoon);
        announced.When(AuctionFixture.BySupervisor(new ResumeAuction(), morning));
    }

    private static DateTimeOffset March(int day, int hour, int minute = 0) =>
        TestTenderTerms.Beijing(2026, 3, 1, hour, minute).AddDays(day - 1).ToUniversalTime();

    private static DateTimeOffset WindowEnd(TenderScenario scenario) => scenario.State.Lots[TestTenderTerms.Lot].Opening!.WindowEnds;

    private static bool HasTask(TenderScenario scenario, Actor actor) =>
        TenderTasks.Of(scenario.State, actor, scenario.Now).Any(task => task.Command == "announce_tender_resumption");

    private static TenderScenario Interrupt(TenderScenario scenario, DateTimeOffset since, DateTimeOffset until) =>
        scenario.At(until).When(Actor.Platform, new InterruptTender(new(OutageCause.Down, since, until)));
}

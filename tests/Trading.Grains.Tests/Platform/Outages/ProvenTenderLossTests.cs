using Trading.Evaluation;
using Trading.Grains.Clearings;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Tenders.Support.TenderStageFixture;

namespace Trading.Grains.Tests.Outages;

/// <summary>What a loss that a receipt has proved does to a tender, and what a lost opening does to its draw.</summary>
public sealed class ProvenTenderLossTests
{
    private static readonly LotId Lot = TestTenderTerms.Lot;
    private static readonly DateTimeOffset Since = TestTenderTerms.Deadline.AddDays(-3).ToUniversalTime();
    private static readonly ServiceOutage Period = new(OutageCause.Down, Since, Since.AddHours(2)) { IsRestore = true, IsProven = true };
    private static readonly Actor Supervisor = TestParticipants.Supervisor.As(Role.Supervisor);
    private static readonly Actor Tenderee = TestParticipants.Tenderee.As(Role.Tenderee);
    private static readonly DecideLostPeriod Confirmation = new(Period.Until, IsConfirmed: true, "快照回退属实");
    private static readonly DecideLostPeriod Rejection = Confirmation with { IsConfirmed = false };

    /// <summary>The bids are open, and the machine is restored to before the draw.</summary>
    private static TenderScenario Repeated => Draw(Replayed(Opened).After(TimeSpan.FromMinutes(20)).When(
        Actor.Platform,
        new InterruptTender(new(OutageCause.Down, Opened.Now.ToUniversalTime(), Opened.Now.AddMinutes(20).ToUniversalTime()) { IsRestore = true })));

    [Fact]
    public void A_proven_loss_holds_bidding_once_and_its_receipts_then_restore_bids()
    {
        var held = Prove(Replayed(TenderTimedPhases.TwoBids).At(Since.AddHours(3)));
        var bid = TestReceipts.Present(TestBids.Submit(TestParticipants.Bidders[2]), Since.AddHours(1));

        held.AssertRefused(TenderRefusal.ReceiptNotLost, BidderActor(2), bid);
        Assert.Contains(TenderTasks.Of(held.State, Supervisor, held.Now), task => task.Command == "decide_lost_period");
        var restored = held.When(Supervisor, Confirmation).When(BidderActor(2), bid).When(Tenderee, new KeepDeadline("已恢复"));

        Assert.Equal(Since.AddHours(1), restored.State.Lots[Lot].Bids[BidderActor(2).Party].ReceivedAt);
        Assert.Empty(restored.Then(Actor.Platform, new InterruptTender(Period)));
        Close(restored);
    }

    [Fact]
    public void After_bidding_it_holds_the_next_final_step_for_the_supervisor_and_then_for_four_working_hours()
    {
        var held = Prove(Replayed(Drawn));
        var confirmed = held.When(Supervisor, Confirmation);
        var until = confirmed.State.LostPeriods[0].RestoreUntil!.Value;

        Assert.Equal(Drawn.State.Lots[Lot].Opening!.WindowEnds, held.State.Lots[Lot].Opening!.WindowEnds);
        foreach (var waiting in new[] { held.After(TimeSpan.FromDays(9)), confirmed.At(until.AddTicks(-1)) })
        {
            waiting.AssertRefused(TenderRefusal.LossPending, Host, ConfirmBy(waiting, TestParticipants.Host));
            var task = Assert.Single(TenderTasks.Of(waiting.State, Host, waiting.Now), one => one.Command == "confirm_opening");
            Assert.Equal(nameof(TenderRefusal.LossPending), task.Wait?.Code);
        }

        Confirm(confirmed.At(until));
        Confirm(held.When(Supervisor, Rejection));
    }

    [Fact]
    public void A_silent_supervisor_is_overdue_after_four_working_hours()
    {
        var held = Prove(Replayed(Evaluating));

        Assert.Equal(
            (Role.Supervisor, WorkingHours.Add(held.State.Law.Calendar, held.Now, TimeSpan.FromHours(4))),
            TenderViews.Of(held.State)!.Pauses!.Value.Select(pause => (pause.Owner, pause.Due)).Single());
    }

    [Fact]
    public void A_finished_tender_is_not_held() =>
        Assert.Empty(Recorded.Then(Actor.Platform, new InterruptTender(Period)));

    [Theory]
    [InlineData(true, Attribution.Platform)]
    [InlineData(false, Attribution.Bidder)]
    public void Presenting_a_receipt_excuses_a_sealed_bid_only_if_the_supervisor_confirms_the_loss(bool isConfirmed, Attribution expected)
    {
        var late = Period with { Until = TestTenderTerms.Deadline.AddSeconds(-1).ToUniversalTime() };
        var held = Replayed(TenderTimedPhases.OneUnreleased).When(Actor.Platform, new InterruptTender(late)).After(TimeSpan.FromHours(1));
        held.AssertRefused(TenderRefusal.LossPending, Actor.Platform, new CloseWindow(Lot));

        Assert.Equal(expected, BlameOf(held.When(Supervisor, new DecideLostPeriod(late.Until, isConfirmed, "已核实"))));
    }

    [Theory]
    [InlineData(12, Attribution.Platform)]
    [InlineData(13, Attribution.Bidder)]
    public void A_restore_that_the_supervisor_rejected_excuses_nobody(int rules, Attribution expected)
    {
        var restore = new ServiceOutage(OutageCause.Down, Since, TestTenderTerms.Deadline.ToUniversalTime()) { IsRestore = true };
        var rejected = (Closed with { Law = LawInForce.OfRelease with { Rules = rules } }).When(Actor.Platform, new InterruptTender(restore))
            .When(Supervisor, Rejection with { Until = restore.Until }).When(Tenderee, new KeepDeadline("没有丢失"));

        Assert.Equal(expected, BlameOf(Begin(rejected)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_record_shows_both_draws_and_the_supervisor_decides_which_counts(bool keeps)
    {
        var drawn = Repeated.State.Lots[Lot].Opening!.Draw.Result!.Coefficient;
        var (earlier, text) = drawn == Rational.Parse("0.03") ? (Rational.Parse("0.01"), "1%") : (Rational.Parse("0.03"), "3%");
        var checkedOnce = Repeated.When(Actor.Platform, BidCheckResults(Repeated, drawn));
        var noted = checkedOnce.When(Host, new NoteLostDraw(Lot, text));
        noted.AssertRefused(TenderRefusal.LostDrawUndecided, Host, ConfirmBy(noted, TestParticipants.Host));

        var decided = noted.When(Supervisor, new DecideLostDraw(Lot, keeps, "已核对录像", text));

        var lot = decided.State.Lots[Lot];
        Assert.Equal(keeps ? earlier : drawn, BenchmarkDrawInputs.Of(lot).Coefficient);
        Assert.Equal(keeps ? earlier : drawn, OpeningRecordTable.Of(decided.State, lot).Coefficient);
        Assert.Equal(new(text, $"{drawn * 100}%", keeps, "已核对录像"), TenderViews.Of(decided.State)!.Lots[0].Opening!.Draw!.Lost);
        Assert.Equal(keeps, BidCheckRules.IsDue(lot));
        decided.AssertRefused(TenderRefusal.NoLostDraw, Host, new NoteLostDraw(Lot, "2%"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_archive_with_a_proven_loss_and_a_kept_coefficient_verifies(bool restricted)
    {
        var text = Repeated.State.Lots[Lot].Opening!.Draw.Result!.Coefficient == Rational.Parse("0.03") ? "1%" : "3%";
        var kept = Repeated.When(Tenderee, new NoteLostDraw(Lot, text)).When(Supervisor, new DecideLostDraw(Lot, true, "属实", text));

        SimulationArchiveVerifier.Verify(
            TenderTimedPhases.Archive(TenderTimedPhases.FromDrawn(Prove(kept).When(Supervisor, Rejection))), restricted);
    }

    [Fact]
    public void Nobody_chooses_a_coefficient_alone_or_without_a_lost_opening()
    {
        var noted = Repeated.When(Host, new NoteLostDraw(Lot, "0.02"));

        Drawn.AssertRefused(TenderRefusal.NoLostDraw, Host, new NoteLostDraw(Lot, "2%"));
        Repeated.AssertRefused(TenderRefusal.LostDrawImpossible, Host, new NoteLostDraw(Lot, "2.5%"));
        Repeated.AssertRefused(TenderRefusal.RoleNotAllowed, Supervisor, new NoteLostDraw(Lot, "2%"));
        Repeated.AssertRefused(TenderRefusal.NoLostDraw, Supervisor, new DecideLostDraw(Lot, true, "属实"));
        noted.AssertRefused(TenderRefusal.NoLostDraw, Supervisor, new DecideLostDraw(Lot, true, "属实", "1%"));
        Assert.Equal(Repeated.State.Lots[Lot].Opening!.Draw.Result, noted.State.Lots[Lot].Opening!.Draw.Result);
    }

    [Fact]
    public void The_tenderees_statement_does_not_replace_the_hosts()
    {
        var noted = Repeated.When(Host, new NoteLostDraw(Lot, "2%")).When(Tenderee, new NoteLostDraw(Lot, "1%"))
            .When(Tenderee, new NoteLostDraw(Lot, "3%"));
        var shown = TenderViews.Of(noted.State)!.Lots[0].Opening!.Draw!.Lost!;

        var kept = noted.When(Supervisor, new DecideLostDraw(Lot, true, "已核对录像", "2%"));

        Assert.Equal(("3%", "2%"), (shown.Earlier, shown.Disputed));
        Assert.Equal(Rational.Parse("0.02"), BenchmarkDrawInputs.Of(kept.State.Lots[Lot]).Coefficient);
    }

    [Fact]
    public void After_an_ordinary_outage_the_opening_waits_only_if_somebody_states_an_earlier_draw()
    {
        var outage = new ServiceOutage(OutageCause.Down, Opened.Now.ToUniversalTime(), Opened.Now.AddMinutes(5).ToUniversalTime());
        var drawn = Draw(Replayed(Opened).After(TimeSpan.FromMinutes(5)).When(Actor.Platform, new InterruptTender(outage)));
        Assert.DoesNotContain(TenderTasks.Of(drawn.State, Supervisor, drawn.Now), one => one.Command == "decide_lost_draw");
        Assert.Null(Assert.Single(TenderTasks.Of(drawn.State, Host, drawn.Now), one => one.Command == "confirm_opening").Wait);

        var noted = drawn.When(Tenderee, new NoteLostDraw(Lot, "2%"));

        noted.AssertRefused(TenderRefusal.LostDrawUndecided, Host, ConfirmBy(noted, TestParticipants.Host));
        Assert.True(LostDrawRules.IsKept(noted.When(Supervisor, new DecideLostDraw(Lot, true, "属实", "2%")).State.Lots[Lot]));
    }

    [Fact]
    public void Pages_wait_for_the_decision_but_a_released_client_can_confirm_until_an_earlier_draw_is_stated()
    {
        var task = Assert.Single(TenderTasks.Of(Repeated.State, Host, Repeated.Now), one => one.Command == "confirm_opening");

        Assert.Equal(nameof(TenderRefusal.LostDrawUndecided), task.Wait?.Code);
        Assert.Contains(TenderTasks.Of(Repeated.State, Supervisor, Repeated.Now), one => one.Command == "decide_lost_draw");
        Confirm(Repeated);
    }

    private static TenderScenario Prove(TenderScenario scenario) => scenario.When(Actor.Platform, new InterruptTender(Period));

    private static Attribution? BlameOf(TenderScenario scenario) => DecryptionFailureAttribution
        .FixedCause(scenario.State, scenario.State.Lots[Lot], scenario.State.Lots[Lot].Bids[BidderActor(0).Party])?.Attribution;

    /// <summary>Repeats a scenario under this release's rules.</summary>
    private static TenderScenario Replayed(TenderScenario scenario) => scenario.Acts.Aggregate(
        TenderScenario.Empty with { Law = LawInForce.OfRelease },
        (one, step) => one.At(step.Act.ReceivedAt).When(step.Act.Actor, step.Act.Command));
}

using Trading.Evaluation;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Evaluations;

/// <summary>
/// Tests criteria that are scored only after the committee has recorded each bidder's demonstration or absence.
/// </summary>
public sealed class DemonstrationTests
{
    private static readonly PartyId A = TestParticipants.Bidders[0].Party, B = TestParticipants.Bidders[1].Party, C = TestParticipants.Bidders[2].Party;

    private static readonly ScoreItem DemonstrationItem = new("show", ScoreGroup.Technical, 10) { Minimum = 2, Demonstration = new() };

    private static readonly LotTerms Table = TestTenderTerms.LotTerms with { Marks = new MarkMethod { Items = [new("plan", ScoreGroup.Technical, 30), DemonstrationItem] } };

    private static readonly CommitteeScenario Scoring = CommitteeScenario.Form(TenderStageFixture.Confirm(TenderStageFixture.Draw(
        TwoEnvelopeFixture.Open(TenderStageFixture.Begin(TwoEnvelopeFixture.Closed(TestTenderTerms.Documents with { Lots = [Table] })), 0, 1, 2)))).DeclareAndElectChair().SubmitReview().EndReview();

    private static readonly InviteDemonstrations Invitation = new(TestTenderTerms.Lot, [C, A, B], Scoring.Play.Now.AddMinutes(15), 20, "测试演示室");

    private static readonly CommitteeScenario Invited = Scoring.When(1, Invitation);

    private static readonly RecordDemonstration AbsenceOfA = new(TestTenderTerms.Lot, A, new(IsAbsent: true, Note: "两次电话无人接听"));

    [Fact]
    public void The_chair_invites_valid_bidders_with_enough_notice()
    {
        Assert.Contains(Scoring.TasksOf(1), task => task.Command == "invite_demonstrations");
        Scoring.AssertRefused(EvaluationRefusal.NotLeader, 2, Invitation);
        Scoring.AssertRefused(EvaluationRefusal.DemonstrationNotAwaited, 1, Invitation with { Bidders = [A, A] });
        Scoring.AssertRefused(EvaluationRefusal.DemonstrationNotAwaited, 1, Invitation with { Bidders = [TestParticipants.Tenderee.Party] });
        Scoring.AssertRefused(EvaluationRefusal.DemonstrationTime, 1, Invitation with { Start = Invitation.Start.AddMilliseconds(-1) });
        Scoring.AssertRefused(EvaluationRefusal.DemonstrationTime, 1, Invitation with { Minutes = 481 });
        Scoring.AssertRefused(EvaluationRefusal.DemonstrationNotAwaited, 1, AbsenceOfA);
        SimulationArchiveVerifier.Replay(Scoring.Play.State, [Invited.Play.Events[^1]]);
    }

    [Fact]
    public void A_bidder_invited_at_night_may_come_at_once_but_is_not_absent_before_the_morning()
    {
        var night = Scoring with { Play = Scoring.Play.At(TestTenderTerms.Beijing(2026, 3, 23, 22, 0)) };
        var start = night.Play.Now.AddMinutes(15);
        var invited = night.When(1, Invitation with { Start = start });
        SimulationArchiveVerifier.Replay(night.Play.State, [invited.Play.Events[^1]]);
        invited.After(20).When(1, RecordAttendance(C) with { Outcome = new(false, start, "测试人员") });

        var end = invited with { Play = invited.Play.At(TestTenderTerms.Beijing(2026, 3, 24, 10, 10)) };
        end.After(-1).AssertRefused(EvaluationRefusal.DemonstrationRunning, 1, AbsenceOfA);
        end.When(1, AbsenceOfA);
    }

    [Theory]
    [InlineData(23)]
    [InlineData(16)]
    public void No_slot_is_due_at_night_however_early_it_was_announced(int hour)
    {
        var noon = Scoring with { Play = Scoring.Play.At(TestTenderTerms.Beijing(2026, 3, 24, 12, 0)) };
        var start = TestTenderTerms.Beijing(2026, 3, 24, hour, 30);
        var invited = noon.When(1, Invitation with { Bidders = hour > 17 ? [A] : [C, A], Start = start, Minutes = 120 });
        var own = DemonstrationRules.For(invited.Play.State, TenderStageFixture.BidderActor(0))!.Value.Single().Demonstration;
        Assert.Equal(TestTenderTerms.Beijing(2026, 3, 25, 9, 0), own.Start);
    }

    [Fact]
    public void A_bidder_is_notified_of_its_demonstration_slot_and_can_confirm_it()
    {
        var (state, now, bidder) = (Invited.Play.State, Invited.Play.Now, TenderStageFixture.BidderActor(0));
        var own = DemonstrationRules.For(state, bidder)!.Value.Single().Demonstration;
        Assert.Equal((A, 2, now.AddMinutes(50), now.AddMinutes(35)), (own.Bidder, own.Order, own.Start, own.EarlyStart));
        Assert.Contains(
            BidderNotifications.Of(TestTenderTerms.Id, "测试", TenderParticipantStatus.Of(state, 1, [bidder], now), [], now), news => news.Template == MessageTemplates.Demonstration);

        var confirmed = Invited.When(bidder, new ConfirmDemonstration(TestTenderTerms.Lot));
        confirmed.Play.AssertRefused(EvaluationRefusal.DemonstrationNotAwaited, bidder, new ConfirmDemonstration(TestTenderTerms.Lot));
        var moved = confirmed.When(1, Invitation with { Bidders = [A], Start = now.AddDays(1) }).Play;
        Assert.Equal(now.AddDays(1), TenderTasks.Of(moved.State, bidder, now).Single(task => task.Command == "confirm_demonstration").Due);
    }

    [Fact]
    public void A_demonstration_or_absence_cannot_be_recorded_prematurely_or_incompletely()
    {
        var early = Invited.After(69);

        early.AssertRefused(EvaluationRefusal.DemonstrationRunning, 1, AbsenceOfA);
        early.AssertRefused(EvaluationRefusal.DemonstrationRecordMalformed, 1, RecordAttendance(B) with { Outcome = new(false, Invitation.Start) });
        early.AssertRefused(EvaluationRefusal.DemonstrationRecordMalformed, 1, RecordAttendance(B) with { Outcome = new(false, early.Play.Now.AddMinutes(1), "测试人员") });
        var absent = early.After(1).When(1, AbsenceOfA).Play;
        Assert.Equal(new DemonstrationOutcome(IsAbsent: true), DemonstrationRules.For(absent.State, TenderStageFixture.BidderActor(0))!.Value.Single().Demonstration.Outcome);
    }

    [Fact]
    public void Scoring_waits_until_all_demonstrations_are_recorded_and_an_absent_bidder_gets_the_minimum_score()
    {
        static decimal Score(int member, PartyId bidder, string item) => item == "plan" ? 20 + member : bidder == A ? 2 : 9;
        var two = Invited.After(75).When(1, RecordAttendance(C)).When(1, AbsenceOfA);
        two.AssertRefused(EvaluationRefusal.DemonstrationMissing, 2, two.ScoreSheetCommand(2, Score));

        var all = two.When(1, RecordAttendance(B));
        all.AssertRefused(EvaluationRefusal.MarksMalformed, 2, all.ScoreSheetCommand(2));
        Assert.Equal(EvaluationStage.Scoring, all.When(1, RecordAttendance(A)).SubmitScoreSheet(2).Stage);
        all.SubmitScoreSheet(2, Score).AssertRefused(EvaluationRefusal.DemonstrationNotAwaited, 1, RecordAttendance(A));

        var report = all.ScoreAll(Score).SubmitReport().Evaluation.Report!.Report;
        Assert.Equal([23 + 2, 23 + 9], new[] { A, B }.Select(bidder => report.Result!.Points.Single(one => one.Bidder == bidder.Value).Technical));
        Assert.Contains(report.Result!.Ranking, one => one.Bid.Bidder == A.Value);
        Assert.Equal([(C, false), (A, true), (B, false)], report.Demonstrations!.Value.Select(one => (one.Bidder, one.Outcome!.IsAbsent)));
    }

    [Fact]
    public void On_a_criterion_scored_by_deductions_an_absent_bidder_gets_the_lowest_score_by_default()
    {
        var deduction = DemonstrationItem with { Minimum = null, Quantity = new() { Rate = -3 } };

        Assert.Equal<Rational?>(4, new ScoreDemonstration().AbsentEntry(deduction));
        Assert.Equal<Rational?>(1, new ScoreDemonstration { Absent = 1 }.AbsentEntry(deduction));
    }

    [Theory]
    [InlineData(false, 5, true)]
    [InlineData(false, 1, false)]
    [InlineData(true, 5, false)]
    public void A_notice_requiring_a_demonstration_is_refused_if_scoring_is_blind_or_the_score_for_absent_bidders_is_invalid(bool isBlind, int absent, bool isValid)
    {
        var marks = Table.Marks! with { Items = Table.Marks!.Items.SetItem(1, DemonstrationItem with { Demonstration = new() { Absent = absent } }) };
        var notice = ShortlistScenarios.Notice(Table with { Bond = Money.Zero, IsBlind = isBlind ? true : null, Marks = marks });
        var registered = ShortlistScenarios.Registered("works/2026").At(TestTenderTerms.Published);

        if (isValid)
        {
            Assert.NotNull(registered.When(TenderStageFixture.Host, notice).State.Notice);
            return;
        }

        var refusal = ShortlistScenarios.Refusal(registered, TenderStageFixture.Host, notice);
        Assert.Equal(TenderRefusal.TermsMalformed.Code, refusal.Code);
        Assert.StartsWith(isBlind ? "marks.show.demonstration" : "marks", refusal.Facts["field"], StringComparison.Ordinal);
    }

    private static RecordDemonstration RecordAttendance(PartyId bidder) => new(TestTenderTerms.Lot, bidder, new(false, Invitation.Start, "测试人员"));
}

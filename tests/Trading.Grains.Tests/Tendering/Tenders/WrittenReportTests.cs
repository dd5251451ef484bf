using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Tenders;

/// <summary>
/// The written report to the authority (书面报告, 招标投标法 第四十七条), and the awards that must wait for it.
/// </summary>
public sealed class WrittenReportTests
{
    private static readonly Actor Tenderee = TestParticipants.Tenderee.As(Role.Tenderee);

    /// <summary>
    /// The award notice must wait five days after the written report (房屋建筑和市政基础设施工程施工招标投标管理办法 第四十五条), so a report on 27
    /// March allows it from 2 April.
    /// </summary>
    [Fact]
    public void A_building_works_lot_cannot_be_awarded_until_five_days_after_the_written_report_to_the_authority()
    {
        var scenario = WithCategory(TenderStageFixture.Candidates, LotCategory.Buildings).At(TestTenderTerms.Beijing(2026, 3, 27, 9, 0));
        scenario.AssertRefused(TenderRefusal.ReportFirst, Tenderee, TenderStageFixture.Award(scenario));
        Assert.Equal(["note_written_report"], TenderTasks.Of(scenario.State, Tenderee, scenario.Now).Select(task => task.Command));
        scenario.AssertRefused(TenderRefusal.DayImpossible, Tenderee, new NoteWrittenReport(TestTenderTerms.Lot, new(2026, 3, 28)));

        var reported = scenario.When(Tenderee, new NoteWrittenReport(TestTenderTerms.Lot, new(2026, 3, 27)));
        reported.AssertRefused(TenderRefusal.NotedAlready, Tenderee, new NoteWrittenReport(TestTenderTerms.Lot, new(2026, 3, 27)));
        var from = TenderDeadlines.EarliestAwardTime(reported.State, reported.State.Lots[TestTenderTerms.Lot])!;
        Assert.Equal((TestTenderTerms.Beijing(2026, 4, 2, 0, 0), "房屋建筑和市政基础设施工程施工招标投标管理办法 第四十五条"), (from.At, from.Article));
        var early = reported.At(from.At.AddMilliseconds(-1));
        early.AssertRefused(TenderRefusal.ReportFirst, Tenderee, TenderStageFixture.Award(early));
        var pending = Assert.Single(PendingTasks.Of(early.State, early.Now));
        Assert.Equal((Role.Tenderee, "award_lot", from.At), (pending.Role, pending.Task.Command, pending.Task.Wait?.From));
        var late = reported.At(from.At);
        Assert.Single(late.Then(Tenderee, TenderStageFixture.Award(late)));
    }

    [Fact]
    public void The_winners_credit_check_is_not_requested_before_the_day_on_which_the_award_is_allowed()
    {
        var reported = WithCategory(TenderStageFixture.Candidates, LotCategory.Buildings)
            .At(TestTenderTerms.Beijing(2027, 1, 5, 9, 0))
            .When(Tenderee, new NoteWrittenReport(TestTenderTerms.Lot, new(2027, 1, 5)));
        var from = TenderDeadlines.EarliestAwardTime(reported.State, reported.State.Lots[TestTenderTerms.Lot])!.At;
        bool IsRequested(DateTimeOffset now) =>
            TenderTasks.Of(reported.State, Tenderee, now).Any(task => task.Command == "look_up_credit");

        Assert.False(IsRequested(from.AddTicks(-1)));
        Assert.True(IsRequested(from));
    }

    [Fact]
    public void The_award_need_not_wait_for_the_written_report_in_non_building_lots_or_if_the_centre_disables_the_wait()
    {
        var scenario = TenderStageFixture.Candidates.At(TestTenderTerms.Beijing(2026, 3, 27, 9, 0));
        Assert.Single(scenario.Then(Tenderee, TenderStageFixture.Award(scenario)));
        Assert.Single(TenderStageFixture.Awarded.At(TestTenderTerms.Beijing(2026, 4, 1, 9, 0)).Then(Tenderee, new NoteWrittenReport(TestTenderTerms.Lot, new(2026, 3, 31))));

        var free = WithCategory(scenario, LotCategory.Buildings);
        free = free with { State = free.State with { Notice = free.State.Notice! with { LawParameters = "building_report_days=0" } } };
        Assert.Single(free.Then(Tenderee, TenderStageFixture.Award(free)));
    }

    private static TenderScenario WithCategory(TenderScenario scenario, LotCategory category)
    {
        var lot = scenario.State.Lots[TestTenderTerms.Lot];
        return scenario with { State = scenario.State with { Lots = scenario.State.Lots.SetItem(TestTenderTerms.Lot, lot with { Plan = lot.Plan with { Category = category } }) } };
    }
}

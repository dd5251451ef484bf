using Trading.Grains.Issuing;
using Trading.Grains.Law;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Issuing.IssuedDocumentFixture;
using static Trading.Grains.Tests.Tenders.Support.OptionalTermsFixture;

namespace Trading.Grains.Tests.Tenders;

/// <summary>The tenderee authorises the committee to determine the winner.</summary>
public sealed class AwardDelegationTests
{
    [Fact]
    public void The_award_follows_the_committee_even_if_the_tenderee_prefers_the_runner_up()
    {
        var (bound, free) = (AsPrivatelyFunded(AfterPublicity(Publish(Evaluated(Delegated(Works))))), AsPrivatelyFunded(AfterPublicity(Publish(Evaluated(Works)))));
        var order = Letters(TieRules.Order(ShortlistScenarios.LotOf(bound)));

        Assert.Single(free.Then(ShortlistScenarios.Tenderee, Award(free, order[1])));
        var refusal = ShortlistScenarios.Refusal(bound, ShortlistScenarios.Tenderee, Award(bound, order[1]));
        Assert.Equal((nameof(TermsRefusal.NotCommitteesChoice), "招标投标法 第四十条"), (refusal.Code, refusal.Article));
        bound.AssertRefused(TenderRefusal.PassOverBaseless, ShortlistScenarios.Tenderee, new PassOverCandidate(TestTenderTerms.Lot, Party(order[0]), "更看好第二名"));

        var withdrawn = bound.WithdrawCandidate(order[0] - 'A');
        withdrawn.AssertRefused(TermsRefusal.NotCommitteesChoice, ShortlistScenarios.Tenderee, Award(withdrawn, order[2]));
        Assert.Single(withdrawn.Then(ShortlistScenarios.Tenderee, Award(withdrawn, order[1])));
        AssertContains(bound.GeneratedDocument(), "招标人授权评标委员会直接确定中标人（招标投标法 第四十条）");
        AssertContains(bound.Text(IssuedKind.EvaluationReport), "排名第一的即为中标人");
        VerifyArchives(bound.When(ShortlistScenarios.Tenderee, Award(bound, order[0])));

        // Marks the tender as not state-controlled, so that the law lets the tenderee choose among the candidates.
        static TenderScenario AsPrivatelyFunded(TenderScenario scenario) =>
            scenario with { State = scenario.State with { Registration = scenario.State.Registration! with { StateControlled = false } } };
    }

    [Fact]
    public void If_the_committee_may_pick_a_procurements_winner_no_confirmation_is_needed_and_the_report_date_applies()
    {
        var evaluated = Evaluated(Delegated(Services));
        var later = evaluated.After(TimeSpan.FromDays(1));
        var usual = Evaluated(Services);

        usual.AssertRefused(TenderRefusal.WinnerNotConfirmed, TenderStageFixture.Host, Publication(usual));
        Assert.Single(later.Then(TenderStageFixture.Host, Publication(later)));
        var published = later.When(TenderStageFixture.Host, Publication(later));

        Assert.Equal((BeijingDay.Of(evaluated.Now), null), ShortlistScenarios.LotOf(published).Award.Published is { } result ? (result.Determined, result.IsUnconfirmed) : default);
        Assert.True(DueOf(evaluated) < DueOf(usual));
        VerifyArchives(published);

        static DateTimeOffset? DueOf(TenderScenario scenario) => TenderTasks.Of(scenario.State, ShortlistScenarios.Tenderee, scenario.Now).Single(task => task.Command == "publish_candidates").Due;
    }

    [Fact]
    public void A_lot_whose_committee_chooses_the_winner_cannot_have_an_award_panel_or_let_the_tenderee_break_ties()
    {
        var panel = new DecisionTerms(DecisionMethod.DirectVote, 3, 5, "报价", "测试规定", DecisionTie.RunOff, 10);

        Assert.Equal("award_by", FieldOf(Delegated(Works) with { TieDecider = null, Decision = panel }));
        Assert.Equal("tie_decider", FieldOf(Delegated(Works) with { TieDecider = null }));
        Assert.Equal("tie_decider", FieldOf(Delegated(Works) with { TieDecider = TieDecider.Tenderee }));
        Assert.Null(FieldOf(Delegated(Works)));

        static string? FieldOf(LotTerms terms) =>
            OptionalTermsValidator.Validate(TenderStageFixture.Published.State, TestTenderTerms.Documents with { Lots = [terms] }).SingleOrDefault()?.Facts["field"];
    }

    private static LotTerms Delegated(LotTerms terms) => terms with { IsAwardDelegated = true, TieDecider = TieDecider.Committee, TieRule = null };

    private static TenderScenario Evaluated(LotTerms terms) =>
        EvaluatedTenderBuilder.Evaluate(Opened(terms, lot => [List(lot, 5_000_000), List(lot, 5_200_000), List(lot, 5_500_000)]));
}

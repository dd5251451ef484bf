using System.Text.Json.Nodes;
using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Issuing;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Issuing;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Tenders.Support.OptionalTermsFixture;

namespace Trading.Grains.Tests.Tenders;

/// <summary>
/// Tests the limit on how many lots a bidder may win, which is one in these tests. Lot 1 ranks the bidders A, B, C, D,
/// and lot 2 ranks them A, C, B, D.
/// </summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class LotLimitTests
{
    private static readonly TenderScenario _nonCascading = Evaluated(new(1, EvaluatedTenderBuilder.Lots, AfterDropOut.OthersStand));
    private static readonly TenderScenario _cascading = Evaluated(new(1, EvaluatedTenderBuilder.Lots, AfterDropOut.Cascade));

    [Fact]
    public void Lots_are_decided_in_the_published_order_and_the_first_lots_winner_is_skipped_in_the_second()
    {
        var scenario = EvaluatedTenderBuilder.EachLot(_nonCascading, Publish);

        _nonCascading.AssertRefused(TermsRefusal.EarlierLotFirst, ShortlistScenarios.Tenderee, Publication(ForLot(2, _nonCascading)));
        Assert.Equal(["ABC", "CBD"], scenario.State.LotsInOrder.Select(lot => Letters(lot.Award.Published!.Candidates)));
        Assert.Equal("ACBD", Letters(ShortlistScenarios.LotOf(scenario).Evaluation!.Report!.Report.Candidates));
        Assert.Equal("A", Letters(ShortlistScenarios.LotOf(scenario).Award.Published!.Skipped));
        scenario.AssertRefused(TenderRefusal.PassOverBaseless, ShortlistScenarios.Tenderee, AwardSteps.PassOver(0, PassOverGround.LotLimit));
    }

    [Fact]
    public void A_report_can_be_signed_with_or_without_its_lot_limit_field_but_no_other_field_may_differ()
    {
        var opened = Opened(
            Works, new LotLimit(1, EvaluatedTenderBuilder.Lots, AfterDropOut.OthersStand),
            lot => Enumerable.Range(0, 4).Select(n => List(lot, 5_000_000 + (n * 100_000))));
        var filed = CommitteeScenario.Form(opened, isCleared: ShortlistScenarios.LotOf(opened).Cleared is null)
            .DeclareAndElectChair().SubmitReview().EndReview().SubmitReport();

        SignReport SignatureWithout(int member, string field)
        {
            var report = JsonNode.Parse(CanonicalJson.Serialize(filed.Evaluation.Report!.Report))!.AsObject();
            Assert.True(report.Remove(field));
            var usual = filed.Signature(member);
            var record = ReportRecord.Parse(usual.Statement.Text) with
            {
                ReportSm3 = Digest.Of(CanonicalJson.Write(report)),
            };
            return usual with { Statement = filed.People[member - 1].SignStatement(record) };
        }

        filed.AssertRefused(TenderRefusal.StatementDiffers, 1, SignatureWithout(1, "candidates"));
        var signed = filed.ForEachMember((all, member) =>
            member == 1 ? all.When(member, SignatureWithout(member, "is_subject_to_lot_limit")) : all.Sign(member));
        Assert.Equal(LotStage.Evaluated, ShortlistScenarios.LotOf(signed.Play).Stage);
    }

    [Theory]
    [InlineData(false, false, 2)]
    [InlineData(true, false, 1)]
    [InlineData(true, true, 2)]
    public void If_withdrawals_put_a_bidder_first_in_both_lots_the_tenders_lot_limit_setting_decides_which_one_it_keeps(bool cascades, bool isSecondAwarded, int kept)
    {
        var scenario = AfterPublicity(EvaluatedTenderBuilder.EachLot(cascades ? _cascading : _nonCascading, Publish));
        scenario = (isSecondAwarded ? scenario.When(ShortlistScenarios.Tenderee, Award(scenario, 'C')) : scenario)
            .WithdrawCandidate(0).WithdrawCandidate(1);
        var lost = ForLot(3 - kept, scenario);

        lost.AssertRefused(TermsRefusal.LotLimitReached, ShortlistScenarios.Tenderee, Award(lost, 'C'));
        // C now ranks first in both lots. If drop-outs cascade to later lots and lot 2 is not yet awarded, C keeps lot
        // 1. Lot 2 then needs a new candidate list, with A and without C. In all other cases C keeps lot 2 and must be
        // passed over in lot 1.
        var next = kept == 1 ? "publish_candidates" : "pass_over_candidate";
        Assert.Equal(lost.Lot, TenderTasks.Of(scenario.State, ShortlistScenarios.Tenderee, scenario.Now).Single(task => task.Command == next).Lot);

        // The bidder is passed over because it may win only one lot. That ground is recorded whatever the tenderee
        // states. The bidder is not at fault, so it does not forfeit its deposit.
        var passed = lost.When(ShortlistScenarios.Tenderee, AwardSteps.PassOver(2, PassOverGround.Withdrew) with { Lot = lost.Lot });
        Assert.Equal(PassOverGround.LotLimit, ShortlistScenarios.LotOf(passed).PassOvers[^1].Ground);
    }

    [Fact]
    public void A_lot_fails_if_too_few_bids_remain_after_skipping_the_winner_of_an_earlier_lot()
    {
        var scenario = EvaluatedTenderBuilder.EachLot(Evaluated(new(1, EvaluatedTenderBuilder.Lots, AfterDropOut.OthersStand, Fewest: 3), bidders: 3), Publish);

        Assert.Equal(FailureCause.NoCandidateLeft, TenderViews.Of(scenario.State)!.Lots[1].Failure!.Cause);
        VerifyArchives(scenario);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_bidder_skipped_in_lot_2_becomes_eligible_again_if_a_reevaluation_rejects_its_bid_in_lot_1(bool cascades)
    {
        var reopened = ForLot(1, BothPublished(cascades)).When(
            Actor.Platform, new BindRuling(AwardSteps.Ruling, TestTenderTerms.Lot, [RulingRemedy.EvaluateAgain])).After(TimeSpan.FromHours(1))
            .When(ShortlistScenarios.Tenderee, new OrderReevaluation(TestTenderTerms.Lot, "method", "未按规定评审", Decision: AwardSteps.Ruling));
        reopened.AssertRefused(TermsRefusal.EarlierLotFirst, ShortlistScenarios.Tenderee, Award(ForLot(2, reopened), 'C'));
        var scenario = ForLot(2, Publish(BidScreeningTests.RejectA(CommitteeScenario.Form(reopened, isCleared: false).DeclareAndElectChair()).CompleteReport().Play));

        scenario.AssertRefused(TermsRefusal.CandidatesOutdated, ShortlistScenarios.Tenderee, Award(scenario, 'C'));
        Assert.Contains("publish_candidates", AwardSteps.TasksOf(scenario, ShortlistScenarios.Tenderee));
        var revised = Publish(scenario);
        Assert.Equal(["BCD", "ACD"], revised.State.LotsInOrder.Select(lot => Letters(TieRules.Order(lot))));
        revised.AssertRefused(TenderRefusal.PublicityRunning, ShortlistScenarios.Tenderee, Award(revised, 'A'));
        revised.AssertRefused(TenderRefusal.WrongStage, ShortlistScenarios.Tenderee, Publication(revised));
        Assert.Equal(Party('A'), ShortlistScenarios.LotOf(AfterPublicity(revised).When(ShortlistScenarios.Tenderee, Award(AfterPublicity(revised), 'A'))).Award.Awarded!.Winner);
    }

    [Fact]
    public void A_bidder_skipped_in_lot_2_for_ranking_first_in_lot_1_becomes_eligible_again_if_lot_1_is_terminated()
    {
        var ended = BothPublished(cascades: false).When(ShortlistScenarios.Tenderee, new TerminateLot(TestTenderTerms.Lot, "force_majeure", "项目因洪灾取消"));
        var revised = Publish(ended);

        Assert.Equal((DocumentStatus.Withdrawn, DocumentStatus.Current), (ended.Status(IssuedKind.Candidates), revised.Status(IssuedKind.Candidates)));
        IssuedDocumentFixture.AssertContains(revised.Text(IssuedKind.EvaluationReport), "跳过可中标段数已满的投标人");
        Assert.Equal("ACB", Letters(TieRules.Order(ShortlistScenarios.LotOf(revised))));
        Assert.Null(ShortlistScenarios.LotOf(revised).Award.Published!.IsLate);
        VerifyArchives(revised);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void When_the_top_bidder_withdraws_from_lot_1_the_result_of_lot_2_is_outdated_only_if_the_lot_limit_is_set_to_cascade(bool cascades)
    {
        var scenario = BothPublished(cascades).WithdrawCandidate(0);

        Assert.Equal(cascades, TenderViews.Of(scenario.State)!.Lots[1].Result!.IsOutdated == true);
    }

    [Fact]
    public void A_bidder_passed_over_for_winning_too_many_lots_is_reinstated_when_its_other_lot_is_terminated()
    {
        var scenario = Publish(ForLot(1, _cascading)).WithdrawCandidate(0);
        scenario = Publish(ForLot(2, scenario));
        scenario = scenario.WithdrawCandidate(0, scenario.Lot)
            .WithdrawCandidate(1)
            .When(ShortlistScenarios.Tenderee, AwardSteps.PassOver(2, PassOverGround.LotLimit) with { Lot = scenario.Lot });
        var revised = Publish(scenario.When(ShortlistScenarios.Tenderee, new TerminateLot(TestTenderTerms.Lot, "force_majeure", "项目因洪灾取消")));

        Assert.Equal(("CB", "C"), (Letters(TieRules.Order(ShortlistScenarios.LotOf(revised))), Letters(ShortlistScenarios.LotOf(revised).Award.Published!.Reinstated)));
        VerifyArchives(revised);
    }

    [Fact]
    public void The_tenderee_cannot_change_its_ranking_of_tied_bids_when_the_candidate_list_is_republished()
    {
        var evaluated = EvaluatedTenderBuilder.EachLot(
            Opened(Works, new LotLimit(1, EvaluatedTenderBuilder.Lots, AfterDropOut.Cascade), lot =>
                [List(lot, 5_000_000), List(lot, 5_100_000), List(lot, lot.Lot == TestTenderTerms.Lot ? 5_200_000 : 5_100_000)]),
            EvaluatedTenderBuilder.Evaluate);
        var scenario = ForLot(2, Publish(ForLot(1, evaluated)));
        PublishCandidates Ordered(string order) => Publication(scenario) with { Ties = new([.. order.Select(Party)], "集体研究") };
        scenario = scenario.When(ShortlistScenarios.Tenderee, Ordered("CB")).When(ShortlistScenarios.Tenderee, new TerminateLot(TestTenderTerms.Lot, "force_majeure", "洪灾"));

        Assert.Equal(nameof(TenderRefusal.TiesNotOrdered), Assert.IsType<Decision<TenderEvent>.Refused>(
            TenderRules.Decide(scenario.State, new(new CommandId("c"), ShortlistScenarios.Tenderee, scenario.Now, Ordered("BC")))).Refusal.Code);
        Assert.Equal("ACB", Letters(TieRules.Order(ShortlistScenarios.LotOf(scenario.When(ShortlistScenarios.Tenderee, Ordered("CB"))))));
    }

    [Fact]
    public void Screening_admits_an_extra_bid_when_the_limit_on_lots_per_bidder_would_leave_too_few_candidates()
    {
        var evaluated = EvaluatedTenderBuilder.EachLot(
            Opened(
                TestTenderTerms.LotTerms with { Bond = Money.Zero, Screening = new(ScreeningMethod.Lowest, 3, 3, 3) },
                new LotLimit(1, EvaluatedTenderBuilder.Lots, AfterDropOut.OthersStand, Fewest: 3),
                lot => Enumerable.Range(0, 5).Select(n => List(lot, 5_000_000 + (n * 110_000)))),
            EvaluatedTenderBuilder.Evaluate);
        var scoring = CommitteeScenario.Form(EvaluatedTenderBuilder.EachLot(evaluated, Publish), isCleared: false).SubmitReview().EndReview();
        var scenario = Publish(scoring.ScoreAll().CompleteReport().Play);
        var result = ShortlistScenarios.LotOf(scenario).Award.Published!;

        Assert.Equal("D", Letters(scoring.RoomOf(1).Bids.Select(bid => bid.Bidder)));
        Assert.Equal((3, "E"), (result.Candidates.Length, Letters(result.Result.ScreenedOut)));
        Assert.Equal(Letters(result.Skipped), Letters(result.Result.ReplacedAtLimit));
        VerifyArchives(scenario);
    }

    private static TenderScenario BothPublished(bool cascades) => AfterPublicity(EvaluatedTenderBuilder.EachLot(cascades ? _cascading : _nonCascading, Publish));

    private static TenderScenario ForLot(int lot, TenderScenario scenario) => scenario with { Lot = EvaluatedTenderBuilder.Lots[lot - 1] };

    private static TenderScenario Evaluated(LotLimit limit, int bidders = 4) => EvaluatedTenderBuilder.EachLot(
        Opened(Works, limit, lot => (lot.Lot == TestTenderTerms.Lot ? [0, 1, 2, 3] : new[] { 0, 2, 1, 3 }).Take(bidders).Select(n => List(lot, 5_000_000 + (n * 100_000)))),
        EvaluatedTenderBuilder.Evaluate);
}

using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Tenders.Support.AwardSteps;

namespace Trading.Grains.Tests.Tenders;

public sealed class AwardLifecycleTests
{
    private static readonly AnnulLot _annul = new(TestTenderTerms.Lot, Ruling, "中标无效");
    private static readonly OrderReevaluation _reevaluate = new(TestTenderTerms.Lot, "marks", "评分有误", Decision: Ruling);
    private static readonly NoteContractEnd _cancel = new(TestTenderTerms.Lot, Party(0), IsCancelled: true, Ruling, "中标无效");
    private static readonly Actor _officer = TestParticipants.Officer.As(Role.Attestation);

    private static TenderScenario Contracted => TenderStageFixture.Awarded.When(Tenderee, PaperContract(TenderStageFixture.Awarded));

    [Theory]
    [InlineData(RulingRemedy.TenderAgain, "annul_lot")]
    [InlineData(RulingRemedy.AmendDocuments, "annul_lot")]
    [InlineData(RulingRemedy.EvaluateAgain, "order_reevaluation")]
    [InlineData(RulingRemedy.NextCandidate, "pass_over_candidate")]
    public void Recording_a_contract_or_archiving_the_lot_is_refused_until_a_complaint_ruling_is_carried_out(RulingRemedy remedy, string task)
    {
        var ruled = ApplyRuling(HandedOver(TenderStageFixture.Awarded.WithLegacyTerms()).After(TimeSpan.FromDays(3)), remedy);

        ruled.AssertRefused(TenderRefusal.UpheldNotDone, Tenderee, PaperContract(ruled));
        ruled.AssertRefused(TenderRefusal.UpheldNotDone, Tenderee, PaperContract(TenderStageFixture.Awarded));
        ruled.AssertRefused(TenderRefusal.UpheldNotDone, _officer, new CloseRecord(TestTenderTerms.Lot, "未签合同"));
        ruled.AssertRefused(TenderRefusal.UpheldNotDone, TenderStageFixture.BidderActor(0), new NoteContractRefusal(TestTenderTerms.Lot, ContractSide.Winner, "放弃"));
        Assert.Contains(task, TasksOf(ruled, Tenderee));
        Assert.DoesNotContain("note_contract", TasksOf(ruled, Tenderee));
        Assert.Single(UnderRevision6(ruled).Then(Tenderee, PaperContract(ruled)));
    }

    [Fact]
    public void A_ruling_against_the_first_candidate_is_carried_out_only_by_passing_over_that_candidate()
    {
        var ruled = ApplyRuling(TenderStageFixture.Candidates.WithLegacyTerms(), RulingRemedy.NextCandidate).At(TenderStageFixture.Awarded.Now);

        ruled.AssertRefused(TenderRefusal.UpheldNotDone, Tenderee, PassOver(2, PassOverGround.Withdrew));
        ruled.AssertRefused(TenderRefusal.UpheldNotDone, Tenderee, _reevaluate);
        var passed = ruled.When(Tenderee, PassOver(0));
        Assert.Equal(Party(2), ViewOf(passed.When(Tenderee, TenderStageFixture.Award(passed, 1))).Result!.Winner);

        var again = Republished(passed.When(Tenderee, _reevaluate));
        again.AssertRefused(TenderRefusal.CandidateDisqualified, Tenderee, TenderStageFixture.Award(again));
        Assert.Contains("pass_over_candidate", TasksOf(again, Tenderee));
    }

    [Fact]
    public void Passing_over_a_candidate_without_a_legal_ground_is_refused() =>
        TenderStageFixture.Awarded.AssertRefused(TenderRefusal.PassOverBaseless, Tenderee, PassOver(0) with { Reason = "领导不同意" });

    [Theory]
    [InlineData("已过有效期", PassOverGround.ValidityEnded, null)]
    [InlineData("合同已解除", PassOverGround.ContractEnded, null)]
    [InlineData("来函放弃中标", null, null)]
    [InlineData("因不可抗力放弃中标", PassOverGround.Withdrew, PassOverGround.Withdrew)]
    [InlineData("逾期未交", PassOverGround.NoPerformanceBond, PassOverGround.NoPerformanceBond)]
    public void A_ground_for_passing_over_must_match_the_lots_history_and_is_never_inferred_from_the_reason_text(string reason, PassOverGround? stated, PassOverGround? recorded)
    {
        var command = PassOver(0, stated) with { Reason = reason };
        if (recorded != stated)
        {
            TenderStageFixture.Awarded.WithLegacyTerms().AssertRefused(TenderRefusal.PassOverBaseless, Tenderee, command);
        }
        else
        {
            Assert.Equal(recorded, LotOf(TenderStageFixture.Awarded.WithLegacyTerms().When(Tenderee, command)).PassOvers.Single().Ground);
        }

        Assert.Null(LotOf(UnderRevision6(Contracted).When(Tenderee, command)).PassOvers.Single().Ground);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_contract_with_the_next_candidate_is_possible_only_after_the_first_contract_has_ended(bool isCancelled)
    {
        Contracted.AssertRefused(EvaluationRefusal.ContractSigned, Tenderee, PassOver(0, PassOverGround.Withdrew));
        Contracted.AssertRefused(TenderRefusal.NotCandidate, Actor.Platform, _cancel with { Winner = Party(1) });
        var ended = Contracted.When(Actor.Platform, _cancel with { IsCancelled = isCancelled });
        Assert.Contains("pass_over_candidate", TasksOf(ended, Tenderee));

        var next = ended.When(Tenderee, PassOver(0)).When(Tenderee, TenderStageFixture.Award(ended, 1)).When(Tenderee, PaperContract(ended));

        Assert.Equal((AwardState.Contracted, 1), (AwardLifecycle.StateOf(LotOf(next)), LotOf(next).ContractNumber));
        Assert.Equal(PassOverGround.ContractEnded, LotOf(next).Withdrawals.Single().Ground);
    }

    [Fact]
    public void A_ruling_to_tender_again_can_be_carried_out_only_after_the_signed_contract_is_cancelled()
    {
        var ruled = ApplyRuling(HandedOver(Contracted), RulingRemedy.TenderAgain);
        ruled.AssertRefused(EvaluationRefusal.ContractSigned, Tenderee, _annul);
        var cancelled = ruled.When(Actor.Platform, _cancel);
        cancelled.AssertRefused(TenderRefusal.ContractNoLongerInForce, _officer, new CloseRecord(TestTenderTerms.Lot));
        Assert.Contains("annul_lot", TasksOf(cancelled, Tenderee));

        var view = ViewOf(cancelled.When(Tenderee, _annul));

        Assert.Null(view.Result!.Winner);
        Assert.Equal(Party(0), view.Withdrawals.Single().Result.Winner);
    }

    [Fact]
    public void After_a_ruling_to_tender_again_the_signed_contract_can_be_performed_only_if_the_authority_keeps_it_in_force()
    {
        var ruled = ApplyRuling(Contracted, RulingRemedy.TenderAgain);
        var kept = ruled.When(Actor.Platform, new KeepContract(TestTenderTerms.Lot, Ruling, "合同已经履行"));

        Assert.False(AwardLifecycle.Allows(ruled.State, LotOf(ruled), AwardStep.Perform, ruled.Now));
        Assert.True(AwardLifecycle.Allows(kept.State, LotOf(kept), AwardStep.Perform, kept.Now));
    }

    [Fact]
    public void A_procurement_must_be_restarted_if_only_two_qualified_suppliers_remain()
    {
        var passed = ApplyRuling(AsProcurement(TenderStageFixture.Awarded.WithLegacyTerms()), RulingRemedy.NextCandidate).When(Tenderee, PassOver(0));

        Assert.Equal("政府采购质疑和投诉办法 第十六条、第三十二条", LotOf(passed).Failed!.Article);
    }

    [Theory]
    [InlineData(3, AwardState.Failed)]
    [InlineData(4, AwardState.Evaluated)]
    public void A_quotation_continues_if_three_qualified_suppliers_remain(int suppliers, AwardState state)
    {
        var opened = QuotationScenarios.Opened(QuotationScenarios.Published(), [.. Enumerable.Range(0, suppliers).Select(n => 5_000_000L + n)]);
        var published = QuotationScenarios.Evaluated(opened).PublishResult(Tenderee, QuotationScenarios.PublicNoticeEnd);

        Assert.Equal(state, AwardLifecycle.StateOf(LotOf(ApplyRuling(published.WithLegacyTerms(), RulingRemedy.NextCandidate).When(Tenderee, PassOver(0)))));
    }

    [Fact]
    public void Replacing_the_winner_in_procurement_opens_a_new_objection_period()
    {
        var passed = AsProcurement(TenderStageFixture.Awarded.WithLegacyTerms()).At(TestTenderTerms.Beijing(2026, 4, 14, 10, 0)).When(Tenderee, PassOver(0, PassOverGround.Withdrew));
        var objection = TenderStageFixture.Enquire(TestParticipants.Bidders[2], TestTenderTerms.Lot);
        passed.After(TimeSpan.FromDays(6)).AssertRefused(TenderRefusal.PublicityOver, TenderStageFixture.BidderActor(2), objection);

        var awarded = passed.When(Tenderee, TenderStageFixture.Award(passed, 1));

        // The new result is announced for one working day (15 April). Objections are then accepted for seven working
        // days (16 to 24 April).
        Assert.Equal(TestTenderTerms.Beijing(2026, 4, 25, 0, 0), ViewOf(awarded).Result!.ObjectionsUntil!.At);
        awarded.When(TenderStageFixture.BidderActor(2), objection).AssertRefused(TenderRefusal.ContractHeld, Tenderee, PaperContract(awarded));
        Assert.Null(LotOf(UnderRevision6(passed).When(Tenderee, TenderStageFixture.Award(passed, 1))).Award.Awarded!.NoticeUntil);
    }

    [Fact]
    public void A_lot_handed_to_the_attestation_department_can_be_reevaluated_and_its_withdrawn_award_stays_on_record()
    {
        var ordered = HandedOver(Contracted).When(Actor.Platform, _cancel).When(Tenderee, _reevaluate);
        Assert.Contains("form_committee", TasksOf(ordered, TenderStageFixture.Host));

        var view = ViewOf(Republished(ordered));

        var withdrawn = Assert.Single(view.Withdrawals);
        Assert.Equal((WithdrawalCause.Reevaluation, "评分有误"), (withdrawn.Cause, withdrawn.Reason));
        Assert.Equal(LotOf(Contracted).Award.Awarded!.Statement, withdrawn.Statement);
        Assert.Equal((0, 1), (withdrawn.Result.ContractNumber, view.Result!.ContractNumber));
    }

    private static TenderScenario HandedOver(TenderScenario scenario) =>
        scenario.When(TenderStageFixture.Host, TenderStageFixture.HandOver(TestParticipants.Host, Department.Organisation, Department.Attestation));

    private static TenderScenario Republished(TenderScenario ordered)
    {
        var evaluated = Evaluations.CommitteeScenario.Form(ordered, isCleared: false).DeclareAndElectChair().SubmitReview().EndReview().After(30)
            .ScoreAll((_, _, item) => item == "plan" ? 25 : 9).SubmitReport().ForEachMember((all, n) => all.Sign(n)).Play;
        var until = evaluated.Now.AddDays(7);
        return evaluated.PublishResult(Tenderee, until).At(until);
    }
}

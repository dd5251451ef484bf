using Trading.Grains.Evaluations;
using Trading.Grains.Issuing;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Tenders.Support.AwardSteps;

namespace Trading.Grains.Tests.Issuing;

public sealed class DocumentStatusTests
{
    [Fact]
    public void A_ruling_voids_the_award_letter_before_the_tenderee_acts()
    {
        var ruled = ApplyRuling(TenderStageFixture.Awarded, RulingRemedy.NextCandidate);

        Assert.Equal(DocumentStatus.Current, TenderStageFixture.Awarded.Status(IssuedKind.AwardLetter));
        Assert.Equal(DocumentStatus.Withdrawn, ruled.Status(IssuedKind.AwardLetter));
        Assert.Equal(DocumentStatus.InDoubt, ruled.Status(IssuedKind.Candidates));
        Assert.Equal(DocumentStatus.Current, ruled.Status(IssuedKind.EvaluationReport));
    }

    [Fact]
    public void After_an_order_to_retender_the_award_letter_is_InDoubt_until_the_authority_keeps_or_cancels_the_contract()
    {
        var ruled = ApplyRuling(TenderStageFixture.Awarded.When(Tenderee, PaperContract(TenderStageFixture.Awarded)), RulingRemedy.TenderAgain);
        var kept = ruled.When(Actor.Platform, new KeepContract(TestTenderTerms.Lot, Ruling, "已经履行"));
        var cancelled = ruled.When(Actor.Platform, new NoteContractEnd(TestTenderTerms.Lot, Party(0), true, Ruling, "中标无效"));

        Assert.Equal(
            [DocumentStatus.InDoubt, DocumentStatus.Current, DocumentStatus.Withdrawn],
            new[] { ruled, kept, cancelled }.Select(scenario => scenario.Status(IssuedKind.AwardLetter)));
    }

    [Fact]
    public void A_contract_cancelled_after_archiving_voids_the_award_letter()
    {
        var plan = TenderStageFixture.Recorded.Plan() with { CancelledAfterArchiving = [TestTenderTerms.Lot] };

        Assert.Equal(DocumentStatus.Withdrawn, plan.StatusOf(plan.Last(IssuedKind.AwardLetter)));
    }

    [Fact]
    public void Ordering_a_reevaluation_voids_the_evaluation_report() => Assert.Equal(
        DocumentStatus.Withdrawn,
        TenderStageFixture.Evaluated.When(Tenderee, new OrderReevaluation(TestTenderTerms.Lot, "method", "未按规定评审")).Status(IssuedKind.EvaluationReport));

    [Theory]
    [InlineData(0, DocumentStatus.Withdrawn)]
    [InlineData(1, DocumentStatus.Current)]
    public void A_result_notice_is_void_once_its_winner_is_passed_over(int bidder, DocumentStatus status) => Assert.Equal(
        status, Published(500, 550, 590).WithdrawCandidate(bidder).Status(IssuedKind.ResultNotice));

    [Fact]
    public void The_result_notice_names_bidders_tied_for_first_and_a_late_tie_break_restarts_the_objection_period()
    {
        var tied = Published(500, 500, 550, 550);
        var drawn = TenderStageFixture.Draw(tied.After(TimeSpan.FromDays(20)));
        var awarded = drawn.When(Tenderee, OptionalTermsFixture.Award(drawn, OptionalTermsFixture.Letters(TieRules.Order(LotOf(drawn)))[0]));

        Assert.Equal("AB", OptionalTermsFixture.Letters(Enumerable.Range(0, 4).Select(Party)
            .Where(party => tied.Text(IssuedKind.ResultNotice).Contains($"中标候选人|{party}", StringComparison.Ordinal))));
        Assert.True(ViewOf(drawn).Result!.ObjectionsUntil!.At < drawn.Now);
        Assert.True(ViewOf(awarded).Result!.ObjectionsUntil!.At > awarded.Now.AddDays(7));
        IssuedDocumentFixture.AssertContains(
            awarded.Text(IssuedKind.ResultNotice),
            $"质疑截止时间|{DocumentWording.Deadline(ViewOf(awarded).Result!.ObjectionsUntil!.At)}");
    }

    /// <summary>
    /// Builds a lowest-price procurement tender with one bid per given price (in units of 10,000 yuan), evaluates it
    /// and publishes the result.
    /// </summary>
    private static TenderScenario Published(params int[] prices) => OptionalTermsFixture.Publish(EvaluatedTenderBuilder.Evaluate(EvaluatedTenderBuilder.Opened(
        "procurement",
        TestTenderTerms.Documents with
        {
            Lots = [.. EvaluatedTenderBuilder.Lots.Select(lot => QuotationScenarios.LotTerms with { Lot = lot, TieRule = null, Bond = default })],
        },
        lot => lot.Lot == TestTenderTerms.Lot ? [.. prices.Select(price => OptionalTermsFixture.List(lot, price * 10_000L))] : [],
        hasConsortia: false) with { Lot = TestTenderTerms.Lot }));
}

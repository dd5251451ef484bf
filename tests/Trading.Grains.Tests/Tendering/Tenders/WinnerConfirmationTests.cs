using Trading.Evaluation;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Tenders.Support.AwardSteps;

namespace Trading.Grains.Tests.Tenders;

public sealed class WinnerConfirmationTests
{
    private static readonly TenderScenario _evaluated = QuotationScenarios.Evaluated(QuotationScenarios.Opened(QuotationScenarios.Published(), small: 1,
        [5_000_000, 5_100_000, 5_200_000]));
    private static readonly PublishCandidates _publish = _evaluated.ResultPublication(TestTenderTerms.Beijing(2026, 4, 9, 0, 0));

    [Fact]
    public void The_centre_can_publish_a_winner_without_the_purchasers_confirmation_after_five_working_days()
    {
        // The evaluation report is dated Monday 23 March.
        var lapsed = _evaluated.At(TestTenderTerms.Beijing(2026, 3, 31, 0, 0));

        lapsed.After(TimeSpan.FromTicks(-1)).AssertRefused(TenderRefusal.WinnerNotConfirmed, TenderStageFixture.Host, _publish);
        Assert.DoesNotContain("winner_unconfirmed", AlertsOf(lapsed.When(TenderStageFixture.Host, _publish)));
        Assert.DoesNotContain("winner_unconfirmed", AlertsOf(_evaluated.When(Tenderee, _publish)));
        Assert.Contains("winner_unconfirmed", AlertsOf(_evaluated.WithLegacyTerms().When(TenderStageFixture.Host, _publish)));
    }

    [Fact]
    public void The_purchasers_confirmation_of_the_first_candidate_does_not_carry_over_to_its_replacement()
    {
        _evaluated.AssertRefused(TenderRefusal.NotFirstRanked, Tenderee, new ConfirmWinner(TestTenderTerms.Lot, Party(0)));
        var confirmed = _evaluated.When(Tenderee, new ConfirmWinner(TestTenderTerms.Lot, Party(1))).After(TimeSpan.FromDays(1));
        var published = confirmed.When(TenderStageFixture.Host, _publish);

        Assert.Equal(
            TestTenderTerms.Beijing(2026, 3, 26, 0, 0),
            TenderTasks.Of(confirmed.State, Tenderee, confirmed.Now).Single(task => task.Command == "publish_candidates").Due);
        Assert.Equal(new DateOnly(2026, 3, 23), LotOf(published).Award.Published!.Determined);
        published.WithdrawCandidate(1)
            .AssertRefused(TenderRefusal.WinnerNotConfirmed, TenderStageFixture.Host, _publish);
    }

    [Fact]
    public void If_the_winner_got_a_price_deduction_the_result_notice_must_include_its_eligibility_declaration()
    {
        var place = new ContactPlace("测试路 1 号", "测试联系人");
        var published = _evaluated.WithLegacyTerms().When(Tenderee,
            _publish with { Notice = new(place, place, "测试路 2 号", [new("设备", null, "1", new Money(1))]) });

        Assert.True(ProposedWinner.For(_evaluated.State, Tenderee) is [{ NeedsDeclaration: true }]);
        Assert.Null(ProposedWinner.For(_evaluated.State, TenderStageFixture.BidderActor(1)));
        Assert.Contains("notice.declaration",
            NoticeCompletenessRules.MissingFields(published.State, LotOf(published), LotOf(published).Award.Published!));
    }
}

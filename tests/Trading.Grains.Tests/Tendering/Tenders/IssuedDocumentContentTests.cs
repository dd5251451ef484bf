using Trading.Evaluation.Scoring;
using Trading.Grains.Issuing;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Findings;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Issuing.IssuedDocumentFixture;

namespace Trading.Grains.Tests.Tenders;

/// <summary>The contents of notices, result publications and letters.</summary>
public sealed class IssuedDocumentContentTests
{
    private static readonly Lazy<TenderScenario> _quoted = new(() => QuotationScenarios
        .Evaluated(QuotationScenarios.Opened(QuotationScenarios.Published(), small: 0, [5_000_000, 4_600_000, 4_750_000]))
        .PublishResult(QuotationScenarios.Tenderee, QuotationScenarios.PublicNoticeEnd));

    [Fact]
    public void A_procurement_notice_states_method_budget_and_qualifications() => AssertContains(
        _quoted.Value.WithEvents(e => e is not TenderPublished notice ? e
            : notice with { Documents = notice.Documents with { Particulars = new(Qualifications: "具有医疗器械经营许可") } }).Text(IssuedKind.Notice),
        "采购方式|询价", "预算金额（元）", "（1）|10,000,000.00", "资格要求|具有医疗器械经营许可");

    [Fact]
    public void Candidate_details_entered_at_publication_appear_in_the_notice_but_do_not_override_the_bid()
    {
        var before = TenderStageFixture.Candidates.Events.OfType<CandidatesPublished>().Single();
        var details = new CandidateDetails(before.Candidates[0], "合格", Leader: "另一人", Certificate: "一级建造师 测000001", Qualifications: "市政一级");
        var (evaluated, publish) = (TenderStageFixture.Evaluated.WithLegacyTerms().At(before.At), new PublishCandidates(TestTenderTerms.Lot, before.Until) { Details = [details] });
        var sheet = evaluated.When(before.By, publish).Text(IssuedKind.Candidates);

        AssertContains(sheet, "质量|合格", "测试经理", "一级建造师 测000001", "资格能力条件|市政一级", "资格能力条件|未载明", $"投标报价|{before.Result.Ranking[0].Bid.Price}");
        Assert.DoesNotContain("另一人", sheet, StringComparison.Ordinal);
        CandidateDetails[][] wrong = [[details, details], [null!], [details with { Party = TestParticipants.TendereeCode }], [details with { Quality = new('优', 201) }]];
        Assert.All(wrong, all => evaluated.AssertRefused(TenderRefusal.CandidateDetailsMalformed, before.By, publish with { Details = [.. all] }));
    }

    [Fact]
    public void The_candidates_bids_stay_visible_when_the_tenderees_view_is_merged_with_an_empty_view()
    {
        var empty = new TenderViewForActor([], []);
        var tenderee = empty with { CandidateBids = CandidateBids.For(TenderStageFixture.Evaluated.State, QuotationScenarios.Tenderee) };

        Assert.NotNull(empty.And(tenderee).CandidateBids);
        Assert.NotNull(tenderee.And(empty).CandidateBids);
    }

    [Fact]
    public void Only_the_tenderees_side_can_read_the_candidates_bids_and_only_before_the_candidate_notice()
    {
        var bids = CandidateBids.For(TenderStageFixture.Evaluated.State, QuotationScenarios.Tenderee)!.Value.Single().Bids;

        Assert.Equal(ShortlistScenarios.LotOf(TenderStageFixture.Candidates).Award.Published!.Candidates.AsEnumerable(), bids.Select(bid => bid.Bidder));
        Assert.All([TenderStageFixture.Evaluating, TenderStageFixture.Candidates], scenario => Assert.Null(CandidateBids.For(scenario.State, QuotationScenarios.Tenderee)));
        Assert.All(
            [TenderStageFixture.BidderActor(0), TenderStageFixture.Host, TestParticipants.Bidders[0].As(Role.Tenderee), TestParticipants.Bidders[0].As(Role.Agency)],
            actor => Assert.Null(CandidateBids.For(TenderStageFixture.Evaluated.State, actor)));
    }

    [Fact]
    public void A_result_notice_states_the_winners_price_before_and_after_deductions_and_when_the_notice_ends()
    {
        var sheet = _quoted.Value.Text(IssuedKind.ResultNotice);

        AssertContains(sheet, "成交结果公告", "成交金额|5,000,000.00", "评审报价|4,500,000.00", "至 2026年3月24日24时");
        Assert.DoesNotContain("4,600,000", sheet, StringComparison.Ordinal);
        Assert.Equal("03-24 24:00", DeadlineText.EndOfDay(QuotationScenarios.PublicNoticeEnd, "MM-dd 24:00"));
        Assert.Null(DeadlineText.EndOfDay(QuotationScenarios.PublicNoticeEnd.AddSeconds(1)));
    }

    [Fact]
    public void An_award_letter_contains_the_required_wording_and_omits_the_suppliers_declarations()
    {
        var sheet = _quoted.Value.When(QuotationScenarios.Tenderee, TenderStageFixture.Award(_quoted.Value)).Text(IssuedKind.AwardLetter);

        AssertContains(sheet, "采购人依法确定贵单位为成交供应商", "30 日内", "具有法律效力");
        AssertContains(TenderStageFixture.Awarded.Text(IssuedKind.AwardLetter), "测试经理");
        Assert.DoesNotContain("声明", sheet, StringComparison.Ordinal);
    }

    [Fact]
    public void A_framework_result_names_every_admitted_supplier()
    {
        var published = ShortlistScenarios.FrameworkAdmitted.Acts.First(one => one.Act.Command is DetermineShortlist).Before;

        Assert.All([published, ShortlistScenarios.FrameworkAdmitted.State], state => Assert.Equal(4, TenderViews.Of(state)!.Lots[0].Result!.Entrants!.Value.Length));
        AssertContains(ShortlistScenarios.FrameworkAdmitted.Text(IssuedKind.ResultNotice), ["入围结果公告", .. ShortlistScenarios.LotOf(ShortlistScenarios.FrameworkAdmitted).Shortlist!.Parties.Select(one => $"入围供应商|{one.Party}")]);
    }

    [Fact]
    public void A_consultation_that_fails_during_negotiation_is_reported_as_NoneLeft_rather_than_TooFewBids()
    {
        var ended = NegotiationSteps.Begin(NegotiationSteps.Consultation, NegotiationSteps.Composite(), 3).RunRound().WithdrawSupplier(1).CompleteReport().Play;
        var unopened = TenderStageFixture.Close(QuotationScenarios.Submitted(QuotationScenarios.Published(NegotiationSteps.Composite(), pack: NegotiationSteps.Consultation), 2));

        Assert.Equal([FailureCause.NoneLeft, FailureCause.TooFewBids], new[] { ended, unopened }.Select(scenario => TenderViews.Of(scenario.State)!.Lots[0].Failure!.Cause));
    }

    [Fact]
    public void The_evaluation_text_for_a_negotiation_mentions_final_offers_and_the_tenders_own_tie_breaker()
    {
        var wording = MethodWordingFactory.Of(RulePacks.Find(NegotiationSteps.Negotiation)!, NegotiationSteps.Lowest, parameters: null, result: null);
        var text = string.Concat(NegotiationSteps.Lowest.Evaluation.Describe(wording).Select(one => one.Zh));

        AssertContains(text, "合同按最后报价签订", "交货期短的在前", "30%以上的报价", "有非本国产品");
        Assert.DoesNotContain("抽签", text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_checks_for_defects_in_a_candidate_notice_do_not_apply_to_government_procurement() =>
        Assert.All(["no_objection_way", "candidates_wrong"], row => Assert.Equal("NoPublicity", _quoted.Value.Facts().DescribeOutcome(row)));
}

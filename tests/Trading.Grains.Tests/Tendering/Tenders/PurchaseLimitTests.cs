using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Tenders;

/// <summary>
/// Tests the government procurement limits on budget, fees and re-evaluation, both under the current rules and under
/// rules older than revision 7.
/// </summary>
public sealed class PurchaseLimitTests
{
    private static readonly Lazy<TenderScenario> _negotiated = new(() =>
        NegotiationSteps.Begin(NegotiationSteps.Negotiation, NegotiationSteps.Lowest, 3).RunToFinalOffers([5_000_000, 5_100_000, 5_200_000]).CompleteReport().Play);

    [Fact]
    public void The_ceiling_must_lie_within_the_budget()
    {
        var registered = ShortlistScenarios.Registered("procurement/2026").At(TestTenderTerms.Published);
        var budget = ShortlistScenarios.LotOf(registered).Plan.Estimate;
        var above = ShortlistScenarios.Notice(ShortlistScenarios.UnitPriced with { Ceiling = budget + new Money(1) });

        registered.AssertRefused(TenderRefusal.CeilingAboveBudget, TenderStageFixture.Host, above);
        Assert.NotEmpty(registered.Then(TenderStageFixture.Host, ShortlistScenarios.Notice(ShortlistScenarios.UnitPriced with { Ceiling = budget })));
        Assert.NotEmpty(UnderRevision6(registered).Then(TenderStageFixture.Host, above));
    }

    [Fact]
    public void A_bid_above_the_budget_is_neither_ranked_nor_awarded_even_if_the_published_ceiling_allows_it()
    {
        var opened = QuotationScenarios.Opened(QuotationScenarios.Published(), 5_000_000, 5_100_000, 5_200_000, 5_200_001);
        var ranked = QuotationScenarios.Evaluated(WithBudget(opened, 5_200_000));
        var published = WithBudget(ranked.PublishResult(QuotationScenarios.Tenderee, QuotationScenarios.PublicNoticeEnd), 4_999_999);

        Assert.Equal(3, ShortlistScenarios.LotOf(ranked).Award.Completed!.Result.Ranking.Length);
        published.AssertRefused(TenderRefusal.PriceAboveBudget, QuotationScenarios.Tenderee, TenderStageFixture.Award(published));
        Assert.NotEmpty(UnderRevision6(published).Then(QuotationScenarios.Tenderee, TenderStageFixture.Award(published)));
    }

    [Fact]
    public void The_purchasers_representative_gets_no_fee()
    {
        var paid = new NoteFees(TestTenderTerms.Lot, [new MemberFee(3, Money.FromYuan(500))]);

        _negotiated.Value.AssertRefused(EvaluationRefusal.RepresentativeUnpaid, QuotationScenarios.Tenderee, paid);
        Assert.Single(_negotiated.Value.Then(QuotationScenarios.Tenderee, paid with { Fees = [new(1, Money.FromYuan(500)), new(3, Money.Zero)] }));
        Assert.Single(UnderRevision6(_negotiated.Value).Then(QuotationScenarios.Tenderee, paid));
    }

    [Theory]
    [InlineData("marks")]
    [InlineData("committee")]
    public void A_negotiation_cannot_be_reevaluated_for_a_reason_that_applies_only_to_tenders(string cause)
    {
        var order = new OrderReevaluation(TestTenderTerms.Lot, cause, "评审有误");
        var refusal = ShortlistScenarios.Refusal(_negotiated.Value, QuotationScenarios.Tenderee, order);

        Assert.Equal(("ReevaluationBaseless", "政府采购非招标采购方式管理办法 第二十一条"), (refusal.Code, refusal.Article));
        Assert.Single(UnderRevision6(_negotiated.Value).Then(QuotationScenarios.Tenderee, order));
    }

    [Theory]
    [InlineData("quotation/2026", null, "qualification price")]
    [InlineData("consultation/2026", null, "qualification marks")]
    [InlineData("consultation/2026", "consultation_rescoring=0", "qualification price")]
    [InlineData("procurement/2026", null, "marks committee conduct interference")]
    public void Each_method_has_its_own_grounds_for_reevaluation(string pack, string? setting, string causes) =>
        Assert.Equal(causes.Split(' '), GovernmentProcurementRulePack.Of(setting).CausesFor(RulePacks.Find(pack)!).Select(cause => cause.Id));

    [Fact]
    public void A_suspension_cites_only_procurement_law()
    {
        var stopped = _negotiated.Value.When(TestParticipants.Supervisor.As(Role.Supervisor), new OrderStop("财监〔2026〕1号", "调查投诉"));

        Assert.Equal("政府采购法 第五十七条", ShortlistScenarios.Refusal(stopped, QuotationScenarios.Tenderee, new PublishCandidates(TestTenderTerms.Lot, QuotationScenarios.PublicNoticeEnd)).Article);
    }

    private static TenderScenario UnderRevision6(TenderScenario scenario) => scenario with { State = scenario.State with { Law = LawInForce.OfRelease with { Rules = 6 } } };

    private static TenderScenario WithBudget(TenderScenario scenario, long yuan)
    {
        var lot = ShortlistScenarios.LotOf(scenario);
        var lots = scenario.State.Lots.SetItem(lot.Id, lot with { Plan = lot.Plan with { Estimate = Money.FromYuan(yuan) } });
        return scenario with { State = scenario.State with { Lots = lots } };
    }
}

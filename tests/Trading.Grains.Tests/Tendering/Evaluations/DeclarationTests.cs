using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Evaluations;

/// <summary>
/// Tests the price deductions that suppliers claim by declaration. All three suppliers declare domestic products, and
/// the first also declares that it is a small enterprise.
/// </summary>
public sealed class DeclarationTests
{
    private static readonly Lazy<TenderScenario> _opened = new(() => QuotationScenarios.Opened(QuotationScenarios.Published(), small: 0, [5_000_000, 4_450_000, 4_750_000]));

    [Theory]
    [InlineData(10, null, "4450000 4500000 4750000")]
    [InlineData(9, null, "3500000 3560000 3800000")]
    [InlineData(10, "domestic_rivals=0", "3500000 3560000 3800000")]
    public void Preferential_price_deductions_depend_on_the_evaluation_rules_version_and_the_legal_settings_at_publication(int edition, string? setting, string prices)
    {
        var formed = CommitteeScenario.Form(_opened.Value, 3);
        var state = formed.Play.Events.Select(e => e is CommitteeFormed own ? own with { Edition = edition } : e).Aggregate(TenderScenario.Empty.State, Tender.Evolve);
        var panel = formed with { Play = formed.Play with { State = state with { Notice = state.Notice! with { LawParameters = setting } } } };

        Assert.Equal(prices, Prices(panel.DeclareAndElectChair().SubmitReview().EndReview().CompleteReport()));
    }

    [Theory]
    [InlineData("law.deny_supplier", 0, 1, "4450000 4500000 4750000")]
    [InlineData("law.deny_supplier", 0, 2, "4450000 4750000 5000000")]
    [InlineData("law.deny_domestic", 2, 2, "3500000 3560000 4750000")]
    public void Denying_a_price_deduction_needs_a_majority_and_leaves_the_bid_in_the_ranking(string ground, int supplier, int votes, string prices)
    {
        var panel = Denying(_opened.Value, 3, ground, supplier, votes);
        var published = panel.Play.PublishResult(QuotationScenarios.Tenderee, QuotationScenarios.PublicNoticeEnd);

        Assert.Equal(prices, Prices(panel));
        Assert.Equal(votes == 1 ? 1 : 0, panel.Evaluation.Report!.Report.Minority!.Value.Length);
        Assert.Null(TenderViews.OwnBids(panel.Play.State, TenderStageFixture.BidderActor(supplier))[0].Denials);
        Assert.Equal(votes > 1, TenderViews.OwnBids(published.State, TenderStageFixture.BidderActor(supplier))[0].Denials is not null);
        Assert.Null(TenderViews.Of(published.State)!.Lots[0].Result!.Evaluation!.Denials);
    }

    [Fact]
    public void Public_events_alone_reproduce_the_ranking_after_the_committee_denies_a_price_deduction()
    {
        var notice = ShortlistScenarios.Published(ShortlistScenarios.Registered("procurement/2026"), ShortlistScenarios.UnitPriced);
        var opened = ShortlistScenarios.Checked(QuotationScenarios.Opened(notice, small: 0, [5_000_000, 4_450_000, 4_750_000]));
        var published = Denying(opened, 5, "law.deny_supplier", 0, 3).Play.PublishResult(QuotationScenarios.Tenderee, QuotationScenarios.PublicNoticeEnd);
        var seen = published.Events.Where(e => TenderEventVisibility.Of(e) != Grains.Journal.Visibility.Restricted).Aggregate(TenderScenario.Empty.State, Tender.Evolve);
        var lot = seen.Lots[TestTenderTerms.Lot];

        Assert.Null(lot.Evaluation);
        Assert.Equal(NegotiationSteps.SupplierId(0), lot.Award.Published!.Candidates[^1]);
        Assert.Equal(CanonicalJson.DigestOf(lot.Award.Published.Result), CanonicalJson.DigestOf(EvaluationResultCalculator.Of(seen, lot, [])));
    }

    [Fact]
    public void A_member_cannot_deny_a_price_deduction_that_the_supplier_did_not_claim()
    {
        var panel = CommitteeScenario.Form(_opened.Value, 3).DeclareAndElectChair();
        var review = panel.Play.ReviewBy(panel.People[0], new ReviewFault(NegotiationSteps.SupplierId(1).Value, "law.deny_supplier", "无声明函"));

        Assert.Equal(GovernmentProcurementRulePack.Current.Denials.AsEnumerable(), panel.RoomOf(1).Grounds.Where(ground => PriceDeductionDeclarations.IsDenial(ground.Id)));
        panel.AssertRefused(EvaluationRefusal.DeductionNotClaimed, 1, review);
    }

    private static CommitteeScenario Denying(TenderScenario opened, int size, string ground, int supplier, int votes) => CommitteeScenario.Form(opened, size).DeclareAndElectChair()
        .ForEachMember((all, n) => n <= votes ? all.SubmitReview(n, new ReviewFault(NegotiationSteps.SupplierId(supplier).Value, ground, "无声明函")) : all.SubmitReview(n)).EndReview().CompleteReport();

    private static string Prices(CommitteeScenario panel) => string.Join(' ', panel.Lot.Award.Completed!.Result.Ranking.Select(one => one.Total.ToFixed(0)));
}

using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Issuing;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Tenders.Support.OptionalTermsFixture;

namespace Trading.Grains.Tests.Tenders;

public sealed class BidScreeningTests
{
    private static readonly ScreeningRule _lowest = new(ScreeningMethod.Lowest, Above: 50, Places: 30, RefillTo: 30, DropLowest: 10);

    private static readonly CommitteeScenario _begun = CommitteeScenario.Form(Opened(
        TestTenderTerms.LotTerms with { Bond = Money.Zero, Screening = new(ScreeningMethod.Lowest, 3, 3, 3) },
        lot => Enumerable.Range(0, 5).Select(n => List(lot, 5_000_000 + (n * 110_000))))).DeclareAndElectChair();

    [Fact]
    public void Screening_200_bids_by_price_drops_the_cheapest_tenth_and_admits_the_next_30() =>
        Assert.Equal(Enumerable.Range(21, 30), Entrants(_lowest, Enumerable.Range(1, 200)));

    [Fact]
    public void Screening_admits_every_bid_if_their_number_does_not_exceed_the_threshold() => Assert.Equal(50, Entrants(_lowest, Enumerable.Range(1, 50)).Length);

    [Theory]
    [InlineData(30, 33)]
    [InlineData(28, 30)]
    [InlineData(0, 30)]
    public void When_admitted_bids_are_rejected_screening_admits_more_until_the_required_number_of_valid_bids_is_reached(int level, int entered) =>
        Assert.Equal(Enumerable.Range(21, entered), Entrants(_lowest with { RefillTo = level }, Enumerable.Range(1, 200), 21, 22, 51));

    [Fact]
    public void Price_screening_admits_all_bids_that_tie_at_its_lower_or_upper_cutoff() =>
        Assert.Equal([2, 3, 4, 5], Entrants(new(ScreeningMethod.Lowest, 3, 3, 3, DropLowest: 20), [1, 2, 2, 3, 3, 4, 5, 6, 7, 8]));

    [Fact]
    public void Screening_around_the_mean_admits_8_bids_below_it_and_7_above() => Assert.Equal(
        Enumerable.Range(38, 15), Entrants(new(ScreeningMethod.AroundMean, 20, 15, 15, 10, 20), Enumerable.Range(1, 100)));

    [Fact]
    public void Bids_dropped_by_screening_are_admitted_if_too_few_others_remain() =>
        Assert.Equal([2, 3, 4], Entrants(new(ScreeningMethod.Lowest, 3, 3, 3, 40, 40), [1, 2, 3, 4, 5]));

    [Fact]
    public void The_committee_reviews_only_bids_that_pass_screening_and_a_rejected_bid_is_replaced_by_the_next()
    {
        var refilled = RejectA(_begun);
        var scenario = Publish(refilled.SubmitReview().EndReview().ScoreAll().CompleteReport().Play);
        var result = AwardSteps.ViewOf(scenario).Result!;

        Assert.Equal(["ABC", "BCD"], new[] { _begun, refilled }.Select(one => Letters(one.RoomOf(1).Bids.Select(bid => bid.Bidder))));
        Assert.Equal((3, "E"), (result.Evaluation!.Ranking.Length, Letters(result.Evaluation.ScreenedOut)));
        Assert.Equal("A", Letters(result.Evaluation.Rejections?.Select(one => one.Bidder)));
        var awarded = AfterPublicity(scenario).When(ShortlistScenarios.Tenderee, Award(AfterPublicity(scenario), Letters(result.Candidates)[0]));
        IssuedDocumentFixture.AssertContains(awarded.Plan().Documents.Single(one => one.Addressee == Party('E')).Text(), "不能中标的原因|贵单位的报价未入围");
        VerifyArchives(scenario);
    }

    [Fact]
    public void A_bid_admitted_as_a_replacement_after_scoring_is_scored_and_ranked()
    {
        var reopened = _begun.SubmitReview().EndReview().ScoreAll().ForEachMember((all, n) => all.When(n, new QuestionReview(TestTenderTerms.Lot, "资质过期")), 1, 2, 3);
        var scoring = RejectA(reopened).SubmitReview().EndReview();

        Assert.Equal("D", Letters(scoring.RoomOf(1).Bids.Select(bid => bid.Bidder)));
        Assert.Equal("BCD", string.Concat(Letters(scoring.ScoreAll().SubmitReport().Evaluation.Report!.Report.Candidates).Order()));
    }

    [Fact]
    public void Replacing_a_committee_member_does_not_reinstate_a_rejected_bid_after_another_bid_took_its_place()
    {
        var again = RejectA(_begun).SubmitReview().EndReview().Replace(5, CommitteeScenario.Reserves[0]).Declare(5).SubmitReview(5).EndReview();

        Assert.Equal("BCD", Letters(again.RoomOf(5).Bids.Select(bid => bid.Bidder)));
    }

    internal static CommitteeScenario RejectA(CommitteeScenario panel) => panel.ForEachMember((all, n) => all.SubmitReview(n, new ReviewFault(Party('A').Value, "law.qualification", "资质不符")))
        .When(1, new AskClarification(TestTenderTerms.Lot, Party('A'), "请说明资质", panel.Play.Now.AddMinutes(30))).AfterLastRequest().EndReview();

    /// <summary>Returns the one-based positions of the prices that screening admits to evaluation.</summary>
    private static int[] Entrants(ScreeningRule rule, IEnumerable<int> prices, params int[] rejected)
    {
        var bids = prices.Select((price, index) => (TestParticipants.Code(index + 1), new Money(price))).ToList();
        var entrants = rule.Entrants(bids, new HashSet<PartyId>(rejected.Select(TestParticipants.Code)));
        return [.. Enumerable.Range(1, bids.Count).Where(n => entrants.Contains(TestParticipants.Code(n)))];
    }
}

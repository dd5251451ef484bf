using System.Text.Json;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Tenders;

/// <summary>
/// Same brand (同品牌, 政府采购货物和服务招标投标管理办法 第三十一条): bids of one brand count as one bidder, and only
/// the best is a candidate.
/// </summary>
public sealed class BrandTests
{
    private static readonly Actor Tenderee = TestParticipants.Tenderee.As(Role.Tenderee);

    [Theory]
    [InlineData("甲 乙 丙", "1 2 3", "0 1 2")]
    [InlineData("甲 甲 乙", "1 2 3", "0 2")]
    [InlineData("Acme ＡＣＭＥ 乙", "1 2 3", "0 2")]
    [InlineData("甲 乙 甲", "1 2 2", "0 1")]
    [InlineData("甲 甲 乙", "1 1 3", "0 1 2")] // A draw or the tender's tie rule later decides between the tied bids.
    public void Only_the_best_ranked_bid_of_each_brand_is_a_candidate(string brands, string ranks, string candidates)
    {
        var scenario = WithBrands(TenderStageFixture.Evaluated, brands.Split(' '));
        var lot = scenario.State.Lots[TestTenderTerms.Lot];
        var places = ranks.Split(' ').Select(int.Parse).ToArray();
        var result = lot.Award.Completed!.Result;
        result = result with { Edition = 5, Ranking = [.. result.Ranking.Select((one, i) => one with { Rank = places[i], IsShared = places.Count(place => place == places[i]) > 1 })] };

        var found = TieRules.CandidatesOf(scenario.State, lot, result);
        Assert.Equal(candidates.Split(' ').Select(int.Parse).Select(i => result.Ranking[i].Bid.Bidder), found.Select(one => one.Value));
        Assert.Equal(brands == "甲 乙 丙" ? 3 : 2, SameBrandRules.Count(lot, result.Ranking.Select(one => new PartyId(one.Bid.Bidder))));
        Assert.Equal(
            found.Length, SameBrandRules.FirstOfEach(lot, found).Count() + (places[0] == places[1] ? 1 : 0));
    }

    [Theory]
    [InlineData("甲 乙 丙", false)]
    [InlineData("甲 甲 乙", true)]
    public void The_lot_fails_if_its_three_bidders_offer_only_two_brands(string brands, bool fails)
    {
        var scenario = WithBrands(TenderStageFixture.Evaluating, brands.Split(' '));
        scenario = scenario with { State = scenario.State with { Registration = scenario.State.Registration! with { RulePack = "procurement/2026" } } };
        var events = scenario.Then(Tenderee, scenario.QualificationCheck());

        Assert.Equal(fails, events.OfType<LotFailed>().Any(one => one.Article == QualificationRules.TooFewQualified));
    }

    /// <summary>
    /// Assigns brands to the opened bids, in ranking order or, before a ranking exists, in bidder order.
    /// </summary>
    private static TenderScenario WithBrands(TenderScenario scenario, string[] brands)
    {
        var lot = scenario.State.Lots[TestTenderTerms.Lot];
        var order = lot.Award.Completed?.Result.Ranking.Select(one => one.Bid.Bidder).ToArray() ?? [.. TestParticipants.Bidders.Take(3).Select(bidder => bidder.Party.Value)];
        var verdicts = lot.Opening!.Verdicts! with
        {
            Verdicts = [.. lot.Opening.Verdicts!.Verdicts.Select(verdict => Array.IndexOf(order, verdict.Bidder.Value) is >= 0 and var at
                ? verdict with { OpeningList = JsonSerializer.SerializeToElement(new { brand = brands[at] }) } : verdict)],
        };
        lot = lot with { Terms = lot.Terms! with { Brand = SameBrandRules.BrandField }, Opening = lot.Opening with { Verdicts = verdicts } };
        return scenario with { State = scenario.State with { Lots = scenario.State.Lots.SetItem(TestTenderTerms.Lot, lot) } };
    }
}

using Trading.Grains.Law;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Evaluations;

public sealed class OffersBetweenRatesTests
{
    /// <summary>One step of 0.01% is 1,000 yuan, so only the first offer lies between two rates.</summary>
    private static readonly long[] Offers = [4_999_999, 5_000_000, 5_001_000];

    [Theory]
    [InlineData(7, "")]
    [InlineData(8, "A")]
    public void An_offer_between_two_rates_counts_and_is_reported(int revision, string reported)
    {
        var terms = OptionalTerms.WithFields(Talking.Lowest with { Pricing = Options.Rate(PriceForm.PercentPayable, 10_000_000) });
        var opened = EvaluatedTenders.Opened(
            "negotiation", Terms.Documents with { Lots = [.. EvaluatedTenders.Lots.Select(lot => terms with { Lot = lot })] },
            lot => lot.Lot == Terms.Lot ? [.. Offers.Select(_ => Options.List(lot, 5_500_000))] : [], hasConsortia: false, revision);

        // The server runs the current revision, even if the stream has noted an earlier one.
        var play = opened with { Lot = Terms.Lot, Law = LawInForce.OfRelease };

        var group = Panel.Form(play, 3, hasRepresentative: true).Begins().Reviews().Closes().Offers(Offers);

        var findings = group.RoomOf(1).Findings.Select(one => one.Finding).Where(one => one.Id.StartsWith("rate ", StringComparison.Ordinal));
        Assert.Equal(reported, Options.Letters(findings.SelectMany(one => one.Bidders)));
        Assert.Equal(499_999_900, group.Reports().Lot.Award.Completed!.Result.Ranking[0].Bid.Price.Fen);
    }
}

using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Checks final offers in a lot whose prices are quoted as a rate. Warns the panel if no rate with the permitted number
/// of decimals gives the amount offered. The signed amount stays valid, because a sealed offer cannot be resubmitted
/// and the difference may be a rounding error.
/// </summary>
internal static class FinalOfferRateFindings
{
    /// <summary>
    /// For a lot priced as a percentage, returns the final offers whose amount no permitted percentage produces; null
    /// if there are none. The check depends on the rules revision that the tender has already recorded, not the current
    /// one. The resulting event is not public, so it cannot record a newer revision for a replay to use.
    /// </summary>
    public static ImmutableArray<LastOffer>? Find(LotCommandContext act, IEnumerable<LastOffer> offers) =>
        act.Tender.RecordedRules.ReportsOffersBetweenRates && act.Terms.Pricing is { } pricing && pricing.IsRate()
        && offers.Where(one => !pricing.HasRateFor(one.Price)).ToImmutableArray() is { IsEmpty: false } found ? found : null;

    public static IEnumerable<EvaluationFinding> Findings(Lot lot) =>
        from offer in lot.Evaluation is { HidesLastOffers: false, Talks.Opened.BetweenRates: { } found } ? found : []
        let pricing = lot.Terms!.Pricing!
        select new EvaluationFinding(
            $"rate {offer.Bidder}", FindingWeight.Notice, null, [offer.Bidder], EvaluationThresholdIds.PlatformDefault,
            $"最后报价 {offer.Price} 元不能由 {pricing.Decimals} 位小数的{BidPriceFormatter.NameOf(pricing.Form)}得出。现按该金额评审，请核对是否影响排序。",
            $"No rate with {pricing.Decimals} decimals gives the final offer of {offer.Price} yuan. "
            + "The amount counts; check whether the difference affects the ranking.");
}

using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Selects the opened bids that are evaluated.</summary>
internal static class EvaluatedBidSelector
{
    /// <summary>
    /// Returns the bids to score and rank, with their evaluated prices, in opening order. Excludes bids that were not
    /// opened, were set aside for not confirming amended tender documents, were rejected by the committee or exceed the
    /// ceiling price (实施条例 第五十一条).
    /// </summary>
    public static IEnumerable<(PartyId Bidder, Money Price)> Of(Tender tender, Lot lot) =>
        from bid in BeforeReview(tender, lot)
        where !IsRejected(lot, bid.Bidder) && !IsExcluded(lot, bid.Bidder)
        select (bid.Bidder, EffectivePrice(lot, bid.Bidder, bid.Price));

    /// <summary>
    /// Returns the bids that enter the committee's review: those of qualified bidders that passed any screening. The
    /// committee's rejections and price corrections are not applied.
    /// </summary>
    public static IEnumerable<(PartyId Bidder, Money Price)> BeforeReview(Tender tender, Lot lot) =>
        BeforeScreening(tender, lot).Where(bid => !BidScreening.Excludes(tender, lot, bid.Bidder));

    /// <summary>
    /// Returns the opened bids that pass the checks made before the committee's review, including bids that price
    /// screening (评标入围) later excludes.
    /// </summary>
    public static IEnumerable<(PartyId Bidder, Money Price)> BeforeScreening(Tender tender, Lot lot) =>
        from verdict in lot.Opening?.Verdicts?.Verdicts ?? []
        let price = OfferOf(lot, verdict)
        where price is not null && (price <= BudgetRules.CeilingOf(tender, lot) || AwaitsFinalOffers(tender, lot)) && IsEligible(tender, lot, verdict.Bidder)
            && !QualificationRules.IsRejected(lot, verdict.Bidder)
        select (verdict.Bidder, price.Value);

    /// <summary>
    /// Returns the bids that the evaluation committee reviews, normally the same as <see cref="Of"/>. The price is null
    /// while the price envelopes are still sealed (双信封), or if the submissions have no prices.
    /// </summary>
    public static IEnumerable<(PartyId Bidder, Money? Price)> BeforeCommittee(Tender tender, Lot lot) =>
        lot.Opening is { Stage: OpeningStage.First } ? BiddersToScore(tender, lot).Select(bidder => (bidder, (Money?)null))
        : lot.Terms?.OtherMethod is PassOrFail
            ? (lot.Opening?.Verdicts?.Verdicts ?? [])
                .Where(one => one.IsOpened && IsConforming(tender, lot, one.Bidder))
                .Select(one => (one.Bidder, (Money?)null))
        : Of(tender, lot).Select(bid => (bid.Bidder, (Money?)bid.Price));

    /// <summary>
    /// Returns the bidders whose bids the committee scores. In a two-envelope lot, prices are opened after scoring. A
    /// bidder that is rejected at that later stage is still included.
    /// </summary>
    public static IEnumerable<PartyId> BiddersToScore(Tender tender, Lot lot) => lot.Openings.FirstOrDefault() is not { Stage: OpeningStage.First } first
        ? Of(tender, lot).Select(bid => bid.Bidder).Concat(ScoredLate(lot))
        : from verdict in first.Verdicts?.Verdicts ?? []
          where verdict.IsOpened && IsEligible(tender, lot, verdict.Bidder)
                  && (!(IsRejected(lot, verdict.Bidder) || IsExcluded(lot, verdict.Bidder)) || lot.IsAdmitted(verdict.Bidder))
          select verdict.Bidder;

    /// <summary>Returns the rejected bids that are scored because the method's detailed review follows the scoring.</summary>
    public static ImmutableArray<PartyId> ScoredLate(Lot lot) => lot.Evaluation?.Review?.Steps?.ScoredLate ?? [];

    /// <summary>Whether a bid meets every condition for ranking, apart from its price.</summary>
    public static bool IsConforming(Tender tender, Lot lot, PartyId bidder) =>
        IsEligible(tender, lot, bidder) && !QualificationRules.IsRejected(lot, bidder) && !IsRejected(lot, bidder);

    /// <summary>
    /// Returns the price corrections that bidders have confirmed. They come from the committee's review or, if the
    /// review is not visible, from the published result.
    /// </summary>
    public static ImmutableArray<ContradictoryPrice>? CorrectionsOf(Lot lot) =>
        lot.Evaluation?.Review is { } review ? review.Corrections : lot.Award.Published?.Result.Corrections;

    /// <summary>
    /// If a bid stated inconsistent prices and the bidder confirmed a correction, returns the prices as originally
    /// stated; otherwise null.
    /// </summary>
    public static StatedPrice? CorrectionOf(Lot lot, PartyId bidder) =>
        CorrectionsOf(lot)?.FirstOrDefault(one => one.Bidder == bidder.Value)?.Stated;

    /// <summary>
    /// Returns the price for scoring and for the contract: the final offer, else the confirmed correction, else the
    /// price read out.
    /// </summary>
    public static Money EffectivePrice(Lot lot, PartyId bidder, Money read) => NegotiationRules.Of(lot)?.OfferOf(bidder) ??
        CorrectionOf(lot, bidder)?.Correct(read, lot.Terms!.Evaluation.Corrections).Price ?? read;

    /// <summary>
    /// Returns the price that was read out at the bid opening; null if no price was opened for the bid.
    /// </summary>
    public static Money? PriceOf(Lot lot, BidVerdict verdict) =>
        verdict.IsOpened && verdict.OpeningList is { } list ? OpeningListReader.PriceOf(lot.Terms!.OpeningList, list) : null;

    /// <summary>
    /// Returns the bidder's final offer in a negotiation, once that offer is opened. Otherwise returns the price that
    /// was read out at the bid opening.
    /// </summary>
    public static Money? OfferOf(Lot lot, BidVerdict verdict) => NegotiationRules.Of(lot)?.OfferOf(verdict.Bidder) ?? PriceOf(lot, verdict);

    /// <summary>
    /// Whether a negotiated procurement is still waiting for the final offers to be opened. Until then, no price is
    /// treated as too high or too low.
    /// </summary>
    public static bool AwaitsFinalOffers(Tender tender, Lot lot) => ProcurementMethodDefinition.Of(tender).HasTalks && NegotiationRules.Of(lot)?.Opened is null;

    /// <summary>
    /// Whether a bid takes part in the evaluation. Suppliers that left the negotiation and invalid consortia are
    /// excluded. A bid whose bidder has not confirmed the amended tender documents takes part only if the lot's terms
    /// allow it.
    /// </summary>
    private static bool IsEligible(Tender tender, Lot lot, PartyId bidder) =>
        NegotiationRules.Of(lot)?.Out(bidder) is null && ConsortiumMembership.InvalidityOf(lot, bidder) is null
        && (lot.Terms!.UnconfirmedBid == UnconfirmedBid.Counts || IsConfirmed(tender, lot, bidder));

    /// <summary>
    /// Whether the bid was rejected (否决投标), according to the committee's review or, if that is confidential, the
    /// published result.
    /// </summary>
    public static bool IsRejected(Lot lot, PartyId bidder) =>
        ((lot.Evaluation?.Review ?? lot.Evaluation?.First?.Review)?.Rejections
            ?? lot.Award.Published?.Result.Rejections
            ?? [])
            .Any(rejection => rejection.Bidder == bidder)
        || lot.Evaluation?.StandingRejections.Any(rejection => rejection.Bidder == bidder) == true;

    private static bool IsExcluded(Lot lot, PartyId bidder) =>
        (lot.Evaluation?.Review?.Steps ?? lot.Evaluation?.First?.Review.Steps)?.Excluded.Contains(bidder) == true;

    private static bool IsConfirmed(Tender tender, Lot lot, PartyId bidder) =>
        tender.Notice!.IsCurrent(lot.Confirmed.GetValueOrDefault(bidder))
        || tender.Notice.IsCurrent(lot.Bids.GetValueOrDefault(bidder)?.SignedDocuments());
}

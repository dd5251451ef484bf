using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Which opened bids are evaluated.</summary>
internal static class RankedBids
{
    /// <summary>
    /// The bids that are marked and ranked, in the order of the verdicts: opened, not set aside for want of a
    /// confirmation, not rejected by the committee, and not above the ceiling (实施条例 第五十一条). Each has the price that is scored.
    /// </summary>
    public static IEnumerable<(PartyId Bidder, Money Price)> Of(Tender tender, Lot lot) =>
        from bid in BeforeReview(tender, lot)
        where !IsRejected(lot, bid.Bidder)
        select (bid.Bidder, Corrected(lot, bid.Bidder, bid.Price));

    /// <summary>The same without the committee's word: what it has before it, of qualified bidders, at the prices that were read out.</summary>
    public static IEnumerable<(PartyId Bidder, Money Price)> BeforeReview(Tender tender, Lot lot) =>
        BeforeScreening(tender, lot).Where(bid => !Screening.Excludes(tender, lot, bid.Bidder));

    /// <summary>The opened bids that are valid without a vote, including those that 评标入围 leaves out.</summary>
    public static IEnumerable<(PartyId Bidder, Money Price)> BeforeScreening(Tender tender, Lot lot) =>
        from verdict in lot.Opening?.Verdicts?.Verdicts ?? []
        let price = OfferOf(lot, verdict)
        where price is not null && (price <= BudgetRules.CeilingOf(tender, lot) || AwaitsLastOffers(tender, lot)) && Counts(tender, lot, verdict.Bidder)
            && !QualificationRules.IsRejected(lot, verdict.Bidder)
        select (verdict.Bidder, price.Value);

    /// <summary>The bids that the committee reviews: as <see cref="Of"/>, or without prices while these are sealed (双信封) and where there are none.</summary>
    public static IEnumerable<(PartyId Bidder, Money? Price)> BeforeCommittee(Tender tender, Lot lot) =>
        lot.Opening is { Stage: OpeningStage.First } ? Marked(tender, lot).Select(bidder => (bidder, (Money?)null))
        : lot.Terms?.OtherMethod is PassOrFail
            ? (lot.Opening?.Verdicts?.Verdicts ?? []).Where(one => one.IsOpened && IsConforming(tender, lot, one.Bidder)).Select(one => (one.Bidder, (Money?)null))
        : Of(tender, lot).Select(bid => (bid.Bidder, (Money?)bid.Price));

    /// <summary>
    /// The bids that members mark. Where prices are opened after the marks, whatever is found of a bid by then changes nothing of them.
    /// </summary>
    public static IEnumerable<PartyId> Marked(Tender tender, Lot lot) => lot.Openings.FirstOrDefault() is not { Stage: OpeningStage.First } first
        ? Of(tender, lot).Select(bid => bid.Bidder)
        : from verdict in first.Verdicts?.Verdicts ?? []
          where verdict.IsOpened && Counts(tender, lot, verdict.Bidder) && (!IsRejected(lot, verdict.Bidder) || lot.IsAdmitted(verdict.Bidder))
          select verdict.Bidder;

    /// <summary>Whether nothing but its price can keep a bid from the ranking.</summary>
    public static bool IsConforming(Tender tender, Lot lot, PartyId bidder) =>
        Counts(tender, lot, bidder) && !QualificationRules.IsRejected(lot, bidder) && !IsRejected(lot, bidder);

    /// <summary>The corrections that bidders have confirmed, from the committee's review; where that is withheld, from the published result.</summary>
    public static ImmutableArray<ContradictoryPrice>? CorrectionsOf(Lot lot) =>
        lot.Evaluation?.Review is { } review ? review.Corrections : lot.Award.Published?.Result.Corrections;

    /// <summary>What a bidder stated beside its price, where that was corrected; else null.</summary>
    public static StatedPrice? CorrectionOf(Lot lot, PartyId bidder) =>
        CorrectionsOf(lot)?.FirstOrDefault(one => one.Bidder == bidder.Value)?.Stated;

    /// <summary>The price that is scored, and at which the contract is made: the last offer, or as it was read out, or as it was corrected and confirmed.</summary>
    public static Money Corrected(Lot lot, PartyId bidder, Money read) => TalkRules.Of(lot)?.OfferOf(bidder) ??
        CorrectionOf(lot, bidder)?.Correct(read, lot.Terms!.Evaluation.Corrections).Price ?? read;

    /// <summary>The price that was read out.</summary>
    public static Money? PriceOf(Lot lot, BidVerdict verdict) =>
        verdict.IsOpened && verdict.OpeningList is { } list ? OpeningListForm.PriceOf(lot.Terms!.OpeningList, list) : null;

    /// <summary>The price that stands: the last offer once these are opened, and else the one that was read out.</summary>
    public static Money? OfferOf(Lot lot, BidVerdict verdict) => TalkRules.Of(lot)?.OfferOf(verdict.Bidder) ?? PriceOf(lot, verdict);

    /// <summary>Whether prices are still to be talked about, so that none is too high or too low yet.</summary>
    public static bool AwaitsLastOffers(Tender tender, Lot lot) => MethodPlan.Of(tender).HasTalks && TalkRules.Of(lot)?.Opened is null;

    /// <summary>Whom talks have left behind does not count. An unconfirmed bid is worth what the documents say, one against the law of consortia nothing.</summary>
    private static bool Counts(Tender tender, Lot lot, PartyId bidder) =>
        TalkRules.Of(lot)?.Out(bidder) is null && Consortia.FaultOf(lot, bidder) is null
        && (lot.Terms!.UnconfirmedBid == UnconfirmedBid.Counts || IsConfirmed(tender, lot, bidder));

    /// <summary>否决投标, from the committee's review; where that is withheld, from the result that was published.</summary>
    public static bool IsRejected(Lot lot, PartyId bidder) =>
        ((lot.Evaluation?.Review ?? lot.Evaluation?.First?.Review)?.Rejections ?? lot.Award.Published?.Result.Rejections ?? []).Any(rejection => rejection.Bidder == bidder)
        || lot.Evaluation?.StandingRejections.Any(rejection => rejection.Bidder == bidder) == true;

    private static bool IsConfirmed(Tender tender, Lot lot, PartyId bidder) =>
        lot.Confirmed.GetValueOrDefault(bidder) == tender.Notice!.DocumentsSm3
        || lot.Bids.GetValueOrDefault(bidder)?.SignedDocuments() == tender.Notice.DocumentsSm3;
}

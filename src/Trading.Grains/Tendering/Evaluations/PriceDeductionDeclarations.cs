using System.Collections.Immutable;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The declarations (声明函) by which a bidder claims price deductions. A majority of the committee can deny one in the
/// preliminary review; the bid then stays valid without that deduction.
/// </summary>
public static class PriceDeductionDeclarations
{
    /// <summary>
    /// The version of the committee rules that introduced two changes: the committee can deny a claimed price
    /// deduction, and the deduction for domestic products is no longer unconditional.
    /// </summary>
    [Obsolete("Kept for programs written against earlier releases. The rules no longer use it.")]
    public const int FirstEdition = 10;

    private const string Prefix = "law.deny_";

    /// <summary>
    /// Whether this review ground only denies the bidder a claimed price deduction, and leaves the bid valid.
    /// </summary>
    public static bool IsDenial(string ground) => GovernmentProcurementRulePack.Current.Denials.Any(one => one.Id == ground);

    /// <summary>
    /// Returns the grounds on which the committee can deny a price deduction: one for each declaration that the lot's
    /// evaluation method asks bidders to make.
    /// </summary>
    internal static IEnumerable<ReviewGround> GroundsOf(Lot lot) =>
        from ground in GovernmentProcurementRulePack.Current.Denials
        where lot.Opening?.Stage != OpeningStage.First
        where lot.Evaluation is { Rules.DeniesPriceDeductions: true } && lot.Terms!.Review?.Any(own => own.Id == ground.Id) != true
            && BidderDeclaredValues.DeclarationsOf(lot.Terms.Evaluation).Any(field => Prefix + field == ground.Id)
        select ground;

    /// <summary>
    /// Returns a refusal if a review denies a bidder a price deduction that the bidder never claimed.
    /// </summary>
    internal static Refusal? Check(Lot lot, ImmutableArray<ReviewFault> faults) => (
        from ground in GroundsOf(lot)
        from fault in faults
        where fault.Ground == ground.Id
        let list = lot.Opening!.Verdicts!.VerdictOf(new PartyId(fault.Bidder))!.OpeningList!.Value
        where list.GetProperty(ground.Id[Prefix.Length..]).GetInt64() == 0
        select (EvaluationRefusal.DeductionNotClaimed with { Article = ground.Source }).With("bidder", fault.Bidder)).FirstOrDefault();

    /// <summary>
    /// Returns the price deductions that bidders claimed and the committee denied. They are read from the preliminary
    /// review, or from the lot's result if the review is confidential.
    /// </summary>
    internal static ImmutableArray<Rejection>? DeniedIn(Lot lot) =>
        lot.Evaluation?.Review is { } review ? review.Denials : (lot.Award.Published?.Result ?? lot.Award.Completed?.Result)?.Denials;

    internal static ImmutableArray<RejectionGround> DeniedTo(Lot lot, PartyId bidder) =>
        DeniedIn(lot)?.FirstOrDefault(one => one.Bidder == bidder)?.Grounds ?? [];

    /// <summary>
    /// Whether a bidder benefits from being a smaller firm: either the lot is reserved for such firms, or the bidder
    /// gets their price deduction. If so, its enterprise size declaration is published (财库〔2020〕46号 第十三条).
    /// </summary>
    internal static bool BenefitsAsSmallFirm(Lot lot, PartyId bidder) => lot.Terms!.Reservation is not null
        || (BidderDeclaredValues.DeclarationsOf(lot.Terms.Evaluation).Contains(BidderDeclaredValues.Supplier)
            && lot.Opening?.Verdicts?.VerdictOf(bidder)?.OpeningList is { } list && list.TryGetProperty(BidderDeclaredValues.Supplier, out var size)
            && size.GetInt64() > 0 && DeniedTo(lot, bidder).All(denial => denial.Ground != Prefix + BidderDeclaredValues.Supplier));

    /// <summary>
    /// Removes from a bid the claims to a price deduction (as a small firm or for domestic products) that the committee
    /// denied.
    /// </summary>
    internal static MethodBid Apply(Lot lot, MethodBid bid) => DeniedTo(lot, new PartyId(bid.Bidder)).Aggregate(bid, (left, denial) =>
        denial.Ground == Prefix + BidderDeclaredValues.Domestic ? left with { Domestic = false } : left with { Supplier = SupplierSize.Other });

    /// <summary>
    /// Whether the price deduction for domestic products applies unconditionally, as it does under earlier versions of
    /// the committee rules or if the centre is configured that way.
    /// </summary>
    internal static bool AlwaysDeductsDomestic(Tender tender, Lot lot) =>
        BidderDeclaredValues.DeclarationsOf(lot.Terms!.Evaluation).Contains(BidderDeclaredValues.Domestic)
        && (!EvaluationResultCalculator.RulesOf(lot).DeniesPriceDeductions
            || GovernmentProcurementRulePack.Of(tender.Notice?.LawParameters).AlwaysDeductsDomestic);
}

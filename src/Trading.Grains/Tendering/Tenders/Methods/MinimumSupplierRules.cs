namespace Trading.Grains.Tenders;

/// <summary>
/// Rules for the minimum number of suppliers, which comes from the rule pack unless the tender documents invoke an
/// exception that allows two. The minimum applies first to the responses received by the deadline, and later to the
/// compliant final offers within the budget.
/// </summary>
internal static class MinimumSupplierRules
{
    /// <summary>
    /// Returns the minimum number of supplier responses that must be received by the deadline. The same minimum applies
    /// to the responses successfully opened.
    /// </summary>
    public static int FewestResponses(Tender tender, Lot lot) => Minimum(tender, lot, areLastOffers: false);

    public static int FewestOffers(Tender tender, Lot lot) => Minimum(tender, lot, areLastOffers: true);

    /// <summary>
    /// Whether the tender documents invoke a legal exception that allows two suppliers, and enough responses were
    /// received under that exception.
    /// </summary>
    public static bool AreEnoughByGround(Tender tender, Lot lot, int responses) =>
        lot.Terms?.Talks?.TwoSuffice is not null && responses >= FewestResponses(tender, lot);

    /// <summary>
    /// If only the two bidders of an earlier, failed lot may take part in this lot, returns that failed lot; otherwise
    /// null (政府采购非招标采购方式管理办法 第二十七条).
    /// </summary>
    public static FollowedLot? RestrictingFailedLot(Lot? lot) => lot?.Terms?.Talks?.TwoSuffice == Law.TwoSuffice.AfterTender ? lot.Plan.Follows : null;

    private static int Minimum(Tender tender, Lot lot, bool areLastOffers) =>
        (int)(TenderTimeLimitCalculator.FindRulePack(tender).CheckSuppliers(0, areLastOffers, lot.Terms?.Talks?.TwoSuffice).Limit.AtLeast ?? 1).Floor();
}

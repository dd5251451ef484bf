namespace Trading.Grains.Tenders;

/// <summary>How many must remain, by the pack and by what the documents say of two: responses at the deadline, then last offers that conform and are within the budget.</summary>
internal static class SupplierGates
{
    /// <summary>Responses that are received, and then opened.</summary>
    public static int FewestResponses(Tender tender, Lot lot) => Fewest(tender, lot, areLastOffers: false);

    public static int FewestOffers(Tender tender, Lot lot) => Fewest(tender, lot, areLastOffers: true);

    /// <summary>Whether the documents' ground takes the place of the law's minimum for so many responses.</summary>
    public static bool AreEnoughByGround(Tender tender, Lot lot, int responses) => lot.Terms?.Talks?.TwoSuffice is not null && responses >= FewestResponses(tender, lot);

    /// <summary>Where two suffice because a tender had two, the talks are with these two (政府采购非招标采购方式管理办法 第二十七条).</summary>
    public static FollowedLot? HeldTo(Lot? lot) => lot?.Terms?.Talks?.TwoSuffice == Law.TwoSuffice.AfterTender ? lot.Plan.Follows : null;

    private static int Fewest(Tender tender, Lot lot, bool areLastOffers) =>
        (int)(TenderLaw.Pack(tender).CheckSuppliers(0, areLastOffers, lot.Terms?.Talks?.TwoSuffice).Limit.AtLeast ?? 1).Floor();
}

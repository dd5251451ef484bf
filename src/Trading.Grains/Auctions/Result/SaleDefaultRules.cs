using Trading.Grains.Shell;

namespace Trading.Grains.Auctions;

/// <summary>The next payment that the buyer owes under the contract.</summary>
/// <param name="Due">The time from which the payment is overdue; null if the buyer owes nothing.</param>
public sealed record BuyerDuty(DateTimeOffset? Due);

/// <summary>
/// Determines whether the buyer or seller is late in meeting an obligation, and whether it has been sent a formal
/// demand.
/// </summary>
public static class SaleDefaultRules
{
    /// <summary>
    /// Checks that a party has an overdue obligation. Returns null if it has, and otherwise a refusal.
    /// </summary>
    public static Refusal? CheckOverdue(Auction auction, PartyId party, BuyerDuty? duty, DateTimeOffset now)
    {
        var (isSigned, due) = (auction.Letter.Count == 2, DueOf(auction, party, duty));
        var early = IsUnderContract(auction, party, duty) ? AuctionRefusal.InstalmentNotOverdue : AuctionRefusal.LetterNotDue;
        return isSigned && (!auction.RulesAtAnnouncement.HoldsDepositUntilPaid || auction.Paid is not null)
                ? AuctionRefusal.AuctionStageOther.With("stage", AuctionStage.Confirmed)
            : auction.AwaitsReview ? AuctionRefusal.BuyerNotReviewed
            : !(now >= due) ? early.With("until", due is { } at ? UtcText.Of(at) : "")
            : party != LateParty(auction) && !(isSigned && party == auction.Terms!.Seller) ? AuctionRefusal.DefaultOther
            : null;
    }

    /// <summary>
    /// Returns the formal demand sent to a party for its currently overdue obligation, or null. A demand for an earlier
    /// obligation does not count.
    /// </summary>
    public static PerformanceDemanded? DemandOf(Auction auction, PartyId party, BuyerDuty? duty) => auction.Demands.FirstOrDefault(one =>
        one.Party == party && one.IsAfterLetter == (auction.Letter.Count == 2) && one.At >= DueOf(auction, party, duty));

    /// <summary>
    /// Returns the party presumed late: the seller if only the buyer has signed the sale confirmation, otherwise the
    /// buyer. A late seller thus cannot cost the buyer its deposit.
    /// </summary>
    internal static PartyId LateParty(Auction auction) =>
        ((AssetSold)auction.Result!).Buyer is var buyer && auction.Letter.Count < 2 && auction.Letter.ContainsKey(buyer) ? auction.Terms!.Seller : buyer;

    private static bool IsUnderContract(Auction auction, PartyId party, BuyerDuty? duty) => duty is not null && party != auction.Terms!.Seller;

    private static DateTimeOffset? DueOf(Auction auction, PartyId party, BuyerDuty? duty) =>
        auction.Letter.Count < 2 ? auction.LetterUntil : IsUnderContract(auction, party, duty) ? duty!.Due : auction.PriceLateFrom;
}

namespace Trading.Grains.Auctions;

/// <summary>The disposition of a bidder's deposit.</summary>
public enum DepositDisposition
{
    /// <summary>The deposit is frozen (冻结) for the auction.</summary>
    Held,

    /// <summary>The deposit is released (解冻) for refund.</summary>
    Free,

    /// <summary>The deposit is forfeited (不予退还).</summary>
    Forfeited,
}

/// <summary>
/// Decides how long deposits (保证金) are held. All are held until the auction ends. The winner's deposit is held until it
/// pays or, in a reverse auction, until the sale confirmation is signed.
/// </summary>
public static class DepositDispositionRules
{
    /// <summary>
    /// Returns whether a bidder's deposit is held, released or forfeited at the given time. The result does not depend
    /// on whether the bidder was admitted to the auction.
    /// </summary>
    public static DepositDisposition Of(Auction auction, AuctionBidder bidder, DateTimeOffset now) => auction.StageAt(now) switch
    {
        AuctionStage.Sold => (auction.Result as AssetSold)?.Number == bidder.Number ? DepositDisposition.Held : DepositDisposition.Free,
        AuctionStage.Defaulted when auction is { Review.IsQualified: false, Forfeiture: not { IsUpheld: true } } =>
            auction.AwaitsForfeiture && auction.Default!.Party == bidder.By.Party ? DepositDisposition.Held : DepositDisposition.Free,
        AuctionStage.Defaulted => auction.Default!.Party == bidder.By.Party ? DepositDisposition.Forfeited : DepositDisposition.Free,
        AuctionStage.Confirmed when auction.RulesAtAnnouncement.HoldsDepositUntilPaid && !auction.Terms!.IsReverse && auction.Paid is null =>
            (auction.Result as AssetSold)?.Number == bidder.Number ? DepositDisposition.Held : DepositDisposition.Free,
        AuctionStage.Confirmed or AuctionStage.Unsold or AuctionStage.Terminated => DepositDisposition.Free,
        _ => DepositDisposition.Held,
    };
}

using Trading.Evaluation;
using Trading.Grains.Shell;

namespace Trading.Grains.Auctions;

/// <summary>Derives an ended auction's result from its offer history and sealed prices.</summary>
public static class AuctionResultCalculator
{
    /// <summary>Failure cause: there were no offers.</summary>
    public const string NoOffer = "NO_OFFER";

    /// <summary>Failure cause: only one bidder made offers, and the notice requires more.</summary>
    public const string SingleBidder = "SINGLE_BIDDER";

    /// <summary>Failure cause: the timed auction reached the ceiling, and no bidder chose to continue.</summary>
    public const string NobodyWentOn = "NOBODY_WENT_ON";

    /// <summary>Failure cause: the best price does not meet the reserve price (拍卖法 第五十条).</summary>
    public const string BelowReserve = "BELOW_RESERVE";

    /// <summary>
    /// Failure cause: the leading bidder was disqualified. The runner-up does not win instead, because an offer stops
    /// being binding once it is outbid (拍卖法 第三十六条).
    /// </summary>
    public const string BuyerTurnedAway = "BUYER_TURNED_AWAY";

    internal static AuctionEvent Of(Auction auction, CommandEnvelope<AuctionCommand> act)
    {
        if (auction.Top is null)
        {
            return Unsold(NoOffer);
        }

        if (!auction.Terms!.SingleBuys && auction.Bidders.Values.Count(bidder => bidder.HasOffered) < 2)
        {
            return Unsold(SingleBidder);
        }

        if (BuyerOf(auction) is not { } buyer)
        {
            return Unsold(NobodyWentOn);
        }

        if (!auction.Bidders[buyer.Number].IsAdmitted)
        {
            return Unsold(BuyerTurnedAway);
        }

        if (!MeetsReserve(auction, buyer.Price))
        {
            return Unsold(BelowReserve);
        }

        return new AssetSold(
            buyer.Number,
            auction.Bidders[buyer.Number].By.Party,
            auction.Terms.TotalOf(buyer.Price),
            auction.Top.Quantity)
        {
            At = act.ReceivedAt, By = act.Actor, UnitPrice = auction.Terms.Basis is null ? null : buyer.Price,
        };

        AssetUnsold Unsold(string cause) => new(cause) { At = act.ReceivedAt, By = act.Actor };
    }

    /// <summary>Returns the winner's number and price, or null.</summary>
    private static (int Number, Money Price)? BuyerOf(Auction auction)
    {
        var (top, contenders) = (auction.Top!, auction.Contenders);

        // If no other bidder goes on to compete, the leading bidder wins, even when the price has reached the ceiling.
        // Its offer is binding (拍卖法 第三十六条).
        var isUncontested = auction.RulesAtAnnouncement.HasStandingOffers
            ? contenders.IsEmpty
            : top.IsOfListing && contenders.Count < 2;
        if (!auction.IsAtCeiling || isUncontested)
        {
            return (top.Number, top.Price);
        }

        if (contenders.IsEmpty)
        {
            return null;
        }

        if (contenders.Count == 1)
        {
            return (contenders[0], top.Price);
        }

        if (auction.Sealed.Best(auction.Terms!.Ladder.AfterCeiling) is { } best)
        {
            return (best.Number, best.Price!.Value);
        }

        return (auction.Lot?.Number ?? top.Number, top.Price);
    }

    /// <summary>Whether there is an admitted winner whose price meets the reserve price.</summary>
    internal static bool IsReserveMet(Auction auction) =>
        BuyerOf(auction) is { } buyer && auction.Bidders[buyer.Number].IsAdmitted && MeetsReserve(auction, buyer.Price);

    private static bool MeetsReserve(Auction auction, Money price) => !auction.Sealed.IsReserveWithheld
        && (auction.Sealed.ReservePrice is not { } reserve || (auction.Terms!.IsReverse ? price <= reserve : price >= reserve));
}

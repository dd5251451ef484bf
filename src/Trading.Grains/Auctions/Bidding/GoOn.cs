using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Auctions;

/// <summary>
/// A bidder confirms that it will continue bidding (继续竞价), either after the listing period ends or once the price
/// reaches its ceiling.
/// </summary>
[Act("确认继续竞价", "Confirms that the bidder will continue after the listing or at the ceiling.")]
[By(Role.Bidder), During(AuctionStage.Asking)]
public sealed record GoOn : AuctionCommand
{
    /// <summary>
    /// The ceiling price, at which the bidder agrees to buy; null if the ceiling has not been reached.
    /// </summary>
    public Money? Price { get; init; }

    internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act) =>
        auction.BidderOf(act.Actor.Party) is not { } bidder ? AuctionRefusal.BidderUnknown
        : !bidder.IsAdmitted ? AuctionRefusal.BidderNotAdmitted
        : !bidder.HasOffered && !auction.Terms!.AllGoOn && !auction.HasPriority(act.Actor.Party) && !auction.IsAtCeiling ? AuctionRefusal.BidderMadeNoOffer
        : auction.GoingOn.Contains(bidder.Number) ? AuctionRefusal.BidderGoesOnAlready
        : (Price is not null || (auction.Terms!.RequiresPriceAcceptance == true && !auction.Contends(bidder.Number)))
            && Price != (auction.IsAtCeiling ? auction.Top!.Price : null) ? AuctionRefusal.CeilingNotAccepted
        : new BidderWentOn(bidder.Number) { At = act.ReceivedAt, By = Actor.Withheld, Price = Price };
}

/// <summary>A bidder confirmed that it will keep bidding.</summary>
[Title("确认继续竞价", "Bidder confirmed that it continues")]
public sealed record BidderWentOn(int Number) : AuctionEvent
{
    /// <summary>The ceiling price that the bidder accepted, or null.</summary>
    public Money? Price { get; init; }

    internal override int? ActedUnder => Number;

    internal override Auction Evolve(Auction auction) => auction with
    {
        GoingOn = auction.GoingOn.Add(Number),
        HasUnpricedConfirmation = auction.HasUnpricedConfirmation || (auction.IsAtCeiling && Price is null && Number != auction.Incumbent),
    };

    internal override GoOn ToCommand() => new() { Price = Price };
}

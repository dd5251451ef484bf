using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Auctions;

/// <summary>
/// Rejects (不予确认竞买资格) or disqualifies (取消) a bidder. Sent by reception staff, or by the system if the bidder's deposit
/// is no longer held. The bidder's earlier offers remain, but it can make no more. The reason is one line of 1 to 500
/// characters.
/// </summary>
[Act("不予确认或者取消竞买资格", "Rejects or disqualifies a bidder, with a reason; it can make no further offers.")]
[By(Role.Reception, Role.Platform)]
public sealed record TurnAwayBidder(int Number, string Reason) : AuctionCommand
{
    internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act) =>
        auction.StageBehindPause(act.ReceivedAt) is var stage && !AuctionRules.BeforeLots.Contains(stage) ? AuctionRefusal.AuctionStageOther.With("stage", stage)
        : !auction.Bidders.ContainsKey(Number) ? AuctionRefusal.BidderUnknown
        : AuctionRules.AcceptIfValidText(Reason, new BidderTurnedAway(Number, Reason) { At = act.ReceivedAt, By = act.Actor });
}

/// <summary>A bidder was rejected (不予确认竞买资格) or disqualified (取消), and can make no more offers.</summary>
[Title("不予确认竞买资格", "Bidder disqualified")]
[Visible(Visibility.AtOpening)]
public sealed record BidderTurnedAway(int Number, string Reason) : AuctionEvent
{
    /// <summary>
    /// Disqualifies the bidder. If bidders are still being asked whether they will keep bidding, this bidder counts as
    /// not having answered. In later stages the countdown keeps running, so that the others can outbid its offer.
    /// </summary>
    internal override Auction Evolve(Auction auction)
    {
        var after = auction.With(Number, bidder => bidder with { Deposit = null, TurnedAway = Reason });
        return auction.StageBehindPause(At) is AuctionStage.Listing or AuctionStage.Quiet or AuctionStage.Asking
            ? after with { GoingOn = auction.GoingOn.Remove(Number), Incumbent = auction.Incumbent == Number ? null : auction.Incumbent }
            : after;
    }

    internal override TurnAwayBidder ToCommand() => new(Number, Reason);
}

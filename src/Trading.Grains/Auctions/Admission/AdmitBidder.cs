using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;

namespace Trading.Grains.Auctions;

/// <summary>Admits an applicant as a bidder (确认竞买资格).</summary>
/// <param name="Deposit">The bidder's frozen deposit; null if the payments received do not cover it.</param>
[Act("确认竞买资格", "Admits a bidder whose deposit is frozen.")]
[By(Role.Reception), During(AuctionStage.Announced, AuctionStage.Listing)]
public sealed record AdmitBidder(int Number, FrozenDeposit? Deposit) : AuctionCommand
{
    internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act)
    {
        if (!auction.Bidders.TryGetValue(Number, out var bidder))
        {
            return AuctionRefusal.BidderUnknown;
        }

        if (bidder.IsAdmitted)
        {
            return AuctionRefusal.BidderAdmittedAlready;
        }

        if (bidder.AwaitsPartners)
        {
            return AuctionRefusal.JointBidUnconfirmed;
        }

        if (Deposit is not { } deposit || deposit.Amount < auction.Terms!.Deposit)
        {
            return AuctionRefusal.DepositMissing.With("needed", auction.Terms!.Deposit);
        }

        if (deposit.Amount.Fen > 0 && (deposit.ArrivedAt ?? act.ReceivedAt) >= auction.Moments!.Deposits)
        {
            return AuctionRefusal.DepositArrivedLate;
        }

        if (deposit.GuaranteeUntil is { } until)
        {
            if (auction.Terms.AcceptsGuarantees != true)
            {
                return AuctionRefusal.AuctionGuaranteeRefused;
            }

            var expiresTooEarly = until <= BeijingDay.Of(auction.Moments!.End);
            if (expiresTooEarly)
            {
                return AuctionRefusal.AuctionGuaranteeRefused;
            }
        }

        // Drop a deposit reference that contains a citizen ID number, because the reference is published with the
        // result.
        var hidesReference = auction.RulesAtAnnouncement.HidesIdentityNumbersInAuctions
            && CitizenIdNumber.OccursIn(deposit.Reference);
        var recorded = hidesReference ? deposit with { Reference = "-" } : deposit;
        return new BidderAdmitted(Number, recorded) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A bidder was admitted (确认竞买资格) after its documents and deposit were verified.</summary>
[Title("确认竞买资格", "Bidder admitted")]
[Visible(Visibility.AtOpening)]
[ReplayCheck("admissions")]
public sealed record BidderAdmitted(int Number, FrozenDeposit Deposit) : AuctionEvent
{
    internal override Auction Evolve(Auction auction) =>
        auction.With(Number, bidder => bidder with { Deposit = Deposit, TurnedAway = null })
            with { Incumbent = auction.Top?.Number == Number ? Number : auction.Incumbent };

    internal override AdmitBidder ToCommand() => new(Number, Deposit);
}

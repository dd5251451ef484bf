using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Grains.Auctions;

/// <summary>
/// A bidder countersigns the auction's closing statement (见证竞价结束). A statement that differs from the server's version
/// is refused, and the bidder keeps its signed copy.
/// </summary>
/// <param name="Statement">
/// The signed closing statement in the auction-end/1 format. Its text must be exactly as the server generates it.
/// </param>
[Act("见证竞价结束", "A bidder signs how the auction ended (auction-end/1).")]
[By(Role.Bidder)]
[During(AuctionStage.Ended, AuctionStage.Reserve, AuctionStage.Sold, AuctionStage.Unsold, AuctionStage.Confirmed, AuctionStage.Defaulted)]
public sealed record CountersignEnd(SignedText Statement) : AuctionCommand
{
    internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act)
    {
        var bidder = auction.BidderOf(act.Actor.Party);
        if (bidder is null)
        {
            return AuctionRefusal.BidderUnknown;
        }

        if (!bidder.IsAdmitted)
        {
            return AuctionRefusal.BidderNotAdmitted;
        }

        if (bidder.By.Certificate != act.Actor.Certificate || bidder.Certificate is null)
        {
            return AuctionRefusal.OfferByAnotherKey;
        }

        if (auction.EndsSeen.TryGetValue(bidder.Number, out var seen) && seen == auction.Top?.Height)
        {
            return AuctionRefusal.EndCountersignedAlready;
        }

        if (SignedStatementVerifier.TryParse(Statement.Text, AuctionEndRecord.Parse) is not { } end)
        {
            return SignatureRefusal.StatementMalformed;
        }

        if (end != auction.EndFor(bidder.Number))
        {
            return AuctionRefusal.EndOther;
        }

        if (SignedStatementVerifier.CheckHolder(bidder.Certificate, act.Actor, CertificateUsage.Sign, act.ReceivedAt)
            is { } wrongHolder)
        {
            return wrongHolder;
        }

        if (SignedStatementVerifier.CheckSignature(Statement, bidder.Certificate) is { } wrongSignature)
        {
            return wrongSignature;
        }

        return new EndCountersigned(bidder.Number, Statement) { At = act.ReceivedAt, By = Actor.Withheld };
    }
}

/// <summary>A bidder countersigned the auction's end (见证竞价结束).</summary>
/// <param name="Statement">
/// The signed closing statement in the auction-end/1 format. It is disclosed together with the signed offers.
/// </param>
[Title("见证竞价结束", "End of the auction countersigned")]
public sealed record EndCountersigned(int Number, [property: Private] SignedText? Statement) : AuctionEvent
{
    internal override int? ActedUnder => Number;

    internal override Auction Evolve(Auction auction) => auction with { EndsSeen = auction.EndsSeen.SetItem(Number, auction.Top?.Height ?? 0) };

    internal override CountersignEnd? ToCommand() => Statement is { } statement ? new(statement) : null;
}

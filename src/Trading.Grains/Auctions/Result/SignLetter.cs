using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Records;

namespace Trading.Grains.Auctions;

/// <summary>Signs the sale confirmation (签署成交确认书).</summary>
/// <param name="Statement">
/// The signed sale confirmation in the deal/1 format. Its text must be exactly as the server generates it.
/// </param>
[Act("签署成交确认书", "The buyer, the seller or the auction firm signs the letter of confirmation (deal/1).")]
[By(Role.Bidder, Role.Tenderee, Role.Agency), During(AuctionStage.Sold, AuctionStage.Confirmed)]
public sealed record SignLetter(SignedText Statement, string Certificate) : AuctionCommand
{
    internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act)
    {
        var read = SignedStatementVerifier.Read(act.Actor, act.ReceivedAt, Statement, Certificate, DealRecord.Parse);
        var isFirm = AuctioneerRules.SignsForFirm(auction, act.Actor);
        var isSignedByBothParties = auction.Letter.Count == 2;
        if (!isFirm && isSignedByBothParties)
        {
            return AuctionRefusal.AuctionStageOther.With("stage", AuctionStage.Confirmed);
        }

        var isOtherBidder = !isFirm && act.Actor.Role == Role.Bidder && act.Actor.Party.Value != auction.Deal!.Buyer;
        if (isOtherBidder)
        {
            return AuctionRefusal.AuctionPartyOther;
        }

        if (auction.AwaitsReview)
        {
            return AuctionRefusal.BuyerNotReviewed;
        }

        var hasSigned = isFirm ? auction.FirmSignature is not null : auction.Letter.ContainsKey(act.Actor.Party);
        if (hasSigned)
        {
            return AuctionRefusal.LetterSignedAlready;
        }

        if (read.Refusal is { } refusal)
        {
            return refusal;
        }

        if (read.Record != auction.Deal)
        {
            return AuctionRefusal.LetterOther;
        }

        return new LetterSigned(Statement, Certificate) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A party signed the sale confirmation (签署成交确认书). Buyer and seller sign the same deal/1 text.</summary>
[Title("签署成交确认书", "Sale confirmation signed")]
[ReplayCheck("letter")]
public sealed record LetterSigned(SignedText Statement, string Certificate) : AuctionEvent
{
    internal override Auction Evolve(Auction auction) => By.Party == auction.Terms?.Host?.Firm
        ? auction with { FirmSignature = this } : auction with { Letter = auction.Letter.SetItem(By.Party, this) };

    internal override SignLetter ToCommand() => new(Statement, Certificate);
}

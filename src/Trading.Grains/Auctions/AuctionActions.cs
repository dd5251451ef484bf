using System.Collections.Immutable;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Auctions;

/// <summary>A party's auction status and actions.</summary>
/// <param name="Number">The bidder number (竞买号); null for the seller.</param>
/// <param name="IsAdmitted">Whether documents and deposit are verified.</param>
/// <param name="TurnedAway">The disqualification reason, or null.</param>
/// <param name="Leads">Whether the bidder has the leading offer.</param>
/// <param name="GoesOn">Whether the bidder, when last asked, confirmed that it will keep bidding.</param>
/// <param name="HasPriority">Whether the party has a right of first refusal.</param>
/// <param name="Command">The name of the available command, or null.</param>
/// <param name="Letter">
/// The sale confirmation to sign, in the deal/1 format; null unless the party can sign it now.
/// </param>
/// <param name="End">
/// The auction's closing statement, in the auction-end/1 format; null unless the bidder can countersign it now.
/// </param>
/// <param name="Terms">
/// The digest of the auction terms for the seller to sign; null once signed, and for other parties.
/// </param>
/// <param name="Headers">
/// The file headers of the encrypted prices for which the caller must now submit key shares. The reserve price comes
/// first, then the final offers in order of bidder number. Null if the caller has no shares to submit.
/// </param>
public sealed record AuctionActions(
    int? Number, bool IsAdmitted, string? TurnedAway, bool Leads, bool GoesOn, bool HasPriority, string? Command, string? Letter,
    ImmutableArray<string>? Headers = null, string? End = null, Digest? Terms = null)
{
    /// <summary>The pending hearings that the caller answers or decides; null if there are none.</summary>
    public ImmutableArray<AuctionHearing>? Hearings { get; init; }

    /// <summary>The terms of a supplementary notice that awaits the caller's signature as seller, or null.</summary>
    public AuctionTerms? ProposedTerms { get; init; }

    internal static AuctionActions? Of(Auction auction, Actor actor, DateTimeOffset now)
    {
        if (auction.Terms is not { } terms || !actor.Serves(auction.Announced?.Centre))
        {
            return null;
        }

        var actions = OfStage(auction, terms, actor, now);
        ImmutableArray<AuctionHearing> hearings = [.. AuctionHearingRules.PendingFor(auction, actor)];
        return hearings.IsEmpty
            ? actions
            : (actions ?? new(null, false, null, false, false, false, null, null)) with { Hearings = hearings };
    }

    private static AuctionActions? OfStage(Auction auction, AuctionTerms terms, Actor actor, DateTimeOffset now)
    {
        if (AuctionKeyShareHolders.Roles.Contains(actor.Role))
        {
            var awaitsKeyShares = auction.StageAt(now) == AuctionStage.Reserve
                && auction.Stop is null
                && !auction.Sealed.Halves.ContainsKey(AuctionKeyShareHolders.Roles.IndexOf(actor.Role) + 1);
            if (!awaitsKeyShares)
            {
                return null;
            }

            return new AuctionActions(
                null, false, null, false, false, false, "release_prices", null,
                [.. auction.Sealed.All.Values.Select(price => price.Header)]);
        }

        if (AuctioneerRules.SignsForFirm(auction, actor))
        {
            var awaitsFirmSignature = auction.FirmSignature is null
                && !auction.AwaitsReview
                && auction.StageAt(now) is AuctionStage.Sold or AuctionStage.Confirmed;
            return awaitsFirmSignature
                ? new AuctionActions(null, false, null, false, false, false, "sign_letter", auction.Deal!.ToText())
                : null;
        }

        var bidder = actor.Role == Role.Bidder ? auction.BidderOf(actor.Party) : null;
        var isSeller = actor.Role is Role.Tenderee or Role.Agency && actor.Party == terms.Seller;
        if (bidder is null && !isSeller)
        {
            return null;
        }

        var isContender = bidder is not null && auction.Contends(bidder.Number);
        var stage = auction.StageAt(now);
        var canSign = stage == AuctionStage.Sold && !auction.AwaitsReview && !auction.Letter.ContainsKey(actor.Party)
            && (isSeller || auction.Deal!.Buyer == actor.Party.Value);
        return new AuctionActions(
            bidder?.Number,
            bidder?.IsAdmitted == true,
            bidder?.TurnedAway,
            bidder is not null && auction.Top?.Number == bidder.Number,
            bidder is not null && auction.GoingOn.Contains(bidder.Number),
            auction.HasPriority(actor.Party),
            AvailableCommand(),
            canSign ? auction.Deal!.ToText() : null,
            End: bidder is { IsAdmitted: true } && AuctionRules.Over.Contains(stage)
                && !(auction.EndsSeen.TryGetValue(bidder.Number, out var seen) && seen == auction.Top?.Height)
                ? auction.EndFor(bidder.Number)?.ToText()
                : null,
            Terms: isSeller && AuctionRules.Open.Contains(stage) && !auction.Consents.ContainsKey(actor.Party)
                ? terms.ToDigest()
                : null)
        {
            ProposedTerms = isSeller && AmendmentRules.AwaitingSeller(auction, now) is not null
                ? auction.ProposedAmendment!.Terms : null,
        };

        string? AvailableCommand()
        {
            if (canSign)
            {
                return "sign_letter";
            }

            var canSealReserve = isSeller
                && terms.HasReserve
                && auction.Sealed.Reserve is null
                && stage is AuctionStage.Announced or AuctionStage.Listing;
            if (canSealReserve)
            {
                return "seal_reserve";
            }

            if (bidder is not { IsAdmitted: true })
            {
                return null;
            }

            return stage switch
            {
                AuctionStage.Listing => "make_offer",
                AuctionStage.Bidding when OfferRules.TakesOnlyMatch(auction, now)
                    && !OfferRules.IsMatch(auction, actor.Party, auction.Top!.Price) => null,
                AuctionStage.Bidding or AuctionStage.Quantity when isContender => "make_offer",
                AuctionStage.FinalOffer when isContender && !auction.Sealed.Offers.ContainsKey(bidder.Number) =>
                    "seal_final_offer",
                AuctionStage.Asking
                    when !isContender
                        && (bidder.HasOffered
                            || terms.AllGoOn
                            || auction.HasPriority(actor.Party)
                            || auction.IsAtCeiling) =>
                    "go_on",
                _ => null,
            };
        }
    }

    internal static DrawActions? OfLottery(Auction auction, Actor actor, DateTimeOffset now)
    {
        var party = DrawParties.NumberOf(actor.Role);
        return party == 0
            || !actor.Serves(auction.Announced?.Centre)
            || auction.StageAt(now) != AuctionStage.Lottery
            || party == 2 && actor.Party != auction.Terms!.Seller
            || (actor.Role == Role.Supervisor && !auction.IsSupervisedBy(actor)) ? null
            : DrawActions.OfRounds(auction.Lottery, party, now);
    }
}

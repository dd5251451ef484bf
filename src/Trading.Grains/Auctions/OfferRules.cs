using Trading.Evaluation;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Records;

namespace Trading.Grains.Auctions;

/// <summary>
/// Decides an offer atomically, so that price and end time change together. The costly signature check comes last,
/// because most offers in a race are already outbid.
/// </summary>
internal static class OfferRules
{
    /// <summary>
    /// The maximum gap between an offer's signing and receive times, so that signed offers cannot be stockpiled.
    /// </summary>
    public static readonly TimeSpan MaxSigningGap = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Accepts or refuses an offer. The signature check is a parameter, so that tests that explore the auction's states
    /// can skip it.
    /// </summary>
    internal static Decision<AuctionEvent> Decide(
        Auction state, CommandEnvelope<AuctionCommand> act, OfferRecord? offer, SignedText? statement, Func<AuctionBidder, Refusal?> checkSignature)
    {
        var now = act.ReceivedAt;
        var bidder = state.BidderOf(act.Actor.Party);
        if ((CheckStage(state, now) ?? CheckBidder(state, act, bidder)) is { } ineligible)
        {
            return ineligible;
        }

        if (offer is null)
        {
            return SignatureRefusal.StatementMalformed;
        }

        var refusal = SignedStatementVerifier.CheckFieldsMatch(("auction", offer.Auction == state.Id.Value), ("number", offer.Number == bidder!.Number))
            ?? (offer.Time < now - MaxSigningGap || offer.Time > now + MaxSigningGap ? AuctionRefusal.OfferOutdated : null)
            ?? (offer.Seen > (state.Top?.Height ?? 0) ? AuctionRefusal.OfferSawMore : null)
            ?? CheckPrice(state, act, offer)
            ?? checkSignature(bidder);
        var price = new Money(offer.PriceFen);
        if (refusal is not null)
        {
            return refusal;
        }

        var until = DeadlineAfter(state, now, price, act.Actor.Party);
        return new OfferAccepted(bidder.Number, price, until, offer.Quantity, statement) { At = now, By = Actor.Withheld };
    }

    /// <summary>
    /// Whether a bidder with a right of first refusal is matching the price of a leading bidder that has no such right.
    /// </summary>
    public static bool IsMatch(Auction state, PartyId party, Money price) =>
        state.IsTopOpenToPriority && state.Top!.Price == price && state.HasPriority(party);

    /// <summary>
    /// Whether the auction has reached its maximum length, so that it runs on only for a match of the last offer.
    /// </summary>
    public static bool TakesOnlyMatch(Auction state, DateTimeOffset now) =>
        now >= state.Moments!.Latest && state.StageAt(now) == AuctionStage.Bidding;

    private static Refusal? CheckStage(Auction state, DateTimeOffset now) => state.StageAt(now) switch
    {
        AuctionStage.Listing when state.Terms!.HasReserve && state.Sealed.Reserve is null => AuctionRefusal.ReserveNotSealed,
        AuctionStage.Listing or AuctionStage.Bidding or AuctionStage.Quantity => null,
        AuctionStage.Announced => AuctionRefusal.OffersNotBegun.With("from", UtcText.Of(state.Moments!.Listing)),
        AuctionStage.Paused => AuctionRefusal.OffersPaused,
        AuctionStage.Quiet or AuctionStage.Asking => AuctionRefusal.OffersRest.With("until", UtcText.Of(state.Moments!.Bidding)),
        AuctionStage.Lottery => AuctionRefusal.PriceAtCeiling,
        AuctionStage.FinalOffer => AuctionRefusal.OffersAreSealed,
        _ => AuctionRefusal.OffersOver.With("ended", UtcText.Of(state.Moments!.End)),
    };

    /// <summary>Checks that the bidder may take part now and uses its registered certificate.</summary>
    internal static Refusal? CheckBidder(Auction state, CommandEnvelope<AuctionCommand> act, AuctionBidder? bidder)
    {
        if (CheckAdmission(state, bidder, act.ReceivedAt) is { } refusal)
        {
            return refusal;
        }

        if (bidder!.By.Certificate != act.Actor.Certificate || bidder.Certificate is null)
        {
            return AuctionRefusal.OfferByAnotherKey;
        }

        var isOut = state.StageAt(act.ReceivedAt) != AuctionStage.Listing && !state.Contends(bidder.Number);
        return isOut ? AuctionRefusal.BidderDidNotGoOn : null;
    }

    /// <summary>Checks that a bidder is admitted and that its deposit still secures an offer.</summary>
    internal static Refusal? CheckAdmission(Auction state, AuctionBidder? bidder, DateTimeOffset now)
    {
        if (bidder is null)
        {
            return AuctionRefusal.BidderUnknown;
        }

        if (!bidder.IsAdmitted)
        {
            return AuctionRefusal.BidderNotAdmitted;
        }

        var isUnsecured = state.Rules.RefusesExpiredGuarantee && bidder.IsGuaranteeExpiredAt(now);
        return isUnsecured ? AuctionRefusal.AuctionGuaranteeExpired : null;
    }

    private static Refusal? CheckPrice(Auction state, CommandEnvelope<AuctionCommand> act, OfferRecord offer)
    {
        var (terms, price) = (state.Terms!, new Money(offer.PriceFen));
        if (TakesOnlyMatch(state, act.ReceivedAt) && !IsMatch(state, act.Actor.Party, price))
        {
            return AuctionRefusal.OffersOver.With("ended", UtcText.Of(state.Moments!.Latest!.Value));
        }

        if (!terms.IsWithinLimit(price) || offer.Quantity > PriceLadder.HighestQuantity)
        {
            return AuctionRefusal.OfferBeyondLimit.With("highest", PriceLadder.Highest);
        }

        // Refuse offers beyond the largest count that the auction's closing statement can hold.
        if (state.RulesAtAnnouncement.LimitsOffersPerAuction && state.Top?.Height >= RecordLimits.Offers)
        {
            return AuctionRefusal.TooManyAuctionOffers;
        }

        if (state.StageAt(act.ReceivedAt) == AuctionStage.Quantity)
        {
            return offer.Quantity is not { } quantity
                || price != state.Top!.Price
                || quantity % terms.Ladder.QuantityStep != 0
                || quantity <= (state.Top.Quantity ?? 0)
                ? AuctionRefusal.QuantityNotBetter.With("next", (state.Top!.Quantity ?? 0) + terms.Ladder.QuantityStep)
                : CheckSelfOutbid(state, offer);
        }

        return offer.Quantity is not null ? AuctionRefusal.QuantityNotAsked
            : state.StageAt(act.ReceivedAt) == AuctionStage.Bidding && IsMatch(state, act.Actor.Party, price) ? null
            : terms.Ladder.Check(price, state.Top?.Price, terms.IsReverse) ?? CheckSelfOutbid(state, offer);
    }

    /// <summary>Prevents a bidder from outbidding itself through a double click or a stale page.</summary>
    private static Refusal? CheckSelfOutbid(Auction state, OfferRecord offer) =>
        state.Top is { } top && top.Number == offer.Number && offer.Seen < top.Height ? AuctionRefusal.OfferOutbidsItself : null;

    /// <summary>
    /// Returns the auction's deadline after an offer. Returns null during the listing period, when offers do not move
    /// the deadline. The first offer at the ceiling price starts the period in which bidders confirm that they will
    /// continue.
    /// </summary>
    private static DateTimeOffset? DeadlineAfter(Auction state, DateTimeOffset at, Money price, PartyId party)
    {
        var (moments, times) = (state.Moments!, state.Terms!.Times);
        if (state.StageAt(at) == AuctionStage.Listing)
        {
            return null;
        }

        var isFirstAtCeiling = price == state.Terms.Ladder.Ceiling && !state.IsAtCeiling;
        if (isFirstAtCeiling)
        {
            return at + times.Asking;
        }

        // The countdown has been extended to make up for an outage. An offer received during that outage keeps the
        // extended end time, because recalculating it could shorten the countdown.
        if (times.PausesWhenDown && at < state.Interrupted?.Outage?.Until)
        {
            return moments.End;
        }

        if (state.Terms.Priority.IsEmpty || !state.RulesAtAnnouncement.HolderAnswersLastOffer)
        {
            return times.Moved(moments.End, at, moments.Latest);
        }

        // The maximum length does not cut short the time to answer an offer that a pre-emptive right can match.
        var end = state.HasPriority(party)
            ? times.Moved(moments.End, at, moments.Latest)
            : ServiceOutage.Later(times.Moved(moments.End, at, latest: null), at + FairTime.AtScreen);
        return ServiceOutage.Later(end, moments.End);
    }
}

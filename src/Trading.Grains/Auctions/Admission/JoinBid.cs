using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;

namespace Trading.Grains.Auctions;

/// <summary>
/// A partner in a joint bid, other than the applicant. The applicant's share is 100 % minus the partners' shares.
/// </summary>
/// <param name="Percent">The member's share of the funding (出资比例), in whole percent.</param>
public sealed record BidPartner(PartyId Party, int Percent)
{
    public const int Limit = 9;

    internal static bool AreValid(ImmutableArray<BidPartner> partners, PartyId applicant, AuctionTerms terms) =>
        terms.AllowsJointBids == true && partners.Length is > 0 and <= Limit
        && partners.All(one =>
            one is { Percent: > 0 and < 100 }
            && CitizenIdNumber.IsPublicId(one.Party)
            && one.Party != applicant
            && one.Party != terms.Seller)
        && partners.DistinctBy(one => one.Party).Count() == partners.Length && partners.Sum(one => one.Percent) < 100;
}

/// <summary>
/// A partner confirms its part in a joint bid (确认联合竞买). The applicant then pays, offers and signs for all members.
/// </summary>
/// <param name="Bidder">The party that submitted the joint application.</param>
/// <param name="Percent">
/// The confirming partner's share of the funding, in percent. It must match the application.
/// </param>
[Act("确认联合竞买", "Confirms the caller's share in another party's joint application.", IsFinal = true)]
[By(Role.Bidder), During(AuctionStage.Announced, AuctionStage.Listing)]
public sealed record JoinBid(PartyId Bidder, int Percent) : AuctionCommand
{
    internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act)
    {
        if (auction.HasApplied(act.Actor.Party))
        {
            return AuctionRefusal.BidderAppliedAlready;
        }

        if (act.ReceivedAt >= auction.Moments!.Applications)
        {
            return AuctionRefusal.AuctionApplicationsClosed;
        }

        var isListedWithThisShare = auction.BidderOf(Bidder)?.Partners.Contains(new(act.Actor.Party, Percent)) == true;
        if (!isListedWithThisShare)
        {
            return AuctionRefusal.BidderUnknown;
        }

        return new BidJoined(Bidder, Percent) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A partner confirmed its part in a joint bid (确认联合竞买).</summary>
[Title("确认联合竞买", "Joint bid confirmed")]
[Visible(Visibility.AtOpening)]
[ReplayCheck("admissions")]
public sealed record BidJoined(PartyId Bidder, int Percent) : AuctionEvent
{
    internal override Auction Evolve(Auction auction) =>
        auction.With(auction.Numbers.GetValueOrDefault(Bidder), bidder => bidder with { Joined = bidder.Joined.Add(By.Party) });

    internal override JoinBid ToCommand() => new(Bidder, Percent);
}

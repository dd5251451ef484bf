using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Auctions;

/// <summary>The rules for an auction that names an auction firm.</summary>
public static class AuctioneerRules
{
    /// <summary>
    /// Checks that a company's user may pause, resume or post announcements as the auction's auctioneer. Returns a
    /// refusal or null.
    /// </summary>
    public static Refusal? CheckHosting(Auction auction, Actor actor, AuctionCommand command, DateTimeOffset now)
    {
        if (auction.Terms?.Host is not { } host || !host.IsAuctioneer(actor))
        {
            return AuctionRefusal.AuctionRoleOther.With("role", actor.Role);
        }

        if (!host.IsLicensedOn(BeijingDay.Of(now)))
        {
            return AuctionRefusal.AuctionLicenceExpired;
        }

        if (command is ResumeAuction && auction.Paused is { } pause && pause.By.Party != host.Firm)
        {
            return AuctionRefusal.AuctionPauseOfAnother;
        }

        return null;
    }

    /// <summary>Whether the confirmation of the sale needs the auction firm's signature (拍卖法 第五十二条).</summary>
    internal static bool FirmSigns(Auction auction) => auction.Terms?.Host is not null && auction.RulesAtAnnouncement.AuctionFirmSigns;

    internal static bool SignsForFirm(Auction auction, Actor actor) =>
        FirmSigns(auction) && actor.Party == auction.Terms!.Host!.Firm && actor.Role is Role.Bidder or Role.Agency;

    /// <summary>Checks the sender's relationship to the auction: auctioneer, authority, seller or bidder.</summary>
    internal static Refusal? CheckParty(Auction auction, CommandEnvelope<AuctionCommand> act) => (act.Command, act.Actor.Role) switch
    {
        (TellRoom or PauseAuction or ResumeAuction, Role.Bidder or Role.Agency) =>
            CheckHosting(auction, act.Actor, act.Command, act.ReceivedAt),

        // The holder of a key share must be able to release it.
        (not ReleasePrices, Role.Supervisor) when !auction.IsSupervisedBy(act.Actor) =>
            AuctionRefusal.AuctionAuthorityOther,
        (SignLetter, _) when SignsForFirm(auction, act.Actor) => null,
        (_, Role.Tenderee or Role.Agency) when act.Actor.Party != auction.Terms!.Seller => AuctionRefusal.AuctionPartyOther,
        (ApplyToBid or JoinBid or PresentCertificate, _) when auction.Terms!.Host?.Bars(act.Actor) == true => AuctionRefusal.AuctioneerCannotBid,
        _ => null,
    };

    internal static Refusal? CheckTerms(AuctionTerms terms)
    {
        if (terms.Host is not { } host)
        {
            return null;
        }

        if (host.Firm == terms.Seller || terms.Priority.Contains(host.Firm))
        {
            return AuctionRefusal.AuctionFirmInterested;
        }

        if (!host.IsLicensedOn(BeijingDay.Of(terms.ListingEnd)))
        {
            return AuctionRefusal.AuctionLicenceExpired;
        }

        return null;
    }
}

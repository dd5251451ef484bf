using Trading.Application.Auctions;
using Trading.Application.Parties;
using Trading.Grains.Auctions;
using Trading.Grains.Shell;
using Trading.Web.Api;

namespace Trading.Web.Auctions;

/// <summary>An offer that is turned away unread is part of the pattern too that a supervisor sees.</summary>
internal sealed class OffersTurnedAway(IAuctions auctions, RefusedOffers refused, TimeProvider clock) : ITurnedAway
{
    public void Note(HttpContext http, Refusal why)
    {
        if (RateLimits.IsOffer(http) && AuctionRoutes.Find(auctions, http.Request.RouteValues["auction"] as string ?? "") is { } auction)
        {
            refused.Note(auction.Shown.Room.Id, Person.Of(http.User)!.Party, why, clock.GetUtcNow());
        }
    }
}

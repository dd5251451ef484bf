using System.Threading.RateLimiting;
using Trading.Application.Platform;
using Trading.Grains.Auctions;
using Trading.Grains.Shell;

namespace Trading.Application.Auctions;

/// <summary>
/// How many offers one bidder may make in an auction. Beyond it they are refused before they reach the auction, so that a machine gone wild,
/// or sent to fill the queue in the last seconds, holds up nobody else.
/// </summary>
public sealed class OfferPace(ApiLimits limits) : IDisposable
{
    private readonly PartitionedRateLimiter<(AuctionId Auction, PartyId Party)> _limiter =
        PartitionedRateLimiter.Create<(AuctionId Auction, PartyId Party), (AuctionId, PartyId)>(key => RateLimitPartition.GetTokenBucketLimiter(
            key, _ => new TokenBucketRateLimiterOptions
            {
                TokenLimit = 2 * limits.OffersPerSecond,
                TokensPerPeriod = limits.OffersPerSecond,
                ReplenishmentPeriod = TimeSpan.FromSeconds(1),
                QueueLimit = 0,
            }));

    /// <summary>Whether there is room for one more now.</summary>
    public bool Takes(AuctionId auction, PartyId party)
    {
        using var lease = _limiter.AttemptAcquire((auction, party));
        return lease.IsAcquired;
    }

    public void Dispose() => _limiter.Dispose();
}

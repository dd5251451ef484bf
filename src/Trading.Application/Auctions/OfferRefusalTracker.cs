using System.Collections.Concurrent;
using System.Collections.Immutable;
using Trading.Grains.Auctions;
using Trading.Grains.Shell;

namespace Trading.Application.Auctions;

/// <summary>The count and time range of one bidder's refusals with the same code.</summary>
public sealed record OfferRefusalSummary(PartyId Party, Refusal Refusal, long Count, DateTimeOffset First, DateTimeOffset Last);

/// <summary>
/// Counts refused auction offers in memory, by bidder and refusal code, so that a supervisor can intervene in time.
/// Refused offers that the server has read are also in the journal. Requests rejected by the per-minute rate limit are
/// only counted, so that a flood of requests cannot cause a flood of writes.
/// </summary>
public sealed class OfferRefusalTracker
{
    /// <summary>
    /// The maximum number of (bidder, refusal code) pairs counted per auction. Refusals of further pairs appear only in
    /// the journal.
    /// </summary>
    public const int Limit = 5_000;

    private readonly ConcurrentDictionary<AuctionId, ConcurrentDictionary<(PartyId Party, string Code), OfferRefusalSummary>> _auctions = [];

    public void Track(AuctionId auction, PartyId party, Refusal refusal, DateTimeOffset at)
    {
        if (refusal.Code == nameof(AuctionRefusal.AuctionUnknown))
        {
            return;
        }

        var patterns = _auctions.GetOrAdd(auction, _ => []);
        if (patterns.Count < Limit || patterns.ContainsKey((party, refusal.Code)))
        {
            patterns.AddOrUpdate(
                (party, refusal.Code), key => new OfferRefusalSummary(key.Party, refusal, 1, at, at),
                (_, before) => before with { Count = before.Count + 1, Last = at });
        }
    }

    /// <summary>Returns an auction's refusal patterns, most frequent first.</summary>
    public ImmutableArray<OfferRefusalSummary> Of(AuctionId auction) =>
        [
            .. _auctions.TryGetValue(auction, out var patterns)
                ? patterns.Values.OrderByDescending(one => one.Count).ThenBy(one => one.First)
                : Enumerable.Empty<OfferRefusalSummary>()
        ];
}

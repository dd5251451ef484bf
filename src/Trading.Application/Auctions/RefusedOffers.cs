using System.Collections.Concurrent;
using System.Collections.Immutable;
using Trading.Grains.Auctions;
using Trading.Grains.Shell;

namespace Trading.Application.Auctions;

/// <summary>One refusal that a bidder met again and again.</summary>
public sealed record RefusedPattern(PartyId Party, Refusal Refusal, long Count, DateTimeOffset First, DateTimeOffset Last);

/// <summary>
/// What is refused in running auctions, by bidder and cause, so that a supervisor sees a pattern while it can still step in. It counts since
/// this process began. Every attempt that was read is also in the journal, where it is looked up after the auction; one that was not, since
/// its person asked for too much in a minute, is only counted: a flood that is written down has reached its aim.
/// </summary>
public sealed class RefusedOffers
{
    /// <summary>Bidders and causes remembered of one auction; further ones are in the journal alone.</summary>
    public const int Limit = 5_000;

    private readonly ConcurrentDictionary<AuctionId, ConcurrentDictionary<(PartyId Party, string Code), RefusedPattern>> _auctions = [];

    public void Note(AuctionId auction, PartyId party, Refusal refusal, DateTimeOffset at)
    {
        if (refusal.Code == nameof(AuctionRefusal.AuctionUnknown))
        {
            return;
        }

        var patterns = _auctions.GetOrAdd(auction, _ => []);
        if (patterns.Count < Limit || patterns.ContainsKey((party, refusal.Code)))
        {
            patterns.AddOrUpdate(
                (party, refusal.Code), key => new RefusedPattern(key.Party, refusal, 1, at, at),
                (_, before) => before with { Count = before.Count + 1, Last = at });
        }
    }

    /// <summary>The most frequent first.</summary>
    public ImmutableArray<RefusedPattern> Of(AuctionId auction) =>
        [.. _auctions.TryGetValue(auction, out var patterns) ? patterns.Values.OrderByDescending(one => one.Count).ThenBy(one => one.First) : Enumerable.Empty<RefusedPattern>()];
}

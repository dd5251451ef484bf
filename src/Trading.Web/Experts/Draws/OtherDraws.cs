using System.Collections.Concurrent;
using System.Collections.Immutable;
using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;
using Trading.Web.Following;

namespace Trading.Web.Draws;

/// <summary>
/// Draws that are part of something else, by the same three rounds: coefficients at openings, the first of tied bids and of invitees, and lots at auctions.
/// From public events alone, for the test of evenness.
/// </summary>
internal sealed class OtherDraws : IFollower
{
    private static readonly ImmutableHashSet<string> OfTenders =
        [GrainJson.NameOf(typeof(DrawRecordClosed)), GrainJson.NameOf(typeof(CoefficientDrawn)), GrainJson.NameOf(typeof(TiesDrawn)), GrainJson.NameOf(typeof(InviteesDrawn))];

    private static readonly ImmutableHashSet<string> OfAuctions = [GrainJson.NameOf(typeof(LotteryMoved)), GrainJson.NameOf(typeof(LotDrawn))];

    /// <summary>The pool of the last draw that was fixed, by stream and lot; an auction has no lot.</summary>
    private readonly ConcurrentDictionary<(StreamId, LotId), int> _pools = new();

    /// <summary>By the seed: one lot may hold two draws.</summary>
    private readonly ConcurrentDictionary<Digest, (int Pool, ImmutableArray<int> Places)> _drawn = new();

    /// <summary>The size of each pool and the place drawn from it, in no order.</summary>
    public IEnumerable<(int Pool, ImmutableArray<int> Places)> All => _drawn.Values;

    public ValueTask Follow(MaskedItem item, CancellationToken cancellation)
    {
        if (item is MaskedItem.Happened { Event: var recorded })
        {
            if (OfTenders.Contains(recorded.Type) && recorded.Stream.KeyOf(TenderGrain.Kind) is not null)
            {
                Take(recorded.Stream, EventCodec<TenderEvent>.Instance.Decode(recorded));
            }
            else if (OfAuctions.Contains(recorded.Type) && recorded.Stream.KeyOf(AuctionGrain.Kind) is not null)
            {
                Take(recorded.Stream, EventCodec<AuctionEvent>.Instance.Decode(recorded));
            }
        }

        return ValueTask.CompletedTask;
    }

    private void Take(StreamId stream, object happened)
    {
        switch (happened)
        {
            case DrawRecordClosed e:
                _pools[(stream, e.Lot)] = DrawRecord.Parse(e.Record).PoolSize;
                break;
            case CoefficientDrawn e:
                Add((stream, e.Lot), e.Seed);
                break;
            case TiesDrawn e:
                Add((stream, e.Lot), e.Seed);
                break;
            case InviteesDrawn e:
                Add((stream, e.Lot), e.Seed);
                break;
            case LotteryMoved { Step: RecordFixed e }:
                _pools[(stream, default)] = DrawRecord.Parse(e.Record).PoolSize;
                break;
            case LotDrawn e:
                Add((stream, default), e.Seed);
                break;
        }
    }

    private void Add((StreamId, LotId) of, Digest seed)
    {
        if (_pools.TryGetValue(of, out var pool))
        {
            _drawn[seed] = (pool, DrawCore.Draw(seed, pool, take: 1, reserve: 0).Indices);
        }
    }
}

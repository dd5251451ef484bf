using System.Collections.Concurrent;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Following;

namespace Trading.Web.Frameworks;

/// <summary>The tenders with a public shortlist, closed ones too: an agreement may follow after the record. Made of public events alone.</summary>
internal sealed class ShortlistedTenders : IFollower
{
    private static readonly string Determined = GrainJson.NameOf(typeof(ShortlistDetermined));

    private readonly ConcurrentDictionary<TenderId, bool> _tenders = [];

    /// <summary>By number, so that a desk keeps its order.</summary>
    public IEnumerable<TenderId> All => _tenders.Keys.OrderBy(one => one.Value, StringComparer.Ordinal);

    public ValueTask Follow(MaskedItem item, CancellationToken cancellation)
    {
        if (item is MaskedItem.Happened { Event: var recorded } && recorded.Type == Determined && recorded.Stream.KeyOf(TenderGrain.Kind) is { } key)
        {
            _tenders[TenderId.Create(key)] = true;
        }

        return ValueTask.CompletedTask;
    }
}

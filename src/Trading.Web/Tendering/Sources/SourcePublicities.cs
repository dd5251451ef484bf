using System.Collections.Immutable;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Following;

namespace Trading.Web.Sources;

/// <summary>The publicities of single sources, which come before any notice and so stand in no list of notices. Made of public events alone.</summary>
internal sealed class SourcePublicities : IFollower
{
    /// <summary>Of those that are over, so many are kept; each stays on its tender's page for good.</summary>
    public const int Kept = 100;

    private static readonly string Stated = GrainJson.NameOf(typeof(SourceStated));

    private volatile ImmutableList<(TenderId Tender, SourceStated Stated)> _all = [];

    /// <summary>The last one first.</summary>
    public ImmutableList<(TenderId Tender, SourceStated Stated)> All => _all;

    public ValueTask Follow(MaskedItem item, CancellationToken cancellation)
    {
        if (item is MaskedItem.Happened { Event: var recorded } && recorded.Type == Stated && recorded.Stream.KeyOf(TenderGrain.Kind) is { } key
            && EventCodec<TenderEvent>.Instance.Decode(recorded) is SourceStated stated)
        {
            var others = _all.Where(one => one.Tender.Value != key || one.Stated.Lot != stated.Lot).Where((one, place) => place < Kept || one.Stated.Until > stated.At);
            _all = [.. stated.Until is null ? others : others.Prepend((TenderId.Create(key), stated))];
        }

        return ValueTask.CompletedTask;
    }
}

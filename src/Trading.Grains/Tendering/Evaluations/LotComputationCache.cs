using System.Runtime.CompilerServices;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Caches a value computed from a lot's state, because many users view the same state and score sheets can have
/// thousands of lines. State is immutable, so an entry is valid as long as the lot, tender and legal rule objects are
/// the same instances. Entries are garbage-collected with their lot.
/// </summary>
internal sealed class LotComputationCache<T>(Func<Tender, Lot, T> compute)
{
    private readonly ConditionalWeakTable<Lot, Entry> _entries = [];

    public T Of(Tender tender, Lot lot)
    {
        if (_entries.TryGetValue(lot, out var cached) && IsSame(cached.Tender, tender))
        {
            return cached.Value;
        }

        var value = compute(tender, lot);
        _entries.AddOrUpdate(lot, new Entry(tender, value));
        return value;
    }

    private static bool IsSame(Tender one, Tender other) => ReferenceEquals(one, other)
        || ReferenceEquals(one.Lots, other.Lots)
            && ReferenceEquals(one.Law, other.Law)
            && ReferenceEquals(one.Notice, other.Notice)
            && ReferenceEquals(one.Registration, other.Registration);

    private sealed record Entry(Tender Tender, T Value);
}

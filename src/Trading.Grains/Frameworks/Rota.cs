using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>The shortlist of one item, whose order is that of the turns (第110号令 34). Who has gone keeps its place and is passed over.</summary>
/// <param name="First">How many the first tender shortlisted.</param>
public sealed record Rota(ImmutableArray<PartyId> Order, int First)
{
    /// <summary>The place behind that of the last turn.</summary>
    public int Next { get; init; }

    /// <summary>Whose call-off the purchaser took back: no purchaser steps over a supplier by asking and cancelling.</summary>
    public ImmutableArray<PartyId> Owed { get; init; } = [];

    internal IEnumerable<PartyId> Coming() => Owed.Concat(Order.Skip(Next)).Concat(Order.Take(Next));

    internal Rota After(PartyId turn) => Owed.Contains(turn) ? this with { Owed = Owed.Remove(turn) } : this with { Next = Order.IndexOf(turn) + 1 };
}

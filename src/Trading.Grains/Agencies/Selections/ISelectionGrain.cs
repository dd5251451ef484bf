using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Grains.Selections;

/// <summary>One selection, by its <see cref="SelectionId"/>.</summary>
public interface ISelectionGrain : IDecidingGrain<SelectionCommand>, ITimedGrain
{
    /// <summary>What anybody may see; null before it was published.</summary>
    [AlwaysInterleave]
    Task<SelectionRoom?> View();

    /// <summary>What an actor can do next; null for somebody who has no part in it.</summary>
    [AlwaysInterleave]
    Task<SelectionActions?> ActionsOf(Actor actor);
}

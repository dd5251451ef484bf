using Trading.Grains.Outages;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;

namespace Trading.Grains.Draws;

/// <summary>One draw, by its <see cref="DrawId"/>.</summary>
public interface IDrawGrain : IDecidingGrain<DrawCommand>, ITimedGrain
{
    /// <summary>What the draw room shows to anybody; null before the draw was opened.</summary>
    [AlwaysInterleave]
    Task<DrawRoom?> View();

    /// <summary>All of it, names included once they are open: for the machine beside the draw, and whoever checked the right to see them.</summary>
    [AlwaysInterleave]
    Task<Draw?> Dossier();

    /// <summary>Whom to call; null for everybody but the draw's notifier.</summary>
    [AlwaysInterleave]
    Task<DrawCalls?> CallsFor(Actor actor);

    /// <summary>The copy of the letter that waits to be printed, for the printer's machine; null for everybody but attestation, and where none waits.</summary>
    [AlwaysInterleave]
    Task<LetterJob?> LetterFor(Actor actor);

    /// <summary>What an actor can do next and needs for it; null for who has no part in the draw.</summary>
    [AlwaysInterleave]
    Task<DrawActions?> ActionsOf(Actor actor);
}

using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Outages;

/// <summary>An expert draw, agency selection or framework agreement whose time limits an outage has stopped.</summary>
/// <param name="Kind">The kind of its stream.</param>
/// <param name="Participants">The parties who are told of the pause and of its end.</param>
/// <param name="ResumesAt">The announced end of the pause, or null.</param>
public sealed record PausedProcedure(
    string Kind, string Id, string Name, CentreId? Centre, ImmutableArray<PartyId> Participants, ProcedurePause Pause,
    DateTimeOffset? ResumesAt)
{
    /// <summary>The procedure's page. Its API has the same path below <c>/api</c>.</summary>
    public string Path() => $"/{Kind}s/{Id}";
}

/// <summary>Lists the paused procedures that have no tasks and messages of their own for a pause.</summary>
public interface IPausedProcedures : IReadModel
{
    Task<ImmutableArray<PausedProcedure>> Read(CancellationToken cancellation);
}

/// <summary>A grain that <see cref="IPausedProcedures"/> lists.</summary>
public interface IPausableGrain : IGrainWithStringKey
{
    /// <summary>Returns the latest pause; null if there is none, or if everybody acted without an announcement.</summary>
    [AlwaysInterleave]
    Task<PausedProcedure?> ReadPause();
}

using System.Text.Json;
using Microsoft.Extensions.Logging;
using Trading.Grains.Journal;

namespace Trading.Grains.Shell;

/// <summary>
/// Writes a grain's snapshots periodically in the background, and loads the latest. A failure here only slows the next
/// activation.
/// </summary>
internal sealed class SnapshotWriter<TState>(ISnapshotStore? snapshots, ILogger log) where TState : class
{
    /// <summary>The number of events between snapshots.</summary>
    public const int EventsPerSnapshot = 1000;

    /// <summary>The minimum number of new events for a snapshot on deactivation.</summary>
    private const int MinEventsOnDeactivation = 100;

    /// <summary>A build id that changes with any code that computes or serialises state.</summary>
    private static readonly string Build = string.Join(
        ' ', new[] { typeof(TState), typeof(StateJson), typeof(Evaluation.Money), typeof(Proofs.Primitives.Digest) }
            .Select(type => type.Module.ModuleVersionId.ToString("N")).Distinct());

    private long _snapshotVersion;
    private Task _pendingSave = Task.CompletedTask;

    /// <summary>Returns the latest snapshot written by this build; null if it is missing or unreadable.</summary>
    public async Task<(TState State, StreamHead Head)?> Find(StreamId stream, CancellationToken cancellation)
    {
        try
        {
            return snapshots is not null && await snapshots.Find(stream, cancellation) is { } found && found.Build == Build
                ? (JsonSerializer.Deserialize<TState>(found.State, StateJson.Options)!, found.Head)
                : null;
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            GrainLogMessages.SnapshotNotRead(log, failure.Message);
            return null;
        }
    }

    /// <summary>Records the version of the snapshot from which the grain was activated.</summary>
    public void OnActivated(long version) => _snapshotVersion = version;

    /// <summary>Starts a snapshot of the new durable state if one is due, without blocking.</summary>
    public void WriteIfDue(StreamId stream, TState state, StreamHead head)
    {
        if (snapshots is not null && head.Version - _snapshotVersion >= EventsPerSnapshot && _pendingSave.IsCompleted)
        {
            _snapshotVersion = head.Version;
            _pendingSave = Task.Run(() => Save(stream, state, head));
        }
    }

    /// <summary>Writes a snapshot on deactivation, if worthwhile, for the next activation to start from.</summary>
    public async Task WriteOnDeactivation(StreamId stream, TState state, StreamHead head)
    {
        await _pendingSave;
        if (snapshots is not null && head.Version >= EventsPerSnapshot && head.Version - _snapshotVersion >= MinEventsOnDeactivation)
        {
            await Task.Run(() => Save(stream, state, head));
        }
    }

    private async Task Save(StreamId stream, TState state, StreamHead head)
    {
        try
        {
            await snapshots!.Save(stream, new Snapshot(Build, head, JsonSerializer.SerializeToUtf8Bytes(state, StateJson.Options)));
        }
        catch (Exception failure)
        {
            GrainLogMessages.SnapshotNotKept(log, failure.Message);
        }
    }
}

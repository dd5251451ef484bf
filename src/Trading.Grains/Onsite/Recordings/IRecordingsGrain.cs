using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Recordings;

/// <summary>A tender's audio and video recordings, keyed by tender id.</summary>
public interface IRecordingsGrain : IDecidingGrain<RecordingCommand>
{
    /// <summary>The stream kind under which the journal stores this grain's events.</summary>
    const string Kind = "recordings";

    /// <summary>
    /// Returns the grain's whole committed state. It includes the centre's secret for each recorded segment, so callers
    /// must check the user's access rights.
    /// </summary>
    [AlwaysInterleave]
    Task<TenderRecordings> Whole();
}

public sealed class RecordingsGrain(GrainServices services)
    : DecidingGrain<TenderRecordings, RecordingCommand, RecordingEvent, RecordingRules>(services, IRecordingsGrain.Kind), IRecordingsGrain
{
    public Task<TenderRecordings> Whole() => Task.FromResult(State);
}

public sealed class RecordingRules : IDecider<TenderRecordings, RecordingCommand, RecordingEvent>
{
    public static TenderRecordings Initial(string key) => new(TenderId.Create(key));

    public static TenderRecordings Evolve(TenderRecordings state, RecordingEvent @event) => @event.Evolve(state);

    public static Decision<RecordingEvent> Decide(TenderRecordings state, CommandEnvelope<RecordingCommand> act) =>
        CommandDefinition.Of(act.Command.GetType()).By.Roles.Contains(act.Actor.Role) ? act.Command.Decide(state, act) : RecordingRefusal.RecordingRoleOther;
}

/// <summary>Base type of recording commands. Each is defined beside its event.</summary>
public abstract record RecordingCommand
{
    /// <summary>The decision that accepts a command without producing events.</summary>
    private protected static Decision<RecordingEvent> Nothing => ImmutableArray<RecordingEvent>.Empty;

    /// <summary>
    /// Validates the command and returns its events or a refusal. The sender's role has already been checked; the other
    /// checks run in the order of <see cref="RecordingRefusal"/>.
    /// </summary>
    internal abstract Decision<RecordingEvent> Decide(TenderRecordings state, CommandEnvelope<RecordingCommand> act);
}

/// <summary>Base type of commands restricted to the centre's key-share holders.</summary>
public abstract record RecordingKeeperCommand : RecordingCommand
{
    /// <summary>The centre's current key-share holders; set by the server.</summary>
    public required RecordingKeyShareHolders Keepers { get; init; }

    internal sealed override Decision<RecordingEvent> Decide(
        TenderRecordings state, CommandEnvelope<RecordingCommand> act)
    {
        if (state.Takes.IsEmpty)
        {
            return RecordingRefusal.NothingRecorded;
        }

        if (CentreRefusal.Check(state.Centre, act.Actor) is { } wrongCentre)
        {
            return wrongCentre;
        }

        if (Keepers.Centre == state.Centre && Keepers.NumberOf(act.Actor) is > 0 and var holder)
        {
            return Decide(state, act, holder);
        }

        return RecordingRefusal.NotRecordingKeeper;
    }

    private protected abstract Decision<RecordingEvent> Decide(TenderRecordings state, CommandEnvelope<RecordingCommand> act, int keeper);
}

/// <summary>Base type of recording events. Their JSON is permanent and pinned by golden files.</summary>
public abstract record RecordingEvent : IActEvent
{
    /// <summary>The command's receive time.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>
    /// The party, certificate and role that caused the event. Events that store a recording segment name the system
    /// instead, so that they do not identify an expert.
    /// </summary>
    public required Actor By { get; init; }

    internal abstract TenderRecordings Evolve(TenderRecordings state);
}

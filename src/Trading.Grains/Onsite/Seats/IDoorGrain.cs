using Trading.Grains.Shell;

namespace Trading.Grains.Workstations;

/// <summary>A centre's entry log for one day, keyed by <see cref="DoorId"/>.</summary>
public interface IDoorGrain : IDecidingGrain<DoorCommand>
{
    /// <summary>The stream kind under which the journal stores this grain's events.</summary>
    const string Kind = "door";

    /// <summary>Returns the committed state. It names committee members, so callers must check access.</summary>
    [AlwaysInterleave]
    Task<DoorDay> View();
}

public sealed class DoorGrain(GrainServices services) : DecidingGrain<DoorDay, DoorCommand, DoorEvent, EntryControlRules>(services, IDoorGrain.Kind), IDoorGrain
{
    public Task<DoorDay> View() => Task.FromResult(State);
}

/// <summary>
/// Rules for entry to the evaluation area. Attestation staff record who enters, but only at their own centre. The
/// system reports whether people are at their seats.
/// </summary>
public sealed class EntryControlRules : IDecider<DoorDay, DoorCommand, DoorEvent>
{
    public static DoorDay Initial(string key)
    {
        var id = DoorId.Parse(key);
        return new DoorDay(id.Centre, id.Day);
    }

    public static DoorDay Evolve(DoorDay state, DoorEvent @event) => @event.Evolve(state);

    public static Decision<DoorEvent> Decide(DoorDay state, CommandEnvelope<DoorCommand> act) =>
        (act.Actor.Role != (Acts.CommandDefinition.Of(act.Command.GetType()).Words.IsAutomatic
            ? Role.Platform
            : Role.Attestation)
            ? EntryControlRefusal.DoorRoleOther
            : CentreRefusal.Check(state.Centre, act.Actor)) is { } refusal
            ? refusal : act.Command.Decide(state, act);
}

using Trading.Grains.Shell;

namespace Trading.Grains.Workstations;

/// <summary>One day at the doors of one centre, by its <see cref="DoorId"/>.</summary>
public interface IDoorGrain : IDecidingGrain<DoorCommand>
{
    /// <summary>The kind of its streams.</summary>
    const string Kind = "door";

    /// <summary>From durable state. It names members of committees: for whoever checked the right to see them.</summary>
    [AlwaysInterleave]
    Task<DoorDay> View();
}

public sealed class DoorGrain(GrainServices services) : DecidingGrain<DoorDay, DoorCommand, DoorEvent, DoorRules>(services, IDoorGrain.Kind), IDoorGrain
{
    public Task<DoorDay> View() => Task.FromResult(State);
}

/// <summary>Attestation keeps the doors of its own centre; the platform says what it sees of the seats.</summary>
public sealed class DoorRules : IDecider<DoorDay, DoorCommand, DoorEvent>
{
    public static DoorDay Initial(string key)
    {
        var id = DoorId.Parse(key);
        return new DoorDay(id.Centre, id.Day);
    }

    public static DoorDay Evolve(DoorDay state, DoorEvent @event) => @event.Evolve(state);

    public static Decision<DoorEvent> Decide(DoorDay state, Act<DoorCommand> act) =>
        (act.Actor.Role != (Acts.ActDefinition.Of(act.Command.GetType()).Words.IsAutomatic ? Role.Platform : Role.Attestation) ? DoorRefusal.DoorRoleOther : CentreRefusal.Check(state.Centre, act.Actor)) is { } refusal
            ? refusal : act.Command.Decide(state, act);
}

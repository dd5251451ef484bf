using Trading.Grains.Acts;
using Trading.Grains.Settings;
using Trading.Grains.Shell;

namespace Trading.Grains.Outages;

public abstract record OutageCommand
{
    /// <summary>Whether the command is about one procedure, which can belong to any centre.</summary>
    internal virtual bool ConcernsOneProcedure => false;

    internal abstract Decision<OutageEvent> Decide(OutageRegister register, CommandEnvelope<OutageCommand> act);
}

public abstract record OutageEvent : IActEvent
{
    public required DateTimeOffset At { get; init; }

    public required Actor By { get; init; }

    internal abstract OutageRegister Evolve(OutageRegister register);
}

/// <summary>
/// Rules for outage commands. An installation can host several trading centres, and an outage affects them all. Only
/// the first centre may report an outage, because that centre operates the installation.
/// </summary>
public sealed class OutageRules : IDecider<OutageRegister, OutageCommand, OutageEvent>
{
    public static OutageRegister Initial(string key) => new();

    public static OutageRegister Evolve(OutageRegister state, OutageEvent @event) => @event.Evolve(state);

    public static Decision<OutageEvent> Decide(OutageRegister state, CommandEnvelope<OutageCommand> act) =>
        !CommandDefinition.Of(act.Command.GetType()).By.Roles.Contains(act.Actor.Role)
            ? SettingsRefusal.NotThisActor.With("role", act.Actor.Role)
            : !act.Command.ConcernsOneProcedure && CentreRefusal.Check(null, act.Actor) is { } elsewhere ? elsewhere
            : act.Command.Decide(state, act);
}

using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Parties;

/// <summary>
/// Rules for a party's registration, keys and roles. The calling code must already have verified the user's role. These
/// rules see only one party's state, and the user may belong to another party.
/// </summary>
public sealed class PartyRules : IDecider<Party, PartyCommand, PartyEvent>
{
    /// <summary>The maximum length of a reason.</summary>
    public const int ReasonLimit = 500;

    public static Party Initial(string key) => new(PartyId.Create(key));

    public static Party Evolve(Party state, PartyEvent @event) => AbsenceCoverRules.WithoutExpiredCovers(@event.Evolve(state), @event.At);

    public static Decision<PartyEvent> Decide(Party state, CommandEnvelope<PartyCommand> act)
    {
        if (!MaySend(state, act))
        {
            return PartyRefusal.NotThisActor.With("role", act.Actor.Role);
        }

        if (act.Command is RegisterParty && state.IsRegistered)
        {
            return PartyRefusal.AlreadyRegistered;
        }

        if (act.Command is not (RegisterParty or BindCertificate) && !state.IsRegistered)
        {
            return PartyRefusal.NotRegistered;
        }

        return act.Command.Decide(AbsenceCoverRules.WithoutExpiredCovers(state, act.ReceivedAt), act);
    }

    /// <summary>
    /// Whether the caller may send the command to this party. If the command is open to <c>Role.Public</c>, the caller
    /// must belong to the party. For a self-service command, the caller must also use one of the party's unrevoked
    /// signing certificates.
    /// </summary>
    private static bool MaySend(Party state, CommandEnvelope<PartyCommand> act)
    {
        var (actor, by) = (act.Actor, CommandDefinition.Of(act.Command.GetType()).By);
        var isItself = actor.Party == state.Id;
        return actor.Role == Role.Platform
            || (by.Roles.Contains(Role.Public) ? isItself : by.Roles.Contains(actor.Role) && act.Command.IsOpenTo(state, actor))
            || (by.IsForItself && isItself && state.Live(actor.Certificate) is { IsPerson: true });
    }
}

using Trading.Grains.Shell;

namespace Trading.Grains.Revocations;

/// <summary>
/// Rules of the CRL register. An older CRL never replaces a newer one, so a revocation cannot be rolled back.
/// </summary>
public sealed class RevocationRules : IDecider<RevocationBook, RevocationCommand, RevocationEvent>
{
    public static RevocationBook Initial(string key) => new(key);

    public static RevocationBook Evolve(RevocationBook state, RevocationEvent @event) => RevocationBook.Evolve(state, @event);

    public static Decision<RevocationEvent> Decide(RevocationBook state, CommandEnvelope<RevocationCommand> act) => act.Command switch
    {
        _ when act.Actor.Role != Role.Platform => RevocationRefusal.NotThisActor.With("role", act.Actor.Role),
        TakeRevocationList c => Take(state, act, c),
        MissRevocationList c => state.Missed.ContainsKey(c.Address) ? RevocationRefusal.RevocationListMissedAlready.With("address", c.Address)
            : new RevocationListMissed(c.Address, c.Cause) { At = act.ReceivedAt, By = act.Actor },
        _ => throw new ArgumentOutOfRangeException(nameof(act), act.Command, "An unknown command on revocation lists."),
    };

    private static Decision<RevocationEvent> Take(RevocationBook state, CommandEnvelope<RevocationCommand> act, TakeRevocationList c)
    {
        var last = state.Lists.Values.LastOrDefault(one => one.Signer == c.Signer && one.Part == TakenList.PartitionOf(c.Points));
        return last?.List == c.List && !state.Missed.ContainsKey(c.Address) ? RevocationRefusal.RevocationListKnown.With("list", c.List)
            : last is not null && c.ThisUpdate < last.ThisUpdate ? RevocationRefusal.RevocationListOlder.With("made", c.ThisUpdate)
            : new RevocationListTaken(
                c.Address, c.List, c.Signer, c.Issuer, c.Number, c.ThisUpdate, c.NextUpdate, c.Revoked,
                c.Points) { At = act.ReceivedAt, By = act.Actor };
    }
}

using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Parties;

/// <summary>Rejects a key succession request (不予确认密钥接替).</summary>
[Act("不予确认密钥接替", "Rejects a key succession request, with a reason.", IsFinal = true)]
[By(Role.Reception, Role.Supervisor, Role.SystemAdministrator, Role.SecurityAdministrator, Role.AuditAdministrator)]
public sealed record TurnDownSuccession(int Number, string Reason) : PartyCommand
{
    internal override Decision<PartyEvent> Decide(Party party, CommandEnvelope<PartyCommand> act)
    {
        if (KeySuccessionRules.Find(party, act, Number, out var asked) is { } refusal)
        {
            return refusal;
        }

        if (!KeySuccessionRules.OfficesFor(party.Kind, asked!.IsSitting).Contains(act.Actor.Role))
        {
            return PartyRefusal.SecondOfficerNeeded;
        }

        if (Reason is not { Length: > 0 and <= PartyRules.ReasonLimit })
        {
            return PartyRefusal.ReasonTooLong.With("limit", PartyRules.ReasonLimit);
        }

        return new SuccessionEnded(Number, Reason) { At = act.ReceivedAt, By = act.Actor };
    }
}

using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using static Trading.Grains.Parties.PartyRefusal;

namespace Trading.Grains.Parties;

/// <summary>
/// The rules for replacing one of the three administrators (更换管理员). One of the other two requests the change and the
/// other confirms it. The change is atomic, so the role is never vacant.
/// </summary>
internal static class AdministratorReplacementRules
{
    /// <summary>
    /// Finds the pending request to replace an administrator. Returns a refusal if there is no such request, or if it
    /// concerns the caller's own role.
    /// </summary>
    public static Refusal? Find(PartyView party, CommandEnvelope<PartyCommand> act, int number, out Replacement? request)
    {
        request = party.Waiting(act.ReceivedAt).FirstOrDefault(one => one.Number == number);
        return request is null ? ReplacementUnknown.With("number", number)
            : request.Office == act.Actor.Role ? OwnOffice
            : null;
    }

    /// <summary>Returns a refusal if the replacement is not allowed, or null.</summary>
    public static Refusal? Check(PartyView party, CommandEnvelope<PartyCommand> act, Role office, Digest? former, Digest? successor)
    {
        if (!RoleRules.AdministratorRoles.Contains(office) || former == successor)
        {
            return ReplacementMalformed;
        }

        if (act.Actor.Role == office)
        {
            return OwnOffice;
        }

        if (former is { } old)
        {
            if (party.Live(old) is not { } holder)
            {
                return CertificateUnknown.With("certificate", old);
            }

            if (!holder.Holds(office))
            {
                return RoleNotHeld.With("role", office);
            }
        }

        return successor is { } next ? CheckSuccessor(party, act, office, next)
            : party.Holders(office, act.ReceivedAt).All(holder => holder.Id == former) ? LastAdministrator.With("role", office)
            : null;
    }

    /// <summary>Removes an administrator replacement request from the party once it has been decided.</summary>
    public static Party RemoveRequest(Party party, int number) => party with { Replacements = [.. party.Replacements.Where(one => one.Number != number)] };

    private static Refusal? CheckSuccessor(
        PartyView party, CommandEnvelope<PartyCommand> act, Role office, Digest successor)
    {
        if (party.Live(successor) is not { } next)
        {
            return SuccessorUnknown.With("certificate", successor);
        }

        if (!next.IsPerson)
        {
            return NotAPerson;
        }

        if (!next.IsGoodAt(act.ReceivedAt))
        {
            return CertificateEnded.With("ended", next.NotAfter);
        }

        if (next.Roles.Contains(office))
        {
            return RoleHeld.With("role", office);
        }

        return RoleRules.CheckSeparationOfDuties(party, next, office);
    }
}

/// <summary>Base type of administrator changes. The sender must hold an administrator role in this party.</summary>
public abstract record ReplacementCommand : PartyCommand
{
    internal sealed override bool IsOpenTo(Party party, Actor actor) =>
        actor.Party == party.Id && party.RolesOf(actor.Certificate).Contains(actor.Role);
}

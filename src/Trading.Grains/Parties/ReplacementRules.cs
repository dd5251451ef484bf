using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using static Trading.Grains.Parties.PartyRefusal;

namespace Trading.Grains.Parties;

/// <summary>
/// 更换管理员: the holder of one of the three offices changes by the two others, one of whom asks and one confirms. The confirmation
/// does it as a whole, so that there is no moment without a holder, and neither of the two can do it alone.
/// </summary>
internal static class ReplacementRules
{
    /// <summary>The request, where it can still be decided on by this person.</summary>
    public static Refusal? Find(PartyView party, Act<PartyCommand> act, int number, out Replacement? asked)
    {
        asked = party.Waiting(act.ReceivedAt).FirstOrDefault(one => one.Number == number);
        return asked is null ? ReplacementUnknown.With("number", number)
            : asked.Office == act.Actor.Role ? OwnOffice
            : null;
    }

    /// <summary>Why the office cannot change hands so; null where it can.</summary>
    public static Refusal? Check(PartyView party, Act<PartyCommand> act, Role office, Digest? former, Digest? successor)
    {
        if (!RoleRules.Offices.Contains(office) || former == successor)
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

    /// <summary>The party without a request that is decided.</summary>
    public static Party Without(Party party, int number) => party with { Replacements = [.. party.Replacements.Where(one => one.Number != number)] };

    private static Refusal? CheckSuccessor(PartyView party, Act<PartyCommand> act, Role office, Digest successor) =>
        party.Live(successor) is not { } next ? SuccessorUnknown.With("certificate", successor)
        : !next.IsPerson ? NotAPerson
        : !next.IsGoodAt(act.ReceivedAt) ? CertificateEnded.With("ended", next.NotAfter)
        : next.Roles.Contains(office) ? RoleHeld.With("role", office)
        : RoleRules.Separated(party, next, office);
}

/// <summary>A command about the holders of the three offices, by an administrator of this very party in its own office.</summary>
public abstract record ReplacementCommand : PartyCommand
{
    internal sealed override bool IsOpenTo(Party party, Actor actor) =>
        actor.Party == party.Id && party.RolesOf(actor.Certificate).Contains(actor.Role);
}

using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using static Trading.Grains.Parties.PartyRefusal;

namespace Trading.Grains.Parties;

/// <summary>
/// Who may take a certificate or a role from whom, and give one to whom. It is asked of a party as it is seen from outside, so that
/// pages offer what the rules accept. In the centre nobody locks the others out: what would leave one of the three administrators'
/// offices empty is refused, and an office that is held changes hands by the two others alone (<see cref="ReplacementRules"/>).
/// </summary>
public static class RoleRules
{
    /// <summary>三员: each checks the two others (GB/T 22239-2019).</summary>
    public static readonly ImmutableArray<Role> Offices =
        [Role.SystemAdministrator, Role.SecurityAdministrator, Role.AuditAdministrator];

    private static readonly ImmutableArray<Role> Departments = [Role.Reception, Role.Organisation, Role.Attestation];

    /// <summary>Why this person may not revoke the certificate at this moment; null where it may, for a reason.</summary>
    public static Refusal? Revoke(PartyView party, Actor actor, Digest certificate, DateTimeOffset at)
    {
        if (party.Live(certificate) is not { } held)
        {
            return CertificateUnknown.With("certificate", certificate);
        }

        var isOffice = actor.Role is Role.SecurityAdministrator or Role.Platform;
        if (party.Kind == PartyKind.Centre && !isOffice && !IsOwn(party, actor, held))
        {
            return OnlyOwnCertificate;
        }

        if (EmptiedOffice(party, held, at) is { } office)
        {
            return LastAdministrator.With("role", office);
        }

        // A party cannot lock itself out; an administrator can lock out a party whose keys were stolen.
        return held.IsPerson && actor.Party == party.Id && actor.Role != Role.SecurityAdministrator
            && party.Certificates.Count(c => c.IsPerson) == 1 ? LastCertificate : null;
    }

    /// <summary>Why this person may not grant the role; null where it may.</summary>
    public static Refusal? Grant(PartyView party, Actor actor, Digest certificate, Role role, DateTimeOffset at)
    {
        if (CheckHolder(party, actor, certificate, role) is { } refusal)
        {
            return refusal;
        }

        var isOffice = Offices.Contains(role);
        // Administrators are of the centre that they run: an office elsewhere would outlive its holder's end here.
        if (!Fits(role, party.Kind) || (isOffice && actor.Role != Role.Platform && actor.Party != party.Id))
        {
            return RoleDoesNotFit.With("role", role).With("kind", party.Kind);
        }

        var holder = party.Live(certificate)!;
        if (holder.Roles.Contains(role))
        {
            return RoleHeld.With("role", role);
        }

        if (Separated(party, holder, role) is { } separated)
        {
            return separated;
        }

        if (Departments.Contains(role) && holder.Roles.Any(r => Departments.Contains(r)))
        {
            return OneDepartmentOnly.With("held", string.Join(", ", holder.Roles));
        }

        return !isOffice || actor.Role == Role.Platform ? null
            : !holder.IsGoodAt(at) ? CertificateEnded.With("ended", holder.NotAfter)
            : party.Holders(role, at).Any() ? AdministratorsTogether.With("role", role)
            : null;
    }

    /// <summary>Why this person may not take the role away; null where it may.</summary>
    public static Refusal? Withdraw(PartyView party, Actor actor, Digest certificate, Role role, DateTimeOffset at) =>
        party.Live(certificate) is { } held && held.Roles.Contains(role) && EmptiedOffice(party, held, at) == role
            ? LastAdministrator.With("role", role)
            : CheckHolder(party, actor, certificate, role)
                ?? (party.RolesOf(certificate).Contains(role) ? null : RoleNotHeld.With("role", role));

    /// <summary>The roles that people of a party of this kind may be granted at all.</summary>
    public static ImmutableArray<Role> GrantableTo(PartyKind kind) => [.. Enum.GetValues<Role>().Where(role => Fits(role, kind))];

    /// <summary>Why the holder cannot have the role beside what it or the same person holds; null where it can.</summary>
    internal static Refusal? Separated(PartyView party, CertificateView holder, Role role)
    {
        var others = Offices.Contains(role)
            ? party.Certificates.Where(c => c.Id != holder.Id && party.IsSamePerson(c, holder))
                .SelectMany(c => Offices.Where(c.Holds)).Where(r => r != role)
            : [];
        Role[] held = [.. holder.Roles, .. others];
        return held.Length > 0 && held.Append(role).Any(r => Offices.Contains(r))
            ? AdministratorsSeparated.With("held", string.Join(", ", held))
            : null;
    }

    private static Refusal? CheckHolder(PartyView party, Actor actor, Digest certificate, Role role) =>
        party.Live(certificate) is not { } holder ? CertificateUnknown.With("certificate", certificate)
        : role is Role.Public or Role.Platform or Role.Bidder || !Enum.IsDefined(role) ? RoleNotGrantable.With("role", role)
        : actor.Certificate == certificate ? SelfGrant
        : holder.Cover is not null ? CoverInForce
        : holder.IsPerson ? null
        : NotAPerson;

    /// <summary>The office that nobody would hold any more without this certificate; null where there is none.</summary>
    private static Role? EmptiedOffice(PartyView party, CertificateView held, DateTimeOffset at) =>
        Offices.Cast<Role?>().FirstOrDefault(office => party.Holders(office!.Value, at).Take(2).ToArray() is [var only] && only.Id == held.Id);

    /// <summary>
    /// The certificate that the person acts with, and the key to seal to in its name, as long as no colleague has the same one.
    /// </summary>
    private static bool IsOwn(PartyView party, Actor actor, CertificateView held) => held.Id == actor.Certificate
        || (!held.IsPerson && party.Certificates.Where(c => c.IsPerson && c.Name == held.Name).Take(2).ToArray() is [var only]
            && only.Id == actor.Certificate);

    private static bool Fits(Role role, PartyKind kind) => role switch
    {
        Role.Reception or Role.Organisation or Role.Attestation => kind == PartyKind.Centre,
        Role.SystemAdministrator or Role.SecurityAdministrator or Role.AuditAdministrator => kind == PartyKind.Centre,
        Role.Notifier or Role.Finance => kind == PartyKind.Centre,
        Role.Supervisor => kind == PartyKind.Supervisor,
        Role.Auditor => kind == PartyKind.Auditor,
        Role.Expert => kind == PartyKind.Expert,
        Role.Tenderee => kind is PartyKind.Tenderee or PartyKind.Bidder,
        Role.Agency => kind == PartyKind.Agency,

        // Shares are held by several hands; a bidder's is not one of them.
        Role.Custodian => kind is not (PartyKind.Bidder or PartyKind.Agency),
        _ => false,
    };
}

using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using static Trading.Grains.Parties.PartyRefusal;

namespace Trading.Grains.Parties;

/// <summary>
/// Rules for granting roles and for revoking roles and certificates. They take a <c>PartyView</c>, so pages can run the
/// same checks and offer only allowed actions. To prevent lockouts, none of the three administrator roles may be left
/// vacant. An administrator can be replaced only by the other two (<see cref="AdministratorReplacementRules"/>).
/// </summary>
public static class RoleRules
{
    /// <summary>
    /// The three administrator roles (三员): system, security and audit. Each checks the other two (GB/T 22239-2019).
    /// </summary>
    public static readonly ImmutableArray<Role> AdministratorRoles =
        [Role.SystemAdministrator, Role.SecurityAdministrator, Role.AuditAdministrator];

    private static readonly ImmutableArray<Role> Departments = [Role.Reception, Role.Organisation, Role.Attestation];

    /// <summary>
    /// Returns a refusal if the user may not revoke the certificate now. It does not validate the reason given for the
    /// revocation, which is left to the calling code.
    /// </summary>
    public static Refusal? CheckRevoke(PartyView party, Actor actor, Digest certificate, DateTimeOffset at)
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

        if (FindVacatedRole(party, held, at) is { } office)
        {
            return LastAdministrator.With("role", office);
        }

        // A party may not revoke its own last signing certificate, which would lock it out. The security administrator
        // may revoke it, for example after key theft.
        return held.IsPerson && actor.Party == party.Id && actor.Role != Role.SecurityAdministrator
            && party.Certificates.Count(c => c.IsPerson) == 1 ? LastCertificate : null;
    }

    /// <summary>
    /// Checks whether the caller may grant the role to the certificate's holder. Returns the refusal, or null if the
    /// grant is allowed.
    /// </summary>
    public static Refusal? CheckGrant(PartyView party, Actor actor, Digest certificate, Role role, DateTimeOffset at)
    {
        if (CheckHolder(party, actor, certificate, role) is { } refusal)
        {
            return refusal;
        }

        var isOffice = AdministratorRoles.Contains(role);
        if (!IsGrantableTo(role, party.Kind))
        {
            return RoleDoesNotFit.With("role", role).With("kind", party.Kind);
        }

        // Grant an administrator role only to a certificate registered under the granting centre itself. If it were
        // registered under another organisation, the person would keep the role after being removed from the centre.
        var grantsOfficeOutsideCentre = isOffice && actor.Role != Role.Platform && actor.Party != party.Id;
        if (grantsOfficeOutsideCentre)
        {
            return RoleDoesNotFit.With("role", role).With("kind", party.Kind);
        }

        var holder = party.Live(certificate)!;
        if (holder.Roles.Contains(role))
        {
            return RoleHeld.With("role", role);
        }

        if (CheckSeparationOfDuties(party, holder, role) is { } separated)
        {
            return separated;
        }

        var combinesPrinterWithOtherRole = holder.Roles.Length > 0 && holder.Roles.Append(role).Contains(Role.Printer);
        if (combinesPrinterWithOtherRole)
        {
            return PrinterOnlyPrints.With("held", string.Join(", ", holder.Roles));
        }

        if (Departments.Contains(role) && holder.Roles.Any(r => Departments.Contains(r)))
        {
            return OneDepartmentOnly.With("held", string.Join(", ", holder.Roles));
        }

        if (!isOffice || actor.Role == Role.Platform)
        {
            return null;
        }

        if (!holder.IsGoodAt(at))
        {
            return CertificateEnded.With("ended", holder.NotAfter);
        }

        if (party.Holders(role, at).Any())
        {
            return AdministratorsTogether.With("role", role);
        }

        return null;
    }

    /// <summary>Returns null if the caller may revoke the role; otherwise returns the refusal.</summary>
    public static Refusal? CheckWithdraw(PartyView party, Actor actor, Digest certificate, Role role, DateTimeOffset at) =>
        party.Live(certificate) is { } held && held.Roles.Contains(role) && FindVacatedRole(party, held, at) == role
            ? LastAdministrator.With("role", role)
            : CheckHolder(party, actor, certificate, role)
                ?? (party.RolesOf(certificate).Contains(role) ? null : RoleNotHeld.With("role", role));

    /// <summary>The roles that people of a party of this kind may be granted at all.</summary>
    public static ImmutableArray<Role> GrantableTo(PartyKind kind) => [.. Enum.GetValues<Role>().Where(role => IsGrantableTo(role, kind))];

    /// <summary>
    /// Enforces the rule that an administrator's certificate carries no other role. When an administrator role is
    /// granted, it also checks that the same person's other certificates carry no different administrator role.
    /// </summary>
    internal static Refusal? CheckSeparationOfDuties(PartyView party, CertificateView holder, Role role)
    {
        var others = AdministratorRoles.Contains(role)
            ? party.Certificates.Where(c => c.Id != holder.Id && party.IsSamePerson(c, holder))
                .SelectMany(c => AdministratorRoles.Where(c.Holds)).Where(r => r != role)
            : [];
        Role[] held = [.. holder.Roles, .. others];
        return held.Length > 0 && held.Append(role).Any(r => AdministratorRoles.Contains(r))
            ? AdministratorsSeparated.With("held", string.Join(", ", held))
            : null;
    }

    private static Refusal? CheckHolder(PartyView party, Actor actor, Digest certificate, Role role)
    {
        if (party.Live(certificate) is not { } holder)
        {
            return CertificateUnknown.With("certificate", certificate);
        }

        if (role is Role.Public or Role.Platform or Role.Bidder || !Enum.IsDefined(role))
        {
            return RoleNotGrantable.With("role", role);
        }

        if (actor.Certificate == certificate)
        {
            return SelfGrant;
        }

        if (holder.Cover is not null)
        {
            return CoverInForce;
        }

        if (!holder.IsPerson)
        {
            return NotAPerson;
        }

        return null;
    }

    /// <summary>Returns the administrator role that would be vacant without this certificate, or null.</summary>
    private static Role? FindVacatedRole(PartyView party, CertificateView held, DateTimeOffset at) =>
        AdministratorRoles.Cast<Role?>().FirstOrDefault(office => party.Holders(office!.Value, at).Take(2).ToArray() is [var only] && only.Id == held.Id);

    /// <summary>
    /// Whether the certificate belongs to the caller. A signing certificate must be the one that the caller is using.
    /// An encryption certificate is matched by holder name, and counts only if no other signing certificate of the
    /// party has that name.
    /// </summary>
    private static bool IsOwn(PartyView party, Actor actor, CertificateView held) => held.Id == actor.Certificate
        || (!held.IsPerson && party.Certificates.Where(c => c.IsPerson && c.Name == held.Name).Take(2).ToArray() is [var only]
            && only.Id == actor.Certificate);

    private static bool IsGrantableTo(Role role, PartyKind kind) => role switch
    {
        Role.Reception or Role.Organisation or Role.Attestation => kind == PartyKind.Centre,
        Role.SystemAdministrator or Role.SecurityAdministrator or Role.AuditAdministrator => kind == PartyKind.Centre,
        Role.Notifier or Role.Finance or Role.Printer => kind == PartyKind.Centre,
        Role.Supervisor => kind == PartyKind.Supervisor,
        Role.Auditor => kind == PartyKind.Auditor,
        Role.Expert => kind == PartyKind.Expert,
        Role.Tenderee => kind is PartyKind.Tenderee or PartyKind.Bidder,
        Role.Agency => kind == PartyKind.Agency,

        // Custodians hold shares of the key that opens bids, so bidders and agencies cannot have this role.
        Role.Custodian => kind is not (PartyKind.Bidder or PartyKind.Agency),
        _ => false,
    };
}

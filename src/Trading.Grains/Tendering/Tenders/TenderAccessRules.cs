using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Decides whether a person is responsible for a tender, by role, centre and party. Routes narrow this further by role.
/// Bidders and committee members are not included: their access depends on the lot.
/// </summary>
public static class TenderAccessRules
{
    /// <summary>Returns true for auditors and for the supervisors of the tender's centre.</summary>
    public static bool Oversees(TenderView tender, Actor actor) =>
        actor.Role is Role.Supervisor or Role.Auditor && actor.Serves(tender.Centre);

    /// <summary>Whether the user is a supervisor of one of the tender's own authorities.</summary>
    public static bool Supervises(TenderView tender, Actor actor) =>
        actor.Role == Role.Supervisor && actor.Serves(tender.Centre) && TenderAuthorities.Of(tender)?.Contains(actor.Party) != false;

    /// <summary>
    /// Whether the user is responsible for the tender: as its tenderee or agency, or as a staff member, supervisor or
    /// auditor of its centre.
    /// </summary>
    public static bool Includes(TenderView tender, Actor actor) => actor.Role switch
    {
        Role.Tenderee => actor.Party == tender.Tenderee,
        Role.Agency => actor.Party == tender.Agency,
        Role.Reception or Role.Organisation or Role.Attestation => actor.Serves(tender.Centre),
        _ => Oversees(tender, actor),
    };
}

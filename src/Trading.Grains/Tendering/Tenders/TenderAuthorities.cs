using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// Finds the bureaus that supervise a tender: the one whose credit code the notice gives, and any that holds the
/// supervisor's key share. The share's holder is a registered bureau, so a mistyped code cannot leave a tender without
/// a supervisor.
/// </summary>
public static class TenderAuthorities
{
    /// <summary>Returns the tender's authorities; null if the notice gives no code, so that any bureau of the centre acts.</summary>
    public static ImmutableArray<PartyId>? Of(TenderView tender) =>
        tender is { Documents: { } documents, Policy: { } policy } ? Of(documents, PolicyRecord.Parse(policy)) : null;

    /// <summary>Whether a bureau may act on the tender. A bureau whose suspension is in force must be able to lift it.</summary>
    public static bool Include(Tender tender, PartyId bureau) =>
        !tender.RulesAtRegistration.OnlyOwnAuthorityActs
        || tender.Notice is not { } notice
        || Of(notice.Documents, notice.Policy)?.Contains(bureau) != false
        || tender.Stops.Any(stop => stop.Lifted is null && stop.Ordered.By.Party == bureau);

    private static ImmutableArray<PartyId>? Of(TenderDocuments documents, PolicyRecord policy) =>
        documents.Authority?.Code is not { } named ? null :
        [
            .. policy.Custodians.Where(one => one.Role == CustodianRole.Supervisor).Select(one => new PartyId(one.Code))
                .Prepend(named).Distinct(),
        ];
}

using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Agencies;

/// <summary>
/// Removes an agency from the pool (清退). Its history stays public, and it may reapply after the market's exclusion
/// period.
/// </summary>
[Act("清退机构", "Removes an agency.", IsFinal = true)]
[By(Role.Attestation, Role.Supervisor)]
public sealed record RemoveAgency(PartyId Party, string Reason) : AgencyCommand
{
    internal override Decision<AgencyEvent> Decide(AgencyPool pool, CommandEnvelope<AgencyCommand> act) =>
        AgencyRules.Check(pool, Party, Reason) is { } refusal ? refusal
        : pool.Find(Party)!.Removed is not null ? AgencyRefusal.AgencyUnknown
        : AgencyRules.CreateRemovedEvent(act, Party, AgencyRules.EscapeReason(Reason));
}

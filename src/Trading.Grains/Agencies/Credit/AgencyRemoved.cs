using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Agencies;

/// <summary>An agency was removed from the pool (清退), manually or automatically.</summary>
/// <param name="Until">The earliest time to reapply; null in events that predate this field.</param>
[Title("清退机构", "Agency removed")]
public sealed record AgencyRemoved(PartyId Party, string Reason, DateTimeOffset? Until = null) : AgencyEvent
{
    internal override AgencyPool Evolve(AgencyPool pool) =>
        pool.Sanction(Party, this, member => member with { Removed = new AgencyRemoval(At, Reason, Until), Applied = null });
}

using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Agencies;

/// <summary>An agency was suspended from selections (暂停选取资格), manually or automatically.</summary>
[Title("暂停机构", "Agency suspended")]
public sealed record AgencySuspended(PartyId Party, DateTimeOffset Until, string Reason) : AgencyEvent
{
    /// <summary>
    /// True if this manual suspension runs alongside an automatic one. A manual suspension recorded without this
    /// property replaces any earlier suspension.
    /// </summary>
    public bool? KeepsAutomatic { get; init; }

    /// <summary>True if this automatic suspension runs alongside a manual one that lasts at least as long.</summary>
    public bool? KeepsManual { get; init; }

    internal override AgencyPool Evolve(AgencyPool pool) =>
        pool.Sanction(Party, this, member => member.Suspend(new AgencySuspension(At, Until, Reason), KeepsAutomatic is true, KeepsManual is true));
}

using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Agencies;

/// <summary>Suspends an agency from selections until a given time (暂停选取资格).</summary>
[Act("暂停机构", "Suspends an agency until a given date.", IsFinal = true)]
[By(Role.Attestation, Role.Supervisor)]
public sealed record SuspendAgency(PartyId Party, DateTimeOffset Until, string Reason) : AgencyCommand
{
    private static readonly TimeSpan MaxDuration = TimeSpan.FromDays(5 * 366);

    internal override Decision<AgencyEvent> Decide(AgencyPool pool, CommandEnvelope<AgencyCommand> act) =>
        AgencyRules.Check(pool, Party, Reason) is { } refusal ? refusal
        : Until <= act.ReceivedAt || Until > act.ReceivedAt + MaxDuration ? AgencyRefusal.TimeMalformed
        : new AgencySuspended(Party, Until, AgencyRules.EscapeReason(Reason))
        {
            At = act.ReceivedAt, By = act.Actor,
            KeepsAutomatic = pool.Find(Party)!.AutomaticSuspension(act.ReceivedAt) is null ? null : true,
        };
}

using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Agencies;

/// <summary>Suspends an agency from selections until a given time (暂停选取资格).</summary>
[Act("暂停机构", "Suspends an agency until a given date.", IsFinal = true)]
[By(Role.Attestation, Role.Supervisor)]
public sealed record SuspendAgency(PartyId Party, DateTimeOffset Until, string Reason) : AgencyCommand
{
    private static readonly TimeSpan MaxDuration = TimeSpan.FromDays(5 * 366);

    internal override Decision<AgencyEvent> Decide(AgencyPool pool, CommandEnvelope<AgencyCommand> act)
    {
        if (AgencyRules.Check(pool, Party, Reason) is { } refusal)
        {
            return refusal;
        }

        if (Until <= act.ReceivedAt || Until > act.ReceivedAt + MaxDuration)
        {
            return AgencyRefusal.TimeMalformed;
        }

        var shortensRuling = pool.Sanctions
            .Where(one => one is { SuspendedUntil: not null, By.Role: Role.Supervisor } && one.Party == Party)
            .GroupBy(one => one.By.Party)
            .Any(rulings => rulings.Key != act.Actor.Party && rulings.Last().SuspendedUntil > Until);
        if (shortensRuling)
        {
            return AgencyRefusal.AgencySuspendedByAuthority;
        }

        return new AgencySuspended(Party, Until, AgencyRules.EscapeReason(Reason))
        {
            At = act.ReceivedAt, By = act.Actor,
            KeepsAutomatic = pool.Find(Party)!.AutomaticSuspension(act.ReceivedAt) is null ? null : true,
        };
    }
}

using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Agencies;

/// <summary>An agency appeals (申诉) against a deduction of credit points.</summary>
[Act("机构申诉", "Appeals against a deduction of the caller's credit points.")]
[By(Role.Bidder, Role.Agency)]
public sealed record AppealAgency(PartyId Party, int Assessment, string Text) : AgencyCommand
{
    internal override Decision<AgencyEvent> Decide(AgencyPool pool, CommandEnvelope<AgencyCommand> act)
    {
        if (AgencyRules.Check(pool, Party, Text) is { } refusal)
        {
            return refusal;
        }

        if (Party != act.Actor.Party)
        {
            return AgencyRefusal.OnlyOwnAgency;
        }

        if (AgencyRules.Find(pool, Party, Assessment) is not { Appeal: null })
        {
            return AgencyRefusal.NothingToAppeal;
        }

        return new AgencyAppealed(Party, Assessment, Text) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>An agency appealed (申诉) against a deduction of credit points.</summary>
[Title("机构申诉", "Agency appealed")]
public sealed record AgencyAppealed(PartyId Party, int Assessment, string Text) : AgencyEvent
{
    internal override AgencyPool Evolve(AgencyPool pool) =>
        pool.Change(Party, member => member.Change(Assessment, one => one with { Appeal = Text }));
}

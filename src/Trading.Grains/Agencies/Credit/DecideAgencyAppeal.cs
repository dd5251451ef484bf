using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Agencies;

/// <summary>
/// Decides an agency's appeal against a deduction of credit points. The deciding supervisor must not be the person who
/// deducted the points.
/// </summary>
[Act("处理机构申诉", "Upholds or cancels a deduction on appeal.")]
[By(Role.Supervisor)]
public sealed record DecideAgencyAppeal(PartyId Party, int Assessment, bool Stands, string Reason) : AgencyCommand
{
    internal override Decision<AgencyEvent> Decide(AgencyPool pool, CommandEnvelope<AgencyCommand> act)
    {
        if (AgencyRules.Check(pool, Party, Reason) is { } refusal)
        {
            return refusal;
        }

        if (AgencyRules.Find(pool, Party, Assessment) is not { Appeal: not null, Stands: null } appealed)
        {
            return AgencyRefusal.NothingToAppeal;
        }

        if (act.Actor.Is(appealed.By))
        {
            return AgencyRefusal.DecidedBySame;
        }

        return WithReinstatement(
            pool,
            act,
            new AgencyAppealDecided(Party, Assessment, Stands, Reason) { At = act.ReceivedAt, By = act.Actor });
    }

    /// <summary>
    /// Adds a reinstatement event if the appeal cancels a deduction that caused an automatic suspension or removal.
    /// </summary>
    private static Decision<AgencyEvent> WithReinstatement(AgencyPool pool, CommandEnvelope<AgencyCommand> act, AgencyAppealDecided decided)
    {
        var (now, rule) = (act.ReceivedAt, AgencyMarketRulePack.Current.Credit);
        var member = decided.Evolve(pool).Find(decided.Party)!;
        var fromSuspension = member.AutomaticSuspension(now)?.Reason == AgencyRules.CreditLow && member.Credit(now) >= rule.Least;
        var fromRemoval = member.Removed is { Reason: AgencyRules.RuledOutAgain } removed && member.SuspensionsByRule(removed.At) < rule.RemovingSuspensions;
        return decided.Stands || !(fromSuspension || fromRemoval) ? decided
            : ImmutableArray.Create<AgencyEvent>(decided, new AgencyReinstated(decided.Party, fromSuspension, fromRemoval) { At = now, By = act.Actor });
    }
}

/// <summary>A supervisor decided an agency's appeal (处理机构申诉).</summary>
[Title("机构申诉结论", "Agency's appeal decided")]
public sealed record AgencyAppealDecided(PartyId Party, int Assessment, bool Stands, string Reason) : AgencyEvent
{
    internal override AgencyPool Evolve(AgencyPool pool) =>
        pool.Change(Party, member => member.Change(Assessment, one => one with { Stands = Stands, Decision = Reason }));
}

/// <summary>
/// A successful appeal lifted the automatic suspension or removal that a deduction of credit points had caused.
/// </summary>
[Title("恢复机构资格", "Agency reinstated")]
public sealed record AgencyReinstated(PartyId Party, bool FromSuspension, bool FromRemoval) : AgencyEvent
{
    internal override AgencyPool Evolve(AgencyPool pool) => pool.Change(Party, member => member.Reinstate(FromSuspension, FromRemoval, At));
}

using Trading.Grains.Acts;
using Trading.Grains.Selections;
using Trading.Grains.Shell;

namespace Trading.Grains.Agencies;

/// <summary>
/// The centre or the supervisor scores a service (服务评分) that its owner has rated. Each can do so once.
/// </summary>
/// <param name="Score">The score, from 0 to 100.</param>
[Act("服务评分", "Centre or supervisor score a service that its owner rated.", IsFinal = true)]
[By(Role.Attestation, Role.Supervisor)]
public sealed record ScoreService(PartyId Party, SelectionId Selection, int Score, string Reason) : AgencyCommand
{
    internal override Decision<AgencyEvent> Decide(AgencyPool pool, CommandEnvelope<AgencyCommand> act)
    {
        if (AgencyRules.Check(pool, Party, Reason) is { } refusal)
        {
            return refusal;
        }

        var order = pool.Find(Party)!.Orders.FirstOrDefault(one => one.Selection == Selection);
        if (order is not { Rating: not null })
        {
            return AgencyRefusal.ServiceNotToScore;
        }

        var isScoredAlready = order.ScoreOf(act.Actor.Role) is not null;
        if (isScoredAlready)
        {
            return AgencyRefusal.ServiceNotToScore;
        }

        if (AgencyRules.FindScoringBan(order.Service, act) is { } article)
        {
            return AgencyRefusal.AgencyNotScored with { Article = article };
        }

        if (Score is < 0 or > 100)
        {
            return AgencyRefusal.ScoreMalformed;
        }

        return AgencyRules.WithSuspension(
            pool,
            act,
            Party,
            [new ServiceScored(Party, Selection, Score, Reason) { At = act.ReceivedAt, By = act.Actor }]);
    }
}

/// <summary>
/// The centre or the supervisor scored an agency's service. <c>By.Role</c> shows which of the two gave the score.
/// </summary>
[Title("服务评分", "Service scored")]
public sealed record ServiceScored(PartyId Party, SelectionId Selection, int Score, string Reason) : AgencyEvent
{
    internal override AgencyPool Evolve(AgencyPool pool) => pool.Change(Party, member => member.Change(Selection, order => By.Role == Role.Supervisor
        ? order with { SupervisorScore = Score } : order with { CentreScore = Score }));
}

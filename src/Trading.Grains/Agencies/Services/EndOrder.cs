using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Selections;
using Trading.Grains.Shell;

namespace Trading.Grains.Agencies;

/// <summary>The system records how a service ended.</summary>
/// <param name="Rating">The project owner's rating; null if the agency declined or the result was voided.</param>
/// <param name="IsDeclined">Whether the agency declined the service, which costs it credit points.</param>
[Act("中选服务结束", "Records how a service ended.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record EndOrder(PartyId Party, SelectionId Selection, AgencyRating? Rating = null, bool IsDeclined = false) : AgencyCommand
{
    internal override Decision<AgencyEvent> Decide(AgencyPool pool, CommandEnvelope<AgencyCommand> act)
    {
        if (pool.Find(Party) is not { } member)
        {
            return AgencyRefusal.AgencyUnknown;
        }

        var ended = new OrderEnded(Party, Selection, Rating) { At = act.ReceivedAt, By = act.Actor };
        var order = member.Orders.FirstOrDefault(order => order.Selection == Selection);
        return order is not null && AgencyRules.FindScoringBan(order.Service, act) is not null
            ? ended
            : AgencyRules.WithSuspension(pool, act, Party, !IsDeclined
                ? [ended]
                : [
                    ended,
                    AgencyRules.CreateAssessedEvent(
                        pool, act, Party, AgencyMarketRulePack.Current.Credit.Declined, AgencyRules.OrderDeclined, null)
                ]);
    }
}

/// <summary>A service awarded to an agency has ended (中选服务结束).</summary>
[Title("中选服务结束", "Service order ended")]
public sealed record OrderEnded(PartyId Party, SelectionId Selection, AgencyRating? Rating) : AgencyEvent
{
    internal override AgencyPool Evolve(AgencyPool pool) =>
        pool.Change(Party, member => member.Change(Selection, order => order with { Rating = Rating, EndedAt = At }));
}

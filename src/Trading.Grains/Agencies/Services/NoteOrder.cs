using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Agencies;

/// <summary>The system records a service awarded to an agency.</summary>
[Act("登记中选服务", "Records a service for which an agency was selected.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record NoteOrder(PartyId Party, AgencyOrder Order) : AgencyCommand
{
    internal override Decision<AgencyEvent> Decide(AgencyPool pool, CommandEnvelope<AgencyCommand> act) =>
        pool.Find(Party) is null ? AgencyRefusal.AgencyUnknown : new OrderNoted(Party, Order) { At = act.ReceivedAt, By = act.Actor };
}

/// <summary>A service was awarded to an agency (中选服务).</summary>
[Title("登记中选服务", "Service order recorded")]
public sealed record OrderNoted(PartyId Party, AgencyOrder Order) : AgencyEvent
{
    internal override AgencyPool Evolve(AgencyPool pool) => pool.Change(Party, member => member with { Orders = member.Orders.Add(Order) });
}

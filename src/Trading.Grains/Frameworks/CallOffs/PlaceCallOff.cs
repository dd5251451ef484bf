using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>A purchaser's requirements.</summary>
/// <param name="Need">Delivery place, time and other conditions; public.</param>
/// <param name="Contact">The purchaser's address and telephone; public.</param>
public sealed record Demand(LotId Item, int Quantity, string Need, string Contact)
{
    /// <summary>Validates the requirements and the purchaser. Returns a refusal or null.</summary>
    internal Refusal? Check(Framework framework, Actor actor)
    {
        if (framework.Terms.Item(Item) is null)
        {
            return FrameworkRefusal.Malformed("item");
        }

        if (Quantity is < 1 or > FrameworkLimits.Quantity)
        {
            return FrameworkRefusal.Malformed("quantity");
        }

        if (!FrameworkRules.IsLine(Need))
        {
            return FrameworkRefusal.Malformed("need");
        }

        if (!FrameworkRules.IsLine(Contact))
        {
            return FrameworkRefusal.Malformed("contact");
        }

        if (framework.Events >= FrameworkLimits.Events)
        {
            return FrameworkRefusal.FrameworkFull;
        }

        if (!framework.IsPurchaser(actor))
        {
            return FrameworkRefusal.PurchaserNotCovered;
        }

        return null;
    }

    /// <summary>Returns a refusal if the total at this unit price exceeds the call-off limit.</summary>
    internal Refusal? CheckSize(Framework framework, Money price) =>
        price.Fen * Quantity > framework.Terms.Largest.Fen ? FrameworkRefusal.CallOffTooLarge.With("most", framework.Terms.Largest) : null;

    internal CallOff Numbered(int number, FrameworkEvent @event) => new(number, @event.By.Party, Item, Quantity, Need, Contact, @event.At);
}

/// <summary>
/// Places a call-off and awards it by direct selection (直接选定) or by rotation (顺序轮候), as the agreement's terms specify
/// (第110号令 32, 34). The result is published at once, which meets the deadline in article 35.
/// </summary>
/// <param name="Supplier">
/// The supplier that the purchaser selects. When suppliers take turns, it must be null or the supplier whose turn it
/// is.
/// </param>
/// <param name="Price">The unit price; null for the agreed one. It may be lower in a direct award.</param>
[Act("直接选定或者顺序轮候", "Calls off from the entrant that the purchaser chooses, or whose turn it is, which publishes the result.", IsFinal = true)]
[By(Role.Tenderee), During(FrameworkStage.InForce)]
public sealed record PlaceCallOff(Demand Demand, PartyId? Supplier = null, Money? Price = null) : FrameworkCommand
{
    internal override Decision<FrameworkEvent> Decide(Framework framework, CommandEnvelope<FrameworkCommand> act)
    {
        var way = framework.Terms.Way;
        if (Demand.Check(framework, act.Actor) is { } wrong)
        {
            return wrong;
        }

        if (way == CallOffWay.SecondRound)
        {
            return FrameworkRefusal.CallOffWayOther;
        }

        var turn = way == CallOffWay.Rotation ? framework.TurnOf(Demand.Item) : null;
        if ((Supplier ?? turn) is not { } supplier || framework.LineOf(supplier, Demand.Item) is not { } line)
        {
            return FrameworkRefusal.EntrantUnknown;
        }

        var (price, number) = (Price ?? line.Price, framework.CallOffs + 1);
        if (price <= Money.Zero)
        {
            return FrameworkRefusal.Malformed("price");
        }

        // When suppliers take turns, the price may not be below the agreed price, because a lower price could force a
        // supplier to decline and lose its turn.
        if (turn is not null && price < line.Price)
        {
            return FrameworkRefusal.Malformed("price");
        }

        if (supplier == act.Actor.Party)
        {
            return FrameworkRefusal.FrameworkPartyOther;
        }

        if (turn is not null && supplier != turn)
        {
            return FrameworkRefusal.CallOffOutOfTurn.With("next", turn);
        }

        if (price > line.Price)
        {
            return FrameworkRefusal.AboveAgreedPrice.With("agreed", line.Price);
        }

        if (Demand.CheckSize(framework, price) is { } refusal)
        {
            return refusal;
        }

        return ImmutableArray.Create<FrameworkEvent>(
            new CallOffPlaced(number, Demand, Supplier, Price) { At = act.ReceivedAt, By = act.Actor },
            new CallOffAwarded(number, supplier, line.Product, price) { At = act.ReceivedAt, By = act.Actor });
    }
}

/// <summary>A purchaser placed a call-off (发起第二阶段采购). The fields hold the request as submitted.</summary>
[Title("发起第二阶段采购", "Call-off placed")]
[ReplayCheck("call-offs")]
public sealed record CallOffPlaced(int Number, Demand Demand, PartyId? Supplier, Money? Price) : CallOffEvent(Number)
{
    internal override CallOff Change(CallOff? callOff) => Demand.Numbered(Number, this);

    internal override PlaceCallOff ToCommand() => new(Demand, Supplier, Price);
}

/// <summary>A call-off was awarded, and its result published (成交结果单笔公告).</summary>
/// <param name="Price">The unit price.</param>
[Title("第二阶段成交结果公告", "Result of a call-off published")]
[ReplayCheck("call-offs")]
public sealed record CallOffAwarded(int Number, PartyId Supplier, string Product, Money Price) : CallOffEvent(Number)
{
    internal override CallOff? Change(CallOff? callOff) => callOff is null ? null : callOff with { Award = new CallOffAward(Supplier, Product, Price, At) };

    internal override CloseSecondRound ToCommand() => new(Number);

    private protected override Framework Beside(Framework framework, CallOff callOff) =>
        (framework.Begun?.Terms.Way == CallOffWay.Rotation && framework.Rotas.GetValueOrDefault(callOff.Item) is { } rota
            ? framework with { Rotas = framework.Rotas.SetItem(callOff.Item, rota.After(Supplier)) } : framework).Counting(callOff, 1);
}

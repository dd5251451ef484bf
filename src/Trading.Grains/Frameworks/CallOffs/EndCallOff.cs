using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>
/// Ends a call-off before both parties have signed: the purchaser cancels it (取消采购) or the supplier declines it
/// (不接受合同授予). The reason is published. A supplier that declines without good reason can be removed from the agreement
/// (第110号令 19).
/// </summary>
[Act("取消采购或者不接受合同授予", "Ends a call-off before its contract is signed, with a reason that is public.", IsFinal = true)]
[By(Role.Tenderee, Role.Bidder)]
public sealed record EndCallOff(int Number, string Reason) : FrameworkCommand
{
    internal override Decision<FrameworkEvent> Decide(Framework framework, CommandEnvelope<FrameworkCommand> act)
    {
        if (!FrameworkRules.IsLine(Reason))
        {
            return FrameworkRefusal.Malformed("reason");
        }

        if (framework.Open.GetValueOrDefault(Number) is not { } callOff)
        {
            return FrameworkRefusal.CallOffUnknown;
        }

        if (!SignCallOff.IsSide(callOff, act.Actor))
        {
            return FrameworkRefusal.FrameworkPartyOther;
        }

        return new CallOffEnded(Number, Reason) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A call-off ended without a contract (未成交).</summary>
/// <param name="Reason">
/// The reason that the purchaser or supplier gave; null if a second round ended without a valid offer.
/// </param>
[Title("第二阶段采购未成交", "Call-off ended without a contract")]
[ReplayCheck("call-offs")]
public sealed record CallOffEnded(int Number, string? Reason) : CallOffEvent(Number)
{
    internal override CallOff? Change(CallOff? callOff) => callOff is null ? null : callOff with { Ended = this };

    internal override FrameworkCommand ToCommand() => Reason is null ? new CloseSecondRound(Number) : new EndCallOff(Number, Reason);

    private protected override Framework Beside(Framework framework, CallOff callOff) =>
        (By.Role == Role.Tenderee
            && framework.Begun?.Terms.Way == CallOffWay.Rotation
            && callOff.Award is { } award
            && framework.Rotas.GetValueOrDefault(callOff.Item) is { } rota
            ? framework with
            {
                Rotas = framework.Rotas.SetItem(callOff.Item, rota with { Owed = rota.Owed.Add(award.Supplier) })
            }
            : framework).Counting(callOff, -1);
}

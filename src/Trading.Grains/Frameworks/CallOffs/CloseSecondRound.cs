using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>
/// 确定成交供应商: awards the lowest offer at the deadline and publishes the result (第110号令 33, 35).
/// </summary>
[Act("结束二次竞价", "Publishes the result of a second round whose time is up.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record CloseSecondRound(int Number) : FrameworkCommand
{
    internal override Decision<FrameworkEvent> Decide(Framework framework, CommandEnvelope<FrameworkCommand> act)
    {
        if (framework.Open.GetValueOrDefault(Number) is not { Round: { } round, Award: null } callOff)
        {
            return FrameworkRefusal.CallOffUnknown;
        }

        if (act.ReceivedAt < round.Until)
        {
            return FrameworkRefusal.RoundRuns;
        }

        if (round.Leading(framework, callOff.Item) is not { } best)
        {
            return new CallOffEnded(Number, null) { At = act.ReceivedAt, By = act.Actor };
        }

        var product = framework.LineOf(best.Supplier, callOff.Item)!.Product;
        return new CallOffAwarded(Number, best.Supplier, product, best.Price) { At = act.ReceivedAt, By = act.Actor };
    }
}

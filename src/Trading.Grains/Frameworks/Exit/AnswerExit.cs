using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>
/// The organiser approves or refuses a supplier's request to leave a closed agreement (答复退出申请, 第110号令 20).
/// </summary>
[Act("答复退出申请", "Approves or refuses a supplier's request to leave a closed agreement.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency)]
public sealed record AnswerExit(PartyId Supplier, bool IsAgreed, string Reason) : FrameworkCommand
{
    internal override bool IsOfOrganiser => true;

    internal override Decision<FrameworkEvent> Decide(Framework framework, CommandEnvelope<FrameworkCommand> act)
    {
        if (!FrameworkRules.IsLine(Reason))
        {
            return FrameworkRefusal.Malformed("reason");
        }

        if (framework.Suppliers.GetValueOrDefault(Supplier)?.Leaving is null)
        {
            return FrameworkRefusal.EntrantAsksNothing;
        }

        if (IsAgreed)
        {
            return new EntrantGone(Supplier, null, Reason) { At = act.ReceivedAt, By = act.Actor };
        }

        return new ExitRefused(Supplier, Reason) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>The organiser refused a supplier's request to leave (不同意退出).</summary>
[Title("不同意退出框架协议", "Request to leave a framework agreement refused")]
[ReplayCheck("exits")]
public sealed record ExitRefused(PartyId Supplier, string Reason) : FrameworkEvent
{
    internal override Framework Evolve(Framework framework) => framework.With(Supplier, one => one with { Leaving = null, Kept = this });

    internal override AnswerExit ToCommand() => new(Supplier, IsAgreed: false, Reason);
}

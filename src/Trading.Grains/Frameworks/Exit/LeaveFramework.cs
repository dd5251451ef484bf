using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>
/// 申请退出: a supplier asks to leave a framework agreement. If the agreement is open to all suppliers, the exit takes
/// effect and is published at once. Leaving a closed agreement needs the organiser's consent (第110号令 20).
/// </summary>
[Act("申请退出框架协议", "Leaves an open agreement, or asks to leave a closed one, with a reason that is public.", IsFinal = true)]
[By(Role.Bidder), During(FrameworkStage.Entering, FrameworkStage.InForce)]
public sealed record LeaveFramework(string Reason) : FrameworkCommand
{
    internal override bool IsHeld => false;

    internal override Decision<FrameworkEvent> Decide(Framework framework, CommandEnvelope<FrameworkCommand> act)
    {
        if (!FrameworkRules.IsLine(Reason))
        {
            return FrameworkRefusal.Malformed("reason");
        }

        if (framework.Suppliers.GetValueOrDefault(act.Actor.Party) is not { IsIn: true } entrant)
        {
            return FrameworkRefusal.EntrantUnknown;
        }

        if (entrant.Leaving is not null)
        {
            return FrameworkRefusal.EntrantWaits;
        }

        if (framework.IsOpen)
        {
            return new EntrantGone(act.Actor.Party, null, Reason) { At = act.ReceivedAt, By = act.Actor };
        }

        return new ExitAsked(Reason) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>
/// 申请退出: a supplier asked to leave a framework agreement of the closed type, which it may leave only with the
/// organiser's consent.
/// </summary>
[Title("申请退出框架协议", "Request to leave a framework agreement submitted")]
[ReplayCheck("exits")]
public sealed record ExitAsked(string Reason) : FrameworkEvent
{
    internal override Framework Evolve(Framework framework) => framework.With(By.Party, one => one with { Leaving = this, Kept = null });

    internal override LeaveFramework ToCommand() => new(Reason);
}

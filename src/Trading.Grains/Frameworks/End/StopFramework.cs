using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>
/// A suspension of a framework agreement: the event that ordered it and the event that lifted it, if any.
/// </summary>
public sealed record FrameworkStop(FrameworkStopped Ordered, FrameworkResumed? Lifted);

/// <summary>
/// Suspends a framework agreement (暂停) by written notice of the supervising authority. Admissions, call-offs, signing
/// and second rounds are blocked. The agreement's term is not extended.
/// </summary>
/// <param name="Notice">The number of the written notice.</param>
/// <param name="Reason">The reason for the suspension. It is published, so it must not name a complainant.</param>
/// <param name="Until">The last day of the suspension; null for the latest day that the law allows.</param>
[Act("暂停框架协议采购", "Suspends admissions, call-offs and contracts under an agreement by a written notice of the authority.", IsFinal = true)]
[By(Role.Supervisor), During(FrameworkStage.Entering, FrameworkStage.InForce, FrameworkStage.Expired)]
public sealed record StopFramework(string Notice, string Reason, DateOnly? Until = null) : FrameworkCommand
{
    internal override Decision<FrameworkEvent> Decide(Framework framework, CommandEnvelope<FrameworkCommand> act)
    {
        if (!FrameworkRules.IsLine(Notice))
        {
            return FrameworkRefusal.Malformed("notice");
        }

        if (!FrameworkRules.IsLine(Reason))
        {
            return FrameworkRefusal.Malformed("reason");
        }

        if (framework.Stops.Length >= FrameworkLimits.Stops)
        {
            return FrameworkRefusal.FrameworkFull;
        }

        if (framework.Pack.Due(FrameworkRuleIds.Stop, act.ReceivedAt, FrameworkRules.Calendar(act)).LastDay
            is not { } last)
        {
            return TimeLimitRefusal.BeyondCalendar;
        }

        if (Until < BeijingDay.Of(act.ReceivedAt) || Until > last)
        {
            return FrameworkRefusal.FrameworkStopTooLong.With("latest", FrameworkRules.FormatDate(last));
        }

        return new FrameworkStopped(Notice, Reason, Until ?? last) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>The authority suspended the framework agreement (暂停).</summary>
/// <param name="Until">The last day of the suspension, after which the system lifts it automatically.</param>
[Title("暂停框架协议采购", "Framework agreement suspended")]
[ReplayCheck("stops")]
public sealed record FrameworkStopped(string Notice, string Reason, DateOnly Until) : FrameworkEvent
{
    internal override Framework Evolve(Framework framework) => framework with { Stops = framework.Stops.Add(new FrameworkStop(this, null)) };

    internal override StopFramework ToCommand() => new(Notice, Reason, Until);
}

using Trading.Grains.Acts;
using Trading.Grains.Settings;
using Trading.Grains.Shell;

namespace Trading.Grains.Outages;

/// <summary>
/// Reports an outage that the server cannot detect itself, such as a cut network link. The report replaces any earlier
/// one that still awaits a supervisor's decision.
/// </summary>
/// <param name="Since">The start, within the last 72 hours.</param>
/// <param name="Until">The actual end, or the expected end within 24 hours.</param>
/// <param name="Reason">The public explanation of the outage: one line of up to 500 characters.</param>
[Act("报告系统中断", "Reports an outage that the server cannot detect; it takes effect when a supervisor confirms it.")]
[By(Role.Organisation)]
public sealed record ReportOutage(DateTimeOffset Since, DateTimeOffset Until, string Reason) : OutageCommand
{
    public const int ReasonLimit = 500;

    internal override Decision<OutageEvent> Decide(OutageRegister register, CommandEnvelope<OutageCommand> act)
    {
        var now = act.ReceivedAt;
        var outage = new ServiceOutage(OutageCause.Reported, Since.ToUniversalTime(), Until.ToUniversalTime(), Reason);
        if (Since > now || Since < now.AddHours(-72))
        {
            return OutageRefusal.OutageMalformed.With("field", "since");
        }

        if (Until <= Since || Until > now.AddHours(24))
        {
            return OutageRefusal.OutageMalformed.With("field", "until");
        }

        if (string.IsNullOrWhiteSpace(Reason) || Reason.Length > ReasonLimit || Reason.Any(char.IsControl))
        {
            return OutageRefusal.OutageMalformed.With("field", "reason");
        }

        var overlapsReportedOutage = register.Recent.Any(one =>
            one.Outage.Cause == OutageCause.Reported && one.Outage.Since < Until && Since < one.Outage.Until);
        if (overlapsReportedOutage)
        {
            return OutageRefusal.OutageRecordedAlready;
        }

        return new OutageReported(register.Reports + 1, outage) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("报告系统中断", "Outage reported")]
public sealed record OutageReported(int Report, ServiceOutage Outage) : OutageEvent
{
    internal override OutageRegister Evolve(OutageRegister register) => register with { Report = this, Reports = Report };
}

/// <summary>The supervisor's decision on a reported outage.</summary>
/// <param name="Report">The number of the report.</param>
/// <param name="IsConfirmed">True to confirm the reported outage, false to reject the report.</param>
[Act("核实系统中断", "Confirms or rejects a reported outage; a confirmed one extends the running time limits.", IsFinal = true)]
[By(Role.Supervisor)]
public sealed record DecideOutage(int Report, bool IsConfirmed) : OutageCommand
{
    internal override Decision<OutageEvent> Decide(OutageRegister register, CommandEnvelope<OutageCommand> act)
    {
        if (register.Report is not { } report || report.Report != Report)
        {
            return OutageRefusal.OutageReportUnknown;
        }

        if (act.Actor.Is(report.By.Certificate))
        {
            return SettingsRefusal.NotThisActor;
        }

        if (IsConfirmed)
        {
            return new OutageRecorded(register.NextNumber, report.Outage) { At = act.ReceivedAt, By = act.Actor };
        }

        return new OutageRejected(Report) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("中断报告未获确认", "Outage report rejected")]
public sealed record OutageRejected(int Report) : OutageEvent
{
    internal override OutageRegister Evolve(OutageRegister register) => register with { Report = null };
}

using System.Collections.Immutable;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Trading.Grains.House;
using Trading.Silo.Clocks;
using Trading.Silo.Journal;
using Trading.Silo.Schedules;

namespace Trading.Silo.Health;

/// <summary>
/// The node's health verdict. It runs the checks periodically, logs each change and caches the result, so that an
/// anonymous request causes no I/O. No component is good before its first check, or while it causes an outage.
/// </summary>
internal sealed partial class HealthMonitor(
    HealthCheckService checks, IOptions<HealthCheckServiceOptions> registered, JobScheduler jobs, TimeProvider time,
    ILogger<HealthMonitor> log, ClusterHealth? cluster = null, RollbackGuard? rollback = null)
    : BackgroundService, IHealthProvider
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private volatile HealthView _last = new(
        true,
        [
            .. Enum.GetValues<HealthComponent>()
                .Where(part => registered.Value.Registrations.Any(check => check.Name == part.ToString()))
                .Select(part => new ComponentHealth(part, ComponentHealthState.Good)),
        ])
    {
        // Report "not checked yet" only with the production clock. Demos and tests use another clock, and their output
        // must not depend on when the first check ends.
        IsUnchecked = time is JumpGuardedClock,
    };

    private volatile ComponentFault? _inOutage;

    public HealthView GetHealth()
    {
        var (last, inOutage) = (_last, _inOutage);
        var view = ViewOf(last.Parts.Select(Current));
        var causes = view.Parts.Select(part => (part.Part, Cause: CauseOf(part))).Where(one => one.Cause is not null);
        return view with { IsUnchecked = last.IsUnchecked, Causes = causes.ToImmutableDictionary(one => one.Part, one => one.Cause!) };

        string? CauseOf(ComponentHealth part)
        {
            // A rollback fails every component that writes to the database.
            if (part.State == ComponentHealthState.Down && rollback?.HasFoundLoss == true)
            {
                return HealthCause.RolledBack;
            }

            var stated = part.Part == inOutage?.Part ? inOutage.Cause : last.Causes.GetValueOrDefault(part.Part);
            return stated ?? UsualCauseOf(part);
        }

        ComponentHealth Current(ComponentHealth part)
        {
            if (part.Part == inOutage?.Part)
            {
                return part with { State = ComponentHealthState.Down };
            }

            return last.IsUnchecked ? part with { State = ComponentHealthState.Strained } : part;
        }
    }

    /// <summary>Shows the component that causes the ongoing outage as down; null if there is none.</summary>
    internal void ReportOutage(HealthComponent? part, Exception? error = null) =>
        _inOutage = part is { } failing ? new(failing, HealthCauses.Of(error)) : null;

    internal async Task Refresh(CancellationToken cancellation)
    {
        var report = await checks.CheckHealthAsync(cancellation).ConfigureAwait(false);
        var causes = report.Entries.Where(one => HealthCauses.Of(one.Value) is not null)
            .ToImmutableDictionary(one => Enum.Parse<HealthComponent>(one.Key), one => HealthCauses.Of(one.Value)!);
        _last = ViewOf(_last.Parts.Select(before => Update(before, report.Entries[before.Part.ToString()]))) with { Causes = causes };
        await (cluster?.Share(GetHealth()) ?? Task.CompletedTask).WaitAsync(cancellation).ConfigureAwait(false);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        jobs.RunPeriodically("health", Interval, Refresh, stoppingToken);

    private static HealthView ViewOf(IEnumerable<ComponentHealth> components)
    {
        var parts = components.ToImmutableArray();
        return new HealthView(!parts.Any(IsStoreDown), parts);
    }

    private static bool IsStoreDown(ComponentHealth part) => part is
    {
        State: ComponentHealthState.Down,
        Part: HealthComponent.Disk or HealthComponent.Journal or HealthComponent.Documents,
    };

    /// <summary>Returns the cause of a check that timed out or threw.</summary>
    private static string? UsualCauseOf(ComponentHealth part) => part switch
    {
        { Part: HealthComponent.Cluster, State: ComponentHealthState.Down } => HealthCause.LeaderUnreachable,
        _ => IsStoreDown(part) ? HealthCause.NotWritable : null,
    };

    private ComponentHealth Update(ComponentHealth before, HealthReportEntry entry)
    {
        var state = entry.Status switch
        {
            HealthStatus.Healthy => ComponentHealthState.Good,
            HealthStatus.Degraded => ComponentHealthState.Strained,
            _ => ComponentHealthState.Down,
        };
        if (state != before.State && state == ComponentHealthState.Good)
        {
            ComponentRecovered(log, before.Part);
        }
        else if (state != before.State)
        {
            ComponentNotHealthy(log, before.Part, state, entry.Description);
        }

        return before with { State = state };
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Part} is {State}: {Cause} See " + HealthCause.Manual + ".")]
    private static partial void ComponentNotHealthy(ILogger log, HealthComponent part, ComponentHealthState state, string? cause);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Part} works again.")]
    private static partial void ComponentRecovered(ILogger log, HealthComponent part);

    private sealed record ComponentFault(HealthComponent Part, string? Cause);
}

using System.Collections.Immutable;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Trading.Grains.House;
using Trading.Silo.Clocks;
using Trading.Silo.Schedules;

namespace Trading.Silo.Health;

/// <summary>
/// The node's health verdict. It runs the checks periodically, logs each change and caches the result, so that an
/// anonymous request causes no I/O. No component is good before its first check, or while it causes an outage.
/// </summary>
internal sealed partial class HealthMonitor(
    HealthCheckService checks, IOptions<HealthCheckServiceOptions> registered, JobScheduler jobs, TimeProvider time,
    ILogger<HealthMonitor> log, ClusterHealth? cluster = null)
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

    private volatile HealthComponent[] _inOutage = [];

    public HealthView GetHealth()
    {
        var (last, inOutage) = (_last, _inOutage);
        return ViewOf(last.Parts.Select(Current)) with { IsUnchecked = last.IsUnchecked };

        ComponentHealth Current(ComponentHealth part)
        {
            if (inOutage.Contains(part.Part))
            {
                return part with { State = ComponentHealthState.Down };
            }

            return last.IsUnchecked ? part with { State = ComponentHealthState.Strained } : part;
        }
    }

    /// <summary>Shows the component that causes the ongoing outage as down; null if there is none.</summary>
    internal void ReportOutage(HealthComponent? cause) => _inOutage = cause is { } part ? [part] : [];

    internal async Task Refresh(CancellationToken cancellation)
    {
        var report = await checks.CheckHealthAsync(cancellation).ConfigureAwait(false);
        _last = ViewOf(_last.Parts.Select(before => Update(before, report.Entries[before.Part.ToString()])));
        await (cluster?.Share(GetHealth()) ?? Task.CompletedTask).WaitAsync(cancellation).ConfigureAwait(false);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        jobs.RunPeriodically("health", Interval, Refresh, stoppingToken);

    private static HealthView ViewOf(IEnumerable<ComponentHealth> components)
    {
        var parts = components.ToImmutableArray();
        var isStoreDown = parts.Any(one => one is
        {
            State: ComponentHealthState.Down,
            Part: HealthComponent.Disk or HealthComponent.Journal or HealthComponent.Documents,
        });
        return new HealthView(!isStoreDown, parts);
    }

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

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Part} is {State}: {Cause}")]
    private static partial void ComponentNotHealthy(ILogger log, HealthComponent part, ComponentHealthState state, string? cause);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Part} works again.")]
    private static partial void ComponentRecovered(ILogger log, HealthComponent part);
}

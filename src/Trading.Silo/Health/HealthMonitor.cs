using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Trading.Grains.House;
using Trading.Silo.Clocks;
using Trading.Silo.Schedules;

namespace Trading.Silo.Health;

/// <summary>
/// Runs the health checks periodically, logs each change and caches the result, so that an anonymous health request
/// causes no I/O. Every component starts as healthy, because the stores have just been opened successfully.
/// </summary>
internal sealed partial class HealthMonitor(
    HealthCheckService checks, IOptions<HealthCheckServiceOptions> registered, JobScheduler jobs, TimeProvider time,
    ILogger<HealthMonitor> log)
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

    public HealthView GetHealth() => _last;

    internal async Task Refresh(CancellationToken cancellation)
    {
        var report = await checks.CheckHealthAsync(cancellation).ConfigureAwait(false);
        ComponentHealth[] parts = [.. _last.Parts.Select(before => Update(before, report.Entries[before.Part.ToString()]))];
        var isServing = !parts.Any(
            one => one is { State: ComponentHealthState.Down, Part: HealthComponent.Disk or HealthComponent.Journal or HealthComponent.Documents });
        _last = new HealthView(isServing, [.. parts]);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        jobs.RunPeriodically("health", Interval, Refresh, stoppingToken);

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

using Microsoft.Extensions.Diagnostics.HealthChecks;
using Trading.Grains.House;

namespace Trading.Silo.Health;

/// <summary>Reports background jobs that keep failing. An overdue step is worse: a procedure waits for it.</summary>
internal sealed class JobsHealthCheck(IFailingJobs jobs) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var failing = jobs.List();
        var overdue = failing.Where(job => job.Queue == FailingJob.OverdueSteps).Select(job => job.Subject).ToList();
        if (overdue.Count > 0)
        {
            return Task.FromResult(
                HealthCheckResult.Unhealthy($"Automatic steps are overdue: {string.Join(", ", overdue.Take(5))}.")
                    .Because(HealthCause.StepOverdue));
        }

        var names = string.Join(", ", failing.Take(5).Select(job => $"{job.Subject} ({job.Queue})"));
        return Task.FromResult(names.Length == 0 ? HealthCheckResult.Healthy() : HealthCheckResult.Degraded($"Failing: {names}."));
    }
}

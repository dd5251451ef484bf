using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Trading.Silo.Documents;
using Trading.Silo.Storage;

namespace Trading.Silo.Health;

/// <summary>Tests a joined node's own access to the shared documents.</summary>
internal sealed class JoinedDocumentsHealthCheck(IServiceProvider services) : IHealthCheck
{
    /// <summary>The store is opened by the first test, so that a missing access key fails only the test.</summary>
    public WriteProbe Probe { get; } =
        new(bytes => services.GetRequiredService<WorkerDocumentStore>().ProbeWrite(bytes));

    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        await Probe.Run().ConfigureAwait(false);
        return HealthCheckResult.Healthy();
    }
}

using Microsoft.Extensions.Diagnostics.HealthChecks;
using Trading.Grains.House;
using Trading.Silo.Hosting;
using Trading.Silo.Storage;

namespace Trading.Silo.Health;

/// <summary>Writes and flushes a small file in the data directory, and checks the free space.</summary>
internal sealed class DiskHealthCheck(SiloOptions options) : IHealthCheck
{
    public WriteProbe Probe { get; } = new(bytes =>
    {
        Folders.WriteTestFile(Path.Combine(options.Data, "health.tmp"), bytes);
        return Task.CompletedTask;
    });

    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        await Probe.Run().ConfigureAwait(false);
        return NodeStatusProvider.FreeSpaceOf(options.Data) == DiskRoom.Scarce
            ? HealthCheckResult.Degraded("The data directory is running out of space.").Because(HealthCause.LowSpace)
            : HealthCheckResult.Healthy();
    }
}

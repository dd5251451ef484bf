using Microsoft.Extensions.Diagnostics.HealthChecks;
using Trading.Grains.House;
using Trading.Silo.Documents;
using Trading.Silo.Hosting;

namespace Trading.Silo.Health;

/// <summary>
/// Writes to the document store and reads from it, and reports damaged documents and a nearly full folder.
/// </summary>
internal sealed class DocumentsHealthCheck(
    FileDocumentStore documents, DocumentIntegrityScanner checker, DocumentOptions options) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        await documents.Probe.Run().ConfigureAwait(false);
        await documents.CheckAvailability(cancellationToken).ConfigureAwait(false);
        if (checker.Damaged.Take(1).ToArray() is [var digest])
        {
            return HealthCheckResult.Degraded(
                $"Stored documents are missing or damaged, including {digest}. Run --repair with a backup.")
                .Because(HealthCause.Damaged);
        }

        var isFolder = Path.IsPathFullyQualified(options.Place);
        return isFolder && NodeStatusProvider.FreeSpaceOf(options.Place) == DiskRoom.Scarce
            ? HealthCheckResult.Degraded($"The folder {options.Place} is running out of space.").Because(HealthCause.LowSpace)
            : HealthCheckResult.Healthy();
    }
}

using Microsoft.Extensions.Diagnostics.HealthChecks;
using Trading.Grains.House;
using Trading.Grains.Journal;
using Trading.Silo.Journal;
using Trading.Silo.Outages;
using Trading.Silo.Storage;

namespace Trading.Silo.Health;

/// <summary>
/// Reports a journal that cannot be read or written, has lost history, or could lose some in a failover.
/// </summary>
internal sealed class JournalHealthCheck(SqlJournal journal, RollbackGuard guard, OutageLog? outages = null) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        await journal.Head(StreamId.Of("health", "none"), cancellationToken).ConfigureAwait(false);
        await journal.Database.ReadAsync(guard.CheckJournal, cancellationToken).ConfigureAwait(false);
        await PostgresReplication.Probe(journal.Database).ConfigureAwait(false);
        await journal.ProbeWrite().ConfigureAwait(false);
        var risk = journal.Database is PostgresDatabase postgres
            ? await postgres.ReadAsync(PostgresReplication.FindRisk, cancellationToken).ConfigureAwait(false)
            : null;
        if (outages?.Last.Losses.Any(loss => loss.Due is not null) == true)
        {
            return HealthCheckResult.Degraded("A receipt proves that acknowledged commands were lost.").Because(HealthCause.ActsLost);
        }

        return risk is null ? HealthCheckResult.Healthy() : HealthCheckResult.Degraded(risk).Because(HealthCause.ReplicaAsynchronous);
    }
}

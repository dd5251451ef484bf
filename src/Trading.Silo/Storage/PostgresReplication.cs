using System.Data.Common;
using Trading.Grains.House;
using Trading.Silo.Health;

namespace Trading.Silo.Storage;

/// <summary>Finds out whether promoting a PostgreSQL replica could lose acknowledged commands.</summary>
internal static class PostgresReplication
{
    public const string Manual = "See docs/operations/failover.md#database-replication.";

    private const string Disconnected = "PostgreSQL's synchronous replica is not connected, so commits wait for it.";

    /// <summary>
    /// A slot reveals a replica that is disconnected. Only a member of <c>pg_read_all_stats</c> sees
    /// <c>sync_state</c>; for other roles, any connected replica is taken to be the configured one.
    /// </summary>
    private const string Sql =
        """
        with replica as (select sync_state from pg_stat_replication where application_name <> 'pg_basebackup')
        select current_setting('synchronous_standby_names') <> '',
          exists (select from replica)
            or exists (select from pg_replication_slots where slot_type = 'physical' and not temporary),
          exists (select from replica where coalesce(sync_state, 'sync') in ('sync', 'quorum'))
        """;

    /// <summary>
    /// Fails at once while the synchronous replica is disconnected. A commit would fail only at its timeout.
    /// </summary>
    public static async Task Probe(Database database)
    {
        if (database is PostgresDatabase && await database.ReadAsync(FindRisk).ConfigureAwait(false) is Disconnected)
        {
            throw new IOException(Disconnected).Because(HealthCause.ReplicaDisconnected);
        }
    }

    /// <summary>Returns a message for the operator, or null if there is a synchronous replica or none at all.</summary>
    public static async Task<string?> FindRisk(DbConnection connection)
    {
        var (isRequired, hasReplica, isConnected) =
            await connection.ReadRowAsync(Sql, row => (row.GetBoolean(0), row.GetBoolean(1), row.GetBoolean(2)));
        if (isRequired && !isConnected)
        {
            return Disconnected;
        }

        return hasReplica && !isRequired
            ? "PostgreSQL's replica is not synchronous, so promoting it may lose acknowledged bids."
            : null;
    }
}

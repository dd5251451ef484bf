using System.Data.Common;
using Trading.Silo.Storage;

namespace Trading.Silo.Leases;

/// <summary>The centre's leader, as recorded in the lease.</summary>
/// <param name="Number">The lease number, higher than all earlier ones.</param>
/// <param name="Machine">The name of the machine that holds the lease.</param>
/// <param name="Address">The leader's address for other nodes; null if not configured.</param>
/// <param name="Keys">A fingerprint with which a standby verifies that it has the same keys.</param>
/// <param name="Ends">When the lease ends unless it is renewed.</param>
/// <param name="Now">The time at which the lease was read, by the same clock as its expiry time.</param>
public sealed record LeaderInfo(long Number, string Machine, Uri? Address, string? Keys, DateTimeOffset Ends, DateTimeOffset Now)
{
    /// <summary>Whether the lease has expired.</summary>
    public bool IsOver => Ends <= Now;

    /// <summary>Reads the lease. Returns null if there has never been a leader.</summary>
    public static LeaderInfo? ReadCurrent(IDatabases databases, TimeProvider machineTime)
    {
        var database = databases.Open(NodeLease.Store, NodeLease.Migrations);
        return database.Read(connection => Read(database, connection, machineTime));
    }

    internal static async Task<LeaderInfo?> Read(Database database, DbConnection connection, TimeProvider machineTime)
    {
        var now = await database.Now(connection, machineTime);
        return await connection.ReadRowAsync(
            "select number, machine, address, keys, expires_at from lease",
            row => new LeaderInfo(
                row.GetInt64(0),
                row.GetString(1),
                row.IsDBNull(2) ? null : new Uri(row.GetString(2)),
                row.IsDBNull(3) ? null : row.GetString(3),
                DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(4)),
                now));
    }
}

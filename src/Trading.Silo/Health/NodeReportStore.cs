using System.Text.Json;
using Trading.Grains.House;
using Trading.Grains.Shell;
using Trading.Silo.Leases;
using Trading.Silo.Storage;

namespace Trading.Silo.Health;

/// <summary>A node's latest health verdict, as the other nodes see it.</summary>
/// <param name="Node">The node's address or, without one, its machine's name.</param>
/// <param name="OffersToLead">Whether this standby has passed a full test since it saw the leader fail.</param>
internal sealed record NodeReport(string Node, bool IsLeader, bool OffersToLead, ComponentHealth[] Parts);

/// <summary>The table in PostgreSQL through which the nodes exchange their reports.</summary>
internal sealed class NodeReportStore(IDatabases databases, SiloOptions options)
{
    public const string Store = "nodes";

    /// <summary>A node that has missed three reports is gone.</summary>
    private static readonly TimeSpan Lifetime = 3 * HealthMonitor.Interval;

    private static readonly string[] Migrations =
        ["create table if not exists node_report (holder text primary key, report text not null, at integer not null)"];

    private readonly Database _database = databases.Open(Store, Migrations);
    private readonly string _holder = NodeLease.HolderNameOf(options.Data, databases, options.Lease);

    /// <summary>Stores this node's report, and returns those of the other running nodes.</summary>
    public Task<List<NodeReport>> Exchange(NodeReport own) => _database.WriteAsync(async connection =>
    {
        await _database.SkipReplica(connection);
        var now = await _database.Now(connection, options.MachineTime);
        await connection.RunAsync(
            "delete from node_report where holder = @holder or at < @oldest",
            ("@holder", _holder), ("@oldest", (now - Lifetime).ToUnixTimeMilliseconds()));
        var others = await connection.ReadRowsAsync(
            "select report from node_report",
            row => JsonSerializer.Deserialize<NodeReport>(row.GetString(0), GrainJson.Options)!);
        await connection.RunAsync(
            "insert into node_report (holder, report, at) values (@holder, @report, @at)",
            ("@holder", _holder), ("@report", JsonSerializer.Serialize(own, GrainJson.Options)),
            ("@at", now.ToUnixTimeMilliseconds()));
        return others;
    });
}

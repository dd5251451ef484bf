using System.Data.Common;
using System.Globalization;
using System.Security.Cryptography;
using Trading.Silo.Storage;

namespace Trading.Silo.Leases;

/// <summary>
/// The lease that makes one node the centre's only leader. A second node that needs the lease refuses to start while it
/// is held (docs/development/architecture.md, "Orleans and nodes"). If both nodes use the same data directory on one
/// machine, a file lock shows at once whether the holder is alive, without relying on process ids. Otherwise the new
/// node must wait until the holder's heartbeats stop and the lease expires. Expiry uses the database's clock if it has
/// one. Each new lease gets a higher number (<see cref="FencingToken"/>).
/// </summary>
public sealed class NodeLease : IDisposable
{
    internal const string Store = "lease";

    private const string LockName = "node.lock";

    internal static readonly string[] Migrations =
    [
        """
        create table if not exists lease (
          id integer primary key check (id = 1),
          node text not null, machine text not null, taken_at integer not null, expires_at integer not null);
        """,
        "alter table lease add column number integer not null default 0",
        "alter table lease add column address text; alter table lease add column keys text",
    ];

    private readonly Database _database;
    private readonly FileStream _lockFile;
    private readonly TimeProvider _machineTime;
    private readonly LeaseOptions _options;
    private readonly FencingToken _number;

    private NodeLease(Database database, FileStream lockFile, TimeProvider machineTime, LeaseOptions options, string node, FencingToken number) =>
        (_database, _lockFile, _machineTime, _options, Node, _number, TakenAt) =
            (database, lockFile, machineTime, options, node, number, machineTime.GetUtcNow());

    /// <summary>A random id for this run of the node.</summary>
    public string Node { get; }

    /// <summary>The fencing token, higher than that of every earlier lease.</summary>
    public long Number => _number.Value;

    /// <summary>The machine under whose name the lease is held.</summary>
    public string Machine => _options.Machine;

    /// <summary>When this run acquired the lease.</summary>
    public DateTimeOffset TakenAt { get; }

    /// <summary>Whether another node has taken the lease.</summary>
    public bool IsLost => _number.Lost.IsCompleted;

    /// <summary>Completes when a heartbeat or a rejected write shows that another node has the lease.</summary>
    internal Task Lost => _number.Lost;

    /// <summary>
    /// Whether renewals leave the lease expired, so that a standby takes it. Until one does, this node stays the
    /// leader.
    /// </summary>
    internal bool IsOffered { get; set; }

    /// <summary>Takes the lease of a data directory and of the databases that belong to it.</summary>
    /// <param name="directory">The data directory.</param>
    /// <param name="databases">The centre's databases.</param>
    /// <param name="machineTime">The system clock, used if the database has no clock.</param>
    /// <param name="options">The holder's name and the lease's duration.</param>
    /// <param name="keys">A fingerprint with which a standby verifies that it has the same keys.</param>
    /// <exception cref="LeaseHeldException">
    /// Another node holds the lease. The message states when the lease expires.
    /// </exception>
    public static NodeLease Acquire(
        string directory, IDatabases databases, TimeProvider machineTime, LeaseOptions? options = null, string? keys = null)
    {
        options ??= new LeaseOptions();
        Folders.Create(directory);
        var lockFile = LockFile(Path.Combine(directory, LockName));
        try
        {
            var database = databases.Open(Store, Migrations);

            // The file lock only detects nodes that use this data directory. A node with a different data directory
            // must instead wait for the leader's lease to expire.
            var holderName = HolderNameOf(directory, databases, options);
            var node = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(8));
            var number = database.Write(async connection =>
            {
                await CheckHolder(connection, await database.Now(connection, machineTime), holderName, databases);
                await database.AwaitWriters(connection);
                return await Acquire(
                    connection, node, holderName, await database.Now(connection, machineTime), options, keys);
            });
            var lease = new FencingToken(number);
            database.FenceWrites(lease);
            return new NodeLease(database, lockFile, machineTime, options, node, lease);
        }
        catch
        {
            lockFile.Dispose();
            throw;
        }
    }

    /// <exception cref="LeaseHeldException">A node on this machine is running on the data directory.</exception>
    public static void ThrowIfInUse(string directory) => LockFile(Path.Combine(directory, LockName)).Dispose();

    /// <summary>
    /// Returns the name under which this node holds the leader lease. The name includes the machine's name. If two
    /// nodes have the same name, they are therefore on one machine, and a file lock can show which is alive.
    /// </summary>
    internal static string HolderNameOf(string directory, IDatabases databases, LeaseOptions options) => databases is SqliteDatabases
        ? options.Machine
        : string.Join(", ", new[] { options.Machine, Path.GetFullPath(directory), options.Address?.ToString() }.OfType<string>());

    /// <summary>
    /// Renews the lease. Returns false if another node has taken it, in which case this one must stop.
    /// </summary>
    public bool Renew() => RenewAsync().GetAwaiter().GetResult();

    /// <inheritdoc cref="Renew"/>
    public async Task<bool> RenewAsync()
    {
        var isOurs = await _database.WriteAsync(async connection =>
        {
            // A lost renewal only shortens the lease. Waiting for a failed replica would let it expire, although no
            // other node could work either.
            await _database.SkipReplica(connection);
            var ends = await _database.Now(connection, _machineTime) + _options.Lasts;
            return await connection.RunAsync(
                "update lease set expires_at = @ends where node = @node",
                ("@ends", IsOffered ? 0 : ends.ToUnixTimeMilliseconds()),
                ("@node", Node));
        }).ConfigureAwait(false) == 1;
        if (!isOurs)
        {
            _number.MarkLost();
        }

        return !IsLost;
    }

    /// <summary>
    /// Releases the lease. Its number stays in the database, so that the next lease gets a higher number.
    /// </summary>
    public void Dispose()
    {
        try
        {
            _database.Write(connection => connection.RunAsync(
                "update lease set expires_at = 0 where node = @node", ("@node", Node)));
        }
        catch (IOException)
        {
            // The database is unreachable, so let the lease expire.
        }

        _database.Close();
        _lockFile.Dispose();
    }

    private static async Task CheckHolder(
        DbConnection connection, DateTimeOffset now, string holderName, IDatabases databases)
    {
        var holder = await connection.ReadRowAsync(
            "select machine, expires_at from lease",
            row => new { Machine = row.GetString(0), Ends = DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(1)) });
        if (holder is not null && holder.Machine != holderName && holder.Ends > now)
        {
            throw new LeaseHeldException(string.Create(
                CultureInfo.InvariantCulture,
                $"Machine {holder.Machine} works on {databases}; its lease ends at {holder.Ends:u} unless it is renewed."));
        }
    }

    private static async Task<long> Acquire(
        DbConnection connection, string node, string holderName, DateTimeOffset now, LeaseOptions options, string? keys)
    {
        await connection.RunAsync(
            """
            insert into lease (id, node, machine, taken_at, expires_at, number, address, keys)
            values (1, @node, @machine, @now, @ends, 1, @address, @keys)
            on conflict (id) do update set
              node = excluded.node, machine = excluded.machine, taken_at = excluded.taken_at, expires_at = excluded.expires_at,
              number = lease.number + 1, address = excluded.address, keys = excluded.keys
            """,
            ("@node", node), ("@machine", holderName), ("@now", now.ToUnixTimeMilliseconds()), ("@ends", (now + options.Lasts).ToUnixTimeMilliseconds()),
            ("@address", options.Address?.ToString()), ("@keys", keys));
        return await connection.ReadNumberAsync("select number from lease");
    }

    // Takes the file lock. The OS releases it when the process exits, even after a crash.
    private static FileStream LockFile(string path)
    {
        try
        {
            return new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException e)
        {
            throw new LeaseHeldException($"Another node of this machine works on {Path.GetDirectoryName(path)}.", e);
        }
    }
}

/// <summary>Another node holds the lease.</summary>
public sealed class LeaseHeldException(string message, Exception? inner = null) : Exception(message, inner);

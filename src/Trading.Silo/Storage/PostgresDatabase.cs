using System.Data.Common;
using System.Globalization;
using Npgsql;
using Trading.Silo.Engines;
using Trading.Silo.Health;
using Trading.Silo.Leases;
using Trading.Silo.Snapshots;

namespace Trading.Silo.Storage;

/// <summary>
/// One store's tables in PostgreSQL. A transaction-level advisory lock per store serializes the writers of all nodes.
/// Readers never wait for it.
/// </summary>
/// <remarks>Calls start on the thread pool, so that they never wait for their caller's scheduler.</remarks>
internal sealed class PostgresDatabase : Database
{
    /// <summary>The time after which a read fails as unanswered. A timed-out read is safe to retry.</summary>
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The custom SQLSTATE error code raised when a node writes after it has lost the leader lease.</summary>
    private const string StaleLeaseSqlState = "LEASE";

    /// <summary>
    /// The key of the advisory lock that guards a change of leader. Writes that require the leader lease hold this lock
    /// in shared mode. A node that is taking over the lease holds it exclusively.
    /// </summary>
    private const string LeaderLockKey = "hashtextextended(current_schema() || ' lead', 0)";

    /// <summary>The stores that any node may write to, without holding the leader lease.</summary>
    private static readonly string[] UnfencedStores =
        [NodeLease.Store, MembershipSchema.Store, SnapshotTable.Store, NodeReportStore.Store];

    /// <summary>
    /// Admits the lock's holder and the next writer. The others wait without a connection, so that a busy store cannot
    /// exhaust the pool.
    /// </summary>
    private readonly SemaphoreSlim _writers = new(2);

    private readonly TimeSpan _lockTimeout;
    private readonly PostgresConnectionPool _pool;
    private readonly string _store;
    private readonly string[] _begin;
    private readonly string _lock;

    public PostgresDatabase(PostgresConnectionPool pool, string store, string node, string[] migrations, TimeSpan lockTimeout)
    {
        (_pool, _store, _lockTimeout) = (pool, store, lockTimeout);
        (_begin, _lock) = BuildLockingSql(store, lockTimeout);
        NotifySql = $"select pg_notify('{store}', '{node}')";

        // Write only if a migration is due, so that a normal start needs neither table ownership nor locks.
        if (Read(connection => VersionOf(connection, store)) != migrations.Length)
        {
            Write(connection => PostgresSchema.Upgrade(connection, store, migrations));
        }
    }

    /// <summary>The statement that notifies other nodes on commit.</summary>
    public string NotifySql { get; }

    /// <summary>
    /// The fencing token that this store's writes are checked against. It is 0 (no check) if any node may write to the
    /// store or this node is not the leader.
    /// </summary>
    public long Lease => UnfencedStores.Contains(_store) ? 0 : _pool.Lease?.Value ?? 0;

    internal override (string Invariant, DbDataSource Source) AdoNet => ("Npgsql", _pool.Source);

    protected override string BeginWriting => FencedBeginSql(Lease);

    protected override string BeginReading => "begin isolation level repeatable read read only";

    /// <summary>Returns a store's schema version, or 0 if it does not exist.</summary>
    public static async Task<long> VersionOf(DbConnection connection, string store) =>
        await connection.ReadNumberAsync(
            "select count(*) from pg_tables where schemaname = current_schema() and tablename = 'store'") == 0
            ? 0
            : await connection.ReadNumberAsync("select version from store where name = @name", ("@name", store));

    /// <summary>
    /// Returns SQL that begins an exclusive write transaction and fails if the given leader lease is no longer current.
    /// The SQL yields exactly one result set. A node that takes over as leader waits for the transaction to end.
    /// </summary>
    public string FencedBeginSql(long lease) => string.Join("; ", FencedBeginStatements(lease));

    /// <summary>Returns the statements of <c>FencedBeginSql</c> separately.</summary>
    public string[] FencedBeginStatements(long lease) => lease == 0 ? [.. _begin, _lock] :
    [
        .. _begin,
        string.Create(
            CultureInfo.InvariantCulture,
            $$"""
              do $$ begin
                perform pg_advisory_xact_lock_shared({{LeaderLockKey}});
                if (select number from lease) is distinct from {{lease}} then
                  raise exception 'another node leads' using errcode = '{{StaleLeaseSqlState}}';
                end if;
              end $$
              """),
        _lock,
    ];

    public override string ToString() => $"store {_store} in PostgreSQL";

    public override DbConnection Open() => Task.Run(OpenAsync).GetAwaiter().GetResult();

    public override Task<T> WriteAsync<T>(Func<DbConnection, Task<T>> work) => Task.Run(async () =>
    {
        if (!await _writers.WaitAsync(_lockTimeout))
        {
            throw new DatabaseUnreachableException("The database does not answer.", new TimeoutException());
        }

        try
        {
            return await InTransaction(work);
        }
        finally
        {
            _writers.Release();
        }
    });

    public override Task<T> ReadLongAsync<T>(Func<DbConnection, Task<T>> work) =>
        Task.Run(() => base.ReadLongAsync(work));

    public override async ValueTask<T> ReadAsync<T>(
        Func<DbConnection, Task<T>> work, CancellationToken cancellation = default)
    {
        try
        {
            return await ReadLongAsync(work).WaitAsync(ReadTimeout, cancellation).ConfigureAwait(false);
        }
        catch (TimeoutException e)
        {
            throw new DatabaseUnreachableException("The database does not answer.", e);
        }
    }

    public override Task NotifyOtherNodes(DbConnection connection) => connection.RunAsync(NotifySql);

    /// <summary>
    /// Vacuums in the background without waiting for autovacuum. See docs/operations/security.md for the data that can
    /// remain.
    /// </summary>
    public override void PurgeDeleted(params ReadOnlySpan<string> tables)
    {
        var vacuum = $"vacuum (skip_locked) {string.Join(", ", tables!)}";
        _ = ReadLongAsync(connection => connection.RunLongAsync(vacuum));
    }

    public override void Close()
    {
        // Nothing to close: all stores share one connection pool.
    }

    internal override async Task<DateTimeOffset> Now(DbConnection connection, TimeProvider machineTime) =>
        DateTimeOffset.FromUnixTimeMilliseconds(
            await connection.ReadNumberAsync("select (extract(epoch from clock_timestamp()) * 1000)::bigint"));

    internal override async Task AwaitWriters(DbConnection connection)
    {
        await connection.RunAsync("savepoint before_lead; set local lock_timeout = '3s'");
        try
        {
            await connection.RunAsync($"select pg_advisory_xact_lock({LeaderLockKey})");
            return;
        }
        catch (PostgresException e) when (e.SqlState == PostgresErrorCodes.LockNotAvailable)
        {
            await connection.RunAsync("rollback to savepoint before_lead");
        }

        // A writer that holds the lock this long has crashed or stalled. Terminating it rolls its transaction back.
        await connection.RunAsync(
            $"""
             select pg_terminate_backend(pid) from pg_locks
             where locktype = 'advisory' and mode = 'ShareLock' and granted and objsubid = 1
               and database = (select oid from pg_database where datname = current_database())
               and (classid::bigint << 32) | objid::bigint = {LeaderLockKey}
             """);
        await connection.RunAsync("set local lock_timeout = '25s'");
        await connection.RunLongAsync($"select pg_advisory_xact_lock({LeaderLockKey})");
    }

    /// <summary>
    /// Reads a number, and returns it once every commit that the query could see is durable. The replica flushes in
    /// order, so its confirmation of a new commit covers all earlier ones. This is never retried, because a retry could
    /// reach another server than the caller's own read did.
    /// </summary>
    internal async Task<long> ReadDurable(string sql)
    {
        await using var connection = await OpenAsync();
        try
        {
            var (value, hasReplica) = await connection.ReadRowAsync(
                $"select coalesce(({sql}), 0), current_setting('synchronous_standby_names') <> ''",
                row => (row.GetInt64(0), row.GetBoolean(1)));
            if (hasReplica)
            {
                // Only a transaction that has written something waits for the replica.
                await connection.RunAsync(
                    $"begin; {PostgresSchema.SynchronousCommitSql}; "
                    + "update store set version = version where name = @name",
                    ("@name", _store));
                await Commit(connection);
            }

            return value;
        }
        catch (DbException e)
        {
            throw Translate(e);
        }
    }

    internal override Task SkipReplica(DbConnection connection) =>
        connection.RunAsync("set local synchronous_commit = local");

    internal override void FenceWrites(FencingToken lease) => _pool.Lease = lease;

    internal override void GuardConnections(IConnectionGuard guard) => _pool.Guard = guard;

    internal override Task<T> RetryDuringOutage<T>(Func<Task<T>> work) => _pool.RetryPolicy.Execute(work);

    internal override IOException Translate(DbException e)
    {
        if (e is PostgresException { SqlState: StaleLeaseSqlState })
        {
            _pool.Lease?.MarkLost();
            return new LeaseLostException(e);
        }

        if (e is PostgresException { InvariantSeverity: "ERROR" } error)
        {
            return new IOException($"The database refused (PostgreSQL {error.SqlState}): nothing was kept.", e);
        }

        // Clear the connection pool, because if one connection broke, the idle connections are broken too.
        _pool.Source.Clear();
        return new DatabaseUnreachableException(
            "The connection to the database was lost: whether the last write was kept shows when its command is sent again.", e);
    }

    private protected override async Task Commit(DbConnection connection)
    {
        using var confirmation = new ReplicaConfirmation((NpgsqlConnection)connection);
        await base.Commit(connection);
        confirmation.Require();
    }

    private protected override async Task<DbConnection> OpenAsync()
    {
        var connection = _pool.Source.CreateConnection();
        try
        {
            await connection.OpenAsync();

            // A leader keeps its lease on a rejected database, so that a standby that knows less does not take over.
            (_store == NodeLease.Store ? null : _pool.Guard)?.ThrowIfRejected();
            return connection;
        }
        catch (NpgsqlException e)
        {
            throw Translate(e);
        }
        catch (ObjectDisposedException e)
        {
            throw new IOException("The store is closed: nothing was kept.", e);
        }
        catch (IOException)
        {
            await connection.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// Returns the SQL that begins a transaction and locks a store. It repeats the settings each time, because a
    /// connection pooler may drop session settings.
    /// </summary>
    private static (string[] Begin, string Lock) BuildLockingSql(string store, TimeSpan lockTimeout) => (
        [
            "begin isolation level read committed", .. PostgresSchema.SynchronousCommitSql.Split("; "),
            "set local idle_in_transaction_session_timeout = '20s'",
            string.Create(CultureInfo.InvariantCulture, $"set local lock_timeout = {(long)lockTimeout.TotalMilliseconds}"),
        ],
        $"select pg_advisory_xact_lock(hashtextextended(current_schema() || ' {store}', 0))");
}

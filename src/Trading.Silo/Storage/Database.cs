using System.Data.Common;

namespace Trading.Silo.Storage;

/// <summary>
/// One store's database. Writes are serialized and are durable when <see cref="Write{T}"/> returns. Database errors are
/// thrown as <see cref="IOException"/>. SQL is shared between providers and uses <c>@name</c> parameters. Startup code
/// may block; request handlers use the <c>Async</c> methods, so that a slow database blocks no thread.
/// </summary>
public abstract class Database
{
    /// <summary>
    /// Signal that wakes waiting readers after a write has been committed. See <see cref="NotifyOtherNodes"/>.
    /// </summary>
    internal AsyncSignal WriteSignal { get; } = new();

    /// <summary>The driver's name and the connections for Orleans' ADO.NET providers.</summary>
    internal abstract (string Invariant, DbDataSource Source) AdoNet { get; }

    /// <summary>The SQL that begins an exclusive write transaction on this store.</summary>
    protected abstract string BeginWriting { get; }

    /// <summary>The SQL that begins a snapshot read transaction.</summary>
    protected abstract string BeginReading { get; }

    /// <summary>A connection from the pool, set up for durable writes.</summary>
    public abstract DbConnection Open();

    /// <summary>Runs an atomic, durable write transaction.</summary>
    /// <exception cref="IOException">The database is full, locked, damaged or unreachable.</exception>
    public virtual T Write<T>(Func<DbConnection, T> work)
    {
        using var connection = RetryDuringOutage(Begin);
        return TranslateErrors(() =>
        {
            try
            {
                var result = work(connection);
                connection.Run("commit");
                return result;
            }
            catch
            {
                RollBack(connection);
                throw;
            }
        });
    }

    /// <inheritdoc cref="Write{T}"/>
    public void Write(Action<DbConnection> work) => Write(AsFunc(work));

    /// <inheritdoc cref="Write{T}"/>
    public abstract Task<T> WriteAsync<T>(Func<DbConnection, T> work);

    /// <inheritdoc cref="Write{T}"/>
    public Task WriteAsync(Action<DbConnection> work) => WriteAsync(AsFunc(work));

    /// <summary>Runs a query against committed data, retrying during a short database outage.</summary>
    public virtual T Read<T>(Func<DbConnection, T> work) => RetryDuringOutage(() =>
    {
        using var connection = Open();
        return TranslateErrors(() => work(connection));
    });

    /// <inheritdoc cref="Read{T}"/>
    public abstract ValueTask<T> ReadAsync<T>(Func<DbConnection, T> work, CancellationToken cancellation = default);

    /// <summary>Runs several reads against one consistent snapshot.</summary>
    public ValueTask<T> SnapshotAsync<T>(Func<DbConnection, T> work, CancellationToken cancellation = default) =>
        ReadAsync(connection => InSnapshot(connection, work), cancellation);

    /// <inheritdoc cref="SnapshotAsync{T}"/>
    public T Snapshot<T>(Func<DbConnection, T> work) => Read(connection => InSnapshot(connection, work));

    /// <summary>
    /// Signals <see cref="WriteSignal"/> on other nodes when the current transaction commits. On this node, the store signals
    /// it after the commit.
    /// </summary>
    public abstract void NotifyOtherNodes(DbConnection connection);

    /// <summary>
    /// Removes leftover copies of deleted rows from the disk, either immediately or as soon as no open read needs them.
    /// </summary>
    /// <param name="tables">The tables that held the data.</param>
    public abstract void PurgeDeleted(params ReadOnlySpan<string> tables);

    /// <summary>Releases the resources that only this store uses.</summary>
    public abstract void Close();

    /// <summary>
    /// Returns a current time that all nodes agree on: the database server's time, or the host's time if the database
    /// has no server.
    /// </summary>
    internal virtual DateTimeOffset Now(DbConnection connection, TimeProvider machineTime) => machineTime.GetUtcNow();

    /// <summary>
    /// Called in the transaction that changes the leader node. Waits for running writes and blocks new ones until that
    /// transaction ends. Does nothing on SQLite, which relies on the OS file lock.
    /// </summary>
    internal virtual void AwaitWriters(DbConnection connection)
    {
    }

    /// <summary>
    /// Makes this node's later writes check the given fencing token, so that they fail once another node has become the
    /// leader.
    /// </summary>
    internal virtual void FenceWrites(FencingToken lease)
    {
    }

    /// <summary>Has the new connections of all stores inspected. Does nothing on SQLite, which has no server.</summary>
    internal virtual void GuardConnections(IConnectionGuard guard)
    {
    }

    /// <summary>Converts a provider's exception into the one that callers receive.</summary>
    internal abstract IOException Translate(DbException e);

    /// <summary>
    /// Retries an operation during a short outage, which hides a database restart from callers. A failed attempt must
    /// have no effect.
    /// </summary>
    internal virtual T RetryDuringOutage<T>(Func<T> work) => work();

    internal T TranslateErrors<T>(Func<T> work)
    {
        try
        {
            return work();
        }
        catch (DbException e)
        {
            throw Translate(e);
        }
    }

    /// <summary>Rolls back, unless the database has already done so.</summary>
    internal static void RollBack(DbConnection connection)
    {
        try
        {
            connection.Run("rollback");
        }
        catch (Exception e) when (e is DbException or InvalidOperationException)
        {
            // The transaction is already rolled back: SQLite does so automatically on a full disk, and PostgreSQL when
            // the connection is lost.
        }
    }

    private DbConnection Begin()
    {
        var connection = Open();
        try
        {
            TranslateErrors(() => connection.Run(BeginWriting));
            return connection;
        }
        catch
        {
            RollBack(connection);
            connection.Dispose();
            throw;
        }
    }

    private T InSnapshot<T>(DbConnection connection, Func<DbConnection, T> work)
    {
        connection.Run(BeginReading);
        try
        {
            return work(connection);
        }
        finally
        {
            RollBack(connection);
        }
    }

    private static Func<DbConnection, bool> AsFunc(Action<DbConnection> work) => connection =>
    {
        work(connection);
        return true;
    };
}

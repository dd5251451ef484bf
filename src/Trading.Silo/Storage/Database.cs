using System.Data.Common;

namespace Trading.Silo.Storage;

/// <summary>
/// One store's database. Writes are serialized and are durable when they complete. Database errors are thrown as
/// <see cref="IOException"/>. SQL is shared between providers and uses <c>@name</c> parameters. A running node uses the
/// <c>Async</c> methods, so that a slow database blocks no thread. Their callbacks may await only the connection.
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
    /// <exception cref="IOException">
    /// The database is full, locked, damaged or unreachable, or its synchronous replica did not confirm the commit. In
    /// the last two cases the write may have taken effect.
    /// </exception>
    public abstract Task<T> WriteAsync<T>(Func<DbConnection, Task<T>> work);

    /// <inheritdoc cref="WriteAsync{T}"/>
    public Task WriteAsync(Func<DbConnection, Task> work) => WriteAsync(WithResult(work));

    /// <summary>Runs a query against committed data, retrying during a short database outage.</summary>
    public virtual ValueTask<T> ReadAsync<T>(
        Func<DbConnection, Task<T>> work, CancellationToken cancellation = default) => new(ReadLongAsync(work));

    /// <summary>Runs a query like <see cref="ReadAsync{T}"/>, but without a limit on its total time.</summary>
    public virtual Task<T> ReadLongAsync<T>(Func<DbConnection, Task<T>> work) => RetryDuringOutage(async () =>
    {
        await using var connection = await OpenAsync();
        return await TranslateErrorsAsync(() => work(connection));
    });

    /// <summary>Runs several reads against one consistent snapshot.</summary>
    public ValueTask<T> SnapshotAsync<T>(Func<DbConnection, Task<T>> work, CancellationToken cancellation = default) =>
        ReadAsync(connection => InSnapshot(connection, work), cancellation);

    /// <summary>Blocks until <see cref="WriteAsync{T}"/> has finished.</summary>
    public virtual T Write<T>(Func<DbConnection, Task<T>> work) => WriteAsync(work).GetAwaiter().GetResult();

    /// <inheritdoc cref="Write{T}(Func{DbConnection, Task{T}})"/>
    public void Write(Func<DbConnection, Task> work) => Write(WithResult(work));

    /// <inheritdoc cref="Write{T}(Func{DbConnection, Task{T}})"/>
    public T Write<T>(Func<DbConnection, T> work) => Write(connection => Task.FromResult(work(connection)));

    /// <inheritdoc cref="Write{T}(Func{DbConnection, Task{T}})"/>
    public void Write(Action<DbConnection> work) => Write(connection =>
    {
        work(connection);
        return Task.CompletedTask;
    });

    /// <summary>Blocks until <see cref="ReadLongAsync{T}"/> has finished.</summary>
    public T Read<T>(Func<DbConnection, Task<T>> work) => ReadLongAsync(work).GetAwaiter().GetResult();

    /// <inheritdoc cref="Read{T}(Func{DbConnection, Task{T}})"/>
    public T Read<T>(Func<DbConnection, T> work) => Read(connection => Task.FromResult(work(connection)));

    /// <inheritdoc cref="SnapshotAsync{T}"/>
    public T Snapshot<T>(Func<DbConnection, T> work) =>
        Read(connection => InSnapshot(connection, _ => Task.FromResult(work(connection))));

    /// <summary>
    /// Signals <see cref="WriteSignal"/> on other nodes when the current transaction commits. On this node, the store signals
    /// it after the commit.
    /// </summary>
    public abstract Task NotifyOtherNodes(DbConnection connection);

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
    internal virtual Task<DateTimeOffset> Now(DbConnection connection, TimeProvider machineTime) =>
        Task.FromResult(machineTime.GetUtcNow());

    /// <summary>
    /// Called in the transaction that changes the leader node. Waits for running writes and blocks new ones until that
    /// transaction ends. Does nothing on SQLite, which relies on the OS file lock.
    /// </summary>
    internal virtual Task AwaitWriters(DbConnection connection) => Task.CompletedTask;

    /// <summary>
    /// Makes this node's later writes check the given fencing token, so that they fail once another node has become the
    /// leader.
    /// </summary>
    internal virtual void FenceWrites(FencingToken lease)
    {
    }

    /// <summary>
    /// Lets the current transaction commit without the synchronous replica, so a failover may lose it.
    /// </summary>
    internal virtual Task SkipReplica(DbConnection connection) => Task.CompletedTask;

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
    internal virtual Task<T> RetryDuringOutage<T>(Func<Task<T>> work) => work();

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
    internal static void RollBack(DbConnection connection) => RollBackAsync(connection).GetAwaiter().GetResult();

    /// <inheritdoc cref="Open"/>
    private protected virtual Task<DbConnection> OpenAsync() => Task.FromResult(Open());

    private protected virtual Task Commit(DbConnection connection) => connection.RunAsync("commit");

    private protected async Task<T> InTransaction<T>(Func<DbConnection, Task<T>> work)
    {
        await using var connection = await RetryDuringOutage(Begin);
        return await TranslateErrorsAsync(async () =>
        {
            try
            {
                var result = await work(connection);
                await Commit(connection);
                return result;
            }
            catch
            {
                await RollBackAsync(connection);
                throw;
            }
        });
    }

    private static async Task RollBackAsync(DbConnection connection)
    {
        try
        {
            await connection.RunAsync("rollback").ConfigureAwait(false);
        }
        catch (Exception e) when (e is DbException or InvalidOperationException)
        {
            // The transaction is already rolled back: SQLite does so automatically on a full disk, and PostgreSQL when
            // the connection is lost.
        }
    }

    private static Func<DbConnection, Task<bool>> WithResult(Func<DbConnection, Task> work) => async connection =>
    {
        await work(connection);
        return true;
    };

    private async Task<T> TranslateErrorsAsync<T>(Func<Task<T>> work)
    {
        try
        {
            return await work();
        }
        catch (DbException e)
        {
            throw Translate(e);
        }
    }

    private async Task<DbConnection> Begin()
    {
        var connection = await OpenAsync();
        try
        {
            await TranslateErrorsAsync(() => connection.RunAsync(BeginWriting));
            return connection;
        }
        catch
        {
            await RollBackAsync(connection);
            await connection.DisposeAsync();
            throw;
        }
    }

    private async Task<T> InSnapshot<T>(DbConnection connection, Func<DbConnection, Task<T>> work)
    {
        await connection.RunAsync(BeginReading);
        try
        {
            return await work(connection);
        }
        finally
        {
            await RollBackAsync(connection);
        }
    }
}

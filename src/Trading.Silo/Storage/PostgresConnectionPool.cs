using System.Data;
using Npgsql;

namespace Trading.Silo.Storage;

/// <summary>The PostgreSQL connections and worker threads that a node's stores share.</summary>
/// <remarks>
/// Npgsql needs a thread pool thread to pass a returned connection to a waiting caller. If blocking callers waited
/// inside Npgsql, they could occupy all of those threads and stall the node. They therefore wait on a semaphore, and
/// have a data source of their own that asynchronous callers cannot exhaust.
/// </remarks>
internal sealed class PostgresConnectionPool : IDisposable
{
    private const int MaxAsyncConnections = 6;

    /// <summary>The number of connections that the worker threads leave for the journal writer and direct callers.</summary>
    private const int ReservedConnections = 6;

    /// <summary>How long operations are retried during an outage.</summary>
    private static readonly TimeSpan RetryPeriod = TimeSpan.FromSeconds(5);

    private readonly NpgsqlDataSource _blockingSource;
    private readonly SemaphoreSlim _freeConnections;
    private readonly TimeSpan _openTimeout;

    public PostgresConnectionPool(NpgsqlConnectionStringBuilder settings)
    {
        // The notification listener holds one asynchronous connection permanently, and Orleans needs another.
        var asynchronous = Math.Clamp(settings.MaxPoolSize / 4, 2, MaxAsyncConnections);
        var blocking = Math.Max(1, settings.MaxPoolSize - asynchronous);
        AsyncSource = SourceBuilder(settings, asynchronous).Build();
        _blockingSource = SourceBuilder(settings, blocking)
            .UsePhysicalConnectionInitializer(Inspect, connection => Task.Run(() => Inspect(connection))).Build();
        _freeConnections = new SemaphoreSlim(blocking, blocking);
        _openTimeout = settings.Timeout == 0 ? Timeout.InfiniteTimeSpan : TimeSpan.FromSeconds(settings.Timeout);
        Threads = new DatabaseThreads("database", Math.Max(1, blocking - ReservedConnections));
    }

    /// <summary>
    /// The data source for code that opens its connections asynchronously: Orleans and the listener for PostgreSQL
    /// notifications.
    /// </summary>
    public NpgsqlDataSource AsyncSource { get; }

    public DatabaseRetryPolicy RetryPolicy { get; } = new(RetryPeriod);

    /// <summary>This node's lease; null unless it is the leader.</summary>
    public FencingToken? Lease { get; set; }

    public IConnectionGuard? Guard { get; set; }

    public DatabaseThreads Threads { get; }

    /// <summary>Opens a connection, unless the guard has rejected the database.</summary>
    public NpgsqlConnection OpenGuarded()
    {
        var connection = Open();
        try
        {
            Guard?.ThrowIfRejected();
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>Opens a connection, blocking until one is free.</summary>
    /// <exception cref="NpgsqlException">The server is unreachable, or no connection became free in time.</exception>
    public NpgsqlConnection Open()
    {
        if (!_freeConnections.Wait(_openTimeout))
        {
            throw new NpgsqlException("All pooled connections stayed in use until the timeout.");
        }

        try
        {
            var connection = _blockingSource.OpenConnection();
            connection.StateChange += ReleaseOnClose;
            return connection;
        }
        catch
        {
            _freeConnections.Release();
            throw;
        }
    }

    /// <summary>Discards the pooled connections, so that later calls reconnect.</summary>
    public void Clear()
    {
        _blockingSource.Clear();
        AsyncSource.Clear();
    }

    public void Dispose()
    {
        RetryPolicy.Dispose();
        Threads.Dispose();
        _blockingSource.Dispose();
        AsyncSource.Dispose();
    }

    private void Inspect(NpgsqlConnection connection)
    {
        if (Guard is not { } guard)
        {
            return;
        }

        // A replica may still catch up, so it cannot be judged yet. Its connections would survive its promotion.
        if (connection.ReadNumber("select pg_is_in_recovery()::int") == 1)
        {
            throw new NpgsqlException("The server is a replica that has not been promoted.");
        }

        guard.Inspect(connection);
    }

    private static NpgsqlDataSourceBuilder SourceBuilder(NpgsqlConnectionStringBuilder settings, int size) => new(
        new NpgsqlConnectionStringBuilder(settings.ToString())
        {
            MaxPoolSize = size,
            MinPoolSize = Math.Min(settings.MinPoolSize, size),
        }.ToString());

    /// <summary>Releases the semaphore on an open connection's first state change, when it is closed or breaks.</summary>
    private void ReleaseOnClose(object sender, StateChangeEventArgs change)
    {
        ((NpgsqlConnection)sender).StateChange -= ReleaseOnClose;
        _freeConnections.Release();
    }
}

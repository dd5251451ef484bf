using Npgsql;

namespace Trading.Silo.Storage;

/// <summary>The Npgsql data source that a node's stores, Orleans and the notification listener share.</summary>
internal sealed class PostgresConnectionPool : IDisposable
{
    /// <summary>How long operations are retried during an outage.</summary>
    private static readonly TimeSpan RetryPeriod = TimeSpan.FromSeconds(5);

    static PostgresConnectionPool() => SpareThreads.Reserve();

    public PostgresConnectionPool(NpgsqlConnectionStringBuilder settings) =>
        Source = new NpgsqlDataSourceBuilder(settings.ToString())
            .UsePhysicalConnectionInitializer(
                connection => Task.Run(() => Inspect(connection)).GetAwaiter().GetResult(), Inspect)
            .Build();

    public NpgsqlDataSource Source { get; }

    public DatabaseRetryPolicy RetryPolicy { get; } = new(RetryPeriod);

    /// <summary>This node's lease; null unless it is the leader.</summary>
    public FencingToken? Lease { get; set; }

    public IConnectionGuard? Guard { get; set; }

    /// <summary>Opens a connection, blocking until one is free.</summary>
    /// <exception cref="NpgsqlException">The server is unreachable, or no connection became free in time.</exception>
    public NpgsqlConnection Open() => Source.OpenConnection();

    public void Dispose()
    {
        RetryPolicy.Dispose();
        Source.Dispose();
    }

    private async Task Inspect(NpgsqlConnection connection)
    {
        if (Guard is not { } guard)
        {
            return;
        }

        // A replica may still catch up, so it cannot be judged yet. Its connections would survive its promotion.
        if (await connection.ReadNumberAsync("select pg_is_in_recovery()::int") == 1)
        {
            throw new NpgsqlException("The server is a replica that has not been promoted.");
        }

        await guard.Inspect(connection);
    }
}

using Npgsql;

namespace Trading.Silo.Storage;

/// <summary>
/// Watches one commit. If a timeout or an administrator cancels its wait for the synchronous replica, PostgreSQL
/// reports success and adds only a warning.
/// </summary>
internal sealed class ReplicaConfirmation : IDisposable
{
    private readonly NpgsqlConnection _connection;
    private volatile bool _isCancelled;

    public ReplicaConfirmation(NpgsqlConnection connection)
    {
        _connection = connection;
        connection.Notice += OnNotice;
    }

    /// <summary>Call it after the commit has returned.</summary>
    /// <exception cref="IOException">
    /// The outcome is unknown: the primary has the commit, and a failover may lose it.
    /// </exception>
    public void Require()
    {
        if (_isCancelled)
        {
            throw new IOException(
                "PostgreSQL's synchronous replica did not confirm a commit, so its outcome is unknown. "
                + PostgresReplication.Manual);
        }
    }

    public void Dispose() => _connection.Notice -= OnNotice;

    /// <summary>The warning has no code of its own and its text is translated, so its source identifies it.</summary>
    private void OnNotice(object sender, NpgsqlNoticeEventArgs e) =>
        _isCancelled |= e.Notice is { InvariantSeverity: "WARNING", Routine: "SyncRepWaitForLSN" };
}

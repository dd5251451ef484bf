using System.Data.Common;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Trading.Silo.Storage;

/// <summary>
/// A pooled SQLite connection that keeps its prepared statements. The library's pool discards them, and preparing a
/// small statement takes longer than running it.
/// </summary>
/// <param name="connectionString">The connection string, with pooling disabled.</param>
/// <param name="returnToPool">Returns the connection to the pool; false if the pool rejects it.</param>
internal sealed class StatementCachingConnection(
    string connectionString, Func<StatementCachingConnection, bool> returnToPool) : SqliteConnection(connectionString)
{
    private const int MaxStatements = 128;

    /// <summary>
    /// The maximum length of a parameter value in a cached statement. A statement with a longer value is not cached,
    /// because it would keep that value in memory.
    /// </summary>
    private const int MaxValueLength = 128 * 1024;

    private readonly Dictionary<string, DbCommand> _prepared = new(StringComparer.Ordinal);

    /// <summary>
    /// Whether the connection is checked out of the pool. Disposing a checked-out connection returns it to the pool;
    /// disposing an idle one closes it.
    /// </summary>
    public bool IsLent { get; set; }

    /// <summary>How often the pool had been cleared when this connection was opened.</summary>
    public int Generation { get; init; }

    /// <summary>Takes a prepared statement out of the cache for exclusive use, or returns null.</summary>
    public DbCommand? Rent(string sql) => _prepared.Remove(sql, out var command) ? command : null;

    /// <summary>Returns a finished statement to the cache; false if it is not cached.</summary>
    public bool Return(DbCommand command)
    {
        for (var i = 0; i < command.Parameters.Count; i++)
        {
            if (command.Parameters[i].Value is byte[] { Length: > MaxValueLength } or string { Length: > MaxValueLength })
            {
                return false;
            }
        }

        if (_prepared.Count == MaxStatements)
        {
            ClearCache();
        }

        return _prepared.TryAdd(command.CommandText, command);
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing && IsLent)
        {
            IsLent = false;
            if (Handle is not null && raw.sqlite3_get_autocommit(Handle) != 0 && returnToPool(this))
            {
                return;
            }
        }

        ClearCache();
        base.Dispose(disposing);
    }

    private void ClearCache()
    {
        foreach (var command in _prepared.Values)
        {
            command.Dispose();
        }

        _prepared.Clear();
    }
}

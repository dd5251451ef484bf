using System.Data.Common;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Trading.Silo.Storage;

/// <summary>
/// A connection that goes back to its file when it is disposed, with the statements that it has prepared. The library's own pool forgets them, and to
/// prepare a small statement takes longer than to run it.
/// </summary>
/// <param name="settings">As the library takes them, without its pool.</param>
/// <param name="giveBack">False where the file wants it no more.</param>
internal sealed class KeptConnection(string settings, Func<KeptConnection, bool> giveBack) : SqliteConnection(settings)
{
    private const int MostStatements = 128;

    /// <summary>A statement holds the values that it was given last: one with more bytes than this is not kept.</summary>
    private const int LargestValue = 128 * 1024;

    private readonly Dictionary<string, DbCommand> _prepared = new(StringComparer.Ordinal);

    /// <summary>Whether somebody has it now; one that nobody has is closed when it is disposed.</summary>
    public bool IsLent { get; set; }

    /// <summary>How often its file had closed all connections before this one was opened.</summary>
    public int Generation { get; init; }

    /// <summary>The statement, where it was prepared before; nobody else gets it until it is kept again.</summary>
    public DbCommand? Take(string sql) => _prepared.Remove(sql, out var command) ? command : null;

    /// <summary>Keeps a statement that has run to its end; false where it is not worth it.</summary>
    public bool Keep(DbCommand command)
    {
        for (var i = 0; i < command.Parameters.Count; i++)
        {
            if (command.Parameters[i].Value is byte[] { Length: > LargestValue } or string { Length: > LargestValue })
            {
                return false;
            }
        }

        if (_prepared.Count == MostStatements)
        {
            Forget();
        }

        return _prepared.TryAdd(command.CommandText, command);
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing && IsLent)
        {
            IsLent = false;
            if (Handle is not null && raw.sqlite3_get_autocommit(Handle) != 0 && giveBack(this))
            {
                return;
            }
        }

        Forget();
        base.Dispose(disposing);
    }

    private void Forget()
    {
        foreach (var command in _prepared.Values)
        {
            command.Dispose();
        }

        _prepared.Clear();
    }
}

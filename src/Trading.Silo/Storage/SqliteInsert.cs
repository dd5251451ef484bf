using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Trading.Silo.Storage;

/// <summary>
/// A statement that writes rows all day long, within a transaction that has the file's lock. Its values go by their places: the library's command looks
/// up each by its name and makes a reader for every run, which takes as long as SQLite does for the row.
/// </summary>
internal sealed class SqliteInsert : IDisposable
{
    private readonly sqlite3 _database;
    private readonly sqlite3_stmt _statement;

    /// <exception cref="SqliteException">SQLite refuses the text.</exception>
    public SqliteInsert(SqliteConnection connection, string sql)
    {
        _database = connection.Handle ?? throw new ArgumentException("The connection is not open.", nameof(connection));
        Check(raw.sqlite3_prepare_v2(_database, sql, out _statement));
    }

    /// <summary>Gives the rows that were written.</summary>
    /// <param name="values">One for each question mark: a text, bytes, a <see cref="long"/> or null.</param>
    /// <exception cref="SqliteException">SQLite refuses the row.</exception>
    public int Run(params ReadOnlySpan<object?> values)
    {
        try
        {
            for (var place = 1; place <= values.Length; place++)
            {
                Check(values[place - 1] switch
                {
                    null => raw.sqlite3_bind_null(_statement, place),
                    long number => raw.sqlite3_bind_int64(_statement, place, number),
                    string text => raw.sqlite3_bind_text(_statement, place, text),
                    byte[] bytes => raw.sqlite3_bind_blob(_statement, place, bytes),
                    var other => throw new ArgumentException($"No column holds a {other.GetType().Name}.", nameof(values)),
                });
            }

            Check(raw.sqlite3_step(_statement));
            return raw.sqlite3_changes(_database);
        }
        finally
        {
            // It repeats what the step said.
            _ = raw.sqlite3_reset(_statement);
        }
    }

    public void Dispose() => _statement.Dispose();

    private void Check(int result) => SqliteException.ThrowExceptionForRC(result, _database);
}

using System.Data.Common;
using System.Globalization;

namespace Trading.Silo.Storage;

/// <summary>
/// Provider-independent helpers for running SQL. The synchronous ones are for SQLite-only stores, startup and offline
/// maintenance. On SQLite, the asynchronous ones complete before they return.
/// </summary>
public static class SqlExtensions
{
    /// <summary>Runs statements and returns the number of changed rows.</summary>
    public static int Run(
        this DbConnection connection, string sql, params ReadOnlySpan<(string Name, object? Value)> parameters)
    {
        using var statement = new Statement(connection, sql, parameters);
        return statement.Command.ExecuteNonQuery();
    }

    /// <summary>Runs a statement without a timeout, such as an index build.</summary>
    public static int RunLong(this DbConnection connection, string sql)
    {
        using var command = LongCommand(connection, sql);
        return command.ExecuteNonQuery();
    }

    /// <summary>The first column of the first row as a number; 0 where there is no row or it is null.</summary>
    public static long ReadNumber(
        this DbConnection connection, string sql, params ReadOnlySpan<(string Name, object? Value)> parameters)
    {
        using var statement = new Statement(connection, sql, parameters);
        return ToNumber(statement.Command.ExecuteScalar());
    }

    /// <summary>
    /// Reads all rows of a query into a list. The caller must ensure that the number of rows is bounded.
    /// </summary>
    public static List<T> ReadRows<T>(
        this DbConnection connection,
        string sql,
        Func<DbDataReader, T> row,
        params ReadOnlySpan<(string Name, object? Value)> parameters)
    {
        using var statement = new Statement(connection, sql, parameters);
        using var reader = statement.Command.ExecuteReader();
        var rows = new List<T>();
        while (reader.Read())
        {
            rows.Add(row(reader));
        }

        return rows;
    }

    /// <summary>The first row of a query, or the default.</summary>
    public static T? ReadRow<T>(
        this DbConnection connection,
        string sql,
        Func<DbDataReader, T> row,
        params ReadOnlySpan<(string Name, object? Value)> parameters)
    {
        using var statement = new Statement(connection, sql, parameters);
        using var reader = statement.Command.ExecuteReader();
        return reader.Read() ? row(reader) : default;
    }

    /// <inheritdoc cref="Run"/>
    public static async Task<int> RunAsync(
        this DbConnection connection, string sql, params (string Name, object? Value)[] parameters)
    {
        using var statement = new Statement(connection, sql, parameters);
        return await statement.Command.ExecuteNonQueryAsync().ConfigureAwait(false);
    }

    /// <inheritdoc cref="RunLong"/>
    public static async Task<int> RunLongAsync(this DbConnection connection, string sql)
    {
        using var command = LongCommand(connection, sql);
        return await command.ExecuteNonQueryAsync().ConfigureAwait(false);
    }

    /// <inheritdoc cref="ReadNumber"/>
    public static async Task<long> ReadNumberAsync(
        this DbConnection connection, string sql, params (string Name, object? Value)[] parameters)
    {
        using var statement = new Statement(connection, sql, parameters);
        return ToNumber(await statement.Command.ExecuteScalarAsync().ConfigureAwait(false));
    }

    /// <inheritdoc cref="ReadRows"/>
    public static async Task<List<T>> ReadRowsAsync<T>(
        this DbConnection connection,
        string sql,
        Func<DbDataReader, T> row,
        params (string Name, object? Value)[] parameters)
    {
        using var statement = new Statement(connection, sql, parameters);
        var reader = await statement.Command.ExecuteReaderAsync().ConfigureAwait(false);
        await using var closing = reader.ConfigureAwait(false);
        var rows = new List<T>();
        while (await reader.ReadAsync().ConfigureAwait(false))
        {
            rows.Add(row(reader));
        }

        return rows;
    }

    /// <inheritdoc cref="ReadRow"/>
    public static async Task<T?> ReadRowAsync<T>(
        this DbConnection connection,
        string sql,
        Func<DbDataReader, T> row,
        params (string Name, object? Value)[] parameters)
    {
        using var statement = new Statement(connection, sql, parameters);
        var reader = await statement.Command.ExecuteReaderAsync().ConfigureAwait(false);
        await using var closing = reader.ConfigureAwait(false);
        return await reader.ReadAsync().ConfigureAwait(false) ? row(reader) : default;
    }

    /// <summary>The bytes of a column, or null.</summary>
    public static byte[]? Bytes(this DbDataReader reader, int column) =>
        reader.IsDBNull(column) ? null : (byte[])reader.GetValue(column);

    /// <summary>Converts instead of casting, because PostgreSQL returns a sum of integers as a decimal.</summary>
    private static long ToNumber(object? value) =>
        value is null or DBNull ? 0 : Convert.ToInt64(value, CultureInfo.InvariantCulture);

    private static DbCommand LongCommand(DbConnection connection, string sql)
    {
        var command = connection.CreateCommand();
        command.CommandText = sql;
        command.CommandTimeout = 0;
        return command;
    }

    /// <summary>A statement with its values, for one use.</summary>
    private readonly struct Statement : IDisposable
    {
        /// <summary>
        /// The connection that caches this statement; null if the statement is not cached. SQLite pragmas are never
        /// cached, because they take effect when they are prepared.
        /// </summary>
        private readonly StatementCachingConnection? _cache;

        public Statement(DbConnection connection, string sql, ReadOnlySpan<(string Name, object? Value)> parameters)
        {
            _cache = connection is StatementCachingConnection caching && !sql.StartsWith("pragma", StringComparison.Ordinal) ? caching : null;
            Command = _cache?.Rent(sql) ?? connection.CreateCommand();
            Command.CommandText = sql;
            foreach (var (name, value) in parameters)
            {
                var parameter = Command.CreateParameter();
                (parameter.ParameterName, parameter.Value) = (name, value ?? DBNull.Value);
                Command.Parameters.Add(parameter);
            }
        }

        public DbCommand Command { get; }

        public void Dispose()
        {
            if (_cache?.Return(Command) == true)
            {
                Command.Parameters.Clear();
            }
            else
            {
                Command.Dispose();
            }
        }
    }
}

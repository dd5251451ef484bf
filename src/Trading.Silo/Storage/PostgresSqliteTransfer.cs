using System.Text;
using Microsoft.Data.Sqlite;
using Npgsql;
using NpgsqlTypes;

namespace Trading.Silo.Storage;

/// <summary>Copies rows between PostgreSQL and SQLite files, so that backups have one format for both.</summary>
internal static class PostgresSqliteTransfer
{
    private static readonly TimeSpan ImportTimeout = TimeSpan.FromMinutes(10);

    /// <summary>
    /// Exports each authoritative store to a SQLite file in the folder, reading within the connection's current
    /// transaction.
    /// </summary>
    public static void Export(NpgsqlConnection from, string folder)
    {
        foreach (var stored in AuthoritativeTables.All)
        {
            var path = Path.Combine(folder, stored.Store + ".db");
            File.Delete(path);
            var file = new SqliteFile(path, stored.Steps);

            // A backup may precede the first start of this release, which creates the newer tables.
            var version = Task.Run(() => PostgresDatabase.VersionOf(from, stored.Store)).GetAwaiter().GetResult();
            var isCurrent = version == stored.Steps.Length;
            file.Write(to =>
            {
                foreach (var table in stored.Names.Where(table => isCurrent || Exists(from, table)))
                {
                    Export(from, (SqliteConnection)to, table);
                }
            });
            file.Close();
            using var copy = SqliteSnapshotCopier.Open(path, SqliteOpenMode.ReadWrite);
            copy.Run("pragma journal_mode = delete");
        }
    }

    /// <summary>Imports one store in the caller's transaction.</summary>
    /// <exception cref="InvalidDataException">
    /// A table's row count after the import differs from the source's.
    /// </exception>
    public static void Import(string folder, AuthoritativeTables stored, NpgsqlConnection to)
    {
        using var from = SqliteSnapshotCopier.Open(Path.Combine(folder, stored.Store + ".db"), SqliteOpenMode.ReadOnly);
        foreach (var table in stored.Names)
        {
            Import(from, to, table);
            var (sourceCount, targetCount) = (from.ReadNumber($"select count(*) from {table}"), to.ReadNumber($"select count(*) from {table}"));
            if (sourceCount != targetCount)
            {
                throw new InvalidDataException($"Only {targetCount} of {sourceCount} rows of table {table} were copied. Nothing was changed.");
            }
        }
    }

    private static bool Exists(NpgsqlConnection connection, string table) =>
        connection.ReadNumber("select count(to_regclass(@table))", ("@table", table)) > 0;

    private static void Export(NpgsqlConnection from, SqliteConnection to, string table)
    {
        using var query = new NpgsqlCommand($"select * from {table}", from) { CommandTimeout = 0 };
        using var rows = query.ExecuteReader();
        var columns = Enumerable.Range(0, rows.FieldCount).Select(rows.GetName).ToArray();
        using var insert = to.CreateCommand();
        insert.CommandText =
            $"insert into {table} ({string.Join(", ", columns)}) values ({string.Join(", ", columns.Select(column => "@" + column))})";
        var parameters = Array.ConvertAll(columns, column => insert.Parameters.AddWithValue("@" + column, DBNull.Value));
        while (rows.Read())
        {
            for (var i = 0; i < parameters.Length; i++)
            {
                parameters[i].Value = rows.GetValue(i);
            }

            insert.ExecuteNonQuery();
        }
    }

    private static void Import(SqliteConnection from, NpgsqlConnection to, string table)
    {
        using var query = from.CreateCommand();
        query.CommandText = $"select * from {table}";
        using var rows = query.ExecuteReader();
        var columns = Enumerable.Range(0, rows.FieldCount).Select(rows.GetName).ToArray();
        var bytes = to.ReadRows(
            "select attname from pg_attribute where attrelid = to_regclass(@table) and atttypid = 'bytea'::regtype",
            row => row.GetString(0), ("@table", table)).ToHashSet();
        using var copy = to.BeginBinaryImport($"copy {table} ({string.Join(", ", columns)}) from stdin (format binary)");
        copy.Timeout = ImportTimeout;
        while (rows.Read())
        {
            copy.StartRow();
            for (var i = 0; i < columns.Length; i++)
            {
                Write(copy, rows.GetValue(i), bytes.Contains(columns[i]));
            }
        }

        copy.Complete();
    }

    private static void Write(NpgsqlBinaryImporter copy, object value, bool asBytes)
    {
        switch (value)
        {
            case DBNull:
                copy.WriteNull();
                break;
            case long number:
                copy.Write(number, NpgsqlDbType.Bigint);
                break;
            case byte[] blob:
                copy.Write(blob, NpgsqlDbType.Bytea);
                break;
            case string text when asBytes:
                // Public event bodies are text in SQLite and UTF-8 bytes in PostgreSQL.
                copy.Write(Encoding.UTF8.GetBytes(text), NpgsqlDbType.Bytea);
                break;
            case string text:
                copy.Write(text, NpgsqlDbType.Text);
                break;
            default:
                throw new InvalidDataException($"A store holds no {value.GetType().Name}.");
        }
    }
}

using System.Data.Common;

namespace Trading.Silo.Storage;

/// <summary>Creates and migrates a store's tables in PostgreSQL.</summary>
internal static class PostgresSchema
{
    /// <summary>
    /// The SQL that makes a commit wait for the disk and the synchronous replica, and report a cancelled wait
    /// (<see cref="ReplicaConfirmation"/>), regardless of session and server settings.
    /// </summary>
    public const string SynchronousCommitSql =
        "set local synchronous_commit = on; set local client_min_messages = warning";

    /// <summary>
    /// Converts the first release's tables from the database's default collation to byte order. A locale's collation can change with the operating
    /// system, which corrupts indexes.
    /// </summary>
    private const string ByteCollationSql =
        """
        do $$
        declare
          part record;
        begin
          for part in
            select table_name, column_name from information_schema.columns
            where table_schema = current_schema() and data_type = 'text' and collation_name is null
          loop
            execute format('alter table %I alter column %I type text collate "C"', part.table_name, part.column_name);
          end loop;
        end $$
        """;

    /// <summary>Applies pending migrations. Call it in a transaction that excludes other writers of the store.</summary>
    /// <exception cref="InvalidDataException">
    /// The store's schema was written by a later release of this program.
    /// </exception>
    public static async Task Upgrade(DbConnection connection, string store, string[] migrations)
    {
        // Without the lock, two nodes that start at once would both create the table of versions.
        await connection.RunLongAsync("set local lock_timeout = '60s'; select pg_advisory_xact_lock(hashtextextended(current_schema() || ' migration', 0))");
        await connection.RunAsync(
            "create table if not exists store (name text collate \"C\" primary key, version bigint not null)");
        var version = await PostgresDatabase.VersionOf(connection, store);
        foreach (var migration in SchemaMigrations.Pending($"Store {store}", version, migrations))
        {
            await connection.RunLongAsync(ToPostgresDialect(migration));
        }

        if (version == 1)
        {
            await connection.RunLongAsync(ByteCollationSql);
        }

        await connection.RunAsync(
            "insert into store (name, version) values (@name, @version) on conflict (name) do update set version = excluded.version",
            ("@name", store), ("@version", migrations.Length));
    }

    /// <summary>Translates a schema from SQLite's dialect to PostgreSQL's.</summary>
    private static string ToPostgresDialect(string schema) => schema
        .Replace(" integer", " bigint", StringComparison.Ordinal)
        .Replace(" blob", " bytea", StringComparison.Ordinal)
        .Replace(" text", " text collate \"C\"", StringComparison.Ordinal)
        .Replace(" without rowid", "", StringComparison.Ordinal);
}

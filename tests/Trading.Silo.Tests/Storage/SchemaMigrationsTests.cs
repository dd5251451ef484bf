using Trading.Silo.Storage;

namespace Trading.Silo.Tests.Storage;

/// <summary>A schema migration either keeps all data of earlier releases or leaves the store unchanged.</summary>
public abstract class SchemaMigrationsTests : IDisposable
{
    private static readonly string[] First = ["create table if not exists note (id integer primary key, word text not null)"];
    private static readonly string[] Second = [.. First, "alter table note add column more text; update note set more = word"];

    private protected SchemaMigrationsTests(TestDatabaseKind kind) => Stores = new TestStores(kind);

    private protected TestStores Stores { get; }

    public void Dispose() => Stores.Dispose();

    [StoreFact]
    public void A_store_of_an_earlier_release_is_migrated_once_with_its_data()
    {
        Write("one");
        Assert.Equal("one", Open(Second).Read(connection => connection.ReadRow("select more from note", row => row.GetString(0))));

        // A second start must not run the migration again.
        Open(Second).Write(connection => connection.Run("update note set more = 'two'"));
        Assert.Equal("two", Open(Second).Read(connection => connection.ReadRow("select more from note", row => row.GetString(0))));
    }

    [StoreFact]
    public void A_failed_migration_is_rolled_back_and_a_later_one_succeeds()
    {
        Write("one");
        Assert.ThrowsAny<IOException>(() => Open([.. First, "create table other (id integer)", "insert into nowhere values (1)"]));
        Assert.ThrowsAny<IOException>(() => Open(First).Read(connection => connection.Run("select * from other")));
        Open(Second);
    }

    [StoreFact]
    public void A_store_written_by_a_newer_release_is_refused_with_a_clear_error()
    {
        Open(Second);
        var refused = Assert.Throws<InvalidDataException>(() => Open(First));
        Assert.EndsWith("has schema 2, expected 1: a later release has written it. Run that one; nothing was changed.", refused.Message, StringComparison.Ordinal);
    }

    private protected void Write(string word) =>
        Open(First).Write(connection => connection.Run("insert into note (id, word) values (1, @word)", ("@word", word)));

    /// <summary>Opens the test store and applies pending migrations.</summary>
    /// <param name="steps">
    /// The SQL scripts of all migrations, in order. Scripts that were already applied are ignored, so tests may pass
    /// empty strings for them.
    /// </param>
    private protected Database Open(string[] steps) => Stores.Databases.Open("notes", steps);
}

public sealed class SqliteSchemaMigrationsTests() : SchemaMigrationsTests(TestDatabaseKind.Sqlite)
{
    [Fact]
    public async Task Erased_data_leaves_the_WAL_once_the_last_reader_finishes()
    {
        Write("SECRETWORD");
        var (file, log) = (Open([""]), Stores.File("notes.db-wal"));
        using (var reader = file.Open())
        {
            reader.Run("begin deferred");
            Assert.Equal(1, reader.ReadNumber("select count(*) from note"));
            file.Write(connection => connection.Run("delete from note"));
            file.PurgeDeleted("note");
            Assert.NotEqual(0, new FileInfo(log).Length);
            reader.Run("rollback");
        }

        using var end = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        while (new FileInfo(log).Length > 0)
        {
            await Task.Delay(20, end.Token);
        }

        file.Close();
    }
}

[OnPostgres]
[Trait(TestTier.Gate, "true")]
public sealed class PostgresSchemaMigrationsTests() : SchemaMigrationsTests(TestDatabaseKind.Postgres)
{
    [StoreFact]
    public void A_migration_converts_existing_text_columns_to_the_bytewise_C_collation()
    {
        Write("one");
        Open([""]).Write(connection => connection.Run("alter table note alter column word type text collate pg_catalog.\"default\""));
        Assert.Equal("C", Open(["", "create index word on note (word)"]).Read(connection => connection.ReadRow(
            "select collation_name from information_schema.columns where table_schema = current_schema() and table_name = 'note' and column_name = 'word'",
            row => row.GetString(0))));
    }

    [StoreFact]
    public void A_write_commits_synchronously_whatever_the_session_setting()
    {
        // The pool has two connections and the notification listener holds one, so the write must reuse the session in
        // which synchronous_commit is turned off.
        using var databases = new PostgresDatabases($"{Stores.Database};Maximum Pool Size=2");
        var notes = databases.Open("notes", ["create table if not exists note (id integer primary key)"]);
        notes.Read(connection => connection.Run("set synchronous_commit = off"));
        Assert.Equal("off", notes.Read(Setting));
        Assert.Equal("on", notes.Write(Setting));

        static string? Setting(System.Data.Common.DbConnection connection) =>
            connection.ReadRow("select current_setting('synchronous_commit')", row => row.GetString(0));
    }

    [StoreFact]
    public void Opening_a_current_schema_needs_neither_exclusive_locks_nor_DDL_rights()
    {
        Write("one");
        var (role, schema) = ($"role_{Stores.Schema}", Stores.Schema);
        using var owner = Open([""]).Open();
        owner.Run(
            $"""
             create role {role} login;
             grant usage on schema {schema} to {role};
             grant select, insert, update, delete on all tables in schema {schema} to {role};
             """);

        // Hold the same table lock as VACUUM, to check that opening the store does not wait for it.
        owner.Run("begin; lock table note in share update exclusive mode");
        using (var databases = new PostgresDatabases($"{Stores.Database};Username={role}"))
        {
            databases.Open("notes", [""], TimeSpan.FromSeconds(1)).Write(connection => connection.Run("delete from note"));
        }

        owner.Run($"rollback; drop owned by {role}; drop role {role}");
    }
}

using Trading.Silo.Documents;
using Trading.Silo.Storage;

namespace Trading.Silo.Tests.Storage;

[OnPostgres]
public sealed class PostgresMigrationTests
{
    private static readonly string[] Notes = ["create table note (id integer primary key)"];

    [StoreFact]
    public void An_unfinished_migration_does_not_block_another_schema()
    {
        using var first = new PostgresDatabases(PostgresServer.NewSchema());
        using var second = new PostgresDatabases(PostgresServer.NewSchema());

        first.Open("notes", Notes).Write(async connection =>
        {
            await PostgresSchema.Upgrade(connection, "notes", Notes);
            second.Open("notes", Notes);
        });

        Assert.True(second.Exists("notes"));
    }

    [StoreFact]
    public async Task The_file_store_recovers_after_its_first_migration_fails()
    {
        using var databases = new PostgresDatabases(PostgresServer.NewSchema());
        var obstacle = databases.Open("obstacle", ["create table piece (id integer)"]);
        var files = new DatabaseFileStorage(databases);
        await Assert.ThrowsAnyAsync<IOException>(async () => await files.Create("bid"));

        obstacle.Write(connection => connection.Run("drop table piece"));
        await files.Create("bid");

        Assert.True(await files.Contains("bid"));
    }
}

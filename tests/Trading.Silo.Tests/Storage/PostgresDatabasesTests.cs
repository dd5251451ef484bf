using Npgsql;
using Trading.Silo.Storage;

namespace Trading.Silo.Tests.Storage;

/// <summary>What whoever starts a centre hears of a database that cannot be used.</summary>
[OnPostgres]
public sealed class PostgresDatabasesTests
{
    [Theory]
    [InlineData("Host=/nowhere;Database=trading;Password=SECRETWORD")]
    [InlineData("Database=trading;Password=SECRETWORD")]
    [InlineData("Host=/nowhere;Password=SECRETWORD")]
    [InlineData("Host=/nowhere;Database=trading;Port=SECRETWORD")]
    [InlineData("SECRETWORD")]
    [InlineData("")]
    public void A_setting_that_leads_nowhere_is_refused_in_one_sentence_without_its_secrets(string setting)
    {
        var refused = Assert.Throws<UnusableDatabaseException>(() => new PostgresDatabases(setting));
        Assert.DoesNotContain("SECRETWORD", refused.Message, StringComparison.Ordinal);
        Assert.DoesNotContain('\n', refused.Message);
    }

    [StoreFact]
    public void A_database_that_is_not_there_is_named()
    {
        var refused = Assert.Throws<UnusableDatabaseException>(() => new PostgresDatabases($"{PostgresServer.NewSchema()};Database=missing"));
        Assert.Equal($"The database missing on {PostgresServer.Folder} cannot be used: database \"missing\" does not exist", refused.Message);
    }

    [StoreFact]
    public void A_database_in_another_encoding_is_refused()
    {
        var (setting, name) = (PostgresServer.NewSchema(), $"old_{Guid.NewGuid():N}");
        using (var connection = new NpgsqlConnection(setting))
        {
            connection.Open();
            connection.Run($"create database {name} encoding 'SQL_ASCII' template template0");
        }

        var refused = Assert.Throws<UnusableDatabaseException>(() => new PostgresDatabases($"{setting};Database={name}"));
        Assert.Contains("not UTF8", refused.Message, StringComparison.Ordinal);
    }

    /// <summary>A writer that gives up before a machine that went away is let go is refused for another one's fault.</summary>
    [StoreFact]
    public void Who_writes_waits_longer_than_a_machine_that_went_away_in_the_midst_of_a_write_is_waited_for()
    {
        using var databases = new PostgresDatabases(PostgresServer.NewSchema());
        var store = databases.Open("notes", ["create table if not exists note (id integer primary key)"]);
        var (waits, grace) = store.Write(connection => (
            connection.ReadNumber(Milliseconds("lock_timeout")), connection.ReadNumber(Milliseconds("idle_in_transaction_session_timeout"))));
        Assert.InRange(grace, 1, waits - 1);

        static string Milliseconds(string name) => $"select setting::bigint from pg_settings where name = '{name}'";
    }

    [StoreFact]
    public void A_schema_made_to_be_thrown_away_is_dropped_with_its_stores()
    {
        var setting = PostgresServer.NewSchema();
        var schema = new NpgsqlConnectionStringBuilder(setting).SearchPath!;
        using (var databases = new PostgresDatabases(setting))
        {
            databases.Open("notes", ["create table if not exists note (id integer primary key)"]);
            Assert.True(databases.Holds("notes"));
            Assert.False(databases.Holds("journal"));
        }

        PostgresDatabases.Drop(setting, schema);
        using var again = new PostgresDatabases(setting);
        Assert.False(again.Holds("notes"));
    }
}

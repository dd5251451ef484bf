using System.IO.Compression;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Trading.Grains.House;
using Trading.Grains.Journal;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Backups;
using Trading.Silo.Health;
using Trading.Silo.Journal;
using Trading.Silo.Leases;
using Trading.Silo.Log;
using Trading.Silo.Storage;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Journal;

public abstract class RollbackGuardTests : IDisposable
{
    private protected const string LoseEvent = "delete from event where position = 2";
    private protected const string LoseBatch = "delete from leaf; update head set size = 0, position = 0";

    private static readonly Sm2PrivateKey LogKey = Sm2PrivateKey.FromScalar([.. new byte[31], 7]);

    private protected readonly TestStores _stores;
    private readonly EventStreamBuilder _stream = new("tender-1");

    private protected RollbackGuardTests(TestDatabaseKind kind) => _stores = new TestStores(kind);

    private protected SiloOptions Options => new() { Data = _stores.Path, Database = _stores.Database };

    public void Dispose() => _stores.Dispose();

    [StoreTheory]
    [InlineData(SqlJournal.Store, LoseEvent)]
    [InlineData(SqlJournal.Store, "update event set recorded_at = recorded_at + 1 where position = 2")]
    [InlineData(SqlPublicLog.Store, LoseBatch)]
    [InlineData(SqlPublicLog.Store, "update leaf set entry = (select entry from leaf where number = 0)")]
    public async Task A_node_does_not_start_on_a_database_that_is_behind_or_has_diverged(string store, string change)
    {
        (await Seed()).Dispose();
        Change(store, change);

        using var node = Build(Options);
        var refused = Assert.Throws<InvalidDataException>(() => JournalOf(node));
        Assert.Contains("--Log:Origin=trading.localhost/sm3/2", refused.Message, StringComparison.Ordinal);
    }

    [StoreFact]
    public async Task A_running_node_stops_writing_when_its_journal_shrinks()
    {
        using var node = await Seed();
        var health = node.Services.GetRequiredService<HealthMonitor>();
        Assert.Equal(HealthStatus.Healthy, await HealthOf(node));
        Change(SqlJournal.Store, LoseEvent);

        await AssertRolledBack(() => Append(node));
        await AssertRolledBack(() => Publish(node));
        await AssertRolledBack(() => HealthOf(node));
        await health.Refresh(default);
        Assert.Equal(HealthCause.RolledBack, health.GetHealth().Causes[HealthComponent.Journal]);
    }

    [StoreFact]
    public async Task A_new_data_key_or_an_outdated_or_damaged_mark_raises_no_alarm()
    {
        (await Seed()).Dispose();
        DataKeyRotation.Run(Options);
        var outdated = await File.ReadAllBytesAsync(_stores.File(HistoryMark.FileName));
        foreach (var content in new[] { outdated, outdated, new byte[256] })
        {
            await File.WriteAllBytesAsync(_stores.File(HistoryMark.FileName), content);
            using var node = Build(Options);
            await Append(node);
        }

        Assert.Equal(5, HistoryMark.ReadFrom(_stores.Path).Journal.Position);
    }

    [StoreFact]
    public async Task Accepting_a_rollback_drops_newer_archives_and_marks_the_journal_as_restored()
    {
        (await Seed()).Dispose();
        Change(SqlJournal.Store, LoseEvent);
        WriteArchive("kept.1.zip", _stream.Start.AddDays(-1));
        WriteArchive("lost.1.zip", _stream.Start.AddDays(1));
        Directory.CreateDirectory(_stores.File("keys"));
        using var folder = new TestFolder();
        var target = new SiloOptions { Data = folder.File("data"), Log = new() { Origin = "other/log" } };

        Assert.True(CentreBackup.Make(Options, folder.File("backup"), TimeProvider.System).KnownDamage().IsEmpty);
        CentreRestore.Run(folder.File("backup"), _stores.Path, target, LogKey, TimeProvider.System);

        // Like that of an earlier release, this journal had no recovery point.
        using var node = Build(target);
        Assert.Equal(new(_stream.Start.AddHours(-1), 1), JournalOf(node).Database.Read(RecoveryPoint.Read));
        Assert.Equal("kept.1.zip", Path.GetFileName(Assert.Single(ArchiveFiles.ListIn(target.Data))));
    }

    [StoreFact]
    public async Task A_node_does_not_start_on_an_interrupted_restore()
    {
        (await Seed()).Dispose();
        Directory.CreateDirectory(_stores.File("keys"));
        using var folder = new TestFolder();
        var target = new SiloOptions { Data = folder.File("data"), Log = new() { Origin = "other/log" } };
        CentreBackup.Make(Options, folder.File("backup"), TimeProvider.System);

        // Without a key, the restore fails after it has imported the journal.
        Assert.ThrowsAny<Exception>(
            () => CentreRestore.Run(folder.File("backup"), _stores.Path, target, null!, TimeProvider.System));

        using var node = Build(target);
        var refused = Assert.Throws<InvalidDataException>(() => JournalOf(node));
        Assert.Contains("did not finish", refused.Message, StringComparison.Ordinal);
    }

    private protected static SqlJournal JournalOf(IHost node) => node.Services.GetRequiredService<SqlJournal>();

    private protected static Task Publish(IHost node) => node.Services.GetRequiredService<SqlPublicLog>().Publish();

    private protected static async Task<HealthStatus> HealthOf(IHost node) =>
        (await ActivatorUtilities.CreateInstance<JournalHealthCheck>(node.Services).CheckHealthAsync(new())).Status;

    private protected static async Task AssertRolledBack(Func<Task> act) =>
        Assert.Contains("rolled back", (await Assert.ThrowsAsync<IOException>(act)).Message, StringComparison.Ordinal);

    private protected static IHost Build(SiloOptions options, bool isJoined = false)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddLogging().AddKeyedSingleton<ISm2PrivateKey>(SiloSetup.LogKey, LogKey);
        _ = isJoined ? builder.Services.AddJoinedSilo(options) : builder.Services.AddTradingSilo(options);
        return builder.Build();
    }

    /// <summary>Returns a node with two events, of which the first is in the public log.</summary>
    private protected async Task<IHost> Seed()
    {
        var node = Build(Options);
        node.Services.GetRequiredService<SqlPublicLog>();
        await Append(node);
        await Publish(node);
        await Append(node);
        return node;
    }

    private protected async Task Append(IHost node) =>
        Assert.True(await JournalOf(node).Append(_stream.Entry(null, _stream.Next())));

    private protected void Change(string store, string sql)
    {
        var database = _stores.Databases.Open(store, AuthoritativeTables.All.Single(one => one.Store == store).Steps);
        database.Write(connection => connection.Run(sql));
        database.Close();
    }

    private void WriteArchive(string name, DateTimeOffset at)
    {
        var path = Path.Combine(Directory.CreateDirectory(_stores.File("records/draws")).FullName, name);
        ZipFile.Open(path, ZipArchiveMode.Create).Dispose();
        File.SetLastWriteTimeUtc(path, at.UtcDateTime);
    }
}

public sealed class SqliteRollbackGuardTests() : RollbackGuardTests(TestDatabaseKind.Sqlite);

[OnPostgres]
public sealed class PostgresRollbackGuardTests() : RollbackGuardTests(TestDatabaseKind.Postgres)
{
    [StoreFact]
    public async Task A_node_that_reconnects_to_an_older_log_writes_only_its_lease()
    {
        using var node = await Seed();
        Change(SqlPublicLog.Store, LoseBatch);
        Change(
            SqlPublicLog.Store,
            $"""
             select pg_terminate_backend(pid, 60000) from pg_stat_activity
             where application_name = '{_stores.Schema}' and pid <> pg_backend_pid()
             """);

        await AssertRolledBack(() => Publish(node));
        await AssertRolledBack(() => Append(node));
        Assert.True(node.Services.GetRequiredService<NodeLease>().Renew());
    }

    [StoreFact]
    public async Task A_standby_does_not_take_over_a_database_that_lacks_an_event_it_has_followed()
    {
        using var folder = new TestFolder();
        var options = Options with { Data = folder.Path };
        using (var leader = await Seed())
        {
            File.Copy(_stores.File("data.key"), folder.File("data.key"));
            using var standby = Build(options, isJoined: true);
            await using var events = standby.Services.GetRequiredService<IJournal>().Tail(1).GetAsyncEnumerator();
            await events.MoveNextAsync();
            await Append(leader);
            await events.MoveNextAsync();
        }

        Change(SqlJournal.Store, "delete from event where position = 3");

        using var successor = Build(options);
        var refused = Assert.Throws<InvalidDataException>(() => JournalOf(successor));
        Assert.Contains("journal event 3", refused.Message, StringComparison.Ordinal);
    }
}

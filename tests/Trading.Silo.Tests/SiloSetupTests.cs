using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Npgsql;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Log;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Silo.Leases;
using Trading.Silo.Log;
using Trading.Silo.Tests.Journal;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests;

/// <summary>Tests starting and restarting a node with all silo services, on both SQLite and PostgreSQL.</summary>
public abstract class SiloSetupTests : IDisposable
{
    private readonly TestStores _stores;

    private protected string? Database => _stores.Database;

    private protected string Data => _stores.Path;

    private protected SiloSetupTests(TestDatabaseKind kind) => _stores = new TestStores(kind);

    public void Dispose() => _stores.Dispose();

    [StoreFact]
    public async Task A_node_keeps_its_data_across_a_restart()
    {
        var builder = new EventStreamBuilder("tender-1");
        var first = builder.Next(privateData: "{\"contact\":\"x\"}");
        using (var host = CreateNode())
        {
            await host.StartAsync();
            Assert.True(await host.Services.GetRequiredService<IJournal>().Append(builder.Entry("c-1", first)));
            Assert.Equal(
                3,
                (await host.Services.GetRequiredService<IDocumentStore>().Put(
                    DocumentClass.Public, PartyId.Platform, new MemoryStream([1, 2, 3]))).Size);
            var log = host.Services.GetRequiredService<IPublicLog>();
            await log.WaitUntilPublished(1).WaitAsync(TimeSpan.FromSeconds(30));
            Assert.NotNull(await log.ProofOf(EventHashChain.Leaf(first)));
            await host.StopAsync();
        }

        using (var host = CreateNode())
        {
            await host.StartAsync();
            Assert.Equal(1, (await host.Services.GetRequiredService<IJournal>().Head(builder.Stream)).Version);
            Assert.True(host.Services.GetRequiredService<ICommandSequencer>().IssueTicket("x").ReceivedAt >= first.RecordedAt);
            Assert.NotNull(host.Services.GetRequiredService<ITimerScheduler>());
            Assert.NotNull(host.Services.GetRequiredService<IVisibleEventReader>());
            await host.StopAsync();
        }
    }

    [StoreFact]
    public async Task A_second_node_on_the_same_data_does_not_start()
    {
        using var first = CreateNode();
        await first.StartAsync();
        using var second = CreateNode();
        await Assert.ThrowsAsync<LeaseHeldException>(() => second.StartAsync());
        await first.StopAsync();
    }

    [StoreFact]
    public async Task A_node_with_a_missing_data_key_refuses_to_start_and_creates_no_new_key()
    {
        using (var host = CreateNode())
        {
            await host.StartAsync();
            await host.StopAsync();
        }

        File.Delete(_stores.File("data.key"));
        using var restarted = CreateNode();
        await Assert.ThrowsAsync<InvalidDataException>(() => restarted.StartAsync());
        Assert.False(File.Exists(_stores.File("data.key")));
    }

    [StoreTheory]
    [InlineData("journal")]
    [InlineData("documents")]
    public async Task A_start_with_a_missing_store_is_refused_and_loses_nothing(string store)
    {
        Digest document;
        using (var host = CreateNode())
        {
            await host.StartAsync();
            document = (await Documents(host).Put(DocumentClass.Public, PartyId.Platform, new MemoryStream([1, 2, 3]))).Digest;
            await host.StopAsync();
        }

        var restore = _stores.Hide(store);
        var before = Files();
        using (var host = CreateNode())
        {
            var refused = await Assert.ThrowsAsync<InvalidDataException>(() => host.StartAsync());
            Assert.Contains("Start with the database that belongs to it", refused.Message, StringComparison.Ordinal);
        }

        Assert.Equal(before, Files());
        restore();
        using var restarted = CreateNode();
        await restarted.StartAsync();
        await using (var stream = await Documents(restarted).Open(document))
        {
            Assert.Equal(3, await stream!.ReadAsync(new byte[8]));
        }

        await restarted.StopAsync();
    }

    [StoreFact]
    public async Task A_node_with_the_wrong_data_key_refuses_to_start_and_removes_no_files()
    {
        using (var host = CreateNode())
        {
            await host.StartAsync();
            await Documents(host).Put(DocumentClass.Public, PartyId.Platform, new MemoryStream([1, 2, 3]));
            await host.StopAsync();
        }

        await File.WriteAllBytesAsync(_stores.File("data.key"), new byte[32]);
        var before = Files();
        using var restarted = CreateNode();
        await Assert.ThrowsAsync<InvalidDataException>(() => restarted.StartAsync());
        Assert.Equal(before, Files());
    }

    /// <summary>Uploads as a client does: after a failure it resumes from the offset that the store reports.</summary>
    private protected static async Task Upload(IHost host, int number)
    {
        var (owner, bytes) = (PartyId.Create("91320000TESTONLY1A"), BitConverter.GetBytes(number));
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                var upload = await Documents(host).Begin(owner, DocumentClass.Sealed, Digest.Of(bytes), bytes.Length);
                if (!upload.IsWhole)
                {
                    await Documents(host).Append(owner, upload.Id, upload.Received, new MemoryStream(bytes[(int)upload.Received..]));
                }

                Assert.Equal(Digest.Of(bytes), (await Documents(host).Complete(owner, upload.Id)).Digest);
                return;
            }
            catch (IOException) when (attempt < 10)
            {
                // The failed call may or may not have taken effect. The next attempt asks the store how many bytes it
                // has received.
            }
        }
    }

    private static IDocumentStore Documents(IHost host) => host.Services.GetRequiredService<IDocumentStore>();

    /// <summary>Lists the files of the data directory, except SQLite's -wal and -shm files.</summary>
    private List<string> Files() =>
    [
        .. Directory.EnumerateFiles(_stores.Path, "*", SearchOption.AllDirectories)
            .Where(file => !file.EndsWith("-wal", StringComparison.Ordinal) && !file.EndsWith("-shm", StringComparison.Ordinal)).Order(StringComparer.Ordinal),
    ];

    private protected IHost CreateNode()
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Logging.ClearProviders();
        builder.Services.AddKeyedSingleton<ISm2PrivateKey>(
            SiloSetup.LogKey, Sm2PrivateKey.FromScalar([.. new byte[31], 7]));
        builder.Services.AddTradingSilo(new SiloOptions
        {
            Data = _stores.Path,
            Database = _stores.Database,
            Log = new LogOptions { Interval = TimeSpan.FromMilliseconds(100), BatchSize = LeafBatch.DefaultSize },
        });
        return builder.Build();
    }
}

[Trait(TestTier.Name, TestTier.Standard)]
public sealed class SqliteNodeTests() : SiloSetupTests(TestDatabaseKind.Sqlite);

[OnPostgres]
public sealed class PostgresNodeTests() : SiloSetupTests(TestDatabaseKind.Postgres)
{
    [StoreFact]
    public async Task Uploads_and_services_survive_the_termination_of_all_database_sessions_under_load()
    {
        using var host = CreateNode();
        await host.StartAsync();
        var uploads = Task.WhenAll(Enumerable.Range(0, 32).Select(one => Upload(host, one)));
        await using var server = NpgsqlDataSource.Create($"{Database};Application Name=the operator");
        for (var i = 0; i < 3; i++)
        {
            await using var end = server.CreateCommand(
                "select pg_terminate_backend(pid) from pg_stat_activity where application_name = current_schema()");
            await end.ExecuteNonQueryAsync();
            await Task.WhenAny(uploads, Task.Delay(100));
        }

        await uploads;
        Assert.Equal(32, Directory.EnumerateFiles(Path.Combine(Data, "documents"), "*", SearchOption.AllDirectories).Count());
        Assert.Empty(Directory.EnumerateFiles(Path.Combine(Data, "uploads")));
        Assert.DoesNotContain(host.Services.GetServices<IHostedService>().OfType<BackgroundService>(), one => one.ExecuteTask!.IsFaulted);
        await host.StopAsync();
    }
}

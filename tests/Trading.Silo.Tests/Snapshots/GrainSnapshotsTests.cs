using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;
using Trading.Grains.Journal;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Journal;
using Trading.Silo.Snapshots;
using Trading.Silo.Storage;
using Trading.Silo.Tests.Engines;
using Trading.Silo.Tests.Journal;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Snapshots;

public abstract class GrainSnapshotStoreContractTests : IDisposable
{
    protected static readonly StreamId Tender = new("tender-A1");
    protected static readonly Snapshot Sample = new("build", new StreamHead(7, Digest.OfUtf8("7")), [1, 2, 3]);

    private protected GrainSnapshotStoreContractTests(TestDatabaseKind kind) => Stores = new TestStores(kind);

    private protected TestStores Stores { get; }

    private SiloOptions Options => new() { Data = Stores.Path, Database = Stores.Database };

    public void Dispose()
    {
        Stores.Dispose();
        GC.SuppressFinalize(this);
    }

    [StoreFact]
    public async Task The_latest_snapshot_survives_a_restart_until_private_data_is_erased()
    {
        var builder = new EventStreamBuilder("party-1");
        var large = Sample with { State = new byte[2_000_000] };
        new Random(1).NextBytes(large.State);
        await RunOnNode(async (snapshots, journal, _) =>
        {
            await journal.Append(builder.Entry("c-1", builder.Next(privateData: "{\"contact\":\"x\"}")));
            Assert.Null(await snapshots.Find(builder.Stream));
            await snapshots.Save(builder.Stream, Sample with { Head = StreamHead.Empty });
            await snapshots.Save(builder.Stream, large);
        });
        await RunOnNode(async (snapshots, journal, _) =>
        {
            var found = await snapshots.Find(builder.Stream);
            Assert.Equal((large.Build, large.Head, Digest.Of(large.State)), (found!.Build, found.Head, Digest.Of(found.State)));
            var (name, payload) = journal.Snapshots.Database.Read(connection => connection.ReadRow(
                "select grain, payload from grain_snapshot", row => (row.GetString(0), row.Bytes(1)!)));
            Assert.DoesNotContain("party", name, StringComparison.Ordinal);
            Assert.Equal(-1, payload.AsSpan().IndexOf(large.State.AsSpan(100_000, 16)));

            Assert.True(await journal.Erase(builder.Stream, 1));
            await snapshots.Save(builder.Stream, found);
            Assert.Null(await snapshots.Find(builder.Stream));
        });
    }

    [StoreFact]
    public Task A_snapshot_write_is_rejected_if_the_snapshot_was_erased_after_it_was_read() => RunOnNode(async (snapshots, journal, storage) =>
    {
        await snapshots.Save(Tender, Sample);
        Assert.Null(await snapshots.Find(new StreamId("tender-0A1")));
        foreach (var stream in new[] { Tender, new StreamId("tender-new") })
        {
            var id = GrainId.Create("snapshot", journal.Snapshots.KeyOf(stream));
            var read = new GrainState<EncryptedSnapshot>(new EncryptedSnapshot());
            await storage.ReadStateAsync("snapshot", id, read);
            await journal.Snapshots.Erase(stream);
            await Assert.ThrowsAsync<InconsistentStateException>(() => storage.WriteStateAsync("snapshot", id, read));
        }
    });

    [StoreFact]
    public async Task An_old_snapshot_store_is_migrated_and_rotating_the_data_key_discards_saved_snapshots()
    {
        var released = Stores.Databases.Open(SnapshotTable.Store, SnapshotTable.Migrations[..1]);
        released.Write(connection => connection.Run(
            "insert into snapshot values ('tender-A1', 'old', 1, @bytes, @bytes), ('tender-erased', '', 0, @bytes, null)",
            ("@bytes", new byte[32])));
        released.Close();
        await RunOnNode(async (snapshots, journal, _) =>
        {
            await snapshots.Save(new StreamId("tender-erased"), Sample);
            Assert.Equal([Tender], await journal.LongStreams(default));
            await AssertEmptyAndWritable(snapshots);
        });

        DataKeyRotation.Run(Options);
        await RunOnNode((snapshots, _, _) => AssertEmptyAndWritable(snapshots));
    }

    protected static async Task AssertEmptyAndWritable(ISnapshotStore snapshots)
    {
        Assert.Null(await snapshots.Find(Tender));
        await snapshots.Save(Tender, Sample);
        Assert.Equal(Sample.State, (await snapshots.Find(Tender))!.State);
    }

    protected async Task RunOnNode(Func<ISnapshotStore, SqlJournal, IGrainStorage, Task> work)
    {
        using var node = await TestNode.Start(services => services.AddTradingSilo(Options));
        await work(
            node.Services.GetRequiredService<ISnapshotStore>(),
            node.Services.GetRequiredService<SqlJournal>(),
            node.Services.GetRequiredKeyedService<IGrainStorage>(SnapshotTable.Store));
        await node.StopAsync();
    }
}

public sealed class SqliteGrainSnapshotStoreTests() : GrainSnapshotStoreContractTests(TestDatabaseKind.Sqlite)
{
    [Fact]
    public async Task A_damaged_snapshot_database_file_is_replaced_at_startup()
    {
        await File.WriteAllTextAsync(Stores.File("snapshots.db"), new string('x', 8192));
        await RunOnNode((snapshots, _, _) => AssertEmptyAndWritable(snapshots));
    }
}

[OnPostgres]
[Trait(TestTier.Gate, "true")]
public sealed class PostgresGrainSnapshotStoreTests() : GrainSnapshotStoreContractTests(TestDatabaseKind.Postgres);

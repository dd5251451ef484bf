using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Backups;
using Trading.Silo.Documents;
using Trading.Silo.Faults;
using Trading.Silo.Leases;
using Trading.Silo.Storage;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Documents;

/// <summary>Tests shared document storage that is unavailable, moved or wrongly configured.</summary>
public abstract class SharedDocumentStorageTests : IDisposable
{
    private static readonly PartyId Owner = PartyId.Create("91320000TESTONLY1A");

    private readonly TestStores _stores;
    private readonly TestFileStorage _storage;
    private readonly IAtRestKey _key;

    private protected SharedDocumentStorageTests(TestDatabaseKind kind, TestStorageKind storageKind)
    {
        _stores = new TestStores(kind);
        _storage = TestFileStorage.Of(storageKind, _stores);
        _key = DataKeyFile.OpenOrCreate(_stores.File("data.key"));
    }

    public void Dispose() => _stores.Dispose();

    [StoreFact]
    public async Task A_write_probe_leaves_no_file()
    {
        using var store = Open(_storage.Word);
        await StoreDocument(store, Bytes(1));

        await store.Probe.Run();
        store.Probe.NoteFailure();
        await store.Probe.Run();

        Assert.Single(_storage.Files());
    }

    [StoreFact]
    public async Task A_storage_outage_loses_no_document_and_leaves_no_deleted_file_behind()
    {
        var (kept, destroyed, begun) = (Bytes(1), Bytes(2), Bytes(3));
        using (var store = Open(_storage.Word))
        {
            await StoreDocument(store, kept);
            await StoreDocument(store, destroyed);
            var upload = await store.Begin(Owner, DocumentClass.Sealed, Digest.Of(begun), begun.Length);
            await store.Append(Owner, upload.Id, 0, new MemoryStream(begun, 0, 80_000));
            var restoreStorage = _storage.MakeUnavailable();
            await Assert.ThrowsAnyAsync<IOException>(async () => await store.CheckAvailability());
            await Assert.ThrowsAnyAsync<IOException>(() => Read(store, kept));
            await Assert.ThrowsAnyAsync<IOException>(async () => await store.Begin(Owner, DocumentClass.Sealed, Digest.Of(begun), begun.Length));
            await Assert.ThrowsAnyAsync<IOException>(async () => await store.Append(Owner, upload.Id, 80_000, new MemoryStream(begun, 80_000, 70_000)));
            await Assert.ThrowsAnyAsync<IOException>(async () => await store.Delete(Digest.Of(destroyed)));
            restoreStorage();
            await store.CheckAvailability();
            await store.Append(Owner, upload.Id, 80_000, new MemoryStream(begun, 80_000, 70_000));
            await store.Complete(Owner, upload.Id);
        }

        using var again = Open(_storage.Word);
        Assert.Equal(kept, await Read(again, kept));
        Assert.Equal(begun, await Read(again, begun));
        Assert.Equal(2, _storage.Files().Count);
    }

    [StoreFact]
    public async Task Documents_move_to_shared_storage_and_back_and_the_wrong_location_is_refused_at_startup()
    {
        var bytes = Bytes(1);
        using (var store = Open(""))
        {
            await StoreDocument(store, bytes);
            await store.Begin(Owner, DocumentClass.Sealed, Digest.Of(Bytes(2)), 150_000);
        }

        AssertOpenFails(_storage.Word, "are stored in the data directory");
        Assert.Equal(1, await Move(_storage.Word));
        AssertOpenFails("", $"are stored in {_storage.Word}");
        Assert.False(Directory.Exists(_stores.File("documents")));
        using (var store = Open(_storage.Word))
        {
            Assert.Equal(bytes, await Read(store, bytes));
            Assert.Equal(0, (await store.Begin(Owner, DocumentClass.Sealed, Digest.Of(Bytes(2)), 150_000)).Received);
        }

        // Simulate a move that was interrupted before the old location was emptied.
        Directory.CreateDirectory(_stores.File("documents"));
        _stores.Databases.Open(DocumentIndex.Store, DocumentIndex.Migrations).Write(connection => connection.Run("update place set former = ''"));
        await Move(_storage.Word);
        Assert.False(Directory.Exists(_stores.File("documents")));
        Assert.EndsWith("already. Nothing was changed.", (await Assert.ThrowsAsync<InvalidDataException>(() => Move(_storage.Word))).Message, StringComparison.Ordinal);

        Assert.Equal(1, await Move(""));
        Assert.Empty(_storage.Files());
        using var back = Open("");
        Assert.Equal(bytes, await Read(back, bytes));
    }

    [StoreFact]
    public async Task A_stalled_deletion_on_the_former_leader_does_not_remove_a_reuploaded_file()
    {
        var bytes = Bytes(1);
        using var before = _stores.Reopen();
        using var after = _stores.Reopen();
        using var oldLease = NodeLease.Acquire(_stores.File("before"), before, TimeProvider.System, new LeaseOptions { Machine = "before", Duration = TimeSpan.FromMilliseconds(1) });
        using var faultPoint = new BlockingFaultPoint("documents.row-deleted");
        using var oldLeaderStore = new FileDocumentStore(_stores.Path, before, _key, new TestClock(), _storage.Configure(new DocumentOptions()), faultPoint);
        await StoreDocument(oldLeaderStore, bytes);
        var deletion = Task.Run(async () => await oldLeaderStore.Delete(Digest.Of(bytes)));
        faultPoint.Reached.Wait();

        // While the deletion is stalled, another node becomes the leader and the bidder uploads the same file again.
        using var lease = NodeLease.Acquire(_stores.File("after"), after, TimeProvider.System, new LeaseOptions { Machine = "after" });
        using var store = new FileDocumentStore(_stores.Path, after, _key, new TestClock(), _storage.Configure(new DocumentOptions()));
        Assert.Empty(_storage.Files());
        await StoreDocument(store, bytes);
        faultPoint.Resume.Set();
        await Record.ExceptionAsync(() => deletion);
        await Assert.ThrowsAnyAsync<IOException>(() => StoreDocument(oldLeaderStore, Bytes(2)));
        Assert.Equal(bytes, await Read(store, bytes));
    }

    private protected void AssertOpenFails(string location, string cause) =>
        Assert.Contains(cause, Assert.Throws<InvalidDataException>(() => Open(location)).Message, StringComparison.Ordinal);

    private protected FileDocumentStore Open(string location) => new(_stores.Path, _stores.Databases, _key, new TestClock(), _storage.Configure(new DocumentOptions()) with { Place = location });

    private static async Task StoreDocument(FileDocumentStore store, byte[] bytes)
    {
        var upload = await store.Begin(Owner, DocumentClass.Sealed, Digest.Of(bytes), bytes.Length);
        await store.Append(Owner, upload.Id, 0, new MemoryStream(bytes));
        await store.Complete(Owner, upload.Id);
    }

    private static async Task<byte[]> Read(FileDocumentStore store, byte[] expected)
    {
        await using var stream = await store.Open(Digest.Of(expected));
        var bytes = new MemoryStream();
        await stream!.CopyToAsync(bytes);
        return bytes.ToArray();
    }

    private static byte[] Bytes(int number) => [.. Enumerable.Range(0, 150_000).Select(i => (byte)(((i * 31) + number) & 0xff))];

    private Task<int> Move(string location) => DocumentStorageMigration.Run(
        new SiloOptions { Data = _stores.Path, Database = _stores.Database, Documents = _storage.Configure(new DocumentOptions()) with { Place = location } });

    /// <summary>Blocks a node at a fault point until the test releases it.</summary>
    private sealed class BlockingFaultPoint(string point) : FaultInjectionPoints, IDisposable
    {
        public ManualResetEventSlim Reached { get; } = new();

        public ManualResetEventSlim Resume { get; } = new();

        public override void At(string name)
        {
            if (name == point)
            {
                Reached.Set();
                Resume.Wait();
            }
        }

        public void Dispose()
        {
            Resume.Set();
            Reached.Dispose();
        }
    }
}

public sealed class SharedFolderTests() : SharedDocumentStorageTests(TestDatabaseKind.Sqlite, TestStorageKind.SharedFolder)
{
    [Theory]
    [InlineData("somewhere", "absolute path")]
    [InlineData("database", "requires --database")]
    [InlineData("/nowhere/at/all", "There is no folder")]
    public void An_invalid_storage_location_is_refused_with_its_cause(string location, string cause) => AssertOpenFails(location, cause);

    [Fact]
    public void A_centre_with_external_document_storage_refuses_to_start_if_its_journal_is_missing()
    {
        using var stores = new TestStores();
        StorageCompletenessCheck.Check(stores.Path, stores.Databases, DocumentStorageLocation.Database);
        File.WriteAllText(stores.File("history.db"), "");
        var refused = Assert.Throws<InvalidDataException>(() => StorageCompletenessCheck.Check(stores.Path, stores.Databases, DocumentStorageLocation.Database));
        Assert.Contains("there is no journal", refused.Message, StringComparison.Ordinal);
    }
}

[OnPostgres]
public sealed class DatabaseFileStorageTests() : SharedDocumentStorageTests(TestDatabaseKind.Postgres, TestStorageKind.Database);

[OnPostgres]
[OnObjectStore]
public sealed class S3FileStorageTests() : SharedDocumentStorageTests(TestDatabaseKind.Postgres, TestStorageKind.Bucket)
{
    [StoreTheory]
    [InlineData("", "names no bucket")]
    [InlineData("no-such-bucket", "refused (NoSuchBucket)")]
    public void An_invalid_bucket_is_refused_with_its_cause(string bucket, string cause) =>
        AssertOpenFails($"http://127.0.0.1:{TestS3Server.Instance.Port}/{bucket}", cause);
}

using Trading.Grains.Documents;
using Trading.Silo.AtRest;
using Trading.Silo.Documents;
using Trading.Silo.Outages;
using Trading.Silo.Records;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Records;

/// <summary>
/// Tests that published archives and the auction heartbeat (the last time the server was available) can be read by a
/// new leader node on another host.
/// </summary>
[OnPostgres]
public sealed class ArchiveStoreTests : IDisposable
{
    private readonly TestStores _stores = new(TestDatabaseKind.Postgres);
    private readonly TestFolder _other = new();

    public void Dispose()
    {
        _other.Dispose();
        _stores.Dispose();
    }

    [StoreFact]
    public async Task Archives_are_copied_unchanged_to_another_host_and_never_overwrite_a_file()
    {
        using var documents = new FileDocumentStore(
            _stores.Path, _stores.Databases, new SoftwareAtRestKey(new byte[32]), TimeProvider.System, new DocumentOptions { Place = DocumentStorageLocation.Database });
        var (local, remote) = (CreateStore(_stores.Path, documents), CreateStore(_other.Path));
        var before = FileIn(_stores.Path, "T-1.json");
        await File.WriteAllBytesAsync(before, [1, 2, 3]);
        await local.ImportLocalFiles(default);
        await local.Save(FileIn(_stores.Path, "draws/D-1.7.zip"), new MemoryStream([4, 5]), DocumentClass.Public);
        await remote.RestoreMissing();
        Assert.Equal([1, 2, 3], await File.ReadAllBytesAsync(FileIn(_other.Path, "T-1.json")));
        Assert.Equal([4, 5], await File.ReadAllBytesAsync(FileIn(_other.Path, "draws/D-1.7.zip")));

        await File.WriteAllBytesAsync(before, [6]);
        await local.RestoreMissing();
        Assert.Equal([6], await File.ReadAllBytesAsync(before));
    }

    [StoreFact]
    public async Task The_last_available_time_that_one_host_stores_for_auctions_can_be_read_by_another_host()
    {
        using var again = _stores.Reopen();
        var (local, remote) = (new LastAvailableTimeStore(_stores.File("auctions.alive"), _stores.Databases), new LastAvailableTimeStore(_other.File("auctions.alive"), again));
        Assert.Null(remote.Read());
        var at = DateTimeOffset.FromUnixTimeMilliseconds(1_800_000_000_123);
        local.WriteFile(at);
        await local.WriteShared(at);
        Assert.Equal(at, remote.Read());
        await remote.WriteShared(at.AddSeconds(1));
        Assert.Equal(at.AddSeconds(1), local.Read());
    }

    private static string FileIn(string data, string name)
    {
        var path = Path.Combine(ArchiveStore.FolderOf(data), name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        return path;
    }

    private ArchiveStore CreateStore(string data, IDocumentStore? documents = null) => new(
        new SiloOptions { Data = data, Database = _stores.Database, Documents = new DocumentOptions { Place = DocumentStorageLocation.Database } }, _stores.Databases,
        new SoftwareAtRestKey(new byte[32]), documents);
}

using System.Data.Common;
using System.Text;
using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Tenders;
using Trading.Silo.AtRest;
using Trading.Silo.Storage;

namespace Trading.Silo.Snapshots;

/// <summary>
/// Defines the tables in which Orleans grain storage keeps snapshots, and the maintenance operations that must work
/// without a running silo. Snapshots have their own store, so that journal writes never wait for a large snapshot.
/// </summary>
/// <remarks>
/// Two payload values are markers. Null means that private data was erased from the stream, so the stream gets no more
/// snapshots. Empty means that the stream is long and an upgrade discarded its snapshot.
/// </remarks>
internal sealed class SnapshotTable(IDatabases databases, IAtRestKey key)
{
    public const string Store = "snapshots";

    /// <summary>
    /// The prefix of storage keys. It stops the Orleans storage provider from parsing a key as a hexadecimal number or
    /// a GUID.
    /// </summary>
    private const string KeyPrefix = "stream/";

    public static readonly string[] Migrations =
    [
        """
        create table if not exists snapshot (
          stream text primary key,
          build text not null,
          version integer not null,
          digest blob not null,
          state blob);
        """,
        $"""
         create table grain_snapshot (grain text primary key, etag integer not null, payload blob);
         insert into grain_snapshot select '{KeyPrefix}' || stream, 1, substr(state, 1, 0) from snapshot
         where stream like 'tender-%' or stream like 'auction-%';
         drop table snapshot;
         """,
        OrleansQueries.Install(
            ("ReadFromStorageKey",
                "select payload as PayloadBinary, etag as Version from grain_snapshot where grain = @GrainIdExtensionString"),
            ("WriteToStorageKey",
                """
                insert into grain_snapshot (grain, etag, payload) values (@GrainIdExtensionString, 1, @PayloadBinary)
                on conflict (grain) do update set etag = grain_snapshot.etag + 1, payload = excluded.payload
                where grain_snapshot.etag = @GrainStateVersion
                returning etag as NewGrainStateVersion
                """),
            ("ClearStorageKey",
                """
                update grain_snapshot set etag = etag + 1, payload = null
                where grain = @GrainIdExtensionString and etag = @GrainStateVersion
                returning etag
                """)),
    ];

    private readonly CooperativeLock _openLock = new();
    private Database? _database;

    /// <summary>The store, which is created or migrated on first use.</summary>
    public Database Database
    {
        get
        {
            using var scope = _openLock.Enter();
            return _database ??= OpenOrReplace();
        }
    }

    /// <summary>
    /// Returns a stream's storage key. Tenders and auctions keep their names, so that they can be listed for
    /// preloading. Other names may identify a person, and are hashed.
    /// </summary>
    public string KeyOf(StreamId stream) => (stream.KeyOf(TenderGrain.Kind) ?? stream.KeyOf(AuctionGrain.Kind)) is not null
        ? KeyPrefix + stream.Value
        : $"hash/{key.KeyedHash(Encoding.UTF8.GetBytes($"snapshot\n{stream}"))}";

    /// <summary>
    /// Deletes all snapshots, but keeps the rows with a null payload, which mark streams whose private data was erased.
    /// </summary>
    public static Task Clear(DbConnection connection) =>
        connection.RunAsync("delete from grain_snapshot where payload is not null");

    /// <summary>Lists the tender and auction streams that have enough events to have a snapshot.</summary>
    public ValueTask<List<StreamId>> Streams(CancellationToken cancellation) => Database.ReadAsync(
        connection => connection.ReadRowsAsync(
            $"select grain from grain_snapshot where payload is not null and grain like '{KeyPrefix}%'",
            row => new StreamId(row.GetString(0)[KeyPrefix.Length..])),
        cancellation);

    /// <summary>
    /// Removes a stream's snapshot as part of erasing data. It also blocks new snapshots, because an active grain may
    /// still have the erased data in memory and write it back.
    /// </summary>
    public async ValueTask Erase(StreamId stream)
    {
        await Database.WriteAsync(connection => connection.RunAsync(
            """
            insert into grain_snapshot (grain, etag) values (@grain, 1)
            on conflict (grain) do update set etag = grain_snapshot.etag + 1, payload = null
            """,
            ("@grain", KeyOf(stream)))).ConfigureAwait(false);
        Database.PurgeDeleted("grain_snapshot");
    }

    public void Close()
    {
        using var scope = _openLock.Enter();
        _database?.Close();
    }

    /// <summary>
    /// Opens the snapshot store, replacing it if it is corrupt. The store also holds the <c>OrleansQuery</c> table,
    /// without which the silo cannot start.
    /// </summary>
    private Database OpenOrReplace()
    {
        Database? database = null;
        try
        {
            database = databases.Open(Store, Migrations);
            database.Read(connection => connection.ReadNumberAsync(
                "select sum(length(QueryText)) from OrleansQuery where QueryKey > ''"));
            return database;
        }
        catch (IOException e) when (RebuildableSqliteFile.IsCorrupt(e.InnerException))
        {
            database?.Close();
            return databases.Open(Store, Migrations);
        }
    }
}

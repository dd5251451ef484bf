using System.Collections.Concurrent;
using System.Diagnostics;
using System.IO.Compression;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;
using Trading.Grains.Documents;
using Trading.Grains.House;
using Trading.Grains.Journal;
using Trading.Grains.Log;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Backups;
using Trading.Silo.Documents;
using Trading.Silo.Health;
using Trading.Silo.Journal;
using Trading.Silo.Leases;
using Trading.Silo.Log;
using Trading.Silo.Onsite.Recordings;
using Trading.Silo.Storage;
using Trading.Silo.Tests.Documents;
using Trading.Silo.Tests.Journal;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Backups;

/// <summary>
/// Tests that a backup taken while the server runs is complete, and that a restore rejects mismatched files before it
/// changes anything.
/// </summary>
public abstract class BackupTests : IDisposable
{
    private static readonly PartyId Owner = PartyId.Create("91320000TESTONLY1A");
    private protected static readonly LogOptions Log = new() { Origin = "log.test-only.example/sm3", Interval = TimeSpan.FromMilliseconds(100) };

    private protected static readonly Sm2PrivateKey LogKey = Sm2PrivateKey.FromScalar([.. new byte[31], 7]);

    private readonly TestDatabaseKind _kind;
    private protected readonly TestStores _stores;
    private readonly TestFolder _folder = new();

    private readonly TestStorageKind _documents;
    private readonly Dictionary<TestStores, TestFileStorage> _storages = [];

    private protected BackupTests(TestDatabaseKind kind, TestStorageKind documents = TestStorageKind.Data) => (_kind, _stores, _documents) = (kind, new TestStores(kind), documents);

    private protected string Backup => _folder.File("backup");

    private string Keys => _folder.File("keys-apart");

    public void Dispose()
    {
        _stores.Dispose();
        _folder.Dispose();
    }

    [StoreFact]
    public async Task A_backup_taken_under_load_restores_every_acknowledged_event_and_file()
    {
        var done = new ConcurrentQueue<(StreamId Stream, long Version, Digest File)>();
        (StreamId Stream, long Version, Digest File)[] before;
        long logged;
        using (var node = BuildNode(_stores, Log.Origin))
        {
            await node.StartAsync();
            using var stop = new CancellationTokenSource();
            var work = Task.WhenAll(Enumerable.Range(0, 4).Select(one => WriteLoad(node, one, done, stop.Token)));
            var appended = node.Services.GetRequiredService<IJournal>().Tail(0, stop.Token);
            await await Task.WhenAny(work, appended.AnyAsync(_ => done.Count >= 40, stop.Token).AsTask());

            before = [.. done];
            var manifest = CentreBackup.Make(Options(_stores, Log.Origin), Backup, TimeProvider.System);
            Assert.Empty(manifest.Lost);
            logged = manifest.LogSize;
            await stop.CancelAsync();
            await work;
            await node.StopAsync();
        }

        CopyKeys();
        using var place = new TestStores(_kind);
        CentreRestore.Run(Backup, Keys, Options(place, "log.test-only.example/sm3/2"), LogKey, TimeProvider.System);
        using var restored = BuildNode(place, "log.test-only.example/sm3/2");
        await restored.StartAsync();
        var journal = restored.Services.GetRequiredService<SqlJournal>();
        Assert.InRange(await JournalIntegrityScan.Run(journal), before.Length, long.MaxValue);
        foreach (var (stream, version, file) in before)
        {
            Assert.True((await journal.Head(stream)).Version >= version);
            await using var content = await restored.Services.GetRequiredService<IDocumentStore>().Open(file);
            await content!.CopyToAsync(Stream.Null);
        }

        // An opening waits until every event is in the public log, so the restored log must catch up.
        var log = restored.Services.GetRequiredService<IPublicLog>();
        await log.WaitUntilPublished(journal.LastPosition()).WaitAsync(TimeSpan.FromSeconds(30));

        // Keeps polling until the new public log is as large as the old one. The log grows batch by batch, so it may
        // still be smaller even when all events are already published.
        var waiting = Stopwatch.StartNew();
        while (Checkpoint.Parse((await log.Checkpoint()).Text).Size < logged)
        {
            Assert.True(waiting.Elapsed < TimeSpan.FromSeconds(30), $"The new log does not grow to {logged} leaves.");
            await Task.Delay(10);
        }

        await restored.StopAsync();
    }

    [StoreFact]
    public async Task A_restore_with_mixed_backups_wrong_keys_or_an_outdated_log_is_refused_and_changes_nothing()
    {
        await SeedCentre(_stores);
        var manifest = CentreBackup.Make(Options(_stores, Log.Origin), Backup, TimeProvider.System);
        CopyKeys();
        using var place = new TestStores(_kind);

        // A restore may reuse the public log's name (its origin) only if the log is known not to have grown since the
        // backup.
        AssertRestoreFails("may have grown", Log.Origin);
        await SeedCentre(_stores);
        using (var later = new TestStores())
        {
            CentreBackup.Make(Options(_stores, Log.Origin), later.File("later"), TimeProvider.System);
            File.Copy(Path.Combine(later.File("later"), "log.db"), place.File("log.db"));
            AssertRestoreFails("has grown since the backup", Log.Origin);

            File.Move(Path.Combine(Backup, "journal.db"), later.File("journal.db"));
            File.Copy(Path.Combine(later.File("later"), "journal.db"), Path.Combine(Backup, "journal.db"));
            AssertRestoreFails("is missing, damaged or from another backup", "other/log");
            File.Move(later.File("journal.db"), Path.Combine(Backup, "journal.db"), overwrite: true);
        }

        var document = Directory.EnumerateFiles(Path.Combine(Backup, "documents"), "*", SearchOption.AllDirectories).First();
        File.Move(document, _folder.File("aside"));
        AssertRestoreFails($"{Path.GetFileName(document)} is missing or damaged", "other/log");
        File.Move(_folder.File("aside"), document);

        var key = await File.ReadAllBytesAsync(Path.Combine(Keys, "data.key"));
        await File.WriteAllBytesAsync(Path.Combine(Keys, "data.key"), new byte[32]);
        AssertRestoreFails("does not match this backup", "other/log");
        await File.WriteAllBytesAsync(Path.Combine(Keys, "data.key"), key);

        await File.WriteAllTextAsync(place.File("something"), "");
        AssertRestoreFails("is not empty", "other/log");
        File.Delete(place.File("something"));
        Assert.Equal(["log.db"], Directory.EnumerateFileSystemEntries(place.Path).Select(path => Path.GetFileName(path)));

        // Convert the backup to the format of the previous release.
        using (var index = SqliteSnapshotCopier.Open(Path.Combine(Backup, "documents.db"), SqliteOpenMode.ReadWrite))
        {
            DocumentIndexDowngrader.Downgrade(index, new SoftwareAtRestKey(key));
        }

        (manifest with { Files = BackupManifest.FilesIn(Backup).Remove("backup.json") }).Write(Backup);
        CentreRestore.Run(Backup, Keys, Options(place, "other/log"), LogKey, TimeProvider.System);
        Assert.Equal(2, place.Databases.Open(DocumentIndex.Store, DocumentIndex.Migrations).Read(index => index.ReadNumber("select count(*) from sealed_head")));
        AssertRestoreFails("is not empty", "other/log");

        void AssertRestoreFails(string cause, string origin)
        {
            var refused = Assert.Throws<InvalidDataException>(() => CentreRestore.Run(Backup, Keys, Options(place, origin), LogKey, TimeProvider.System));
            Assert.Contains(cause, refused.Message, StringComparison.Ordinal);
            Assert.EndsWith("Nothing was changed.", refused.Message, StringComparison.Ordinal);
        }
    }

    [StoreFact]
    public async Task A_centre_restored_with_a_new_public_log_name_refuses_to_start_under_the_old_name()
    {
        await SeedCentre(_stores);
        CentreBackup.Make(Options(_stores, Log.Origin), Backup, TimeProvider.System);
        CopyKeys();
        using var place = new TestStores(_kind);
        CentreRestore.Run(Backup, Keys, Options(place, "other/log"), LogKey, TimeProvider.System);

        using (var withOldSettings = BuildNode(place, Log.Origin))
        {
            var refused = await Assert.ThrowsAsync<InvalidDataException>(() => withOldSettings.StartAsync());
            Assert.EndsWith("set Log:Origin=other/log.", refused.Message, StringComparison.Ordinal);
        }

        using (var node = BuildNode(place, "other/log"))
        {
            await node.StartAsync();
            var checkpoint = await node.Services.GetRequiredService<IPublicLog>().Checkpoint();
            Assert.Equal("other/log", Checkpoint.Parse(checkpoint.Text).Origin);
            await node.StopAsync();
        }

        // Back up the restored centre and restore it again, this time under the original public log's name. The restore
        // must be refused, because that name was already used.
        CentreBackup.Make(Options(place, "other/log"), _folder.File("second"), TimeProvider.System);
        using var third = new TestStores(_kind);
        var reused = Assert.Throws<InvalidDataException>(() => CentreRestore.Run(
            _folder.File("second"), Keys, Options(third, Log.Origin), LogKey, TimeProvider.System));
        Assert.Contains($"already published a log named {Log.Origin}.", reused.Message, StringComparison.Ordinal);
    }

    [StoreFact]
    public async Task A_restore_needs_the_backup_manifest_and_a_backup_needs_an_empty_folder()
    {
        await SeedCentre(_stores);
        Directory.CreateDirectory(Backup);
        Assert.Contains("is not a complete backup", Assert.Throws<InvalidDataException>(
            () => CentreRestore.Run(Backup, Keys, Options(_stores, "other/log"), LogKey, TimeProvider.System)).Message, StringComparison.Ordinal);
        await File.WriteAllTextAsync(Path.Combine(Backup, "something"), "");
        Assert.Contains("is not empty", Assert.Throws<InvalidDataException>(
            () => CentreBackup.Make(Options(_stores, Log.Origin), Backup, TimeProvider.System)).Message, StringComparison.Ordinal);
    }

    [StoreFact]
    public async Task Startup_fails_if_the_journal_is_older_than_the_public_log()
    {
        await SeedCentre(_stores);
        CentreBackup.Make(Options(_stores, Log.Origin), Backup, TimeProvider.System);
        await SeedCentre(_stores);
        CopyKeys();
        using var place = new TestStores();
        File.Copy(Path.Combine(Keys, "data.key"), place.File("data.key"));
        File.Copy(Path.Combine(Backup, "journal.db"), place.File("journal.db"));
        using (var later = new TestStores())
        {
            CentreBackup.Make(Options(_stores, Log.Origin), later.File("later"), TimeProvider.System);
            File.Copy(Path.Combine(later.File("later"), "log.db"), place.File("log.db"));
        }

        using var node = BuildNode(place, Log.Origin);
        Assert.Contains("come from different backups", (await Assert.ThrowsAsync<InvalidDataException>(() => node.StartAsync())).Message, StringComparison.Ordinal);
    }

    [StoreTheory]
    [InlineData(true, 0, ComponentHealthState.Good)]
    [InlineData(false, 1, ComponentHealthState.Strained)]
    public async Task A_restore_returns_encrypted_documents_and_reports_missing_recordings(bool withRecordings, int missing, ComponentHealthState health)
    {
        var (statement, video) = ("account 6222020000000012345"u8.ToArray(), Digest.OfUtf8("video"));
        using (var node = BuildNode(_stores, Log.Origin))
        {
            await node.StartAsync();
            await node.Services.GetRequiredService<IDocumentStore>().Put(DocumentClass.Restricted, Owner, new MemoryStream(statement));
            var streamBuilder = new EventStreamBuilder("recordings-T1");
            var piece = new KeptPiece(new RecordedPiece(video, 5, streamBuilder.Start, streamBuilder.Start, "take"), "release");
            var kept = new PieceKept(new RecordingSource("room"), 1, piece) { At = streamBuilder.Start, By = Actor.Platform };
            Assert.True(await node.Services.GetRequiredService<IJournal>().Append(streamBuilder.Entry(null, streamBuilder.Next<RecordingEvent>(kept))));
            await node.StopAsync();
        }

        var file = new FileInfo(Path.Combine(_stores.Path, "recordings", RecordingStore.RelativePathOf(video)));
        file.Directory!.Create();
        await File.WriteAllTextAsync(file.FullName, "video");
        var manifest = CentreBackup.Make(Options(_stores, Log.Origin), Backup, TimeProvider.System, withRecordings);
        Assert.Equal((0, 0), (manifest.Lost.Length, manifest.PlaintextDocuments));
        Assert.Equal(missing, new RecordingBackup(Options(_stores, Log.Origin), Backup).CountMissingFromBackup());
        Assert.All(Directory.GetFiles(Backup, "*", SearchOption.AllDirectories), path => Assert.Equal(-1, File.ReadAllBytes(path).AsSpan().IndexOf(statement)));

        CopyKeys();
        using var place = new TestStores(_kind);
        CentreRestore.Run(Backup, Keys, Options(place, "other/log"), LogKey, TimeProvider.System);
        Assert.Equal(missing, new RecordingBackup(Options(place, "other/log"), Backup).CountMissingFromCentre());
        using var restored = BuildNode(place, "other/log");
        await restored.StartAsync();
        await using var content = await restored.Services.GetRequiredService<IDocumentStore>().Open(Digest.Of(statement));
        Assert.Equal(Digest.Of(statement), await Sm3.HashAsync(content!));
        await restored.Services.GetRequiredService<RecordingMonitor>().Check(CancellationToken.None);
        await restored.Services.GetRequiredService<HealthMonitor>().Refresh(CancellationToken.None);
        Assert.Contains(new ComponentHealth(HealthComponent.Recordings, health), restored.Services.GetRequiredService<IHealthProvider>().GetHealth().Parts);
        await restored.StopAsync();
    }

    [StoreFact]
    public async Task Damaged_documents_are_detected_listed_by_a_backup_and_repaired_while_the_centre_runs()
    {
        var options = Options(_stores, Log.Origin);
        using var node = BuildNode(_stores, Log.Origin);
        await node.StartAsync();
        var (store, checker) = (node.Services.GetRequiredService<FileDocumentStore>(), node.Services.GetRequiredService<DocumentIntegrityScanner>());
        var digests = new List<Digest>();
        foreach (var kind in new[] { DocumentClass.Sealed, DocumentClass.Sealed, DocumentClass.Restricted, DocumentClass.Public })
        {
            digests.Add((await store.Put(kind, Owner, new MemoryStream(new byte[70_000 + digests.Count]))).Digest);
        }

        Assert.True(CentreBackup.Make(options, Backup, TimeProvider.System).KnownDamage().IsEmpty);
        var files = DocumentStorageLocation.Find(options.Documents, options.Data, node.Services.GetRequiredService<IDatabases>());
        await store.Index.ReplaceHead(digests[0], [1]);
        foreach (var digest in digests[1..])
        {
            await StreamedDocumentCopy.Put(new MemoryStream(Flipped(CopyOf(digest))), files, digest.ToString());
        }

        await checker.Run(default);
        Assert.Equal(digests.ToHashSet(), ActivatorUtilities.CreateInstance<DocumentIntegrityScanner>(node.Services).Damaged.ToHashSet());
        var health = await new DocumentsHealthCheck(store, checker, new DocumentOptions()).CheckHealthAsync(new());
        Assert.Equal((HealthStatus.Degraded, HealthCause.Damaged), (health.Status, health.Data.Values.Single()));
        Assert.Equal(digests.ToHashSet(), CentreBackup.Make(options, _folder.File("later"), TimeProvider.System).Lost.ToHashSet());
        Assert.Equal([false, false, false, false], (await DamagedFileRepair.Run(options, _folder.File("later"))).Select(one => one.IsRepaired));

        Assert.Equal([($"document {digests[1]}", true)], await DamagedFileRepair.Run(options, Backup, digests[1]));
        Assert.Equal([true, true, true], (await DamagedFileRepair.Run(options, Backup)).Select(one => one.IsRepaired));
        await checker.Run(default);
        Assert.Empty(checker.Damaged);
        await node.StopAsync();

        await File.WriteAllBytesAsync(CopyOf(digests[1]), Flipped(CopyOf(digests[1])));
        CopyKeys();
        using var place = new TestStores(_kind);
        var target = Options(place, "other/log");
        Assert.Throws<InvalidDataException>(() => CentreRestore.Run(Backup, Keys, target, LogKey, TimeProvider.System));
        Assert.Equal(digests[1], Assert.Single(CentreRestore.Run(Backup, Keys, target, LogKey, TimeProvider.System, acceptDamage: true).Damage.Documents));

        string CopyOf(Digest digest) => Directory.GetFiles(Backup, digest.ToString(), SearchOption.AllDirectories).Single();
    }

    private protected static byte[] Flipped(string path)
    {
        var bytes = File.ReadAllBytes(path);
        bytes[bytes.Length / 2] ^= 1;
        return bytes;
    }

    private protected SiloOptions Options(TestStores stores, string origin) =>
        new()
        {
            Data = stores.Path, Database = stores.Database, Log = Log with { Origin = origin },
            Documents = stores.Database is null ? new DocumentOptions() : StorageOf(stores).Configure(new DocumentOptions()),
        };

    /// <summary>Starts a centre, appends three events, waits until they are in the public log, and stops it.</summary>
    private protected async Task SeedCentre(TestStores stores)
    {
        using var node = BuildNode(stores, Log.Origin);
        await node.StartAsync();
        var done = new ConcurrentQueue<(StreamId, long, Digest)>();
        using var stop = new CancellationTokenSource();
        await WriteLoad(node, (int)(await node.Services.GetRequiredService<SqlJournal>().LastPositionAsync()), done, stop.Token, count: 3);
        await node.Services.GetRequiredService<IPublicLog>().WaitUntilPublished(node.Services.GetRequiredService<SqlJournal>().LastPosition());
        await node.StopAsync();
    }

    /// <summary>Stores a file and appends an event in a loop. Deletes every third file, as happens when a bid is replaced.</summary>
    private static async Task WriteLoad(
        IHost node, int one, ConcurrentQueue<(StreamId, long, Digest)> done, CancellationToken stop, int count = int.MaxValue)
    {
        var (journal, store) = (node.Services.GetRequiredService<IJournal>(), node.Services.GetRequiredService<IDocumentStore>());
        var streamBuilder = new EventStreamBuilder($"tender-{one}");
        for (var i = 1; i <= count && !stop.IsCancellationRequested; i++)
        {
            var bytes = BitConverter.GetBytes(((long)one << 32) + i);
            var upload = await store.Begin(Owner, DocumentClass.Sealed, Digest.Of(bytes), bytes.Length, CancellationToken.None);
            await store.Append(Owner, upload.Id, 0, new MemoryStream(bytes), CancellationToken.None);
            var kept = await store.Complete(Owner, upload.Id, CancellationToken.None);
            await store.Claim(kept.Digest, streamBuilder.Stream.Value, CancellationToken.None);
            var next = streamBuilder.Next();
            Assert.True(await journal.Append(streamBuilder.Entry($"c-{i}", next), CancellationToken.None));
            if (i % 3 == 0)
            {
                await store.Delete(kept.Digest, CancellationToken.None);
            }
            else
            {
                done.Enqueue((streamBuilder.Stream, next.Version, kept.Digest));
            }
        }
    }

    private protected IHost BuildNode(TestStores stores, string origin)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddLogging();
        builder.Services.AddKeyedSingleton<ISm2PrivateKey>(SiloSetup.LogKey, LogKey);
        builder.Services.AddTradingSilo(Options(stores, origin));
        return builder.Build();
    }

    private TestFileStorage StorageOf(TestStores stores) =>
        _storages.TryGetValue(stores, out var place) ? place : _storages[stores] = TestFileStorage.Of(_documents, stores);

    private void CopyKeys()
    {
        Directory.CreateDirectory(Path.Combine(Keys, "keys"));
        File.Copy(_stores.File("data.key"), Path.Combine(Keys, "data.key"));
    }
}

[Trait(TestTier.Name, TestTier.Standard)]
public sealed class SqliteBackupTests() : BackupTests(TestDatabaseKind.Sqlite)
{
    [Theory]
    [InlineData("update event set body = '{}' where position = 3", "differs from the public log")]
    [InlineData("update event set previous = zeroblob(32) where position = 2", "hash chain is broken")]
    [InlineData("delete from event where position = 3", "lacks events")]
    public async Task A_tampered_journal_is_reported_by_the_backup_and_is_not_restored(string change, string cause)
    {
        await SeedCentre(_stores);
        using (var journal = SqliteSnapshotCopier.Open(_stores.File("journal.db"), SqliteOpenMode.ReadWrite))
        {
            journal.Run(change);
        }

        var manifest = CentreBackup.Make(Options(_stores, Log.Origin), Backup, TimeProvider.System);

        Assert.Contains(cause, Assert.Single(manifest.KnownDamage().Lines), StringComparison.Ordinal);
        Assert.Null(LastBackupMarker.Read(_stores.Path));
        Assert.True(LastBackupMarker.FoundDamage(_stores.Path));
        using var place = new TestStores();
        Assert.Contains(cause, Assert.Throws<InvalidDataException>(
            () => CentreRestore.Run(Backup, _stores.Path, Options(place, "other/log"), LogKey, TimeProvider.System)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Daily_backups_retain_the_last_good_backup_and_it_can_repair_a_damaged_archive()
    {
        await SeedCentre(_stores);
        var archive = Path.Combine(Directory.CreateDirectory(_stores.File("records/draws")).FullName, "D.1.zip");
        using (var zip = ZipFile.Open(archive, ZipArchiveMode.Create))
        {
            zip.CreateEntryFromFile(_stores.File("lease.db"), "content", CompressionLevel.NoCompression);
        }

        var clock = new TestClock();
        var (silo, options) = (Options(_stores, Log.Origin) with { MachineTime = clock }, new BackupOptions { Folder = Backup, Keep = 1 });
        using var backups = new ScheduledBackups(silo, options, null!, NullLogger<ScheduledBackups>.Instance);
        var health = new BackupHealthCheck(silo, options);
        backups.RunIfDue();
        Assert.False(Directory.Exists(Backup));

        var manual = Directory.CreateDirectory(Path.Combine(Backup, "manual")).FullName;
        var good = NextDay()[^1];
        Assert.Equal(HealthStatus.Healthy, (await health.CheckHealthAsync(new())).Status);
        await File.WriteAllBytesAsync(archive, Flipped(archive));
        NextDay();
        Assert.Equal(HealthStatus.Degraded, (await health.CheckHealthAsync(new())).Status);
        Assert.Equal([manual, good], NextDay()[..^1]);

        Assert.Equal([("records/draws/D.1.zip", true)], await DamagedFileRepair.Run(silo, good));
        File.Delete(Path.Combine(good, "records/draws/D.1.zip"));
        Assert.Equal("records/draws/D.1.zip", Assert.Single(BackupVerifier.Run(good, _stores.Path).Damage.Files));
        Assert.Equal([manual], NextDay()[..^1]);
        Assert.Equal(HealthStatus.Healthy, (await health.CheckHealthAsync(new())).Status);
        clock.Advance(TimeSpan.FromDays(2));
        Assert.Equal(HealthStatus.Degraded, (await health.CheckHealthAsync(new())).Status);

        string[] NextDay()
        {
            clock.Advance(TimeSpan.FromDays(1));
            backups.RunIfDue();
            return [.. Directory.GetDirectories(Backup).Order(StringComparer.Ordinal)];
        }
    }

    [Fact]
    public async Task The_integrity_scan_respects_its_rate_limit_and_resumes_after_a_restart()
    {
        await SeedCentre(_stores);
        using var node = BuildNode(_stores, Log.Origin);
        var store = node.Services.GetRequiredService<FileDocumentStore>();
        Directory.Delete(_stores.File("documents"), recursive: true);
        var options = Options(_stores, Log.Origin) with { Documents = new() { CheckedPerMinute = 1 } };

        Assert.Single(await RunTwice());
        var both = await RunTwice();
        Assert.Equal(2, both.Length);
        await File.WriteAllTextAsync(_stores.File(DocumentIntegrity.WrittenOffFile), $"{both[0]}");
        Assert.Equal([both[1]], await RunTwice());

        async Task<Digest[]> RunTwice()
        {
            using var checker = ActivatorUtilities.CreateInstance<DocumentIntegrityScanner>(node.Services, store, options);
            await checker.Run(default);
            await checker.Run(default);
            return [.. checker.Damaged];
        }
    }

    [Fact]
    public async Task A_centre_that_lost_its_public_log_starts_only_with_a_new_log_name()
    {
        await SeedCentre(_stores);
        File.Delete(_stores.File("log.db"));
        await AssertStartFails(Log.Origin, "no public log");
        await File.WriteAllBytesAsync(_stores.File("log.db"), []);
        await AssertStartFails(Log.Origin, "no public log");

        // Simulate an earlier release's data directory, which does not record the log names used.
        File.Delete(_stores.File(UsedLogNames.FileName));
        await AssertStartFails("other/log", "write its name into");
        await File.WriteAllTextAsync(_stores.File(UsedLogNames.FileName), Log.Origin);

        using var renamed = BuildNode(_stores, "other/log");
        renamed.Services.GetRequiredService<IPublicLog>();
        Assert.Equal([Log.Origin, "other/log"], UsedLogNames.Read(_stores.Path));

        async Task AssertStartFails(string origin, string cause)
        {
            using var node = BuildNode(_stores, origin);
            Assert.Contains(cause, (await Assert.ThrowsAsync<InvalidDataException>(() => node.StartAsync())).Message, StringComparison.Ordinal);
        }
    }
}

[OnPostgres]
[OnObjectStore]
public sealed class BucketBackupTests() : BackupTests(TestDatabaseKind.Postgres, TestStorageKind.Bucket);

[OnPostgres]
public sealed class PostgresBackupTests() : BackupTests(TestDatabaseKind.Postgres, TestStorageKind.Database)
{
    [StoreFact]
    public async Task Migration_from_SQLite_keeps_the_journal_and_the_documents()
    {
        using var old = new TestStores();
        await SeedCentre(old);
        var options = new SiloOptions { Data = old.Path, Database = PostgresServer.NewSchema(), Log = Options(old, "log.test-only.example/sm3").Log };
        using (var running = BuildNode(old, "log.test-only.example/sm3"))
        {
            await running.StartAsync();
            Assert.Throws<LeaseHeldException>(() => SqliteToPostgresMigration.Run(options));
            await running.StopAsync();
        }

        SqliteToPostgresMigration.Run(options);
        Assert.Contains("already contains a centre", Assert.Throws<InvalidDataException>(() => SqliteToPostgresMigration.Run(options with { Data = CopyOldJournal(old) })).Message, StringComparison.Ordinal);

        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddLogging();
        builder.Services.AddKeyedSingleton<ISm2PrivateKey>(SiloSetup.LogKey, LogKey);
        builder.Services.AddTradingSilo(options);
        using var node = builder.Build();
        await node.StartAsync();
        Assert.Equal(3, await JournalIntegrityScan.Run(node.Services.GetRequiredService<SqlJournal>()));
        var file = Digest.Of(BitConverter.GetBytes(1L));
        await using (var content = await node.Services.GetRequiredService<IDocumentStore>().Open(file))
        {
            await content!.CopyToAsync(Stream.Null);
        }

        await node.StopAsync();

        // Starting on the migrated data directory without the database setting must fail instead of initialising an
        // empty installation.
        using var misconfigured = BuildNode(old, "log.test-only.example/sm3");
        await Assert.ThrowsAsync<InvalidDataException>(() => misconfigured.StartAsync());
    }

    /// <summary>Returns a directory with a copy of the journal as it was before the migration.</summary>
    private static string CopyOldJournal(TestStores old)
    {
        var copy = Directory.CreateDirectory(old.File("copy")).FullName;
        File.Copy(old.File("journal.db.moved"), Path.Combine(copy, "journal.db"));
        return copy;
    }
}

using System.Security.Cryptography;
using Microsoft.Extensions.Logging.Abstractions;
using Trading.Grains.Journal;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Journal;
using Trading.Silo.Log;
using Trading.Silo.Schedules;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;
using Trading.Silo.Tests.Journal;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Log;

/// <summary>
/// Contract tests of the public transparency log (a Merkle tree of event hashes), run on both SQLite and PostgreSQL.
/// </summary>
public abstract class PublicLogTests : IDisposable
{
    private static readonly LogOptions Options = new() { Origin = "log.test-only.example/sm3", BatchSize = 8 };
    private static readonly Sm2PrivateKey LogKey = Key(7);

    private readonly TestStores _stores;
    private readonly SqlJournal _journal;
    private readonly ThrowingFaultInjector _faults = new();
    private SqlPublicLog _log;

    private protected PublicLogTests(TestDatabaseKind kind)
    {
        _stores = new TestStores(kind);
        _journal = new SqlJournal(_stores.Databases, new SoftwareAtRestKey(new byte[32]));
        _log = Open();
    }

    public void Dispose()
    {
        _log.Dispose();
        _journal.Dispose();
        _stores.Dispose();
    }

    [StoreFact]
    public async Task A_new_log_has_a_signed_checkpoint_of_an_empty_tree()
    {
        var note = await _log.Checkpoint();
        Assert.Null(note.Check(_log.Key));
        Assert.Equal(new Checkpoint(Options.Origin, 0, MerkleHash.Empty), Checkpoint.Parse(note.Text));
    }

    [StoreTheory]
    [InlineData(0)]
    [InlineData(3)]
    [InlineData(8)]
    [InlineData(40)]
    public async Task Batches_are_sorted_and_have_a_fixed_size_whatever_the_number_of_events(int events)
    {
        await AppendEvents("tender-1", events);
        for (var batch = 1; batch <= 3; batch++)
        {
            var note = await _log.Publish();
            Assert.Equal(8 * batch, Checkpoint.Parse(note.Text).Size);
        }

        var entries = await Entries();
        for (var batch = 0; batch < 3; batch++)
        {
            var published = entries[(8 * batch)..(8 * batch + 8)];
            Assert.Equal(published.Order(), published);
        }
    }

    [StoreFact]
    public async Task Every_event_is_published_once_and_events_that_do_not_fit_in_a_batch_wait_for_the_next()
    {
        var events = await AppendEvents("tender-1", 20);
        await _log.Publish();
        Assert.Equal(8, (await ArePublished(events)).Count(isPublished => isPublished));
        Assert.All((await ArePublished(events)).Take(8), Assert.True);
        await _log.Publish();
        await _log.Publish();
        Assert.All(await ArePublished(events), Assert.True);
        await _log.Publish();
        var entries = await Entries();
        Assert.Equal(32, entries.Count);
        Assert.Equal(32, entries.Distinct().Count());
        Assert.Equal(20, entries.Intersect(events.Select(EventHashChain.Leaf)).Count());
    }

    [StoreFact]
    public async Task An_inclusion_proof_verifies_offline_after_every_batch_and_only_for_its_entry()
    {
        var events = await AppendEvents("tender-1", 10);
        Assert.Null(await _log.ProofOf(EventHashChain.Leaf(events[0])));
        for (var batch = 0; batch < 40; batch++)
        {
            await _log.Publish();
            var entry = EventHashChain.Leaf(events[0]);
            var proof = LogProof.Parse((await _log.ProofOf(entry))!.ToText());
            Assert.Null(proof.Check(entry.AsSpan(), _log.Key));
            Assert.Equal(NoteFault.NotIncluded, proof.Check(EventHashChain.Leaf(events[1]).AsSpan(), _log.Key));
        }

        Assert.Null(await _log.ProofOf(Digest.OfUtf8("never happened")));
    }

    [StoreFact]
    public async Task Proofs_requested_together_share_one_checkpoint_during_concurrent_publishing()
    {
        var events = await AppendEvents("tender-1", 40);
        for (var batch = 0; batch < 5; batch++)
        {
            await _log.Publish();
        }

        var publishing = Task.Run(async () =>
        {
            for (var batch = 0; batch < 20; batch++)
            {
                await _log.Publish();
            }
        });
        Digest[] entries = [.. events.Select(EventHashChain.Leaf), Digest.OfUtf8("never happened")];
        var proofs = await _log.ProofsOf(entries);
        await publishing;

        Assert.Null(proofs[^1]);
        Assert.Single(proofs[..^1].Select(proof => proof!.Note.Text).Distinct());
        Assert.All(events.Zip(proofs), pair => Assert.Null(pair.Second!.Check(EventHashChain.Leaf(pair.First).AsSpan(), _log.Key)));
    }

    [StoreFact]
    public async Task Roots_proofs_and_tiles_match_an_in_memory_tree_across_many_tiles()
    {
        var tree = new MerkleTree();
        using var log = new SqlPublicLog(
            _stores.Databases, _journal, LogKey, RandomNumberGenerator.Fill, Options with { BatchSize = 300 });
        var roots = new List<Digest> { tree.Root };
        for (var batch = 0; batch < 5; batch++)
        {
            var note = await log.Publish();
            var bundle = await AllEntries(log, 300 * (batch + 1));
            foreach (var entry in bundle[(int)tree.Size..])
            {
                tree.Append(MerkleHash.Leaf(entry.AsSpan()));
            }

            roots.Add(tree.Root);
            Assert.Equal(tree.Root, Checkpoint.Parse(note.Text).Root);
        }

        for (var older = 0; older <= 5; older++)
        {
            for (var newer = older; newer <= 5; newer++)
            {
                var proof = await log.Consistency(300 * older, 300 * newer);
                Assert.True(proof!.Check(roots[older], roots[newer]));
            }
        }

        Assert.Null(await log.Consistency(0, 1501));
        Assert.Null(await log.Consistency(5, 4));
        Assert.Null(await log.Consistency(-1, 4));
        foreach (var file in LogTiles.Tiles(tree, 0, tree.Size))
        {
            Assert.Equal(file.Bytes, await log.Tile(file.Path));
        }
    }

    /// <summary>
    /// A tile is a stored block of Merkle tree hashes. A bit flipped in a tile must not corrupt the root hash of later
    /// checkpoints.
    /// </summary>
    [StoreTheory]
    [InlineData(0, 1, true)]
    [InlineData(1, 0, true)]
    [InlineData(0, 0, false)]
    public async Task A_corrupted_tile_does_not_affect_the_next_checkpoint(int level, long number, bool affectsRoot)
    {
        var events = await AppendEvents("tender-1", 8);
        await _log.Grow(300);
        var before = Checkpoint.Parse((await _log.Checkpoint()).Text);
        FlipBit("tile", "hashes", $"level = {level} and number = {number}");

        var after = Checkpoint.Parse((await _log.Publish()).Text);
        Assert.Equal(affectsRoot ? 1 : 0, _log.TileRepairs);
        Assert.True((await _log.Consistency(before.Size, after.Size))!.Check(before.Root, after.Root));
        Assert.Equal(new MerkleTree((await Entries()).Select(entry => MerkleHash.Leaf(entry.AsSpan()))).Root, after.Root);
        foreach (var entry in events.Select(EventHashChain.Leaf))
        {
            Assert.Null((await _log.ProofOf(entry))!.Check(entry.AsSpan(), _log.Key));
        }
    }

    [StoreFact]
    public async Task The_log_signs_no_new_checkpoint_if_both_its_stored_Merkle_hashes_and_their_source_entries_are_damaged()
    {
        await _log.Publish();
        var before = (await _log.Checkpoint()).ToString();
        FlipBit("tile", "hashes", "level = 0");
        FlipBit("leaf", "entry", "number = 3");

        var refused = await Assert.ThrowsAsync<InvalidDataException>(() => _log.Publish());
        Assert.Contains("damaged", refused.Message, StringComparison.Ordinal);
        Assert.Equal(before, (await _log.Checkpoint()).ToString());
    }

    [StoreTheory]
    [InlineData("tile/0/000.p/8", true)]
    [InlineData("tile/0/000.p/5", true)]
    [InlineData("tile/entries/000.p/8", true)]
    [InlineData("tile/0/000.p/9", false)]
    [InlineData("tile/entries/000.p/9", false)]
    [InlineData("tile/0/000", false)]
    [InlineData("tile/0/001.p/1", false)]
    [InlineData("tile/1/000.p/1", false)]
    [InlineData("tile/0/000.p/0", false)]
    [InlineData("tile/0/000.p/256", false)]
    [InlineData("tile/0/00.p/8", false)]
    [InlineData("tile/00/000.p/8", false)]
    [InlineData("tile/0/x000/000.p/8", false)]
    [InlineData("tile/99/000.p/8", false)]
    [InlineData("tile/0/../000.p/8", false)]
    [InlineData("tile/0/-01.p/8", false)]
    [InlineData("/tile/0/000.p/8", false)]
    [InlineData("tile/x/x/x.p/x", false)]
    [InlineData("tile//000.p/8", false)]
    [InlineData("checkpoint", false)]
    [InlineData("", false)]
    [InlineData("tile/0/x999/x999/x999/x999/x999/x999/999.p/8", false)]
    public async Task Only_valid_paths_of_existing_tiles_return_a_tile(string path, bool exists)
    {
        await _log.Publish();
        Assert.Equal(exists, await _log.Tile(path) is not null);
    }

    [StoreTheory]
    [InlineData("log.begin")]
    [InlineData("log.leaves-inserted")]
    [InlineData("log.tiles-written")]
    [InlineData("log.before-commit")]
    [InlineData("log.after-commit")]
    public async Task After_a_publishing_failure_and_a_restart_every_event_is_in_the_log_exactly_once(string point)
    {
        var events = await AppendEvents("tender-1", 12);
        await _log.Publish();
        _faults.FailAt = point;
        await Assert.ThrowsAsync<IOException>(() => _log.Publish());
        _faults.FailAt = null;
        _log.Dispose();
        _log = Open();
        await _log.Publish();
        Assert.All(await ArePublished(events), Assert.True);
        var entries = await Entries();
        Assert.Equal(point == "log.after-commit" ? 24 : 16, entries.Count);
        Assert.Equal(entries.Count, entries.Distinct().Count());
    }

    [StoreFact]
    public async Task WaitUntilPublished_completes_only_when_all_events_up_to_the_position_are_published()
    {
        await AppendEvents("tender-1", 9);
        var waiting = _log.WaitUntilPublished(9);
        await _log.Publish();
        Assert.False(waiting.IsCompleted);
        await _log.Publish();
        await waiting.WaitAsync(TimeSpan.FromSeconds(30));
        await _log.WaitUntilPublished(0);
    }

    [StoreFact]
    public void Opening_the_log_with_another_key_or_name_is_refused()
    {
        _log.Dispose();
        Assert.Throws<InvalidDataException>(() => new SqlPublicLog(
            _stores.Databases, _journal, Key(8), RandomNumberGenerator.Fill, Options));
        Assert.Throws<InvalidDataException>(() => new SqlPublicLog(
            _stores.Databases, _journal, LogKey, RandomNumberGenerator.Fill, Options with { Origin = "other" }));
        _log = Open();
    }

    [StoreFact]
    public void Batches_are_scheduled_at_whole_multiples_of_the_publishing_interval()
    {
        var minute = TimeSpan.FromMinutes(1);
        var noon = new DateTimeOffset(2026, 3, 2, 12, 0, 0, TimeSpan.Zero);
        Assert.Equal(minute, LogPublisher.UntilNext(noon, minute));
        Assert.Equal(TimeSpan.FromTicks(1), LogPublisher.UntilNext(noon.AddTicks(-1), minute));
        Assert.Equal(TimeSpan.FromSeconds(15), LogPublisher.UntilNext(noon.AddSeconds(45), minute));
    }

    [StoreFact]
    public async Task The_log_batch_before_a_bid_opening_is_padded_to_4096_entries_whether_it_has_no_events_or_many()
    {
        async Task<long> Publish() => Checkpoint.Parse((await _log.Publish()).Text).Size;

        _log.PrepareForOpening();
        Assert.Equal(4_096, await Publish());
        var builder = new EventStreamBuilder("tender-1");
        await _journal.Append(builder.Entry(null, [.. Enumerable.Range(0, 4_000).Select(_ => builder.Next())]) with { IsBulk = true });
        _log.PrepareForOpening();
        _log.PrepareForOpening();

        Assert.Equal(8_192, await Publish());
        await _log.WaitUntilPublished(4_000).WaitAsync(TimeSpan.FromSeconds(30));
        Assert.Equal(8_192 + Options.BatchSize, await Publish());
    }

    [StoreFact]
    public async Task Batches_grow_with_the_lots_that_are_due_and_not_with_the_events()
    {
        async Task<long> Publish() => Checkpoint.Parse((await _log.Publish()).Text).Size;

        _log.ExpectLots(30);
        Assert.Equal(240, await Publish());
        var builder = new EventStreamBuilder("tender-1");
        await _journal.Append(
            builder.Entry(null, [.. Enumerable.Range(0, 300).Select(_ => builder.Next())]) with { IsBulk = true });
        Assert.Equal(480, await Publish());
        _log.ExpectLots(0);

        Assert.Equal(480 + Options.BatchSize, await Publish());
        Assert.Equal([64, 64, 72, 2_400, 4_096], new[] { 0, 8, 9, 300, 513 }.Select(new LogOptions().BatchSizeFor));
    }

    [StoreFact]
    public async Task The_publisher_publishes_at_every_interval_even_without_events()
    {
        var clock = new TestClock();
        var retries = new FailingJobs().Track("public-log", NullLogger.Instance);
        using var publisher = new LogPublisher(_log, Options, clock, jobs: null!, NullLogger<LogPublisher>.Instance);
        await publisher.Execute(new JobRun(retries, default));
        for (var i = 1; i <= 3; i++)
        {
            await AppendEvents($"tender-{i}", i - 1);
            clock.Advance(Options.Interval + TimeSpan.FromMilliseconds(1));
            var run = new JobRun(retries, default);

            await publisher.Execute(run);

            Assert.Equal(8 * i, Checkpoint.Parse((await _log.Checkpoint()).Text).Size);
            Assert.Equal(Options.Interval - TimeSpan.FromMilliseconds(i), run.Delay);
            Assert.Empty(run.Signals);
        }

        await _log.WaitUntilPublished(3).WaitAsync(TimeSpan.FromSeconds(30));
    }

    /// <summary>Changes one bit of a stored value.</summary>
    private void FlipBit(string table, string column, string where)
    {
        var database = _stores.Databases.Open(SqlPublicLog.Store, SqlPublicLog.Migrations);
        var bytes = database.Read(connection => connection.ReadRow($"select {column} from {table} where {where}", row => row.Bytes(0)))!;
        bytes[7] ^= 1;
        database.Write(connection => connection.Run($"update {table} set {column} = @bytes where {where}", ("@bytes", bytes)));
        database.Close();
    }

    private async Task<List<RecordedEvent>> AppendEvents(string stream, int count)
    {
        var builder = new EventStreamBuilder(stream);
        var events = Enumerable.Range(0, count).Select(_ => builder.Next()).ToList();
        if (count > 0)
        {
            Assert.True(await _journal.Append(builder.Entry(null, [.. events])));
        }

        return events;
    }

    private async Task<List<bool>> ArePublished(List<RecordedEvent> events)
    {
        var published = new List<bool>();
        foreach (var @event in events)
        {
            published.Add(await _log.ProofOf(EventHashChain.Leaf(@event)) is not null);
        }

        return published;
    }

    private async Task<List<Digest>> Entries() =>
        await AllEntries(_log, (int)Checkpoint.Parse((await _log.Checkpoint()).Text).Size);

    private static async Task<List<Digest>> AllEntries(SqlPublicLog log, int size)
    {
        var entries = new List<Digest>();
        for (var tile = 0; tile * 256 < size; tile++)
        {
            var bundle = await log.Tile(LogTiles.EntriesPath(tile, Math.Min(256, size - tile * 256)));
            entries.AddRange(LogTiles.ReadBundle(bundle).Select(entry => new Digest(entry)));
        }

        return entries;
    }

    private SqlPublicLog Open() =>
        new(_stores.Databases, _journal, LogKey, RandomNumberGenerator.Fill, Options, _faults);

    private static Sm2PrivateKey Key(byte number)
    {
        var scalar = new byte[32];
        scalar[31] = number;
        return Sm2PrivateKey.FromScalar(scalar);
    }
}

public sealed class SqlitePublicLogTests() : PublicLogTests(TestDatabaseKind.Sqlite);

[OnPostgres]
public sealed class PostgresPublicLogTests() : PublicLogTests(TestDatabaseKind.Postgres);

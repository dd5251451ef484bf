using System.Collections.Immutable;
using System.Data.Common;
using Trading.Grains.Journal;
using Trading.Grains.Log;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Silo.Faults;
using Trading.Silo.Journal;
using Trading.Silo.Storage;

namespace Trading.Silo.Log;

/// <summary>
/// The public transparency log: a Merkle tree over the journal's events, stored in SQL. A batch of leaves commits in
/// one transaction with its journal position, tiles and signed checkpoint, so each leaf is published exactly once
/// despite crashes.
/// </summary>
public sealed class SqlPublicLog : IPublicLog, IDisposable
{
    /// <summary>The name under which the public log is opened in the node's databases.</summary>
    public const string Store = "log";

    internal static readonly string[] Migrations =
    [
        """
        create table if not exists leaf (number integer primary key, entry blob not null);
        create index if not exists leaf_entry on leaf (entry);
        create table if not exists tile (
          level integer not null, number integer not null, hashes blob not null, primary key (level, number));
        create table if not exists head (
          id integer primary key check (id = 1),
          size integer not null, position integer not null, checkpoint text not null);
        """,
    ];

    private readonly Database _database;
    private readonly DurablePosition _durable;
    private readonly IJournal _journal;
    private readonly ISm2PrivateKey _key;
    private readonly Entropy _entropy;
    private readonly LogOptions _options;
    private readonly FaultInjectionPoints _faults;
    private readonly SemaphoreSlim _publishing = new(1);
    private bool _isOpeningDue;
    private volatile int _lotsDue;

    /// <summary>Opens or creates the log. A new log starts with the checkpoint of an empty tree.</summary>
    /// <exception cref="InvalidDataException">The stored checkpoint was signed for another origin or by another key.</exception>
    public SqlPublicLog(
        IDatabases databases, IJournal journal, ISm2PrivateKey key, Entropy entropy, LogOptions options, FaultInjectionPoints? faults = null)
    {
        (_journal, _key, _entropy, _options) = (journal, key, entropy, options);
        _faults = faults ?? FaultInjectionPoints.None;
        Key = new NoteKey(options.Origin, key.PublicKey);
        _database = OpenOrCreate(databases, options.Origin, key);
        _durable = new DurablePosition(_database, "select size from head");

        var note = _database.Read(ReadHead).Checkpoint;
        if (note.Check(Key) is not null)
        {
            throw Mismatch(note, options.Origin, $"{_database}");
        }
    }

    public NoteKey Key { get; }

    internal RollbackGuard? Guard { get; init; }

    /// <summary>
    /// The number of times that this process has rebuilt damaged Merkle tree tiles before signing a checkpoint.
    /// </summary>
    public int TileRepairs { get; private set; }

    /// <summary>
    /// Publishes the oldest unpublished events as one fixed-size batch, padded with dummy leaves, and returns the new
    /// checkpoint. Excess events wait for the next batch.
    /// </summary>
    public Task<SignedNote> Publish(CancellationToken cancellation = default)
    {
        var forOpening = Interlocked.Exchange(ref _isOpeningDue, false) ? _options.OpeningBatchSize() : 0;
        return Publish(Math.Max(forOpening, _options.BatchSizeFor(_lotsDue)), cancellation);
    }

    public void PrepareForOpening() => Volatile.Write(ref _isOpeningDue, true);

    /// <summary>Enlarges the batches for a busy morning. The count must not depend on any submission.</summary>
    internal void ExpectLots(int count) => _lotsDue = count;

    /// <summary>
    /// Publishes batches until the log has the given number of leaves. Used after restoring a backup, when the new log
    /// must be as large as the old one and cover the same events.
    /// </summary>
    public async Task Grow(long leaves, CancellationToken cancellation = default)
    {
        while ((await _database.ReadAsync(ReadHead, cancellation).ConfigureAwait(false)).Size is var size && size < leaves)
        {
            await Publish((int)Math.Min(LogLimits.BatchLeaves, leaves - size), cancellation).ConfigureAwait(false);
        }
    }

    private async Task<SignedNote> Publish(int count, CancellationToken cancellation)
    {
        await _publishing.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            _faults.At("log.begin");
            Guard?.ThrowIfRejected();
            var before = await _database.ReadAsync(ReadHead, cancellation).ConfigureAwait(false);
            var (waiting, position) = await ReadUnpublished(before.Position, count, cancellation).ConfigureAwait(false);
            var batch = LeafBatch.Next(waiting, count, _entropy);
            var note = await _database.WriteAsync(connection => Write(connection, before, position, batch.Entries)).ConfigureAwait(false);
            _durable.Advance(before.Size + batch.Entries.Length);
            Guard?.Remember(
                new LogMark(LogMark.NameOf(_options.Origin), before.Size + batch.Entries.Length, batch.Entries[^1]));
            _faults.At("log.after-commit");
            _database.WriteSignal.Notify();
            return note;
        }
        finally
        {
            _publishing.Release();
        }
    }

    public async ValueTask<SignedNote> Checkpoint(CancellationToken cancellation = default) =>
        (await ReadDurableHead(cancellation).ConfigureAwait(false)).Checkpoint;

    public ValueTask<byte[]?> Tile(string path, CancellationToken cancellation = default) => LogTilePath.Parse(path) is { } name
        ? ReadDurable(
            (connection, _) => name.IsEntries ? Entries(connection, name) : Hashes(connection, name), cancellation)
        : default;

    public async ValueTask<LogProof?> ProofOf(Digest entry, CancellationToken cancellation = default) =>
        (await ProofsOf([entry], cancellation).ConfigureAwait(false))[0];

    public ValueTask<ImmutableArray<LogProof?>> ProofsOf(
        IReadOnlyCollection<Digest> entries, CancellationToken cancellation = default) => ReadDurable(
        async (connection, head) =>
        {
            var tree = new TiledMerkleTree(connection, head.Size);
            var proofs = ImmutableArray.CreateBuilder<LogProof?>(entries.Count);
            foreach (var entry in entries)
            {
                var number = await NumberOf(connection, entry);
                proofs.Add(number is null ? null : await Proof(tree, number.Value, entry, head.Checkpoint));
            }

            return proofs.ToImmutable();
        },
        cancellation);

    public ValueTask<ConsistencyProof?> Consistency(
        long older, long newer, CancellationToken cancellation = default) => ReadDurable(
        async (connection, head) =>
        {
            var size = head.Size;
            if (older < 0 || older > newer || newer > size)
            {
                return null;
            }

            var tree = new TiledMerkleTree(connection, size);
            await tree.Load(older - 1, newer - 1);
            return (ConsistencyProof?)tree.Consistency(older, newer);
        },
        cancellation);

    public async Task WaitUntilPublished(long position, CancellationToken cancellation = default)
    {
        while (true)
        {
            var next = _database.WriteSignal.Next;
            if ((await ReadDurableHead(cancellation).ConfigureAwait(false)).Position >= position)
            {
                return;
            }

            await next.WaitAsync(cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Checks that the log belongs to this journal, before startup changes anything.</summary>
    /// <exception cref="InvalidDataException">The log covers events that the journal lacks.</exception>
    internal static void CheckMatchesJournal(IDatabases databases, SqlJournal journal)
    {
        if (!databases.Exists(Store))
        {
            return;
        }

        var database = databases.Open(Store, Migrations);
        var position = database.Read(connection => connection.ReadNumberAsync("select position from head"));
        var last = position == 0 ? null
            : journal.ReadAll(position).FirstOrDefaultAsync().AsTask().GetAwaiter().GetResult();
        var isOurs = position == 0
            || (last is not null && database.Read(connection => NumberOf(connection, EventHashChain.Leaf(last))) is not null);
        database.Close();
        if (!isOurs)
        {
            throw new InvalidDataException(
                $"The public log in {databases} contains events that the journal lacks, so they come from different backups. Restore both from the same backup. Nothing was changed.");
        }
    }

    /// <summary>
    /// Opens the public log's database. A new database gets the signed checkpoint of an empty tree, which permanently
    /// sets the log's name (its origin).
    /// </summary>
    internal static Database OpenOrCreate(IDatabases databases, string origin, ISm2PrivateKey key)
    {
        var database = databases.Open(Store, Migrations);
        database.Write(connection => connection.RunAsync(
            "insert into head (id, size, position, checkpoint) values (1, 0, 0, @checkpoint) on conflict (id) do nothing",
            ("@checkpoint", new Checkpoint(origin, 0, MerkleHash.Empty).Sign(key).ToString())));
        return database;
    }

    private static InvalidDataException Mismatch(SignedNote checkpoint, string origin, string database)
    {
        var stored = Proofs.Log.Checkpoint.Parse(checkpoint.Text).Origin;
        return new InvalidDataException(stored == origin
            ? $"The public log in {database} was signed with a different key. Restore keys/log.key and keys/log.crt from the key backup."
            : $"The public log in {database} is named {stored}, but the configured name is {origin}. To continue, set Log:Origin={stored}.");
    }

    /// <summary>Re-signs a stopped centre's latest checkpoint with a new key. The log keeps its name.</summary>
    /// <exception cref="InvalidDataException">The log is not signed with the old key.</exception>
    internal static void SignWithNewKey(IDatabases databases, string origin, Sm2PublicKey former, ISm2PrivateKey next)
    {
        var database = databases.Open(Store, Migrations);
        database.Write(async connection =>
        {
            var note = (await ReadHead(connection)).Checkpoint;
            if (note.Check(new NoteKey(origin, next.PublicKey)) is null)
            {
                return;
            }

            if (note.Check(new NoteKey(origin, former)) is not null)
            {
                throw Mismatch(note, origin, $"{databases}");
            }

            await connection.RunAsync(
                "update head set checkpoint = @checkpoint",
                ("@checkpoint", Proofs.Log.Checkpoint.Parse(note.Text).Sign(next).ToString()));
        });
        database.Close();
    }

    public void Dispose()
    {
        _publishing.Dispose();
        _database.Close();
    }

    private async ValueTask<LogHead> ReadDurableHead(CancellationToken cancellation)
    {
        var head = await _database.ReadAsync(ReadHead, cancellation).ConfigureAwait(false);
        await _durable.WaitFor(head.Size, cancellation).ConfigureAwait(false);
        return head;
    }

    /// <summary>
    /// Reads from one snapshot, and returns once its checkpoint is durable. If a failover lost a checkpoint that had
    /// been handed out, the next one would contradict it.
    /// </summary>
    private async ValueTask<T> ReadDurable<T>(Func<DbConnection, LogHead, Task<T>> read, CancellationToken cancellation)
    {
        var (size, result) = await _database.SnapshotAsync(
            async connection =>
            {
                var head = await ReadHead(connection);
                return (head.Size, await read(connection, head));
            },
            cancellation).ConfigureAwait(false);
        await _durable.WaitFor(size, cancellation).ConfigureAwait(false);
        return result;
    }

    private async Task<(ImmutableArray<Digest> Leaves, long Position)> ReadUnpublished(
        long position, int count, CancellationToken cancellation)
    {
        var leaves = ImmutableArray.CreateBuilder<Digest>(count);
        await foreach (var @event in _journal.ReadAll(position + 1, cancellation).ConfigureAwait(false))
        {
            leaves.Add(EventHashChain.Leaf(@event));
            position = @event.Position;
            if (leaves.Count == count)
            {
                break;
            }
        }

        return (leaves.ToImmutable(), position);
    }

    private async Task<SignedNote> Write(
        DbConnection connection, LogHead before, long position, ImmutableArray<Digest> entries)
    {
        var tree = await LoadVerifiedTree(connection, before);
        foreach (var entry in entries)
        {
            await connection.RunAsync(
                "insert into leaf (number, entry) values (@number, @entry)",
                ("@number", tree.Size),
                ("@entry", entry.ToArray()));
            tree.Append(MerkleHash.Leaf(entry.AsSpan()));
        }

        _faults.At("log.leaves-inserted");
        await tree.Save();
        _faults.At("log.tiles-written");
        var note = new Checkpoint(_options.Origin, tree.Size, tree.Root).Sign(_key);
        await connection.RunAsync(
            "update head set size = @size, position = @position, checkpoint = @checkpoint",
            ("@size", tree.Size),
            ("@position", position),
            ("@checkpoint", note.ToString()));
        await _database.NotifyOtherNodes(connection);
        _faults.At("log.before-commit");
        return note;
    }

    /// <summary>
    /// Loads the Merkle tree and checks that its root equals the last signed root. This verifies every stored hash that
    /// the next root will be computed from. Without the check, a hash corrupted on disk could be signed into the next
    /// checkpoint and all later ones.
    /// </summary>
    private async Task<TiledMerkleTree> LoadVerifiedTree(DbConnection connection, LogHead before)
    {
        var tree = new TiledMerkleTree(connection, before.Size);
        await tree.Load(before.Size - 1);
        var signed = Proofs.Log.Checkpoint.Parse(before.Checkpoint.Text);
        if (before.Checkpoint.Check(Key) is null && signed.Size == before.Size)
        {
            if (tree.Root == signed.Root)
            {
                return tree;
            }

            await tree.RebuildTiles(before.Size - 1);
            if (tree.Root == signed.Root)
            {
                TileRepairs++;
                return tree;
            }
        }

        throw Damaged($"its tiles do not give the root of its last checkpoint ({before.Size} leaves), and no other is signed");
    }

    /// <summary>Returns a verified inclusion proof, rebuilding damaged tiles if necessary.</summary>
    private async Task<LogProof> Proof(TiledMerkleTree tree, long number, Digest entry, SignedNote head)
    {
        await tree.Load(number, tree.Size - 1);
        var proof = LogProof.Make(tree, number, head);
        if (!IsValid(proof))
        {
            await tree.RebuildTiles(tree.Size - 1);
            await tree.RebuildTiles(number);
            proof = LogProof.Make(tree, number, head);
        }

        return IsValid(proof) ? proof : throw Damaged($"leaf {number} does not lead to the root of its last checkpoint");

        bool IsValid(LogProof made) => new InclusionProof(number, tree.Size, made.Path).Check(MerkleHash.Leaf(entry.AsSpan()), made.Checkpoint.Root);
    }

    private InvalidDataException Damaged(string cause) => new($"The public log in {_database} is damaged: {cause}. See docs/operations/troubleshooting.md.");

    private static Task<long?> NumberOf(DbConnection connection, Digest entry) => connection.ReadRowAsync(
        "select number from leaf where entry = @entry limit 1",
        row => (long?)row.GetInt64(0),
        ("@entry", entry.ToArray()));

    private static async Task<byte[]?> Hashes(DbConnection connection, LogTilePath name) =>
        await new TiledMerkleTree(connection, 0).Tile(name.Level, name.Index) is { } tile
        && tile.Length >= name.Width * Digest.Size
            ? tile[..(name.Width * Digest.Size)]
            : null;

    private static async Task<byte[]?> Entries(DbConnection connection, LogTilePath name)
    {
        var entries = await connection.ReadRowsAsync(
            "select entry from leaf where number >= @first order by number limit @count",
            row => row.Bytes(0)!,
            ("@first", name.Index * LogLimits.TileWidth),
            ("@count", name.Width));
        return entries.Count == name.Width ? LogTiles.Bundle(entries) : null;
    }

    private static Task<LogHead> ReadHead(DbConnection connection) => connection.ReadRowAsync(
        "select size, position, checkpoint from head",
        row => new LogHead(row.GetInt64(0), row.GetInt64(1), SignedNote.Parse(row.GetString(2))))!;

    private sealed record LogHead(long Size, long Position, SignedNote Checkpoint);
}

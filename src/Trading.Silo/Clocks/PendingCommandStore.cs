using System.Collections.Immutable;
using System.Data.Common;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Trading.Grains.Shell;
using Trading.Silo.AtRest;
using Trading.Silo.Faults;
using Trading.Silo.Storage;

namespace Trading.Silo.Clocks;

/// <summary>
/// Persists received commands while they are being processed, so that they survive a crash. A command can be recovered
/// from either this store or the journal, so no request waits for both writes. Writes are batched into shared
/// transactions, and a command that finishes before its batch is written is left out.
/// </summary>
internal sealed class PendingCommandStore : IPendingCommandStore, IDisposable
{
    public const string Store = "stamped";

    /// <summary>
    /// The store's schema migrations. The table has only an id and one encrypted column, which holds the command with
    /// its sender, target and receive time.
    /// </summary>
    public static readonly string[] Steps = ["create table if not exists stamped (id integer primary key, act blob not null)"];

    /// <summary>The limit on pending commands. Further callers are asked to retry.</summary>
    private const int MaxPending = 16_384;

    /// <summary>Rows per SQL statement.</summary>
    private const int RowsPerStatement = 16;

    /// <summary>The delay before deleting commands whose result is already in the journal.</summary>
    private static readonly TimeSpan CleanupDelay = TimeSpan.FromSeconds(1);

    private readonly IAtRestKey _key;
    private readonly CommandSequencer _sequencer;
    private readonly FaultInjectionPoints _faults;
    private readonly Database _database;
    private readonly Lock _gate = new();
    private Changes _next = new();
    private bool _isWriting;
    private bool _isCleanupScheduled;
    private bool _isClosed;
    private int _pendingCount;
    private long _lastId;

    /// <summary>Opens the store and recovers the commands that were still pending.</summary>
    /// <param name="databases">The databases that hold the store.</param>
    /// <param name="key">The at-rest encryption key.</param>
    /// <param name="sequencer">
    /// The sequencer that assigns receive times. Recovered commands are registered with it as still being processed.
    /// </param>
    /// <param name="faults">Fault injection for tests.</param>
    public PendingCommandStore(IDatabases databases, IAtRestKey key, CommandSequencer sequencer, FaultInjectionPoints? faults = null)
    {
        (_key, _sequencer, _faults) = (key, sequencer, faults ?? FaultInjectionPoints.None);
        _database = databases.Open(Store, Steps);
        var rows = _database.Read(connection => connection.ReadRowsAsync(
            "select id, act from stamped order by id", row => (Id: row.GetInt64(0), Box: row.Bytes(1)!)));
        Left = [.. rows.Select(row => Read(row.Id, row.Box)).OrderBy(act => act.Ticket.ReceivedAt)];
        _pendingCount = Left.Length;
        _lastId = rows.Count == 0 ? 0 : rows[^1].Id;
    }

    public ImmutableArray<IPendingCommand> Left { get; }

    public IPendingCommand Save(string key, ReadOnlyMemory<byte> content)
    {
        if (Interlocked.Increment(ref _pendingCount) > MaxPending)
        {
            Interlocked.Decrement(ref _pendingCount);
            throw new GrainBusyException($"{MaxPending} acts wait for their decision. Nothing was begun: send the same again.");
        }

        var ticket = _sequencer.IssueTicket(key);
        var id = Interlocked.Increment(ref _lastId);
        try
        {
            var row = EncryptRow(id, key, ticket.ReceivedAt, content);
            _ = Write(changes => changes.Added.Add(id, (row, false)));
            return new PendingCommandEntry(this, id, key, content, ticket);
        }
        catch
        {
            Interlocked.Decrement(ref _pendingCount);
            ticket.Dispose();
            throw;
        }
    }

    /// <summary>Completes when all changes so far are durable.</summary>
    internal Task Flush() => Write(_ => { });

    /// <summary>
    /// Flushes pending writes and closes the store. Processed commands are deleted, and unprocessed commands remain for
    /// the next start.
    /// </summary>
    public void Dispose()
    {
        try
        {
            Flush().Wait();
        }
        catch (AggregateException)
        {
            // Ignore a failed flush. Rows that were not deleted are harmless, because the journal already has the
            // results of their commands.
        }

        lock (_gate)
        {
            _isClosed = true;
        }

        _database.Close();
    }

    /// <summary>Re-encrypts the pending commands with a new key.</summary>
    internal static async Task Reencrypt(DbConnection connection, IAtRestKey from, IAtRestKey to)
    {
        foreach (var (id, box) in await connection.ReadRowsAsync(
            "select id, act from stamped", row => (row.GetInt64(0), row.Bytes(1)!)))
        {
            if (to.CanDecrypt(box, Context(id)))
            {
                // This row already uses the new key, because an earlier key rotation was interrupted after
                // re-encrypting it.
                continue;
            }

            await connection.RunAsync(
                "update stamped set act = @act where id = @id",
                ("@act", to.Encrypt(from.Decrypt(box, Context(id)), Context(id))), ("@id", id));
        }
    }

    private PendingCommandEntry Read(long id, byte[] box)
    {
        var row = JsonSerializer.Deserialize<Row>(_key.Decrypt(box, Context(id)))!;
        return new PendingCommandEntry(this, id, row.Key, row.Content, _sequencer.Restore(row.Key, DateTimeOffset.FromUnixTimeMilliseconds(row.At)));
    }

    private byte[] EncryptRow(long id, string key, DateTimeOffset at, ReadOnlyMemory<byte> content) =>
        _key.Encrypt(JsonSerializer.SerializeToUtf8Bytes(new Row(key, at.ToUnixTimeMilliseconds(), content)), Context(id));

    private static byte[] Context(long id) => Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $"stamped act\n{id}"));

    /// <summary>
    /// Adds a change to the next transaction. The returned task completes when the change is durable.
    /// </summary>
    private Task Write(Action<Changes> change)
    {
        lock (_gate)
        {
            change(_next);
            if (!_isWriting)
            {
                _isWriting = true;
                _ = Task.Run(WriteAll);
            }

            _next.IsAwaited = true;
            return _next.Done.Task;
        }
    }

    /// <summary>Removes a pending command. The returned task completes when the removal is durable.</summary>
    private Task Remove(long id)
    {
        lock (_gate)
        {
            return _next.TryCancelInsert(id) ? Task.CompletedTask : Write(changes => changes.Removed.Add(id));
        }
    }

    /// <summary>Removes the command lazily, with the next write or after the idle delay.</summary>
    private void RemoveLazily(long id)
    {
        lock (_gate)
        {
            if (_next.TryCancelInsert(id))
            {
                return;
            }

            _next.Removed.Add(id);
            if (_isCleanupScheduled || _isClosed)
            {
                return;
            }

            _isCleanupScheduled = true;
        }

        _ = CleanUpAfterDelay();
    }

    private async Task CleanUpAfterDelay()
    {
        await Task.Delay(CleanupDelay).ConfigureAwait(false);
        lock (_gate)
        {
            _isCleanupScheduled = false;
            if (_isClosed)
            {
                return;
            }
        }

        await Write(_ => { }).ConfigureAwait(false);
        if (Volatile.Read(ref _pendingCount) == 0)
        {
            _database.PurgeDeleted(Store);
        }
    }

    private async Task WriteAll()
    {
        while (true)
        {
            Changes changes;
            lock (_gate)
            {
                if (!_next.IsAwaited)
                {
                    _isWriting = false;
                    return;
                }

                (changes, _next) = (_next, new Changes());
            }

            try
            {
                await _database.WriteAsync(changes.Write).ConfigureAwait(false);
                if (changes.Added.Count > 0)
                {
                    _faults.At("stamped.kept");
                }

                changes.Done.SetResult();
            }
            catch (Exception e)
            {
                lock (_gate)
                {
                    // Retry all changes with the next write. Mark the inserts as retries, because they may have
                    // committed despite the error.
                    _next.Removed.AddRange(changes.Removed);
                    foreach (var (id, (act, _)) in changes.Added)
                    {
                        _next.Added.Add(id, (act, true));
                    }
                }

                changes.Done.SetException(e as IOException ?? new IOException("Stamped acts could not be written down.", e));
                _ = changes.Done.Task.Exception;
            }
        }
    }

    private sealed record Row(string Key, long At, ReadOnlyMemory<byte> Content);

    /// <summary>The changes of one transaction.</summary>
    private sealed class Changes
    {
        /// <summary>
        /// The commands to insert, by id. <c>IsAgain</c> marks a retry after a transaction with an unknown outcome.
        /// </summary>
        public Dictionary<long, (byte[] Act, bool IsAgain)> Added { get; } = [];

        public List<long> Removed { get; } = [];

        public bool IsAwaited { get; set; }

        public TaskCompletionSource Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>Cancels an insert. Returns false if the row was, or may have been, written already.</summary>
        public bool TryCancelInsert(long id) => Added.Remove(id, out var row) && !row.IsAgain;

        public async Task Write(DbConnection connection)
        {
            foreach (var rows in Added.Chunk(RowsPerStatement))
            {
                await connection.RunAsync(
                    $"insert into stamped (id, act) values {string.Join(", ", rows.Select((_, i) => $"(@id{i}, @act{i})"))} on conflict do nothing",
                    [.. rows.SelectMany((row, i) => new (string, object?)[] { ($"@id{i}", row.Key), ($"@act{i}", row.Value.Act) })]);
            }

            foreach (var ids in Removed.Chunk(RowsPerStatement))
            {
                await connection.RunAsync(
                    $"delete from stamped where id in ({string.Join(", ", ids.Select((_, i) => $"@id{i}"))})",
                    [.. ids.Select((id, i) => ($"@id{i}", (object?)id))]);
            }
        }
    }

    private sealed class PendingCommandEntry(
        PendingCommandStore store,
        long id,
        string key,
        ReadOnlyMemory<byte> content,
        IReceiveTimeTicket ticket) : IPendingCommand, IReceiveTimeTicket
    {
        public string Key => key;

        public ReadOnlyMemory<byte> Content => content;

        public IReceiveTimeTicket Ticket => this;

        public DateTimeOffset ReceivedAt => ticket.ReceivedAt;

        public Task<T> SendInOrder<T>(Func<Task<T>> send) => ticket.SendInOrder(send);

        public async ValueTask MarkDecided(bool isRecorded)
        {
            try
            {
                if (isRecorded)
                {
                    store.RemoveLazily(id);
                }
                else
                {
                    await store.Remove(id).ConfigureAwait(false);
                }
            }
            finally
            {
                Interlocked.Decrement(ref store._pendingCount);
                ticket.Dispose();
            }
        }

        /// <summary>
        /// Does nothing. The ticket that records the command's receive time must stay active until the command has been
        /// processed, even if the caller stops waiting. <c>MarkDecided</c> releases it.
        /// </summary>
        public void Dispose()
        {
        }
    }
}

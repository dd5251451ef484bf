using System.Data.Common;
using System.Threading.Channels;
using Trading.Grains.Journal;
using Trading.Silo.Faults;
using Trading.Silo.Storage;

namespace Trading.Silo.Journal;

/// <summary>
/// The node's single journal writer. Entries queued during a commit share the next transaction (group commit), and each
/// caller gets its own result. A failed write does not stop it.
/// </summary>
internal sealed class JournalWriter : IDisposable
{
    private readonly Database _database;
    private readonly JournalRowCipher _cipher;
    private readonly JournalOptions _options;
    private readonly FaultInjectionPoints _faults;
    private readonly Channel<PreparedEntry> _queue;
    private readonly Thread _thread;
    private JournalWriteSession? _session;
    private volatile bool _isFailing;

    public JournalWriter(Database database, JournalRowCipher cipher, JournalOptions options, FaultInjectionPoints faults)
    {
        (_database, _cipher, _options, _faults) = (database, cipher, options, faults);
        Durable = new DurablePosition(database, JournalSchema.LastPositionSql);
        _queue = Channel.CreateBounded<PreparedEntry>(
            new BoundedChannelOptions(options.QueueLength) { SingleReader = true, AllowSynchronousContinuations = true });
        _thread = new Thread(RunWriteLoop) { IsBackground = true, Name = "journal writer" };
        _thread.Start();
    }

    /// <summary>Whether the last write to the journal's database failed.</summary>
    public bool IsFailing { get => _isFailing; set => _isFailing = value; }

    public RollbackGuard? Guard { get; set; }

    public DurablePosition Durable { get; }

    public ValueTask<bool> Append(JournalEntry entry, CancellationToken cancellation)
    {
        PreparedEntry prepared;
        try
        {
            prepared = PreparedEntry.Of(entry, _cipher, _options);
        }
        catch (Exception e)
        {
            return ValueTask.FromException<bool>(e);
        }

        // A queued entry can commit at any moment, so it can no longer be cancelled.
        return new ValueTask<bool>(
            !cancellation.IsCancellationRequested && _queue.Writer.TryWrite(prepared)
                ? prepared.Result
                : EnqueueAndWait(prepared, cancellation));
    }

    /// <summary>Writes what is queued, then stops.</summary>
    public void Dispose()
    {
        _queue.Writer.TryComplete();
        _thread.Join();
        _session?.Dispose();
    }

    private async Task<bool> EnqueueAndWait(PreparedEntry prepared, CancellationToken cancellation)
    {
        try
        {
            await _queue.Writer.WriteAsync(prepared, cancellation).ConfigureAwait(false);
        }
        catch (ChannelClosedException e)
        {
            throw new IOException("The journal is closed: nothing was kept.", e);
        }

        return await prepared.Result.ConfigureAwait(false);
    }

    private void RunWriteLoop()
    {
        var batch = new List<PreparedEntry>();
        var reader = _queue.Reader;
        while (reader.WaitToReadAsync().AsTask().GetAwaiter().GetResult())
        {
            batch.Clear();
            while (batch.Count < _options.MaximumBatch && reader.TryRead(out var entry))
            {
                batch.Add(entry);
            }

            Write(batch);
        }
    }

    private void Write(List<PreparedEntry> batch)
    {
        var accepted = new bool[batch.Count];
        try
        {
            _faults.At("journal.before-begin");
            while (!TryWrite(batch, accepted))
            {
                // Discard the stale cache, so that the retry queries the database.
                ResetSession();
            }

            _faults.At("journal.after-commit");
        }
        catch (Exception e)
        {
            _isFailing = true;

            // Discard the session and fail the batch without rethrowing, because the writer thread must survive any
            // exception.
            ResetSession();
            var failure = e as IOException ?? (e is DbException databaseError
                ? _database.Translate(databaseError)
                : new IOException("The journal could not write: nothing was kept.", e));
            batch.ForEach(entry => entry.Fail(failure));
            return;
        }

        _isFailing = false;
        _database.WriteSignal.Notify();
        for (var i = 0; i < batch.Count; i++)
        {
            batch[i].Complete(accepted[i]);
        }

        _faults.At("journal.after-answer");
    }

    private bool TryWrite(List<PreparedEntry> batch, bool[] accepted)
    {
        Guard?.ThrowIfRejected();
        var position = _database.RetryDuringOutage(() => Task.FromResult(Begin(batch))).GetAwaiter().GetResult();
        if (position < Guard?.Position)
        {
            // Either the session has not yet seen another node's write, or the journal has shrunk.
            _database.Read(Guard.CheckJournal);
        }

        var last = default(JournalMark);
        for (var i = 0; i < batch.Count; i++)
        {
            accepted[i] = TryInsert(_session!, batch[i], ref position);
            if (accepted[i] && batch[i].Events is [.., var newest])
            {
                last = new JournalMark(position, newest.Event.RecordedAt.ToUnixTimeMilliseconds());
            }
        }

        _faults.At("journal.before-commit");
        if (!_session!.Commit())
        {
            return false;
        }

        Durable.Advance(last.Position);
        Guard?.Remember(last);
        return true;
    }

    /// <summary>
    /// Begins the transaction. Nothing is written yet, so a broken connection can safely be replaced.
    /// </summary>
    private long Begin(List<PreparedEntry> batch)
    {
        try
        {
            _session ??= JournalWriteSession.Create(_database, _cipher);
            return _database.TranslateErrors(() => _session.Begin(batch));
        }
        catch
        {
            ResetSession();
            throw;
        }
    }

    /// <summary>
    /// Discards the connection and each stream's cached latest version and digest, so that nothing from a failed batch
    /// remains.
    /// </summary>
    private void ResetSession()
    {
        _session?.Dispose();
        _session = null;
    }

    private bool TryInsert(JournalWriteSession session, PreparedEntry prepared, ref long position)
    {
        if (!session.IsFromCurrentLeader(prepared))
        {
            return false;
        }

        var stream = prepared.Entry.Stream;
        var head = session.Head(stream);

        // Compare the previous event's hash as well as the version. Two activations of a grain can reach the same
        // version with different events, if one of those events was never written.
        if (head.Version != prepared.Entry.ExpectedVersion
            || (prepared.Events.Count > 0 && prepared.Events[0].Event.Previous != head.Digest))
        {
            return false;
        }

        if (prepared.Command is { } command)
        {
            if (!session.TryInsert(command))
            {
                return false;
            }

            _faults.At("journal.command-inserted");
        }

        foreach (var @event in prepared.Events)
        {
            session.Insert(++position, @event);
            _faults.At("journal.event-inserted");
        }

        return true;
    }
}

using System.Data.Common;
using System.Threading.Channels;
using Trading.Grains.Journal;
using Trading.Silo.Faults;
using Trading.Silo.Storage;

namespace Trading.Silo.Journal;

/// <summary>
/// The one writer of this node. While it flushes one transaction the next entries gather in its queue and go together into the next one
/// (group commit); each caller still gets its own answer. It outlives every failed write.
/// </summary>
internal sealed class JournalWriter : IDisposable
{
    private readonly Database _database;
    private readonly EventBoxes _boxes;
    private readonly JournalOptions _options;
    private readonly FaultPoints _faults;
    private readonly Channel<PreparedEntry> _queue;
    private readonly Thread _thread;
    private JournalStatements? _statements;
    private volatile bool _isFailing;

    public JournalWriter(Database database, EventBoxes boxes, JournalOptions options, FaultPoints faults)
    {
        (_database, _boxes, _options, _faults) = (database, boxes, options, faults);
        _queue = Channel.CreateBounded<PreparedEntry>(
            new BoundedChannelOptions(options.QueueLength) { SingleReader = true, AllowSynchronousContinuations = true });
        _thread = new Thread(Work) { IsBackground = true, Name = "journal writer" };
        _thread.Start();
    }

    /// <summary>Whether the last write failed.</summary>
    public bool IsFailing => _isFailing;

    public ValueTask<bool> Append(JournalEntry entry, CancellationToken cancellation)
    {
        PreparedEntry prepared;
        try
        {
            prepared = PreparedEntry.Of(entry, _boxes, _options);
        }
        catch (Exception e)
        {
            return ValueTask.FromException<bool>(e);
        }

        // Once it is in the queue the entry may be on the disk at any moment, so the caller can no longer turn away from its answer.
        return new ValueTask<bool>(!cancellation.IsCancellationRequested && _queue.Writer.TryWrite(prepared) ? prepared.Result : WhenThereIsRoom(prepared, cancellation));
    }

    /// <summary>Writes what is queued, then stops.</summary>
    public void Dispose()
    {
        _queue.Writer.TryComplete();
        _thread.Join();
        _statements?.Dispose();
    }

    private async Task<bool> WhenThereIsRoom(PreparedEntry prepared, CancellationToken cancellation)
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

    private void Work()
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
                // New statements remember nothing, and ask.
                Forget();
            }

            _faults.At("journal.after-commit");
        }
        catch (Exception e)
        {
            _isFailing = true;

            // Whatever it was, the writer goes on.
            Forget();
            var heard = e as IOException ?? (e is DbException refused
                ? _database.Translate(refused)
                : new IOException("The journal could not write: nothing was kept.", e));
            batch.ForEach(entry => entry.Fail(heard));
            return;
        }

        _isFailing = false;
        _database.Pulse.Beat();
        for (var i = 0; i < batch.Count; i++)
        {
            batch[i].Complete(accepted[i]);
        }

        _faults.At("journal.after-answer");
    }

    private bool TryWrite(List<PreparedEntry> batch, bool[] accepted)
    {
        var position = _database.Outlast(() => Begin(batch));
        for (var i = 0; i < batch.Count; i++)
        {
            accepted[i] = TryInsert(_statements!, batch[i], ref position);
        }

        _faults.At("journal.before-commit");
        return _statements!.Commit();
    }

    /// <summary>Until a transaction has begun nothing was written: where the line broke since the last one, it is begun on another.</summary>
    private long Begin(List<PreparedEntry> batch)
    {
        try
        {
            _statements ??= JournalStatements.On(_database, _boxes);
            return _database.Guard(() => _statements.Begin(batch));
        }
        catch
        {
            Forget();
            throw;
        }
    }

    /// <summary>A fresh connection and fresh heads know nothing of a failed batch.</summary>
    private void Forget()
    {
        _statements?.Dispose();
        _statements = null;
    }

    private bool TryInsert(JournalStatements statements, PreparedEntry prepared, ref long position)
    {
        if (!statements.IsOfLead(prepared))
        {
            return false;
        }

        var stream = prepared.Entry.Stream;
        var head = statements.Head(stream);

        // The version alone is not enough: an activation that decided on an event which was never written may by chance
        // expect the version another one has reached. The chain tells them apart.
        if (head.Version != prepared.Entry.ExpectedVersion
            || (prepared.Events.Count > 0 && prepared.Events[0].Event.Previous != head.Digest))
        {
            return false;
        }

        if (prepared.Command is { } command)
        {
            if (!statements.TryInsert(command))
            {
                return false;
            }

            _faults.At("journal.command-inserted");
        }

        foreach (var @event in prepared.Events)
        {
            statements.Insert(++position, @event);
            _faults.At("journal.event-inserted");
        }

        return true;
    }
}

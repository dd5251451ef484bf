namespace Trading.Silo.Storage;

/// <summary>
/// The position up to which an append-only store is durable: flushed on the primary, and on the synchronous replica if
/// PostgreSQL requires one. A visible row need not be durable, because PostgreSQL keeps a commit whose wait for the
/// replica was cancelled or ended by a restart. A store therefore returns nothing beyond this position.
/// </summary>
/// <param name="lastSql">The query for the store's last visible position.</param>
internal sealed class DurablePosition(Database database, string lastSql)
{
    private readonly Lock _lock = new();
    private Task _confirming = Task.CompletedTask;
    private long _position;

    /// <summary>Notes a successful commit that wrote the given position. It also covers every earlier commit.</summary>
    public void Advance(long position)
    {
        using var scope = _lock.EnterScope();
        Volatile.Write(ref _position, Math.Max(_position, position));
    }

    /// <summary>Completes when a position that the caller has read is durable. In SQLite it always is.</summary>
    /// <exception cref="IOException">The replica does not confirm it.</exception>
    public ValueTask WaitFor(long position, CancellationToken cancellation) =>
        database is PostgresDatabase postgres && !Covers(position)
            ? new ValueTask(Confirm(postgres, position, cancellation))
            : ValueTask.CompletedTask;

    private bool Covers(long position) => position <= Volatile.Read(ref _position);

    private async Task Confirm(PostgresDatabase postgres, long position, CancellationToken cancellation)
    {
        // Callers share one confirmation. The first may have begun before the position was written; the second cannot.
        for (var attempt = 0; attempt < 2 && !Covers(position); attempt++)
        {
            await JoinConfirmation(postgres).WaitAsync(cancellation).ConfigureAwait(false);
        }

        if (!Covers(position))
        {
            throw new IOException("The database no longer has a commit that was never confirmed.");
        }
    }

    private Task JoinConfirmation(PostgresDatabase postgres)
    {
        using var scope = _lock.EnterScope();
        return _confirming = _confirming.IsCompleted
            ? Task.Run(async () => Advance(await postgres.ReadDurable(lastSql)))
            : _confirming;
    }
}

using System.Collections.Concurrent;
using System.Data.Common;
using Trading.Silo.Storage;

namespace Trading.Silo.Documents;

/// <summary>
/// Group commit: writes that arrive during a commit share the next transaction. If one throws, each is rerun alone, so
/// that it cannot fail the others.
/// </summary>
internal sealed class GroupCommitWriter(Database database)
{
    /// <summary>The maximum number of writes in one transaction.</summary>
    private const int MaxBatchSize = 64;

    private readonly ConcurrentQueue<QueuedWrite> _waiting = new();
    private int _isWriting;

    /// <summary>Called when the database fails a write.</summary>
    public Action? OnFailure { get; set; }

    /// <inheritdoc cref="Database.WriteAsync{T}"/>
    /// <param name="work">The write to run. It may run twice, in which case the first run is rolled back.</param>
    public Task<T> Write<T>(Func<DbConnection, Task<T>> work)
    {
        var write = new QueuedWrite<T>(work);
        _waiting.Enqueue(write);
        if (Interlocked.Exchange(ref _isWriting, 1) == 0)
        {
            _ = WriteAll();
        }

        return write.Completion;
    }

    /// <inheritdoc cref="Write{T}"/>
    public Task Write(Func<DbConnection, Task> work) => Write(async connection =>
    {
        await work(connection);
        return true;
    });

    private async Task WriteAll()
    {
        do
        {
            while (DequeueBatch() is { Count: > 0 } batch)
            {
                await Write(batch).ConfigureAwait(false);
            }

            Volatile.Write(ref _isWriting, 0);
        }
        while (!_waiting.IsEmpty && Interlocked.Exchange(ref _isWriting, 1) == 0);
    }

    private List<QueuedWrite> DequeueBatch()
    {
        var batch = new List<QueuedWrite>();
        while (batch.Count < MaxBatchSize && _waiting.TryDequeue(out var write))
        {
            batch.Add(write);
        }

        return batch;
    }

    private async Task Write(List<QueuedWrite> batch)
    {
        var isCommitting = false;
        try
        {
            await database.WriteAsync(async connection =>
            {
                foreach (var write in batch)
                {
                    await write.Execute(connection);
                }

                isCommitting = true;
            }).ConfigureAwait(false);
            batch.ForEach(write => write.Succeed());
        }
        catch (Exception e)
        {
            if (e is IOException)
            {
                OnFailure?.Invoke();
            }

            if (batch.Count == 1 || isCommitting)
            {
                // A failed commit may still have taken effect, so do not retry.
                batch.ForEach(write => write.Fail(e));
                return;
            }

            foreach (var write in batch)
            {
                await Write([write]).ConfigureAwait(false);
            }
        }
    }

    private abstract class QueuedWrite
    {
        public abstract Task Execute(DbConnection connection);

        public abstract void Succeed();

        public abstract void Fail(Exception e);
    }

    private sealed class QueuedWrite<T>(Func<DbConnection, Task<T>> work) : QueuedWrite
    {
        private readonly TaskCompletionSource<T> _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private T? _result;

        public Task<T> Completion => _completion.Task;

        public override async Task Execute(DbConnection connection) => _result = await work(connection);

        public override void Succeed() => _completion.SetResult(_result!);

        public override void Fail(Exception e) => _completion.SetException(e);
    }
}

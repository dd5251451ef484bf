using Trading.Proofs.Primitives;
using Trading.Silo.Storage;

namespace Trading.Silo.FileWork;

/// <summary>The threads that hash and decrypt files, so that commands never queue behind that work.</summary>
internal sealed class FileWorkThreads : IDisposable
{
    private readonly DatabaseThreads _threads = new("file work", MachineLimits.FileThreads);
    private readonly CryptoScheduler _scheduler;

    static FileWorkThreads() => SpareThreads.Reserve();

    public FileWorkThreads() => _scheduler = new CryptoScheduler(work =>
    {
        // Fall back to the thread pool once the dedicated threads are disposed, so that work cancelled at shutdown can
        // still finish.
        if (!_threads.TryEnqueue(work))
        {
            _ = Task.Run(work);
        }
    });

    public async Task<T> Run<T>(Func<Task<T>> work)
    {
        T result = default!;
        await _scheduler.Run(async () => result = await work());
        return result;
    }

    public void Dispose() => _threads.Dispose();
}

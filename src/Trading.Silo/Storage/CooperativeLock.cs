namespace Trading.Silo.Storage;

/// <summary>
/// A lock that may be held during a blocking database call. Its waiters block on a task, for which the thread pool adds
/// a thread. With an ordinary lock they could occupy every thread, and the call would have none to finish on.
/// </summary>
internal sealed class CooperativeLock
{
    private readonly SemaphoreSlim _free = new(1);

    public Scope Enter()
    {
        _free.WaitAsync().GetAwaiter().GetResult();
        return new Scope(_free);
    }

    public readonly ref struct Scope(SemaphoreSlim free)
    {
        public void Dispose() => free.Release();
    }
}

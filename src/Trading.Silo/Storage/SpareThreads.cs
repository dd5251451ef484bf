namespace Trading.Silo.Storage;

/// <summary>
/// Raises the thread pool's minimum, so that a command does not queue behind threads that stream a file. The pool also
/// replaces a thread that waits for a query only while its minimum is not used up in such ways.
/// </summary>
internal static class SpareThreads
{
    private const int Count = 16;

    public static void Reserve()
    {
        ThreadPool.GetMinThreads(out var workers, out var completionPorts);
        ThreadPool.SetMinThreads(Math.Max(workers, Environment.ProcessorCount + Count), completionPorts);
    }
}

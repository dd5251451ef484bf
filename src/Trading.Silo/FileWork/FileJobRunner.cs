using Microsoft.Extensions.Logging;
using Trading.Silo.Documents;

namespace Trading.Silo.FileWork;

/// <summary>Starts jobs on this node's file threads, away from Orleans' scheduler.</summary>
internal sealed class FileJobRunner(
    IServiceProvider node, FileWorkThreads threads, Func<IJobDocuments> newDocuments, ILogger<FileJobRunner> log)
{
    public RunningFileJob Start(FileJob job) => new(job, new FileJobContext(node, newDocuments(), log), threads);
}

/// <summary>One run of a job. Its temporary files are deleted if it fails or is abandoned.</summary>
internal sealed class RunningFileJob : IDisposable
{
    private readonly CancellationTokenSource _abandoned = new();
    private readonly FileJobContext _context;

    public RunningFileJob(FileJob job, FileJobContext context, FileWorkThreads threads)
    {
        _context = context;
        Outcome = Task.Run(() => threads.Run(() => Run(job)));
    }

    public Task<FileJobStatus> Outcome { get; }

    public FileJobStatus Progress => _context.Progress;

    public async Task Abandon()
    {
        using (this)
        {
            await _abandoned.CancelAsync().ConfigureAwait(false);
            await ((Task)Outcome).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await (Outcome.IsCompletedSuccessfully ? _context.DiscardFiles() : Task.CompletedTask);
        }
    }

    public void Dispose() => _abandoned.Dispose();

    private async Task<FileJobStatus> Run(FileJob job)
    {
        try
        {
            return _context.Finish(await job.Run(_context, _abandoned.Token));
        }
        catch
        {
            await _context.DiscardFiles();
            throw;
        }
    }
}

using Microsoft.Extensions.Logging;
using Trading.Grains.Journal;
using Trading.Silo.Documents;

namespace Trading.Silo.FileWork;

/// <summary>Starts jobs on this node's file threads, away from Orleans' scheduler.</summary>
internal sealed class FileJobRunner(
    FileWorkThreads threads, Func<IJobDocuments> newDocuments, IJournal journal, SiloOptions options,
    ILogger<FileJobRunner> log)
{
    public RunningFileJob Start(FileJob job, CancellationToken cancellation)
    {
        var context = new FileJobContext(newDocuments(), journal, options, log);
        var outcome = Task.Run(() => threads.Run(() => Run(job, context, cancellation)), cancellation);
        return new RunningFileJob(context, outcome);
    }

    private static async Task<FileJobStatus> Run(FileJob job, FileJobContext context, CancellationToken cancellation)
    {
        try
        {
            var result = await job.Run(context, cancellation);
            return context.Progress with { Result = result, Staged = context.Documents.Staged };
        }
        catch
        {
            await context.Documents.DiscardStaged();
            throw;
        }
    }
}

internal sealed record RunningFileJob(FileJobContext Context, Task<FileJobStatus> Outcome);

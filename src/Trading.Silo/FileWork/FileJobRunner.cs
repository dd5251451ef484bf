using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Trading.Grains.Journal;
using Trading.Parsing;
using Trading.Proofs.Primitives;
using Trading.Silo.Documents;
using Trading.Silo.FileWork.Child;
using Trading.Silo.Tendering.Readings;

namespace Trading.Silo.FileWork;

/// <summary>Starts this node's jobs, in its child process unless a job must stay.</summary>
internal sealed class FileJobRunner(
    IServiceProvider services, NodeDocuments documents, IJournal journal, SiloOptions options, FileWorkChild child,
    ILogger<FileJobRunner> log)
{
    private readonly string _data = Path.GetFullPath(options.Data);

    public RunningFileJob Start(FileJob job) => new(
        (report, cancellation) => job.RunsInChild
            ? RunInChild(job, report, cancellation)
            : FileJobContext.Run(job, new(documents, ReadEvents, LoadReading, _data, services, log), report, cancellation),
        new StagingArea(documents));

    /// <summary>
    /// Runs a job that writes no documents in this node's child, and once more if the child ends meanwhile. The caller
    /// limits the number of jobs.
    /// </summary>
    public async Task<TResult> Run<TResult>(FileJob job, CancellationToken cancellation) where TResult : FileJobResult
    {
        var first = child.Current;
        try
        {
            return await RunOnce();
        }
        catch (ParserUnavailableException) when (first.HasEnded)
        {
            return await RunOnce();
        }

        async Task<TResult> RunOnce() => (TResult)(await RunInChild(job, (_, _) => { }, cancellation)).Result!;
    }

    private async Task<FileJobStatus> RunInChild(FileJob job, Action<int, int> report, CancellationToken cancellation)
    {
        var office = (services.GetService<ParserOptions>() ?? new ParserOptions()).LibreOffice;
        var settings = new ChildJobSettings(
            _data, documents.MaximumSize, ParserPool.Shared.Options with { LibreOffice = office });
        using var server = new ChildJobServer(documents, ReadEvents, LoadReading, log);
        try
        {
            return await child.Current.Run(job, settings, server, report, cancellation);
        }
        catch (Exception e)
        {
            await server.CleanUpAfter(e);
            throw;
        }
    }

    private Task<byte[]?> LoadReading(Digest part) => services.GetRequiredService<StoredReadings>().Read(part);

    private async Task<RecordedEvent[]> ReadEvents(StreamId stream, long after) =>
        await journal.Read(stream, after + 1).Take(options.Journal.PageSize).ToArrayAsync();
}

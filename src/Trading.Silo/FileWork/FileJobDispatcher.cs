using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Trading.Silo.Documents;

namespace Trading.Silo.FileWork;

/// <summary>
/// Runs the leader's file jobs in worker grains. If another node fails, is lost or finds fault with a file, the leader
/// repeats the job itself, so no node's trouble can become a verdict.
/// </summary>
internal sealed partial class FileJobDispatcher(
    IGrainFactory grains, FileWorkSharing sharing, FileDocumentStore store, SiloOptions options,
    ILogger<FileJobDispatcher> log)
{
    private static readonly TimeSpan WarningInterval = TimeSpan.FromMinutes(1);

    private long _warnedAt;

    /// <summary>Runs a job and commits its documents. Call it from a turn of the <see cref="FileWorkQueue"/>.</summary>
    public async Task<TResult> Run<TResult>(
        FileJob job, CancellationToken cancellation, Action<int, int>? report = null)
        where TResult : FileJobResult
    {
        if (sharing.IsEnabled && job.MayLeaveLeader && await TryInCluster(job, report, cancellation) is { } result)
        {
            return (TResult)result;
        }

        var status = await Complete(grains.GetGrain<ILocalFileWorkerGrain>(job.Key), job, report, cancellation);
        return (TResult)status.Result!;
    }

    private static async Task<FileJobStatus> Complete(
        IFileWorkerGrain worker, FileJob job, Action<int, int>? report, CancellationToken cancellation)
    {
        var request = new FileJobRequest(RandomNumberGenerator.GetHexString(32), FileJobRequest.ThisRelease, job);
        FileJobStatus status;
        do
        {
            cancellation.ThrowIfCancellationRequested();
            status = await worker.Run(request).WaitAsync(cancellation);
            report?.Invoke(status.Done, status.Total);
        }
        while (status.Result is null);

        return status;
    }

    private async Task<FileJobResult?> TryInCluster(
        FileJob job, Action<int, int>? report, CancellationToken cancellation)
    {
        try
        {
            var status = await Complete(grains.GetGrain<IClusterFileWorkerGrain>(job.Key), job, report, cancellation);
            var isAccepted = !status.Result!.IsAdverse;
            foreach (var document in status.Staged)
            {
                await (isAccepted ? store.CommitStaged(document, cancellation) : store.DiscardStaged(document));
            }

            return isAccepted ? status.Result : null;
        }
        catch (Exception e) when (!cancellation.IsCancellationRequested)
        {
            WarnAtIntervals(e);
            return null;
        }
    }

    private void WarnAtIntervals(Exception cause)
    {
        var (last, time) = (Volatile.Read(ref _warnedAt), options.MachineTime);
        var isDue = last == 0 || time.GetElapsedTime(last) >= WarningInterval;
        if (isDue && Interlocked.CompareExchange(ref _warnedAt, time.GetTimestamp(), last) == last)
        {
            WorkerFailed(log, cause.GetBaseException().Message);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "File work failed on a node, so the leader repeats it: {Cause}")]
    private static partial void WorkerFailed(ILogger log, string cause);
}

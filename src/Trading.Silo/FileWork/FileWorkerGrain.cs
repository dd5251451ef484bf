using Orleans.Concurrency;
using Orleans.Placement;

namespace Trading.Silo.FileWork;

internal interface IFileWorkerGrain : IGrainWithStringKey
{
    /// <summary>
    /// Starts the job unless it is running, and waits briefly for it. The caller repeats the request until it gets a
    /// result, so a lost message or node shows within Orleans' usual timeout, however long the job takes.
    /// </summary>
    [AlwaysInterleave]
    Task<FileJobStatus> Run(FileJobRequest request);

    /// <summary>Stops a job whose result is no longer wanted, and deletes its files.</summary>
    [AlwaysInterleave]
    Task Abandon(string attempt);
}

/// <summary>A worker on the caller's own node.</summary>
internal interface ILocalFileWorkerGrain : IFileWorkerGrain;

/// <summary>A worker on any node that takes part in <see cref="FileWorkSharing"/>, including the caller's.</summary>
internal interface IClusterFileWorkerGrain : IFileWorkerGrain;

internal sealed class LocalFileWorkerGrain(FileJobRunner runner) : FileWorkerGrain(runner), ILocalFileWorkerGrain;

/// <summary>
/// Placed on the node that the leader names, or else by its key, so that repeated requests reach the same node without
/// a shared grain directory. The short idle time ends the jobs of a lost leader, and with them their secrets.
/// </summary>
[HashBasedPlacement]
[CollectionAgeLimit(Minutes = 2)]
internal sealed class ClusterFileWorkerGrain(FileJobRunner runner) : FileWorkerGrain(runner), IClusterFileWorkerGrain;

/// <summary>
/// Runs the jobs of one bid, file or lot. It stores nothing, and its jobs end when it is deactivated.
/// </summary>
internal abstract class FileWorkerGrain(FileJobRunner runner) : Grain, IFileWorkerGrain
{
    private const ConfigureAwaitOptions Quietly =
        ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext;

    private readonly Dictionary<string, RunningFileJob> _attempts = [];

    public async Task<FileJobStatus> Run(FileJobRequest request)
    {
        if (request.Release != FileJobRequest.ThisRelease)
        {
            throw new InvalidOperationException(
                $"The node runs release {FileJobRequest.ThisRelease}, but the leader runs {request.Release}.");
        }

        if (!request.Job.MayArriveByGrain)
        {
            throw new InvalidOperationException($"A grain does not run a {request.Job}.");
        }

        if (!_attempts.TryGetValue(request.Attempt, out var job))
        {
            _attempts[request.Attempt] = job = runner.Start(request.Job);
        }

        if (!await job.WaitBriefly())
        {
            return job.Progress;
        }

        Forget(request.Attempt)?.Dispose();
        return await job.Outcome;
    }

    public Task Abandon(string attempt) => Forget(attempt)?.Abandon() ?? Task.CompletedTask;

    public override async Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) =>
        await Task.WhenAll(_attempts.Values.Select(job => job.Abandon()))
            .WaitAsync(cancellationToken).ConfigureAwait(Quietly);

    private RunningFileJob? Forget(string attempt)
    {
        _attempts.Remove(attempt, out var job);
        if (_attempts.Count == 0)
        {
            DeactivateOnIdle();
        }

        return job;
    }
}

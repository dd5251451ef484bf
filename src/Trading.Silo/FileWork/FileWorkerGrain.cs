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
}

/// <summary>A worker on the caller's own node.</summary>
internal interface ILocalFileWorkerGrain : IFileWorkerGrain;

/// <summary>A worker on any node that takes part in <see cref="FileWorkSharing"/>, including the caller's.</summary>
internal interface IClusterFileWorkerGrain : IFileWorkerGrain;

internal sealed class LocalFileWorkerGrain(FileJobRunner runner) : FileWorkerGrain(runner), ILocalFileWorkerGrain;

/// <summary>
/// Placed by its key, so that repeated requests reach the same node without a shared grain directory.
/// </summary>
[HashBasedPlacement]
internal sealed class ClusterFileWorkerGrain(FileJobRunner runner) : FileWorkerGrain(runner), IClusterFileWorkerGrain;

/// <summary>
/// Runs the jobs of one bid, file or lot. It stores nothing, and its jobs end when it is deactivated.
/// </summary>
internal abstract class FileWorkerGrain(FileJobRunner runner) : Grain, IFileWorkerGrain, IDisposable
{
    private const ConfigureAwaitOptions Quietly =
        ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext;

    private static readonly TimeSpan LongestWait = TimeSpan.FromMilliseconds(500);

    private readonly Dictionary<string, RunningFileJob> _attempts = [];
    private readonly CancellationTokenSource _deactivation = new();

    public async Task<FileJobStatus> Run(FileJobRequest request)
    {
        if (request.Release != FileJobRequest.ThisRelease)
        {
            throw new InvalidOperationException(
                $"The node runs release {FileJobRequest.ThisRelease}, but the leader runs {request.Release}.");
        }

        if (!_attempts.TryGetValue(request.Attempt, out var job))
        {
            _attempts[request.Attempt] = job = runner.Start(request.Job, _deactivation.Token);
        }

        await ((Task)job.Outcome).WaitAsync(LongestWait).ConfigureAwait(Quietly);
        if (!job.Outcome.IsCompleted)
        {
            return job.Context.Progress;
        }

        _attempts.Remove(request.Attempt);
        if (_attempts.Count == 0)
        {
            DeactivateOnIdle();
        }

        return await job.Outcome;
    }

    public override async Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        await _deactivation.CancelAsync();
        await Task.WhenAll(_attempts.Values.Select(job => (Task)job.Outcome))
            .WaitAsync(cancellationToken).ConfigureAwait(Quietly);
    }

    public void Dispose() => _deactivation.Dispose();
}

using System.Collections.Concurrent;
using Microsoft.Extensions.Hosting;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Tendering.Openings;

/// <summary>
/// Base class of the bid opening and evaluation services. It keeps each lot's session key in memory. It also runs
/// background work, which continues after the request ends and stops when the node shuts down.
/// </summary>
internal abstract class SessionKeyServiceBase(SessionKeyStore keyStore, string purpose, JobRetries retries, OpeningOptions options) : IHostedService
{
    private readonly ConcurrentDictionary<Task, byte> _running = [];
    private readonly CancellationTokenSource _stopping = new();

    protected SessionKeys Sessions { get; } = new(keyStore, purpose);

    protected CancellationToken Stopping => _stopping.Token;

    public async ValueTask<OpeningSession> BeginSession(
        TenderId tender, LotId lot, Certificate attestation, Certificate supervisor, DateTimeOffset at,
        CancellationToken cancellation = default) =>
        // If a session key is already recorded for the lot, reuse it. A new key would make a retried command differ
        // from the original.
        await FindRecordedSession(tender, lot) ?? Sessions.Begin(tender, lot, attestation, supervisor, at);

    public async ValueTask SubmitKeyShare(
        TenderId tender, LotId lot, Role holder, ReadOnlyMemory<byte> share, CancellationToken cancellation = default) =>
        Sessions.Reopen(tender, lot, await FindRecordedSession(tender, lot), holder, share);

    public bool HasKey(TenderId tender, LotId lot) => Sessions.Find(tender, lot)?.Key is not null;

    public bool HasKeyShare(TenderId tender, LotId lot, Role holder) => Sessions.Find(tender, lot)?.HasKeyShare(holder) == true;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>
    /// Cancels background work and waits for it to end. After a restart, the work resumes from the journal once the
    /// session key has been recovered.
    /// </summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await _stopping.CancelAsync();
        await Task.WhenAll(_running.Keys).WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>
    /// Returns the session recorded for the lot, which announces its session key; null if none is recorded.
    /// </summary>
    protected abstract Task<OpeningSession?> FindRecordedSession(TenderId tender, LotId lot);

    /// <summary>
    /// Retries a lot's background work until it succeeds, because there may be no later command to trigger the work
    /// again.
    /// </summary>
    protected async Task RetryUntilSuccess(TenderId tender, LotId lot, Func<Task> work)
    {
        var job = $"{tender}/{lot}";
        while (!Stopping.IsCancellationRequested)
        {
            try
            {
                await work();
                retries.Clear(job);
                return;
            }
            catch (Exception e) when (!Stopping.IsCancellationRequested)
            {
                retries.RecordFailure(job, job, e, options.RetryPause);
                await retries.UntilDue(job, Stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    /// <summary>Starts background work, which shutdown awaits.</summary>
    protected void RunInBackground(Func<Task> work)
    {
        var task = Task.Run(work, CancellationToken.None);
        _running.TryAdd(task, 0);
        _ = task.ContinueWith(done => _running.TryRemove(done, out _), TaskScheduler.Default);
    }
}

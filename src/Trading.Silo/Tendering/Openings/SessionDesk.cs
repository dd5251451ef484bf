using System.Collections.Concurrent;
using Microsoft.Extensions.Hosting;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Openings;

/// <summary>
/// What the machines beside an opening and beside a committee have in common: a session key for each lot, in memory alone, and work
/// that goes on after the answer and ends with the node.
/// </summary>
internal abstract class SessionDesk(SessionSafe safe, string purpose, JobRetries retries, OpeningOptions options) : IHostedService
{
    private readonly ConcurrentDictionary<Task, byte> _running = [];
    private readonly CancellationTokenSource _stopping = new();

    protected SessionKeys Sessions { get; } = new(safe, purpose);

    protected CancellationToken Stopping => _stopping.Token;

    public async ValueTask<OpeningSession> Begin(
        TenderId tender, LotId lot, Certificate attestation, Certificate supervisor, DateTimeOffset at,
        CancellationToken cancellation = default) =>
        // Recorded already: another session would make a repeated command another one.
        await Recorded(tender, lot) ?? Sessions.Begin(tender, lot, attestation, supervisor, at);

    public async ValueTask Reopen(
        TenderId tender, LotId lot, Role keeper, ReadOnlyMemory<byte> half, CancellationToken cancellation = default) =>
        Sessions.Reopen(tender, lot, await Recorded(tender, lot), keeper, half);

    public bool HasKey(TenderId tender, LotId lot) => Sessions.Find(tender, lot)?.Key is not null;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>What is cut off begins again from the journal, once the key is back.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await _stopping.CancelAsync();
        await Task.WhenAll(_running.Keys).WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>The session of the lot as the journal has it; null before it is recorded.</summary>
    protected abstract Task<OpeningSession?> Recorded(TenderId tender, LotId lot);

    /// <summary>Repeats a lot's work until it succeeds, because no later command may come that would start it again.</summary>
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

    /// <summary>Goes on beside whoever asked; stopping waits for it.</summary>
    protected void Run(Func<Task> work)
    {
        var task = Task.Run(work, CancellationToken.None);
        _running.TryAdd(task, 0);
        _ = task.ContinueWith(done => _running.TryRemove(done, out _), TaskScheduler.Default);
    }
}

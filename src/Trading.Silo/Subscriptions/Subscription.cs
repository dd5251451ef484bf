using System.Diagnostics;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.House;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Silo.Faults;
using Trading.Silo.Projections;
using Trading.Silo.Storage;

namespace Trading.Silo.Subscriptions;

/// <summary>
/// Delivers the matching events after a checkpoint in journal order, page by page. A failing event is retried, never
/// skipped, and blocks only its own subscription. Subclasses store the checkpoint with their data.
/// </summary>
public abstract partial class Subscription : BackgroundService, ISubscribedReadModel
{
    /// <summary>
    /// Even if no event changes the subscription's data, its checkpoint is saved after this many journal positions.
    /// </summary>
    private protected const int CheckpointInterval = 1024;

    /// <summary>
    /// A subscription counts as rebuilding if it starts more than this number of journal positions behind.
    /// </summary>
    private const int RebuildThreshold = 4096;

    /// <summary>
    /// Lag (in seconds) and rebuild progress (in percent) are rounded down to multiples of this value, so that the
    /// figures cannot reveal a bid submission.
    /// </summary>
    private const int ReportStep = 10;

    private readonly EventFilter _filter;
    private readonly JobRetries _retries;
    private readonly AsyncSignal _advanced = new();
    private readonly TaskCompletionSource _caughtUp = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _committed = -1;
    private long _behindSince;
    private int _failures;
    private volatile int _rebuildPercent = -1;
    private volatile bool _isFailing;

    private protected Subscription(SubscriptionRuntime runtime, string name, int version, EventFilter filter)
    {
        (Runtime, Name, Version, _filter) = (runtime, name, version, filter);
        Log = runtime.Logs.CreateLogger(GetType());
        _retries = runtime.Jobs.Track(name, Log);
        runtime.Register(this);
    }

    public string Name { get; }

    /// <summary>
    /// Whether this subscription has processed and committed all events that were in the journal at startup.
    /// </summary>
    public bool HasCaughtUp => _caughtUp.Task.IsCompleted;

    /// <summary>
    /// The subscription's state for health checks and metrics. Journal positions are omitted, because they would reveal
    /// when bids are submitted.
    /// </summary>
    public virtual IEnumerable<ReadModelState> States =>
    [
        new(Name, Version, !_isFailing, _failures)
        {
            LagSeconds = Volatile.Read(ref _behindSince) is > 0 and var since
                ? (int)Stopwatch.GetElapsedTime(since).TotalSeconds / ReportStep * ReportStep
                : 0,
            RebuildPercent = _rebuildPercent is >= 0 and var percent ? percent : null,
        },
    ];

    Subscription ISubscribedReadModel.Source => this;

    internal SubscriptionRuntime Runtime { get; }

    /// <summary>
    /// Whether a long rebuild is running. If so, requests do not wait for the subscription to catch up.
    /// </summary>
    internal virtual bool IsRebuilding => _rebuildPercent >= 0;

    /// <summary>
    /// Whether web pages display this subscription's data. If so, responses wait for it to catch up, so that users see
    /// their own changes.
    /// </summary>
    internal virtual bool IsShown => this is IReadModel or ProjectionRunner;

    /// <summary>
    /// Whether the subscription's queued jobs are slow because they analyze files. Responses do not wait for such jobs.
    /// </summary>
    internal virtual bool HasSlowJobs => false;

    protected IJournal Journal => Runtime.Shared;

    protected internal ILogger Log { get; }

    protected internal virtual TimeSpan RetryDelay => TimeSpan.FromSeconds(1);

    /// <summary>
    /// Whether bid submission or opening depends on this subscription. If so, it rebuilds without waiting for other
    /// subscriptions' rebuilds.
    /// </summary>
    protected virtual bool IsUrgent => false;

    private protected int Version { get; }

    /// <summary>Completes when every event that is durable now has been handled and committed.</summary>
    public virtual async Task CatchUp(CancellationToken cancellation = default) =>
        await WaitUntilCommitted(await Runtime.Journal.LastPositionAsync(cancellation), cancellation);

    /// <summary>Waits a limited time until queries reflect every event that is durable now.</summary>
    /// <exception cref="ReadModelBehindException">The subscription is rebuilding, or did not catch up in time.</exception>
    internal async Task RequireCurrent(CancellationToken cancellation)
    {
        Runtime.Faults.BeforeWait(Name);
        if (IsRebuilding)
        {
            throw new ReadModelBehindException(Name);
        }

        var position = await Runtime.Journal.LastPositionAsync(cancellation);
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(Runtime.QueryTimeout);
        try
        {
            await WaitUntilQueryable(position, timeout.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new ReadModelBehindException(Name);
        }
    }

    /// <summary>Completes when the events up to a position have been committed.</summary>
    internal async Task WaitUntilCommitted(long position, CancellationToken cancellation)
    {
        for (var next = _advanced.Next; Volatile.Read(ref _committed) < position; next = _advanced.Next)
        {
            await next.WaitAsync(cancellation);
        }
    }

    /// <summary>
    /// Completes when query results include all events up to a journal position. Override it if the read model's rows
    /// are written later by background jobs.
    /// </summary>
    internal virtual Task WaitUntilQueryable(long position, CancellationToken cancellation) => WaitUntilCommitted(position, cancellation);

    /// <summary>
    /// Whether the subscription is healthy: it is running, has caught up once and is not failing. It may be behind the
    /// journal for less than the given time.
    /// </summary>
    internal bool IsWithin(TimeSpan lag) => HasCaughtUp && !_isFailing && ExecuteTask is { IsCompleted: false }
        && (Volatile.Read(ref _behindSince) is not (> 0 and var since) || Stopwatch.GetElapsedTime(since) < lag);

    /// <summary>Runs before events are read, at startup and after a failure.</summary>
    protected virtual Task Prepare(CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>Runs after all events up to a position have been committed.</summary>
    protected virtual void OnAdvanced(long position)
    {
    }

    /// <summary>Background work that starts once the subscription has caught up.</summary>
    protected virtual Task RunAfterCatchUp(CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>Repeats an operation with backoff until it succeeds.</summary>
    protected async Task RetryUntilSuccess(Func<Task> work, CancellationToken cancellation)
    {
        for (var key = GetType().Name; ; await _retries.UntilDue(key, cancellation))
        {
            try
            {
                await work();
                _retries.Clear(key);
                return;
            }
            catch (Exception e) when (!cancellation.IsCancellationRequested)
            {
                _retries.RecordFailure(key, key, e, RetryDelay);
            }
        }
    }

    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        CurrentReads.Require();
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
        await Task.WhenAll(Workers.Select(work => Run(work, _caughtUp.Task)).Append(Run(Follow, Task.CompletedTask)));

        async Task Run(Func<CancellationToken, Task> work, Task ready)
        {
            try
            {
                await ready.WaitAsync(ending.Token);
                await work(ending.Token);
            }
            catch (Exception) when (ending.IsCancellationRequested)
            {
                // The service is stopping; unfinished work resumes from the checkpoint.
            }
            catch
            {
                await ending.CancelAsync();
                throw;
            }
        }
    }

    private protected virtual IEnumerable<Func<CancellationToken, Task>> Workers => [RunAfterCatchUp];

    /// <summary>Returns the position after which to continue, at startup and after a failure.</summary>
    private protected abstract ValueTask<long> Resume(CancellationToken cancellation);

    /// <summary>
    /// Handles one page of events, and commits the resulting changes together with the new checkpoint.
    /// </summary>
    private protected abstract Task Process(EventPage page, CancellationToken cancellation);

    private async Task Follow(CancellationToken cancellation)
    {
        for ((long, Type)? logged = null; ; await Task.Delay(RetryDelay, cancellation))
        {
            var position = -1L;
            try
            {
                await Prepare(cancellation);
                position = await Resume(cancellation);
                await using var pages = Runtime.Shared.Pages(position, _filter, cancellation).GetAsyncEnumerator(cancellation);
                while (true)
                {
                    position = await Advance(pages, cancellation);
                }
            }
            catch (Exception e) when (!cancellation.IsCancellationRequested)
            {
                Interlocked.CompareExchange(ref _behindSince, Stopwatch.GetTimestamp(), 0);
                Interlocked.Increment(ref _failures);
                _isFailing = true;
                var (at, cause) = e is EventFailedException failed ? (failed.Position, e.InnerException!) : (position, e);
                if (logged != (at, cause.GetType()))
                {
                    logged = (at, cause.GetType());
                    Failed(Log, Name, e.Message, UnexpectedError.Of(cause));
                }
            }
        }
    }

    private async Task<long> Advance(IAsyncEnumerator<EventPage> pages, CancellationToken cancellation)
    {
        // The wait has a timeout, because the subscription that holds the rebuild lock may itself be waiting for this
        // one.
        var hasLock = _rebuildPercent >= 0 && !IsUrgent
            && await Runtime.RebuildLock.WaitAsync(TimeSpan.FromSeconds(5), cancellation);
        try
        {
            await pages.MoveNextAsync();
            Interlocked.CompareExchange(ref _behindSince, Stopwatch.GetTimestamp(), 0);
            await Runtime.Faults.BeforePage(Name, cancellation);
            await Process(pages.Current, cancellation);
        }
        finally
        {
            if (hasLock)
            {
                Runtime.RebuildLock.Release();
            }
        }

        Report(pages.Current);
        if (pages.Current.Remaining > 0)
        {
            // SQLite reads complete synchronously, and would otherwise occupy a pool thread for a whole rebuild.
            await Task.Yield();
        }

        return pages.Current.Through;
    }

    private void Report(EventPage page)
    {
        _isFailing = false;
        if (_rebuildPercent >= 0 || (!HasCaughtUp && !_filter.IsIndexed && page.Remaining > RebuildThreshold))
        {
            var percent = (int)(100 * page.Through / (page.Through + page.Remaining)) / ReportStep * ReportStep;
            if (percent != _rebuildPercent)
            {
                Rebuilding(Log, Name, percent);
            }

            _rebuildPercent = page.Remaining > 0 ? percent : -1;
        }

        if (page.Remaining == 0)
        {
            Volatile.Write(ref _behindSince, 0);
            _caughtUp.TrySetResult();
        }

        OnAdvanced(page.Through);
        Volatile.Write(ref _committed, HasCaughtUp ? page.Through : -1);
        _advanced.Notify();
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Subscription {Name} failed and will retry: {Cause}")]
    private static partial void Failed(ILogger log, string name, string cause, Exception? defect);

    [LoggerMessage(Level = LogLevel.Information, Message = "Rebuilding {Name} from the journal: {Percent}%.")]
    private static partial void Rebuilding(ILogger log, string name, int percent);
}

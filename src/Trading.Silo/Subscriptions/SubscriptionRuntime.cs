using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Trading.Grains.House;
using Trading.Grains.Shell;
using Trading.Silo.AtRest;
using Trading.Silo.Faults;
using Trading.Silo.Journal;
using Trading.Silo.Projections;
using Trading.Silo.Storage;

namespace Trading.Silo.Subscriptions;

/// <summary>The services that a node's subscriptions share, and the register of their states.</summary>
public sealed class SubscriptionRuntime(
    SqlJournal journal, IDatabases databases, IAtRestKey key, ILoggerFactory? logs = null, FaultInjectionPoints? faults = null)
    : IDisposable
{
    private readonly ConcurrentDictionary<string, Subscription> _subscriptions = [];
    private readonly CooperativeLock _opening = new();
    private ReadModelStore? _store;

    public IEnumerable<ReadModelState> States => Subscriptions.SelectMany(one => one.States);

    /// <summary>The subscriptions created so far, by name.</summary>
    public IEnumerable<Subscription> Subscriptions =>
        _subscriptions.OrderBy(one => one.Key, StringComparer.Ordinal).Select(one => one.Value);

    /// <summary>The maximum time that a consistent query waits for a read model to catch up with the journal.</summary>
    public TimeSpan QueryTimeout { get; set; } = TimeSpan.FromSeconds(10);

    internal FailingJobs Jobs { get; } = new();

    internal SqlJournal Journal => journal;

    internal JournalFanOut Shared { get; } = new(journal);

    internal ILoggerFactory Logs { get; } = logs ?? NullLoggerFactory.Instance;

    internal FaultInjectionPoints Faults { get; } = faults ?? FaultInjectionPoints.None;

    /// <summary>
    /// Makes rebuilding subscriptions take turns, one page of events at a time, which leaves the other cores to
    /// requests.
    /// </summary>
    internal SemaphoreSlim RebuildLock { get; } = new(1);

    /// <summary>
    /// The read model store. It is opened on first use, because only the leader node runs subscribers that store data.
    /// </summary>
    internal ReadModelStore Store
    {
        get
        {
            using (_opening.Enter())
            {
                return _store ??= new ReadModelStore(databases, journal, key, Logs.CreateLogger<ReadModelStore>());
            }
        }
    }

    /// <summary>Deletes the subscribers' tables and checkpoints on a stopped node. The next start rebuilds them.</summary>
    public void Reset() => Store.Clear();

    /// <summary>
    /// Waits until every subscription has handled all events and finished its queued jobs, including the events that
    /// those jobs append. It does not wait for timers or other background services.
    /// </summary>
    /// <exception cref="TimeoutException">The message names the subscription that is behind.</exception>
    public async Task WaitUntilIdle(TimeSpan limit)
    {
        using var timeout = new CancellationTokenSource(limit);
        long position;
        do
        {
            position = await journal.LastPositionAsync(CancellationToken.None);
            foreach (var subscription in Subscriptions)
            {
                await Require(subscription.CatchUp(timeout.Token), $"{subscription.Name} is behind the journal");
                if (subscription is JournalSubscriber subscriber)
                {
                    await Require(subscriber.Drained(timeout.Token), $"{subscription.Name} has unfinished jobs");
                }

                await Require(subscription.WaitUntilQueryable(position, timeout.Token), $"{subscription.Name} is still loading");
            }
        }
        while (position != await journal.LastPositionAsync(CancellationToken.None));

        async Task Require(Task step, string problem)
        {
            try
            {
                await step;
            }
            catch (OperationCanceledException e)
            {
                throw new TimeoutException($"After {limit}, subscription {problem}.", e);
            }
        }
    }

    public void Dispose()
    {
        using (_opening.Enter())
        {
            _store?.Close();
        }
    }

    /// <summary>
    /// Waits until all read models have caught up with the journal. Background jobs call this before sending data that
    /// must match the web pages.
    /// </summary>
    /// <exception cref="ReadModelBehindException">A read model is rebuilding or did not catch up in time.</exception>
    internal async Task RequireReadModels(CancellationToken cancellation)
    {
        foreach (var model in Subscriptions.Where(one => one is IReadModel or ProjectionRunner))
        {
            await model.RequireCurrent(cancellation);
        }
    }

    internal void Register(Subscription subscription) => _subscriptions[subscription.Name] = subscription;
}

public static class SubscriptionSetup
{
    /// <summary>Registers a subscription as a singleton and runs it with the host.</summary>
    public static IServiceCollection AddSubscriber<T>(this IServiceCollection services)
        where T : Subscription
    {
        services.TryAddSingleton<T>();
        return services.AddHostedService(provider => provider.GetRequiredService<T>());
    }
}

using System.Data.Common;
using Trading.Grains.Feeds;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Feeds.Webhooks;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Feeds;

/// <summary>
/// Updates the feed index from the journal, and queues each public feed item for the webhooks of all the tender's
/// followers in one batch. It stays idle until somebody follows a tender or reads a feed, and then continues from its
/// checkpoint.
/// </summary>
internal sealed class FeedProjection : JournalSubscriber, IReadModel
{
    private const string StartTimeKey = "beginning";
    private const string LastEventKey = "reached";
    private const string WebhookCheckpointKey = "announced";

    /// <summary>
    /// The name of the feed store entry in which earlier releases kept the whole index. The entry is deleted when the
    /// store is opened.
    /// </summary>
    private const string ObsoleteIndexKey = "index 1";

    /// <summary>The longest time that a request waits for the index before the client is asked to retry.</summary>
    private static readonly TimeSpan CatchUpTimeout = TimeSpan.FromSeconds(20);

    private readonly TaskCompletionSource _startRequested = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lazy<FeedStore> _store;
    private readonly FeedIndexTables _tables;
    private readonly TimeProvider _clock;
    private readonly TimeProvider _machineTime;
    private readonly WebhookOptions _webhooks;
    private readonly HashSet<WebhookKey> _queued = [];
    private volatile FeedIndexSnapshot? _snapshot;
    private bool _isDisposed;
    private long _announced;
    private RecordedEvent? _last;

    public FeedProjection(
        SubscriptionRuntime runtime, IDatabases databases, IAtRestKey key, TimeProvider clock, WebhookOptions webhooks, SiloOptions silo)
        : base(runtime, "feeds", 3, FeedIndexTables.Events)
    {
        (_clock, _machineTime, _webhooks) = (clock, silo.MachineTime, webhooks);
        _store = new(() => new FeedStore(databases, key), LazyThreadSafetyMode.PublicationOnly);
        _tables = new FeedIndexTables(
            Table<IndexedTender>("tenders", one => !one.Running.IsEmpty, order: one => one.Running.IsEmpty ? one.Last.Position : -1),
            Table<IndexedParty>(
                "parties",
                one => !one.Subscriptions.Webhooks.IsEmpty || one.Subscriptions.Searches.Any(saved => saved.Search.ByMail),
                one => one.Subscriptions.Tokens.Select(token => token.Token)),
            Table<IndexedLot>("ledgers"),
            Table<DocumentHolder>("holders", _ => false, one => [one.Tender]));
    }

    /// <summary>Raised with the webhooks that have newly queued messages.</summary>
    public event Action<IReadOnlyCollection<WebhookKey>>? Queued;

    /// <summary>Signals a change of the index.</summary>
    public AsyncSignal Changed { get; } = new();

    /// <summary>
    /// The current feed index, or null while the projection is idle or has not yet caught up with the journal for the
    /// first time.
    /// </summary>
    public FeedIndexSnapshot? Now => _snapshot;

    /// <summary>The feed store, available once <see cref="Now"/> is set.</summary>
    public FeedStore Store => _store.Value;

    /// <summary>
    /// The time at which the feed store was created. Items dated more than a day before it are not sent to webhooks,
    /// because the previous store already delivered or abandoned them.
    /// </summary>
    public DateTimeOffset StoreCreatedAt { get; private set; }

    /// <summary>Waits until the index reflects all recorded events, and returns it.</summary>
    /// <exception cref="FeedRefusedException">The index did not catch up in time.</exception>
    public async Task<FeedIndexSnapshot> WaitForIndex(CancellationToken cancellation)
    {
        using var timeout = new CancellationTokenSource(CatchUpTimeout, _machineTime);
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellation);
        try
        {
            await CatchUp(waiting.Token);
            return _snapshot!;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new FeedRefusedException(FeedRefusal.FeedNotReady);
        }
    }

    public override Task CatchUp(CancellationToken cancellation = default)
    {
        Wake();
        return base.CatchUp(cancellation);
    }

    public void Wake() => _startRequested.TrySetResult();

    /// <summary>
    /// Saves the last event applied to the feed store, so that startup can detect a journal that does not match the
    /// store.
    /// </summary>
    public async Task SaveLastEvent(DbConnection connection, FeedIndexSnapshot snapshot)
    {
        if (snapshot.Last is { } last
            && !((await Store.Find<LastAppliedEvent>(connection, LastEventKey))?.Position >= last.Position))
        {
            await Store.Save(connection, LastEventKey, new LastAppliedEvent(last.Position, EventHashChain.DigestOf(last)));
        }
    }

    /// <summary>Whether webhooks are enabled and the item is recent enough to send to the given webhook.</summary>
    public bool ShouldDeliver(Webhook webhook, FeedItem item) =>
        _webhooks.Enabled && item.At >= webhook.Since && item.At >= StoreCreatedAt - WebhookQueue.RetryPeriod;

    public override void Dispose()
    {
        base.Dispose();
        if (_store.IsValueCreated && !Interlocked.Exchange(ref _isDisposed, true))
        {
            Store.Dispose();
        }
    }

    internal override Task WaitUntilQueryable(long position, CancellationToken cancellation)
    {
        Wake();
        return base.WaitUntilQueryable(position, cancellation);
    }

    protected override async Task Prepare(CancellationToken cancellation)
    {
        if (!await Runtime.Journal.Database.ReadAsync(HasSubscriptions, cancellation))
        {
            await _startRequested.Task.WaitAsync(cancellation);
        }

        await OpenStore(cancellation);
    }

    protected override async ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        _tables.Apply(recorded);
        if (recorded.Position > _announced && _tables.Parties.Open.Count > 0 && recorded.Stream.KeyOf(TenderGrain.Kind) is { } id
            && _tables.Tenders.Get(id) is { } tender && PublicFeedItemBuilder.Of(recorded, tender.Name) is { } item)
        {
            await QueueForFollowers(new FeedIndexSnapshot(new FeedIndex(_tables), recorded.Position, recorded), tender, item);
        }

        _last = recorded;
    }

    protected override void OnAdvanced(long position)
    {
        if (!HasCaughtUp)
        {
            return;
        }

        if (_snapshot is { } now && ReferenceEquals(now.Last, _last))
        {
            _snapshot = now with { Position = position };
            return;
        }

        _snapshot = new FeedIndexSnapshot(new FeedIndex(_tables), position, _last);
        Changed.Notify();
        if (_queued.Count > 0)
        {
            Queued?.Invoke([.. _queued]);
            _queued.Clear();
        }
    }

    private static async Task<bool> HasSubscriptions(DbConnection connection) => await connection.ReadNumberAsync(
        "select 1 from event where stream > @from and stream < @to limit 1",
        ("@from", ISubscriptionsGrain.Kind + "-"),
        ("@to", ISubscriptionsGrain.Kind + ".")) == 1;

    /// <summary>Opens the store, and clears it if it belongs to another journal or data key.</summary>
    private async Task OpenStore(CancellationToken cancellation)
    {
        var store = Store;
        var (begun, reached) = await store.Database.ReadAsync(
            async connection => (
                await store.Find<FeedStartTime>(connection, StartTimeKey),
                await store.Find<LastAppliedEvent>(connection, LastEventKey)),
            cancellation);
        if (begun is null || (reached is not null
            && (await Journal.ReadAll(reached.Position, cancellation).FirstOrDefaultAsync(cancellation) is not { } found
                || EventHashChain.DigestOf(found) != reached.Event)))
        {
            begun = new FeedStartTime(DateTimeOffset.FromUnixTimeMilliseconds(_clock.GetUtcNow().ToUnixTimeMilliseconds()));
            await store.Database.WriteAsync(async connection =>
            {
                await FeedStore.Clear(connection);
                await store.Save(connection, StartTimeKey, begun);
            });
        }

        await store.Database.WriteAsync(async connection =>
        {
            await connection.RunAsync(
                "delete from feed_note where name = @name", ("@name", store.KeyedHash(ObsoleteIndexKey)));
            var announced = await store.Find<WebhookCheckpoint>(connection, WebhookCheckpointKey);
            (StoreCreatedAt, _announced) = (begun.At, announced?.Position ?? 0);
        });
    }

    /// <summary>Queues a public item for followers' webhooks. Recipients, timing and content never depend on who has bid.</summary>
    private async Task QueueForFollowers(FeedIndexSnapshot snapshot, IndexedTender tender, FeedItem item)
    {
        var recipients = snapshot.Index.WebhooksOf(tender.Followers).Where(hook => ShouldDeliver(snapshot.Find(hook)!.Webhook, item)).ToList();
        if (recipients.Count == 0)
        {
            return;
        }

        var now = _machineTime.GetUtcNow();
        await Store.Database.WriteAsync(async connection =>
        {
            // An earlier write may have queued this item without reporting success. Read the stored checkpoint first,
            // so that the item is not queued twice.
            if (!((await Store.Find<WebhookCheckpoint>(connection, WebhookCheckpointKey))?.Position >= snapshot.Position))
            {
                foreach (var queue in recipients.Select(hook => new WebhookQueue(Store, hook)))
                {
                    await queue.Add(connection, new AddressedFeedItem(item, null, MayBePushed: false), now);
                }

                await Store.Save(connection, WebhookCheckpointKey, new WebhookCheckpoint(snapshot.Position));
                await SaveLastEvent(connection, snapshot);
            }
        });
        _announced = snapshot.Position;
        _queued.UnionWith(recipients);
    }

    private sealed record FeedStartTime(DateTimeOffset At);

    private sealed record LastAppliedEvent(long Position, Digest Event);

    /// <param name="Position">The position of the last event for which webhook messages were queued.</param>
    private sealed record WebhookCheckpoint(long Position);
}

/// <summary>The feed index as it was after an event.</summary>
/// <param name="Last">
/// The last event applied to the index, or null if no event has been read since the index was loaded.
/// </param>
internal sealed record FeedIndexSnapshot(FeedIndex Index, long Position, RecordedEvent? Last)
{
    /// <summary>Returns a webhook, or null if it was removed.</summary>
    public UserWebhook? Find(WebhookKey hook) => Index.Of(hook.Party).Subscriptions.Webhooks.FirstOrDefault(one => one.Webhook.Id == hook.Id);
}

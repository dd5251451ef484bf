using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.Extensions.Hosting;
using Trading.Grains.Feeds;
using Trading.Grains.Shell;
using Trading.Silo.Feeds.Webhooks;

namespace Trading.Silo.Feeds;

/// <summary>Serves feeds. A feed is updated only when it is read or a webhook may need it, so unused feeds cost nothing.</summary>
internal sealed class FeedService(
    FeedProjection projection,
    TenderFeedScanner tenders,
    TimeProvider clock,
    SiloOptions silo,
    IHostApplicationLifetime node) : IFeed
{
    /// <summary>
    /// How often a user's active tenders are rechecked even if they have no new events. Some tasks appear and expire
    /// simply because time passes.
    /// </summary>
    public static readonly TimeSpan RecheckInterval = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The roles that can have tasks in any tender. Their feeds, like their dashboards, cover all running tenders.
    /// </summary>
    private static readonly Role[] CentreWideRoles = [Role.Reception, Role.Organisation, Role.Attestation, Role.Supervisor, Role.Custodian, Role.Expert];

    /// <summary>The minimum pause between checks in a long poll, so that a burst of bids does not cause one check each.</summary>
    private static readonly TimeSpan MinPollDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>The interval at which a long poll checks the clock.</summary>
    private static readonly TimeSpan ClockCheckInterval = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, FeedReaderState> _readers = new(StringComparer.Ordinal);

    /// <summary>Raised with the webhooks that have newly queued messages.</summary>
    public event Action<IReadOnlyCollection<WebhookKey>>? Queued;

    public async Task<FeedPage> Read(FeedUser reader, FeedCursor after, int limit, TimeSpan wait, CancellationToken cancellation)
    {
        using var waitTimeout = new CancellationTokenSource(wait, silo.MachineTime);
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(waitTimeout.Token, cancellation, node.ApplicationStopping);
        var snapshot = await projection.WaitForIndex(cancellation);
        var items = new ReaderFeedTable(projection.Store, reader);
        var (page, lastCount) = ((FeedPage?)null, -1L);
        while (true)
        {
            if (await Update(reader, snapshot, cancellation) is var count && count != lastCount)
            {
                (page, lastCount) = (await projection.Store.Database.ReadAsync(connection => items.PageAfter(connection, after, limit), cancellation), count);
            }

            if (!page!.Items.IsEmpty || page.HasMore || wait == TimeSpan.Zero || waiting.IsCancellationRequested)
            {
                return page;
            }

            await Task.Delay(MinPollDelay, silo.MachineTime, waiting.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var changed = projection.Changed.Next;
            if (ReferenceEquals(projection.Now!.Index, snapshot.Index))
            {
                await changed.WaitAsync(ClockCheckInterval, silo.MachineTime, waiting.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            if (waiting.IsCancellationRequested)
            {
                return page;
            }

            snapshot = projection.Now;
        }
    }

    public async Task<ImmutableArray<PartyId>> FollowersOf(TenderId tender, CancellationToken cancellation) =>
        [
            .. ((await projection.WaitForIndex(cancellation)).Index.Tender(tender.Value)?.Followers ?? [])
                .Order(StringComparer.Ordinal)
                .Select(party => new PartyId(party))
        ];

    /// <summary>Updates a feed to a journal position, and queues the items that may be pushed to the reader's webhooks.</summary>
    /// <returns>A counter that changes whenever items are added to the feed.</returns>
    public async Task<long> Update(FeedUser reader, FeedIndexSnapshot snapshot, CancellationToken cancellation)
    {
        var (store, items) = (projection.Store, new ReaderFeedTable(projection.Store, reader));
        var state = _readers.GetOrAdd(items.Name, _ => new FeedReaderState());
        await state.UpdateLock.WaitAsync(cancellation);
        try
        {
            var checkpoint = state.Place ??= await store.Database.ReadAsync(
                connection => store.Find<ReaderCheckpoint>(connection, items.Name), cancellation)
                ?? new ReaderCheckpoint(0, "", []);
            // A concurrent call may already have advanced to a later position.
            snapshot = snapshot.Position < checkpoint.Position ? projection.Now! : snapshot;
            var now = DateTimeOffset.FromUnixTimeMilliseconds(clock.GetUtcNow().ToUnixTimeMilliseconds());
            var roles = TenderFeedScanner.RolesOf(reader);
            var isRecheck = now >= state.NextRound || roles != checkpoint.Roles;
            var scans = new List<TenderFeedScanResult>();
            foreach (var tender in TendersToScan(reader, snapshot.Index, roles == checkpoint.Roles ? checkpoint : checkpoint with { Position = 0 }, isRecheck))
            {
                scans.Add(await tenders.Scan(reader, tender, snapshot.Index, store, now, cancellation));
            }

            var busy = checkpoint.Busy.Except(scans.Select(scan => scan.Tender))
                .Union(scans.Where(scan => scan.Mark.OpenTasks().Any()).Select(scan => scan.Tender));
            var next = new ReaderCheckpoint(snapshot.Position, roles, busy);
            if (scans.FindAll(scan => scan.HasChanged) is { Count: > 0 } changed)
            {
                await Write(reader, items, snapshot, changed, next);
                state.Writes++;
            }

            state.Place = next;
            state.NextRound = scans.SelectMany(scan => scan.Mark.OpenTasks()).Select(task => task.Due).OfType<DateTimeOffset>().Where(due => due > now)
                .Append(isRecheck ? now + RecheckInterval : state.NextRound).Min();
            return state.Writes;
        }
        finally
        {
            state.UpdateLock.Release();
        }
    }

    /// <summary>
    /// Returns the tenders that changed since the user's feed was last updated. A periodic recheck also returns running
    /// tenders that have not changed.
    /// </summary>
    private static IEnumerable<string> TendersToScan(FeedUser reader, FeedIndex index, ReaderCheckpoint checkpoint, bool isRecheck)
    {
        var parts = index.Of(reader.Party).Parts;
        var changed = checkpoint.Position == 0 ? [] : index.RunningOrChangedAfter(checkpoint.Position).Select(tender => tender.Id).ToHashSet();
        var own = parts.Where(part => part.Value.Position > checkpoint.Position || changed.Contains(part.Key)).Select(part => part.Key);
        return from id in own.Union(checkpoint.Busy).Union(CentreWideRoles.Any(reader.HasRole) ? index.Running.Keys : [])
               let tender = index.Tender(id)
               where tender is not null
               let last = tender.Last.Latest(parts.GetValueOrDefault(id)).Position
               where last > checkpoint.Position || (isRecheck && (index.Running.ContainsKey(id) || checkpoint.Busy.Contains(id)))
               orderby last
               select id;
    }

    /// <summary>Stores new items, the reader's progress and webhook messages in one transaction.</summary>
    private async Task Write(FeedUser reader, ReaderFeedTable items, FeedIndexSnapshot snapshot, List<TenderFeedScanResult> scans, ReaderCheckpoint checkpoint)
    {
        var (store, webhooks) = (projection.Store, snapshot.Index.Of(reader.Party).Subscriptions.WebhooksOf(reader.Person));
        try
        {
            await store.Database.WriteAsync(async connection =>
            {
                var added = await items.Add(connection, scans.SelectMany(scan => scan.Items).OrderBy(one => one.Item.At));
                foreach (var item in added.Where(one => one.MayBePushed))
                {
                    foreach (var webhook in webhooks.Where(one => projection.ShouldDeliver(one, item.Item)))
                    {
                        await new WebhookQueue(store, new WebhookKey(reader.Party, webhook.Id))
                            .Add(connection, item, silo.MachineTime.GetUtcNow());
                    }
                }

                foreach (var scan in scans)
                {
                    await store.Save(connection, TenderFeedScanner.NameOf(reader, scan.Tender), scan.Mark);
                }

                await store.Save(connection, items.Name, checkpoint);
                await projection.SaveLastEvent(connection, snapshot);
            });
        }
        finally
        {
            if (scans.Any(scan => scan.Items.Any(item => item.MayBePushed)))
            {
                Queued?.Invoke([.. webhooks.Select(webhook => new WebhookKey(reader.Party, webhook.Id))]);
            }
        }
    }

    /// <summary>Records how far the journal has been processed for one user's feed.</summary>
    /// <param name="Position">The journal position.</param>
    /// <param name="Roles">The reader's roles at that position.</param>
    /// <param name="Busy">The tenders in which the reader has an open task.</param>
    private sealed record ReaderCheckpoint(long Position, string Roles, ImmutableHashSet<string> Busy);

    /// <summary>The in-memory state of one user's feed, with a lock that serialises updates.</summary>
    private sealed class FeedReaderState
    {
        public SemaphoreSlim UpdateLock { get; } = new(1);

        public ReaderCheckpoint? Place { get; set; }

        public DateTimeOffset NextRound { get; set; }

        public long Writes { get; set; }
    }
}

using Trading.Grains.Feeds;
using Trading.Grains.Journal;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo.Feeds;
using Trading.Silo.Schedules;

namespace Trading.Silo.Notifications.Watching;

/// <summary>
/// Sends a tender's public notifications to its followers and, from the bid opening on, personal notifications to its
/// bidders. A bid submission does not cause its tender to be processed.
/// </summary>
internal sealed class TenderNotificationJob(
    IConsistentQuery<ContactIndex> contactQuery, IConsistentQuery<FeedProjection> feedQuery, IFeedUserResolver readers, IJournal journal,
    IGrainFactory grains, MessageStore store, MessageQueue queue, TimeProvider clock, JobScheduler jobs)
    : NotificationJob("tender-messages", contactQuery, jobs)
{
    private const string CheckpointKey = "place";

    /// <summary>
    /// The maximum age of a notification that is still sent. An older one could be sent twice, because the store may
    /// have deleted the message by which duplicates are detected.
    /// </summary>
    private static readonly TimeSpan MaxAge = MessageLimits.KeptFor - TimeSpan.FromDays(30);

    private readonly Dictionary<string, TenderNotificationProgress> _progress = new(StringComparer.Ordinal);
    private NotificationCheckpoint? _checkpoint;
    private DateTimeOffset _nextCleanup;

    protected override async Task QueueMessages(JobRun run, CancellationToken cancellation)
    {
        var feeds = await feedQuery.Read(cancellation);
        run.RerunOn(feeds.Changed.Next);
        var snapshot = feeds.Now!;
        await RefreshContacts(cancellation);
        var (checkpoint, contacts, allSucceeded) = (_checkpoint ??= await LoadOrCreateCheckpoint(snapshot, cancellation), ContactDirectory.LastChange, true);
        var now = clock.GetUtcNow();
        var candidates = snapshot.Index.RunningOrChangedAfter(checkpoint.Position).UnionBy(
            _progress.Where(progress => now >= progress.Value.Next).Select(progress => snapshot.Index.Tender(progress.Key)!), tender => tender.Id);
        foreach (var tender in candidates.Where(one => NeedsProcessing(one.Id, one, checkpoint, now)).ToList())
        {
            allSucceeded &= await run.TryProcess(
                tender.Id, tender.Id, RetryDelay, () => ProcessTender(new TenderId(tender.Id), tender, snapshot.Index, contacts, cancellation));
        }

        if (allSucceeded && now >= _nextCleanup)
        {
            // Save a checkpoint. After a restart, the job reprocesses tenders that ended later than the checkpoint, and
            // the queue drops the duplicate messages.
            var next = checkpoint with { Position = snapshot.Position };
            await store.Database.WriteAsync(async connection =>
            {
                await store.Save(connection, CheckpointKey, next);
                await MessageStore.DeleteBefore(connection, now - MessageLimits.KeptFor);
            });
            (_checkpoint, _nextCleanup) = (next, now.AddHours(1));
            foreach (var (id, _) in _progress.Where(progress =>
                progress.Value.Next == DateTimeOffset.MaxValue && !snapshot.Index.Running.ContainsKey(progress.Key))
                .ToList())
            {
                _progress.Remove(id);
            }
        }

        run.RerunAt(_progress.Values.Select(progress => progress.Next).Append(_nextCleanup).Min());
    }

    private bool NeedsProcessing(
        string id, IndexedTender tender, NotificationCheckpoint checkpoint, DateTimeOffset now) =>
        _progress.TryGetValue(id, out var progress)
            ? tender.Last.Version > progress.Version
                || now >= progress.Next
                || Array.Exists(progress.Bidders, bidder => ContactDirectory.ChangeOf(bidder) > progress.Contacts)
            : !tender.Running.IsEmpty || tender.Last.Position > checkpoint.Position;

    private async Task<NotificationCheckpoint> LoadOrCreateCheckpoint(FeedIndexSnapshot snapshot, CancellationToken cancellation)
    {
        if (await store.Database.ReadAsync(
            connection => store.Find<NotificationCheckpoint>(connection, CheckpointKey), cancellation) is { } known
            && known.Position <= snapshot.Position)
        {
            return known;
        }

        var checkpoint = new NotificationCheckpoint(clock.GetUtcNow(), snapshot.Position);
        await store.Database.WriteAsync(connection => store.Save(connection, CheckpointKey, checkpoint));
        return checkpoint;
    }

    private async Task ProcessTender(TenderId id, IndexedTender tender, FeedIndex index, long contacts, CancellationToken cancellation)
    {
        var grain = grains.GetGrain<ITenderGrain>(id.Value);
        // Process events only up to the grain's version, because its view can briefly lag behind the journal. The next
        // run handles the later events.
        var version = Math.Min(tender.Last.Version, (await grain.StandingOf([]).WaitAsync(cancellation)).Version);
        if (await grain.View().WaitAsync(cancellation) is not { } view)
        {
            _progress[id.Value] = new TenderNotificationProgress(0, contacts, [], DateTimeOffset.MinValue);
            return;
        }

        var (now, read) = (clock.GetUtcNow(), _progress.GetValueOrDefault(id.Value)?.Version ?? 0);
        var (bidders, own) = (OutboxAccess.PubliclyNamedBidders(view).ToArray(), new List<(UserContactSettings Person, Notification News)>());
        foreach (var person in bidders.SelectMany(ContactDirectory.Of))
        {
            own.AddRange((await NotificationsFor(person, view, now, cancellation)).Select(notification => (person, Reworded(notification))));
        }

        await queue.Enqueue(own.Where(one => ShouldSend(one.News, now)), cancellation);

        var reminders = FollowerNotifications.Reminders(view).ToList();
        var events = journal.Read(StreamId.Of(TenderGrain.Kind, id.Value), read + 1, cancellation).TakeWhile(one => one.Version <= version);
        var publicNotifications = await events.Select(one =>
            PublicFeedItemBuilder.Of(one, tender.Name) is { } item ? FollowerNotifications.Of(item) : null)
            .ToListAsync(cancellation);
        foreach (var notification in publicNotifications.OfType<Notification>().Where(notification => ShouldSend(notification, now)))
        {
            await queue.EnqueueForFollowers(Reworded(notification), Recipients(view, tender, index, notification, notification.At), cancellation);
        }

        foreach (var notification in reminders.Where(notification => notification.At <= now && now < notification.Until))
        {
            await queue.EnqueueForFollowers(Reworded(notification), Recipients(view, tender, index, notification, now), cancellation);
        }

        var times = reminders.Concat(own.Select(one => one.News)).Select(notification => notification.At).Where(at => at > now)
            // Poll every minute during a bid opening, because some of its tasks become due without any event.
            .Append(
                version < tender.Last.Version ? now
                    : view.Lots.Any(lot => lot.Stage is > LotStage.Closed and < LotStage.Opened) ? now.AddMinutes(1)
                    : DateTimeOffset.MaxValue);
        _progress[id.Value] = new TenderNotificationProgress(version, contacts, tender.Running.IsEmpty ? [] : bidders, times.Min());

        Notification Reworded(Notification notification) => notification.InTermsOf(view.Rules.Kind, view.Rules.Method);
    }

    /// <summary>
    /// Returns the recipients of a public notification: the tender's followers at the given time, and the bidders whose
    /// names were public by then. Some notifications also go to every party that obtained the tender documents.
    /// Recipients are sorted by party id, so that the order does not reveal why a party is included.
    /// </summary>
    private IEnumerable<UserContactSettings> Recipients(TenderView view, IndexedTender tender, FeedIndex index, Notification notification, DateTimeOffset at) =>
        tender.Followers.Select(party => new PartyId(party))
            .Where(party => index.Of(party).Subscriptions.Followed.TryGetValue(tender.Id, out var since) && since <= at)
            .Union(
                !FollowerNotifications.IsForDocumentHolders(notification)
                    ? []
                    : index.DocumentHolders(tender.Id).Where(one => one.Since <= at).Select(one => one.Party))
            .Union(BidderNotifications.AdditionalRecipients(view, notification, at))
            .OrderBy(party => party.Value, StringComparer.Ordinal)
            .SelectMany(ContactDirectory.Of);

    private async Task<IEnumerable<Notification>> NotificationsFor(
        UserContactSettings person, TenderView tender, DateTimeOffset now, CancellationToken cancellation)
    {
        if ((await readers.Find(person.Person!.Party, person.Person.Key, cancellation))?.Roles
            .FirstOrDefault(actor => actor.Role == Role.Bidder) is not { } bidder)
        {
            return [];
        }

        var grain = grains.GetGrain<ITenderGrain>(tender.Id.Value);
        var status = await grain.StandingOf([bidder]).WaitAsync(cancellation);
        var questions = status.Tasks.Any(one => one.Task.Command == "answer_clarification")
            ? (await grain.ViewFor(bidder).WaitAsync(cancellation))?.Clarifications
            : null;
        return BidderNotifications.Of(tender.Id, tender.Name, status, questions ?? [], now).Concat(BidderNotifications.Results(tender, bidder.Party));
    }

    /// <summary>
    /// Whether to send a notification now. A notification dated more than a day before the message store was created is
    /// assumed to have been sent from an earlier store. It is sent again only if the recipient can still act on it.
    /// </summary>
    private bool ShouldSend(Notification notification, DateTimeOffset now) =>
        notification.At <= now
        && notification.At > now - MaxAge
        && (notification.At >= _checkpoint!.Beginning.AddDays(-1)
            || (notification.Role is not null && notification.Until > now));

    /// <param name="Beginning">When the message store was created.</param>
    /// <param name="Position">The journal position up to which ended tenders have been processed.</param>
    private sealed record NotificationCheckpoint(DateTimeOffset Beginning, long Position);

    /// <param name="Version">The version of the last event read.</param>
    /// <param name="Contacts">
    /// The journal position of the latest contact change that was known when the tender was last processed.
    /// </param>
    /// <param name="Next">The next time at which a message may become due without an event.</param>
    private sealed record TenderNotificationProgress(long Version, long Contacts, PartyId[] Bidders, DateTimeOffset Next);
}

using Trading.Grains.Auctions;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Silo.Auctions;
using Trading.Silo.Schedules;

namespace Trading.Silo.Notifications.Watching;

/// <summary>
/// Queues notifications for the bidders in auctions. It reads the in-memory auction views in the background, so that
/// messaging never delays an offer.
/// </summary>
internal sealed class AuctionNotificationJob(
    IConsistentQuery<ContactIndex> contactQuery, IConsistentQuery<LiveAuctionRegistry> roomQuery, IConsistentQuery<IAuctionIndex> index,
    MessageQueue queue, TimeProvider clock, JobScheduler jobs) : NotificationJob("auction-messages", contactQuery, jobs)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// For each running auction, the sequence number of the last offer processed and the messages queued then.
    /// </summary>
    private readonly Dictionary<AuctionId, (long Height, long Contacts, HashSet<(string, string)> Told)> _seen = [];

    /// <summary>
    /// Tracks the auction sales that are unsigned or overdue. Each entry holds the version of the contact details index
    /// and the deadline at the time the winner was last notified. If either changes, the winner's messages are queued
    /// again.
    /// </summary>
    private readonly Dictionary<AuctionId, (long Contacts, DateTimeOffset Until)> _sold = [];
    private long? _storedReadAt;

    protected override async Task QueueMessages(JobRun run, CancellationToken cancellation)
    {
        var rooms = await roomQuery.Read(cancellation);
        run.RerunOn(rooms.Changed.Next);
        var running = rooms.Running.ToList();
        foreach (var finished in _seen.Keys.Except(running.Select(auction => auction.Id)).ToList())
        {
            _seen.Remove(finished);
        }

        foreach (var auction in running)
        {
            await run.TryProcess(auction.Id.Value, auction.Id.Value, RetryDelay, () => NotifyBidders(auction, cancellation));
            run.RerunAfter(PollInterval);
        }

        await run.TryProcess("(winners)", "winners", RetryDelay, () => NotifyWinners(rooms, cancellation));
    }

    /// <summary>
    /// Notifies auction winners that they have won and must sign, have received a formal demand, or have been declared
    /// in default. Normally it checks only the auctions in memory. It reads stored auctions only after a restart or a
    /// change of contact address.
    /// </summary>
    private async Task NotifyWinners(LiveAuctionRegistry rooms, CancellationToken cancellation)
    {
        var (now, contacts) = (clock.GetUtcNow(), ContactDirectory.LastChange);
        var unsigned = (_storedReadAt != contacts ? (await index.Read(cancellation)).Recent : rooms.Views)
            .Select(room => (room.Id, Until: room.Outcome?.Default?.At.AddDays(1) ?? room.Outcome?.AnswerUntil
                ?? room.Outcome?.Demands?.Max(one => one.Until) ?? (room.Stage == AuctionStage.Sold ? room.Outcome?.LetterUntil : null)))
            .Where(one => now < one.Until).ToDictionary(one => one.Id, one => one.Until!.Value);
        foreach (var (id, until) in unsigned.Where(one => _sold.GetValueOrDefault(one.Key) != (contacts, one.Value)))
        {
            var (auction, room) = await rooms.Read(id);
            var news = auction.Default is not null ? AuctionNotifications.BuyerDefault(auction)
                : auction.Demands.IsEmpty ? AuctionNotifications.Win(auction, room) : AuctionNotifications.Demands(auction, now);
            await queue.Enqueue(ResolveRecipients(news.Concat(AuctionNotifications.Allegations(auction, now))), cancellation);
            _sold[id] = (contacts, until);
        }

        _sold.Keys.Except(unsigned.Keys).ToList().ForEach(id => _sold.Remove(id));
        _storedReadAt = contacts;
    }

    private IEnumerable<(UserContactSettings Person, Notification News)> ResolveRecipients(IEnumerable<(AuctionBidder Bidder, Notification News)> messages) =>
        from one in messages
        from person in ContactDirectory.Of(one.Bidder.By.Party)
        where one.Bidder.By.Is(person.Person!.Key)
        select (person, one.News);

    private async Task NotifyBidders(Auction auction, CancellationToken cancellation)
    {
        var (seen, contacts) = (_seen.GetValueOrDefault(auction.Id), ContactDirectory.LastChange);
        if (seen.Height != (auction.Top?.Height ?? 0))
        {
            // Reload the users' contact details after a new offer, so that the notification reaches every address saved
            // before that offer.
            await RefreshContacts(cancellation);
        }

        var now = clock.GetUtcNow();
        var isPaused = auction.IsPausedAt(now);

        // The time to answer an allegation runs during a pause.
        var news = AuctionNotifications.Allegations(auction, now).Concat(isPaused ? [] : AuctionNotifications.Admissions(auction, now)
            .Concat(AuctionNotifications.Corrections(auction)).Concat(AuctionNotifications.Of(auction, seen.Height, now)));
        var notifications = ResolveRecipients(news.Concat(AuctionNotifications.OfPause(auction, now))).ToList();
        await queue.Enqueue(notifications.Where(one => seen.Contacts != contacts || seen.Told?.Contains((one.Person.Key, one.News.Key)) != true), cancellation);
        _seen[auction.Id] = (isPaused ? seen.Height : auction.Top?.Height ?? 0, contacts, [.. notifications.Select(one => (one.Person.Key, one.News.Key))]);
    }
}

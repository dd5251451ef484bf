using Trading.Grains.Auctions;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Silo.Auctions;
using Trading.Silo.Schedules;

namespace Trading.Silo.Notifications;

/// <summary>Tells the bidders of running auctions, from what the rooms hold: no offer waits for it.</summary>
internal sealed class AuctionWatch(
    IConsistentQuery<ContactBook> book, IConsistentQuery<AuctionRooms> roomQuery, IConsistentQuery<IAuctions> index,
    MessageQueue queue, TimeProvider clock, JobScheduler jobs) : MessageWatch("auction-messages", book, jobs)
{
    private static readonly TimeSpan WhileRunning = TimeSpan.FromMilliseconds(250);

    /// <summary>Of each running auction the height of the last offer that was looked at, and what was offered to the queue then.</summary>
    private readonly Dictionary<AuctionId, (long Height, long Contacts, HashSet<(string, string)> Told)> _seen = [];

    /// <summary>For each unsigned sale, the change of contacts at which its winner's message was last queued.</summary>
    private readonly Dictionary<AuctionId, long> _sold = [];
    private long? _storedReadAt;

    protected override async Task QueueMessages(JobRun run, CancellationToken cancellation)
    {
        var rooms = await roomQuery.Read(cancellation);
        run.AgainOn(rooms.Changed.Next);
        var running = rooms.Running.ToList();
        foreach (var finished in _seen.Keys.Except(running.Select(auction => auction.Id)).ToList())
        {
            _seen.Remove(finished);
        }

        foreach (var auction in running)
        {
            await run.Try(auction.Id.Value, auction.Id.Value, RetryDelay, () => Look(auction, cancellation));
            run.AgainAfter(WhileRunning);
        }

        await run.Try("(winners)", "winners", RetryDelay, () => NotifyWinners(rooms, cancellation));
    }

    /// <summary>A new sale is still loaded. Stored ones matter only after a restart or a change of address.</summary>
    private async Task NotifyWinners(AuctionRooms rooms, CancellationToken cancellation)
    {
        var (now, contacts) = (clock.GetUtcNow(), Book.LastChange);
        var unsigned = (_storedReadAt != contacts ? (await index.Read(cancellation)).Recent : rooms.Views)
            .Where(room => room.Stage == AuctionStage.Sold && now < room.Outcome?.LetterUntil).Select(room => room.Id).ToList();
        foreach (var id in unsigned.Where(id => _sold.GetValueOrDefault(id, -1) != contacts))
        {
            var (auction, room) = await rooms.Read(id);
            await queue.Tell(Address(AuctionNews.Win(auction, room)), cancellation);
            _sold[id] = contacts;
        }

        _sold.Keys.Except(unsigned).ToList().ForEach(id => _sold.Remove(id));
        _storedReadAt = contacts;
    }

    private IEnumerable<(Contacts Person, Notification News)> Address(IEnumerable<(AuctionBidder Bidder, Notification News)> messages) =>
        from one in messages
        from person in Book.Of(one.Bidder.By.Party)
        where one.Bidder.By.Is(person.Person!.Key)
        select (person, one.News);

    private async Task Look(Auction auction, CancellationToken cancellation)
    {
        var (seen, contacts) = (_seen.GetValueOrDefault(auction.Id), Book.LastChange);
        if (seen.Height != (auction.Top?.Height ?? 0))
        {
            // An address that was entered before an offer is known when that is told.
            await RefreshContacts(cancellation);
        }

        var now = clock.GetUtcNow();
        if (auction.IsPausedAt(now))
        {
            return;
        }

        var told = Address(AuctionNews.Admissions(auction, now).Concat(AuctionNews.Of(auction, seen.Height, now))).ToList();
        await queue.Tell(told.Where(one => seen.Contacts != contacts || seen.Told?.Contains((one.Person.Key, one.News.Key)) != true), cancellation);
        _seen[auction.Id] = (auction.Top?.Height ?? 0, contacts, [.. told.Select(one => (one.Person.Key, one.News.Key))]);
    }
}

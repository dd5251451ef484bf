using Microsoft.Extensions.Logging;
using Trading.Grains.Auctions;
using Trading.Grains.Notifications;
using Trading.Silo.Auctions;

namespace Trading.Silo.Notifications;

/// <summary>Tells the bidders of running auctions, from what the rooms hold: no offer waits for it.</summary>
internal sealed class AuctionWatch(
    ContactBook book, AuctionRooms rooms, AuctionIndex index, MessageQueue queue, TimeProvider clock, ILogger<AuctionWatch> log)
    : MessageWatch(book, log)
{
    private readonly ContactBook _book = book;

    /// <summary>Of each running auction the height of the last offer that was looked at, and what was offered to the queue then.</summary>
    private readonly Dictionary<AuctionId, (long Height, long Contacts, HashSet<(string, string)> Told)> _seen = [];

    /// <summary>For each unsigned sale, the change of contacts at which its winner's message was last queued.</summary>
    private readonly Dictionary<AuctionId, long> _sold = [];
    private long? _storedReadAt;

    protected override async Task Look(CancellationToken cancellation)
    {
        var running = rooms.Running.ToList();
        foreach (var finished in _seen.Keys.Except(running.Select(auction => auction.Id)).ToList())
        {
            _seen.Remove(finished);
        }

        foreach (var auction in running)
        {
            await Try(() => Look(auction, cancellation), cancellation);
        }

        await NotifyWinners(cancellation);
    }

    /// <summary>A new sale is still loaded. Stored ones matter only after a restart or a change of address.</summary>
    private async Task NotifyWinners(CancellationToken cancellation)
    {
        var (now, contacts) = (clock.GetUtcNow(), _book.LastChange);
        var readsStored = index.Loaded.IsCompleted && _storedReadAt != contacts;
        var unsigned = (readsStored ? index.Recent : rooms.Views)
            .Where(room => room.Stage == AuctionStage.Sold && now < room.Outcome?.LetterUntil).Select(room => room.Id).ToList();
        foreach (var id in unsigned.Where(id => _sold.GetValueOrDefault(id, -1) != contacts))
        {
            var (auction, room) = await rooms.Read(id);
            await queue.Tell(Address(AuctionNews.Win(auction, room)), cancellation);
            _sold[id] = contacts;
        }

        _sold.Keys.Except(unsigned).ToList().ForEach(id => _sold.Remove(id));
        _storedReadAt = readsStored ? contacts : _storedReadAt;
    }

    private IEnumerable<(Contacts Person, Notification News)> Address(IEnumerable<(AuctionBidder Bidder, Notification News)> messages) =>
        from one in messages
        from person in _book.Of(one.Bidder.By.Party)
        where one.Bidder.By.Is(person.Person!.Key)
        select (person, one.News);

    private async Task Look(Auction auction, CancellationToken cancellation)
    {
        var (seen, contacts) = (_seen.GetValueOrDefault(auction.Id), _book.LastChange);
        if (seen.Height != (auction.Top?.Height ?? 0))
        {
            // An address that was entered before an offer is known when that is told.
            await _book.CatchUp(cancellation);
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

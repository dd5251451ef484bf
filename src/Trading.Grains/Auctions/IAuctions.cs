using System.Text.Json;
using Trading.Grains.Shell;

namespace Trading.Grains.Auctions;

/// <summary>All auctions of this centre as their rooms show them, kept up to date without asking a grain.</summary>
public interface IAuctions : IAuctionRooms, IReadModel
{
    static readonly TimeSpan RecentFor = TimeSpan.FromDays(400);

    /// <summary>The whole history, the last announced first. Prefer <see cref="Recent"/>.</summary>
    IEnumerable<AuctionRoom> All { get; }

    /// <summary>At least the running auctions and those that ended within <see cref="RecentFor"/>, from memory.</summary>
    IEnumerable<AuctionRoom> Recent { get; }

    /// <summary>Returns these centres' finished auctions that required a deposit, the last announced first.</summary>
    StoredList<AuctionRoom> FinishedWithDeposits(IEnumerable<CentreId?> centres, IEnumerable<AuctionId> except);
}

/// <summary>The live views of auctions, available on every node.</summary>
public interface IAuctionRooms
{
    /// <summary>Null where there is no such auction.</summary>
    LiveAuction? Find(AuctionId auction);
}

/// <summary>One auction for whoever watches it: the newest view, and a way to wait for a newer one.</summary>
public sealed class LiveAuction(ShownAuction first)
{
    /// <summary>The most who may watch one auction through one process.</summary>
    public const int MaxWatchers = 20_000;

    private ShownAuction _shown = first;
    private int _watchers;

    public int Watchers => Volatile.Read(ref _watchers);

    /// <summary>One more watches, until what it got is disposed of.</summary>
    public IDisposable Enter()
    {
        Interlocked.Increment(ref _watchers);
        return new Place(this);
    }

    public ShownAuction Shown => Volatile.Read(ref _shown);

    /// <summary>Beats when a newer view is shown.</summary>
    public ChangeCount Changes { get; } = new();

    /// <summary>Shows a view and returns: nobody waits for the crowd.</summary>
    public void Show(ShownAuction next)
    {
        Volatile.Write(ref _shown, next);
        Changes.Beat();
    }

    private sealed class Place(LiveAuction auction) : IDisposable
    {
        public void Dispose() => Interlocked.Decrement(ref auction._watchers);
    }
}

/// <summary>A view as it is shown: written as JSON once, by the first who sends it, and the same bytes to all who watch.</summary>
/// <param name="room">What anybody may see.</param>
/// <param name="version">Counts visible changes since this process began.</param>
/// <param name="top">The whole ladder, for its pages and its chart.</param>
public sealed class ShownAuction(AuctionRoom room, long version, AcceptedOffer? top)
{
    private readonly Lazy<byte[]> _json = new(() => JsonSerializer.SerializeToUtf8Bytes(room, GrainJson.Options));

    public AuctionRoom Room => room;

    public long Version => version;

    public AcceptedOffer? Top => top;

    public ReadOnlyMemory<byte> Json => _json.Value;
}

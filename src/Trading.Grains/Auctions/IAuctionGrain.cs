using System.Collections.Immutable;
using Trading.Grains.Outages;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;

namespace Trading.Grains.Auctions;

/// <summary>One auction, by its <see cref="AuctionId"/>.</summary>
public interface IAuctionGrain : IDecidingGrain<AuctionCommand>, ITimedGrain
{
    /// <summary>What the room shows to anybody now; null before the announcement.</summary>
    [AlwaysInterleave]
    Task<AuctionRoom?> View();

    /// <summary>Some of the newest offers, the last first.</summary>
    /// <param name="count">How many at most.</param>
    /// <param name="below">Only those below this height; null for all.</param>
    /// <returns>Null before the announcement.</returns>
    [AlwaysInterleave]
    Task<ImmutableArray<OfferView>?> Offers(int count, long? below);

    /// <summary>
    /// All of it, bidders included, but of the offers surely only the leading one: for the machine beside the auction, and whoever checked the
    /// right to see it.
    /// </summary>
    [AlwaysInterleave]
    Task<Auction?> Dossier();

    /// <summary>An actor's own part in it; null for who has none.</summary>
    [AlwaysInterleave]
    Task<AuctionActions?> ActionsOf(Actor actor);

    /// <summary>What a party of the lottery can do next, and needs for it; null for everybody else and where there is none.</summary>
    [AlwaysInterleave]
    Task<DrawActions?> LotteryActionsOf(Actor actor);
}

using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Auctions;

/// <summary>
/// The centre or the supervisor releases its key shares for decrypting the sealed prices (启封). The share for the
/// reserve price comes first, then those for the final offers in order of bidder number. Every price needs a share, so
/// that nobody can choose which prices are opened.
/// </summary>
[Act("启封价格", "Releases the caller's key share for all sealed prices.")]
[By(Role.Organisation, Role.Supervisor), During(AuctionStage.Reserve)]
public sealed record ReleasePrices(ImmutableArray<string> Halves) : AuctionCommand
{
    /// <summary>
    /// True when replaying the public archive of an auction whose reserve price was not met. That archive omits the key
    /// shares that decrypt the reserve price, so they are not checked.
    /// </summary>
    internal bool IsReserveWithheld { get; init; }

    internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act)
    {
        var holder = AuctionKeyShareHolders.Roles.IndexOf(act.Actor.Role) + 1;
        var holders = AuctionKeyShareHolders.Of(auction.Terms!);
        var prices = auction.Sealed.All;
        if (auction.Sealed.Halves.ContainsKey(holder))
        {
            return AuctionRefusal.PriceHalfReleased;
        }

        if (Halves.IsDefault || Halves.Length != prices.Count)
        {
            return AuctionRefusal.PriceHalfWrong;
        }

        var areKeySharesValid = prices.Values.Zip(Halves).Skip(IsReserveWithheld ? 1 : 0).All(pair =>
            StrictBase64.TryDecode(pair.Second ?? "", out var keyShare)
            && KeyShareSealedFile.IsValidKeyShare(pair.First.Header, holder, keyShare, holders));
        if (!areKeySharesValid)
        {
            return AuctionRefusal.PriceHalfWrong;
        }

        var mayHideReserve = auction.Sealed.Reserve is not null && auction.RulesAtAnnouncement.HidesUnmetReserve;
        if (!mayHideReserve)
        {
            return new PricesReleased(holder, Halves) { At = act.ReceivedAt, By = act.Actor };
        }

        return ImmutableArray.Create<AuctionEvent>(
            new PricesReleased(holder, Halves.SetItem(0, "")) { At = act.ReceivedAt, By = act.Actor },
            new ReserveReleased(holder, Halves[0]) { At = act.ReceivedAt, By = act.Actor });
    }
}

/// <summary>
/// One of the two key holders submitted its key shares for decrypting the sealed prices (启封). The shares stay hidden
/// until the auction ends, because the other holder could otherwise decrypt the prices alone.
/// </summary>
/// <param name="Keeper">
/// The key-share holder's number, from 1, in the order of <see cref="AuctionKeyShareHolders.Roles"/>.
/// </param>
/// <param name="Halves">
/// One base64 key share for each sealed price. The first entry is for the reserve price, if there is one, and is left
/// empty because <see cref="ReserveReleased"/> stores that share. The final offers follow in order of bidder number.
/// </param>
[Title("保管方启封价格", "Key share for the prices released")]
[Visible(Visibility.AtOpening)]
[ReplayCheck("sealed")]
public sealed record PricesReleased(int Keeper, ImmutableArray<string> Halves) : AuctionEvent
{
    internal override Auction Evolve(Auction auction) =>
        auction with { Sealed = auction.Sealed with { Halves = auction.Sealed.Halves.SetItem(Keeper, this) } };

    internal override ReleasePrices ToCommand() => new(Halves);
}

/// <summary>
/// The centre or the supervisor submitted its key share for decrypting the reserve price (启封底价). The share stays secret
/// unless the reserve is met, because the seller may auction the asset again with the same reserve.
/// </summary>
[Title("保管方启封底价", "Key share for the reserve price released")]
[Visible(Visibility.Restricted)]
[ReplayCheck("sealed")]
public sealed record ReserveReleased(int Keeper, string Half) : AuctionEvent
{
    internal override Auction Evolve(Auction auction) => auction with { Sealed = auction.Sealed.WithReserveHalf(Keeper, Half) };
}

using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Auctions;

namespace Trading.Silo.Auctions;

/// <summary>Looks after the deposits of an auction: that they are there while it runs, and that none stays frozen behind it.</summary>
internal sealed class DepositWatch(IDepositRegister deposits)
{
    /// <summary>
    /// Once an auction is over, the deposits of all who applied are settled, and not of the admitted alone: one may have been frozen for
    /// an admission that came to nothing.
    /// </summary>
    public async Task Settle(Auction auction, DateTimeOffset now, CancellationToken cancellation)
    {
        foreach (var bidder in auction.Bidders.Values)
        {
            await (DepositFates.Of(auction, bidder, now) switch
            {
                DepositFate.Free => deposits.Free(auction.Id, bidder.By.Party, cancellation),
                DepositFate.Forfeited => deposits.Forfeit(auction.Id, bidder.By.Party, cancellation),
                _ => ValueTask.CompletedTask,
            });
        }
    }

    /// <summary>The admitted bidders whose deposit is no longer there, by number.</summary>
    public async Task<ImmutableArray<int>> FindLost(Auction auction, CancellationToken cancellation)
    {
        var admitted = auction.Bidders.Values.Where(bidder => bidder.IsAdmitted).ToList();
        var needed = auction.Terms?.Deposit ?? Money.Zero;
        if (needed == Money.Zero || admitted.Count == 0)
        {
            return [];
        }

        var held = await deposits.Held(auction.Id, needed, cancellation);
        var lost = ImmutableArray.CreateBuilder<int>();
        foreach (var bidder in admitted.Where(bidder => !held.Contains(bidder.By.Party)))
        {
            // One that is there and merely free is frozen again: two officers may have looked at one application at once.
            if (await deposits.Freeze(auction.Id, bidder.By.Party, needed, cancellation) is null)
            {
                lost.Add(bidder.Number);
            }
        }

        return lost.ToImmutable();
    }
}

using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.SingleParticipant.Participant;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>Works out the right outcome of a sale, and reads the real one.</summary>
internal sealed partial class SaleProcedure
{
    /// <summary>The winner that the parties' fixed secrets give.</summary>
    private static readonly Participant LotteryWinner = Bidders[0];

    protected override Facts ReadFacts()
    {
        var rounds = Steps.Where(step => step.Command is DrawLots).Select(step => (step.By, ((DrawLots)step.Command!).Step));
        var isAnotherLottery = _terms.Has("lottery") && (Deviant?.Role == Role.Bidder || DrawRoundSteps.IsAnotherDraw(rounds));
        return new([HonestResult()])
        {
            ForfeitsOnDefault = true,
            WinnerPays = true,
            Alternatives =
            [
                .. Deviant?.Role == Role.Bidder ? HighestOffer().Select(one => new[] { one }) : [],
                .. Buyers[..2].Where(_ => isAnotherLottery).Select(buyer => new[] { new Place(buyer, Cap) }),
            ],
            RuledOut = Deviant == Supervisor && Steps.Exists(step => step.IsDeviation && step.Command is DecideAuctionHearing)
                ? [.. Buyers.Where(buyer => buyer.Party == (Auction.Result as AssetSold)?.Buyer)] : [],
        };
    }

    protected override Outcome ReadOutcome()
    {
        var (sold, finance, contract) = (Auction.Result as AssetSold, Finance, _sale.Contract);
        var price = contract.Entered is null ? sold?.Price : contract.Total;
        var countsAsPaid = Auction.Paid is not null || contract.Certificate is not null;
        var applied = finance.Fates().Any(one => one.Fate == DepositFate.Applied) ? Auction.Terms!.Deposit : Money.Zero;
        return new(IsSold ? BidderOf(sold!.Buyer) : null, price)
        {
            Awardees = sold is null ? [] : [BidderOf(sold.Buyer)!],
            Deposits =
            [
                .. finance.Fates(),
                .. Buyers.Take(HasGuarantee ? 1 : 0).Where(one => Registered(one.Party)?.IsForfeited == true)
                    .Select(one => (one, DepositFate.Forfeited)),
            ],
            Unpaid = countsAsPaid ? price!.Value - Money.Sum(Transfers.Select(one => one.Amount)) - applied : Money.Zero,
        };
    }

    /// <summary>The most that an honest bidder offers.</summary>
    private Money LimitOf(Participant buyer) => Money.FromYuan(buyer.Name switch
    {
        "A" => _terms.Has("priority") ? 3_200_000 : 5_000_000,
        "B" when _terms.Has("unopposed") => 0,
        "B" => HasReserve ? 3_100_000 : 5_000_000,
        "D" => 6_000_000,
        _ => 0,
    });

    private Place HonestResult() => _terms switch
    {
        _ when _terms.Has("unopposed") => new(Buyers[0], Start),
        _ when _terms.Has("final-offers") => new(Buyers[0], Money.FromYuan(FinalOffers[0])),
        _ when _terms.Has("lottery") => new(LotteryWinner, Cap),
        _ => new(Buyers[_terms.Has("priority") ? 1 : 0], Cap),
    };

    /// <summary>
    /// If a bidder offers or stays away as it likes, the highest offer wins. But the holder of a pre-emptive right must
    /// have had its chance to match an offer within its limit.
    /// </summary>
    private IEnumerable<Place> HighestOffer()
    {
        var offers =
            from step in Steps
            let price = step.Command switch
            {
                MakeOffer offer => new Money(OfferRecord.Parse(offer.Statement.Text).PriceFen),
                SealFinalOffer offer => SealedAmounts[offer.Offer.File],
                _ => (Money?)null,
            }
            where price is not null
            select new Place(step.By, price.Value);
        var highest = offers.Reverse().GroupBy(one => one.Price).MaxBy(same => same.Key.Fen) ?? Enumerable.Empty<Place>();
        return highest.Take(_terms.Has("final-offers") ? 2 : 1).Where(top =>
            !(_terms.Has("priority") && top.Bidder == Deviant && Deviant != Buyers[1] && top.Price <= LimitOf(Buyers[1])));
    }
}

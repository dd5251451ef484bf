using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Applies a lot's <see cref="ScreeningRule"/>. Its inputs are public once the result is.</summary>
internal static class Screening
{
    private static readonly LotMemo<ImmutableHashSet<PartyId>> _outside = new((tender, lot) =>
        [.. Outside(tender, lot, lot.Evaluation?.Replaced ?? lot.Award.Published?.Result.Rejections ?? [])]);

    public static bool Excludes(Tender tender, Lot lot, PartyId bidder) =>
        lot.Terms?.Screening is not null && _outside.Of(tender, lot).Contains(bidder);

    /// <summary>Returns the valid bids that have not entered, in opening order; null if the lot has no such rule.</summary>
    public static ImmutableArray<PartyId>? ScreenedOut(Tender tender, Lot lot) => lot.Terms?.Screening is null ? null
        : [.. RankedBids.BeforeScreening(tender, lot).Select(bid => bid.Bidder).Where(bidder => Excludes(tender, lot, bidder))];

    /// <summary>Returns the bids that enter if the review ends with these rejections.</summary>
    public static ImmutableArray<PartyId> Refill(Tender tender, Lot lot, ImmutableArray<Rejection> rejections) =>
        ScreenedOut(tender, lot) is { } waiting ? [.. waiting.Except(Outside(tender, lot, rejections))] : [];

    private static IEnumerable<PartyId> Outside(Tender tender, Lot lot, ImmutableArray<Rejection> rejections)
    {
        var bids = RankedBids.BeforeScreening(tender, lot).ToList();
        return bids.Select(bid => bid.Bidder)
            .Except(lot.Terms!.Screening!.Entrants(bids, rejections.Select(one => one.Bidder).ToHashSet()));
    }
}

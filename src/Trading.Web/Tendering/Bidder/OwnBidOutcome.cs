using Trading.Evaluation.Scoring;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Web.Tendering.Bidder;

/// <summary>The outcome of the visitor's bid, once the result is published.</summary>
/// <param name="HasWon">Whether the bid won the lot; null while that is undecided.</param>
/// <param name="Rank">The bid's rank; null if the bid was not ranked.</param>
/// <param name="Points">The bid's total score with two decimals; null if the evaluation method gives no scores.</param>
internal sealed record OwnBidOutcome(bool? HasWon, int? Rank, string? Points)
{
    /// <summary>
    /// The "won" or "lost" label as a Chinese resource key; null before the award, when the lot's status is shown
    /// instead.
    /// </summary>
    public string? Word => HasWon switch { true => "已中标", false => "未中标", _ => null };

    public string Look => HasWon == true ? "good" : "";

    /// <summary>Returns the outcome of a party's bid; null before the result is published.</summary>
    public static OwnBidOutcome? Of(TenderView tender, LotView lot, PartyId party)
    {
        if (lot.Result is not { PublishedAt: not null } result)
        {
            return null;
        }

        var ranked = result.Evaluation?.Ranking.FirstOrDefault(one => one.Bid.Bidder == party.Value);
        var hasPoints = tender.Documents?.Lots.FirstOrDefault(terms => terms.Lot == lot.Id)?.Evaluation.HasTotals() == true;
        return new OwnBidOutcome(
            result.Winner is { } winner ? winner == party
                : result.PassedOver.Any(one => one.Party == party) ? false : null,
            result.Evaluation?.Opinions is null ? ranked?.Rank : null,
            hasPoints ? ranked?.Total.ToFixed(2) : null);
    }
}

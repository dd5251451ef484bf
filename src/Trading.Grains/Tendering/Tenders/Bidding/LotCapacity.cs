using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Grains.Tenders;

/// <summary>Caps the number of bids on a lot, so that all of them can be opened, scored and archived.</summary>
internal static class LotCapacity
{
    /// <summary>
    /// The size in bytes of one score-sheet line without its criterion id: the keyword, the bidder's credit code, the
    /// score and separators.
    /// </summary>
    private const int LineBytes = 36;

    /// <summary>The bytes reserved in a score sheet for its salt and for the lines that hold no scores.</summary>
    private const int HeaderBytes = 1_024;

    /// <summary>
    /// Returns the maximum number of bids for a lot. A member's scores for all bids must fit one sealed sheet, so many
    /// criteria lower the limit.
    /// </summary>
    public static int Of(LotTerms terms)
    {
        var items = (terms.Evaluation.Marking?.Items ?? []).Select(item => item.Id)
            .Except((terms.Objective ?? []).Select(one => one.Item)).ToArray();
        if (items.Length == 0)
        {
            return RecordLimits.Bids;
        }

        var bySize = (SessionEnvelope.MaximumPayload - HeaderBytes) / items.Sum(id => LineBytes + id.Length);
        return Math.Min(RecordLimits.Bids, Math.Min(RecordLimits.Marks / items.Length, bySize));
    }

    /// <summary>Refuses a new bid if the lot already has the maximum number of active bids.</summary>
    public static Refusal? Check(Tender tender, Lot lot) =>
        tender.Rules.LimitsBidsPerLot && Of(lot.Terms!) is var maximum
        && lot.Bids.Count >= maximum && lot.Bids.Values.Count(bid => !bid.IsWithdrawn) >= maximum
            ? TenderRefusal.LotFull.With("maximum", maximum)
            : null;
}

using Trading.Grains.Clearings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The price corrections that the committee has confirmed. They need no further explanation, because the bidder either
/// accepts the price or is rejected.
/// </summary>
internal sealed class ConfirmedCorrections(Tender tender, Lot lot)
{
    private readonly Dictionary<PartyId, CorrectedBid> _bids =
        lot.Evaluation is { Rules.CorrectionsAnswerFindings: true, Decisions.IsEmpty: false }
            ? PriceCorrectionRules.Of(tender, lot).Where(bid => bid.IsConfirmed == true).ToDictionary(bid => bid.Bidder)
            : [];

    public bool Includes(PartyId bidder) => _bids.ContainsKey(bidder);

    /// <summary>Returns the answer that a correction gives to a finding; null if it does not correct that fault.</summary>
    public string? AnswerTo(EvaluationFinding finding) =>
        finding.Bidders is [var bidder] && _bids.TryGetValue(bidder, out var bid) && Corrects(bid, finding)
            ? $"评标委员会已审定，将报价修正为 {bid.Price} 元。"
            : null;

    private static bool Corrects(CorrectedBid bid, EvaluationFinding finding) => finding.Id.Split(' ') switch
    {
        ["clearing", "F14", _] => true,
        ["clearing", "C1" or "C2", _] => bid.Stated.Sum is not null || bid.Stated.Slipped > 0,

        // The corrected total does not recompute every fee and tax base, so the faulty cell must be a corrected one.
        ["clearing", "C4" or "C9", _] =>
            BidCheckFindings.PlaceOf(finding) is (var cell, Count: 1) && bid.Stated.Cells?.Contains(cell) == true,
        _ => false,
    };
}

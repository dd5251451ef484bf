using Trading.Evaluation;
using Trading.Grains.Alerts;
using Trading.Grains.Clearings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Flags the bids that may fail a review requirement, based on the tender's own events. A flag never decides the
/// verdict.
/// </summary>
internal sealed class ReviewFlags(Tender tender, Lot lot)
{
    private readonly ConfirmedCorrections _corrections = new(tender, lot);

    private string SizeRow => ReviewMatrixRules.HasReservationRow(tender) ? ReviewCriteria.ReservationRow : "law.qualification";

    public IEnumerable<PartyId> Of(ReviewRow row) => row.Checks.SelectMany(check => check switch
    {
        ReviewCheckKinds.Credit => BarredOrUnchecked(),
        _ when lot.Evaluation is null => [],
        ReviewCheckKinds.Duration => TooLong(row),
        ReviewCheckKinds.Bill => Findings(AlertKind.Finding).Concat(WithUnreadFiles()),
        ReviewCheckKinds.Collusion => Findings(AlertKind.Indicator),
        ReviewCheckKinds.Correction => PriceCorrectionRules.Proposed(tender, lot)
            .Where(bid => bid.Answer != CorrectionAnswer.Accepted || bid.IsConfirmed == false).Select(bid => bid.Bidder)
            .Where(bidder => !_corrections.Includes(bidder)).Concat(WithUnreadFiles()),
        _ when lot.Evaluation.HidesLastOffers => [],
        ReviewCheckKinds.Ceiling => AboveCeiling(),
        ReviewCheckKinds.LowPrice => AbnormallyLowPriceRules.InReview(tender, lot).SelectMany(low => low.Bidders),
        _ => [],
    }).Concat(row.Id == SizeRow ? lot.Opening?.Verdicts?.UnclearSizes ?? [] : []);

    private IEnumerable<PartyId> WithUnreadFiles() => (lot.Cleared?.Failures ?? []).Select(one => one.Bidder).OfType<PartyId>()
        .Concat(SkippedBidCheckAlerts.In(lot).Concat(lot.Evaluation!.Recorded).Where(SkippedBidCheckAlerts.IsUncheckedBill).SelectMany(one => one.Bidders));

    private IEnumerable<PartyId> BarredOrUnchecked() =>
        from bidder in lot.Credit.IsEmpty ? [] : lot.LiveBids.Select(bid => bid.Bidder)
        let answer = CreditCheckRules.AnswerOf(lot, bidder, ofCommittee: lot.Evaluation is not null)
        where answer?.Missing is not null || answer?.BarredAt(TenderTimeLimitCalculator.FindRulePack(tender).Kind, answer.At) is not null
        select bidder;

    private IEnumerable<PartyId> TooLong(ReviewRow row) =>
        ReviewCriteria.DaysAllowed(row) is null || ReviewCriteria.DurationField(lot.Terms!) is not { } field ? [] :
        from verdict in lot.Opening!.Verdicts?.Verdicts ?? []
        where verdict.OpeningList is { } list && list.TryGetProperty(field.Name, out var value) && ReviewCriteria.IsTooLong(row, value.ToString())
        select verdict.Bidder;

    private IEnumerable<PartyId> AboveCeiling()
    {
        Money ceiling = TenderTimeLimitCalculator.FindRulePack(tender).IsProcurement
            && lot.Plan.Estimate < lot.Terms!.Ceiling
            ? lot.Plan.Estimate
            : lot.Terms!.Ceiling;
        return EvaluatedBidSelector.BeforeCommittee(tender, lot).Where(bid => ceiling.Fen > 0 && bid.Price?.Fen > ceiling.Fen).Select(bid => bid.Bidder);
    }

    private IEnumerable<PartyId> Findings(AlertKind kind) => EvaluationFindings.Recorded(tender, lot)
        .Where(finding => finding.Weight == FindingWeight.Grave && EvaluationFinding.KindOf(finding.Id) == kind)
        .Where(finding => _corrections.AnswerTo(finding) is null)
        .SelectMany(finding => finding.Bidders);
}

using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Rules for the committee's decisions on price corrections. Bid checking only proposes a correction; the committee
/// decides before the bidder is asked.
/// </summary>
internal static class PriceCorrectionDecisions
{
    /// <summary>
    /// Whether a price correction still awaits the committee decision that the lot's terms require. Until then the
    /// correction has no effect.
    /// </summary>
    public static bool IsAwaited(Lot lot, CorrectedBid bid) =>
        lot.Terms!.RequiresAlertAnswers == true && bid is { IsConfirmed: null, Answer: not CorrectionAnswer.Accepted };

    /// <summary>
    /// Returns the price corrections that await the committee's decision, omitting bids that the members reject on
    /// other grounds.
    /// </summary>
    public static IEnumerable<CorrectedBid> Due(Tender tender, Lot lot)
    {
        var awaited = PriceCorrectionRules.Of(tender, lot).RemoveAll(bid => !IsAwaited(lot, bid));
        if (awaited.IsEmpty || lot.Evaluation!.Seats.Any(seat => seat.Reviewed is null))
        {
            return awaited;
        }

        var aboveCeiling = new CorrectionsAboveCeiling(tender, lot);
        var onOtherGrounds = PreliminaryReviewRules.RejectionsOf(tender, lot).Where(one => !aboveCeiling.Affects(one));
        return awaited.ExceptBy(onOtherGrounds.Select(one => one.Bidder), bid => bid.Bidder);
    }

    public static Refusal? CheckConfirmationRequest(Tender tender, Lot lot, PartyId bidder) =>
        PriceCorrectionRules.Of(tender, lot).Any(bid => bid.Bidder == bidder && IsAwaited(lot, bid))
            ? EvaluationRefusal.CorrectionUndecided.With("bidder", bidder) : null;

    /// <summary>
    /// Returns report entries for the committee's decisions on price corrections, and for corrections applied without a
    /// decision.
    /// </summary>
    public static IEnumerable<ReportFinding> AlertsOf(Tender tender, Lot lot)
    {
        var evaluation = lot.Evaluation!;

        // Find the price corrections that were applied without a committee decision. Skip this for evaluations from
        // earlier releases, which are recognised by External being null.
        var omitted =
            from bid in evaluation.External is null || lot.Terms!.RequiresAlertAnswers == true ? [] : PriceCorrectionRules.Of(tender, lot)
            where bid.IsConfirmed is null && (bid.Answer is null
                || evaluation.Clarifications.Any(one => one.Asked.Bidder == bid.Bidder && one.Asked.Corrected == bid.Price))
            select new EvaluationFinding(
                $"correction {bid.Bidder}", FindingWeight.Notice, null, [bid.Bidder], EvaluationThresholdIds.PlatformDefault,
                $"清标提出将报价由 {bid.Read} 元修正为 {bid.Price} 元，未经评标委员会审定即被采用。",
                $"The correction from {bid.Read} to {bid.Price} yuan was applied without a decision of the committee.");
        var current = PriceCorrectionRules.Proposed(tender, lot).Select(bid => (bid.Bidder, bid.Price)).ToHashSet();
        return evaluation.Decisions.Select((one, at) => current.Contains((one.Bidder, one.Price)) ? one.ToAlert() : one.ToAlert().Close(at))
            .Concat(omitted.Select(one => new ReportFinding(one, null)));
    }
}

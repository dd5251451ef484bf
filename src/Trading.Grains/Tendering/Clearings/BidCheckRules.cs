using Trading.Grains.Evaluations;
using Trading.Grains.Tenders;

namespace Trading.Grains.Clearings;

/// <summary>
/// Decides when bid checking must run: after the opening, and again after the benchmark price coefficient is drawn. The
/// second run is needed to measure how a group of bidders affects the benchmark price.
/// </summary>
internal static class BidCheckRules
{
    /// <summary>
    /// Whether the opened bids need checking with the current inputs. Earlier releases skipped lots without a bill;
    /// such a lot stays unchecked if its committee has already reported.
    /// </summary>
    public static bool IsDue(Lot lot) =>
        lot.Stage is LotStage.Opened or LotStage.Evaluating or LotStage.Evaluated && BidCheckInputs.OpenedBids(lot).Any()
        && lot is not { Cleared: null, Evaluation: { Formed.HasBill: false, Report: not null } }
        && (lot.Cleared is not { } last || last.Coefficient != BidCheckInputs.CoefficientOf(lot)
            || (last.UsesKeptDraw ?? false) != LostDrawRules.IsKept(lot) || BillColumnMappingRules.IsPending(lot));

    /// <summary>
    /// How long an evaluation committee waits for bid checking before it may proceed without the results. The wait
    /// applies twice: from the start of the review, and again before the report.
    /// </summary>
    public static readonly TimeSpan WaitTimeout = TimeSpan.FromHours(1);

    /// <summary>
    /// Whether the evaluation report must wait for the findings of the automatic bid check. Under versions 1 to 3 of
    /// the evaluation rules (<c>Edition</c>), a lot without a bill of quantities waits only if an earlier check was
    /// recorded for it.
    /// </summary>
    public static bool IsAwaited(Lot lot) =>
        lot.Evaluation is { Formed.HasBill: { } hasBill } evaluation && (hasBill || lot.Cleared is not null || evaluation.Rules.AwaitsEveryBidCheck)
        && IsPending(lot, evaluation);

    /// <summary>
    /// Whether the committee's preliminary review must wait for automatic bid checking, which may correct prices. A lot
    /// without a bill of quantities has no such corrections and never waits. After <see cref="WaitTimeout"/>, the
    /// prices read out at the opening are used, and the report says why.
    /// </summary>
    public static bool IsAwaitedByReview(Lot lot, DateTimeOffset now) =>
        lot.Evaluation is { Rules.CorrectsPrices: true, Formed.HasBill: true } evaluation && IsPending(lot, evaluation)
        && !(evaluation.Rules.AwaitsEveryBidCheck && now - evaluation.Since >= WaitTimeout && lot.Remappings.All(one => now - one.At >= WaitTimeout));

    /// <summary>
    /// Whether the committee has waited long enough for automatic bid checking and may file its report without the
    /// results. The report must then say why they are missing.
    /// </summary>
    public static bool MayBeSkipped(Lot lot, DateTimeOffset now) =>
        IsAwaited(lot)
        && lot.Evaluation is { Rules.AwaitsEveryBidCheck: true, Stage: EvaluationStage.Summary } evaluation
        && now - evaluation.Since >= WaitTimeout;

    /// <summary>
    /// Whether automatic bid checking still has to run, or some of its findings have not reached the committee yet.
    /// </summary>
    private static bool IsPending(Lot lot, Evaluations.Evaluation evaluation) =>
        IsDue(lot) || evaluation.Recorded.Count(BidCheckFindings.IsFromBidCheck) < lot.Cleared?.Findings;
}

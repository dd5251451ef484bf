using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Rules for the summary, report and signing (汇总, 评标报告, 签字). The last signature finalizes the ranking or fails
/// the lot.
/// </summary>
internal static class EvaluationReportRules
{
    /// <summary>
    /// The maximum number of findings per lot that are recorded from outside the committee, such as by automatic bid
    /// checking.
    /// </summary>
    public const int MaximumFindings = 10_000;

    /// <summary>The article cited when all bids are rejected or no competition is left (招标投标法 第四十二条).</summary>
    public const string AllRejected = "招标投标法 第四十二条";

    /// <summary>The article cited in government procurement when too few compliant bids remain.</summary>
    public const string TooFewProcured = "政府采购法 第三十六条";

    /// <summary>Returns the legal article to cite when a lot fails because too few valid bids remain.</summary>
    private static string TooFewBidsArticle(RulePack pack) => pack.HasLimit(RuleIds.Shortlisted) ? pack.Limit(RuleIds.Shortlisted).Source
        : pack.HasLimit(RuleIds.LastOffers) ? pack.Limit(RuleIds.LastOffers).Source : pack.Article(AllRejected, TooFewProcured);

    /// <summary>Whether a lot failed because too few bids remained.</summary>
    public static bool IsTooFewLeft(Tender tender, Lot lot) => IsTooFewLeft(tender, lot.Failed);

    /// <inheritdoc cref="IsTooFewLeft(Tender, Lot)"/>
    public static bool IsTooFewLeft(Tender tender, LotFailed? failed) => failed is { Article: var article }
        && (article is AllRejected or TooFewProcured
            || (TenderTimeLimitCalculator.IsKnown(tender)
                && article == TooFewBidsArticle(TenderTimeLimitCalculator.FindRulePack(tender))));

    /// <summary>
    /// Completes the evaluation once every member has signed, dissented or been recorded as refusing. A majority's
    /// dissent discards the report at once.
    /// </summary>
    public static Decision<TenderEvent> Finish(LotCommandContext act, CommitteeEvent response)
    {
        var after = act.Lot.Evaluation!.After(response, response.Evolve);
        if (ReportDiscarded.After(act, after) is { IsEmpty: false } discarded)
        {
            return discarded.Insert(0, response);
        }

        if (!after.Seats.All(HasSignedOrRefused))
        {
            return response;
        }

        ImmutableArray<TenderEvent> events = [response, .. HoldRules.HoldResult(act)];
        return events.Add(
            after.Report!.Report.Result is { Admitted: { } admitted } && after.First is null
                // Attribute this event to the platform instead of the caller, because it is public and must not
                // identify a committee member.
                ? new FirstEnvelopeJudged(act.Id, admitted) { At = act.At, By = Actor.Platform }
            : after.Report.Report.Result is { } result
                ? new EvaluationCompleted(act.Id, result) { At = act.At, By = act.Actor }
                : new LotFailed(act.Id, TooFewBidsArticle(TenderTimeLimitCalculator.FindRulePack(act.Tender)))
                {
                    At = act.At,
                    // LotFailed is public, so attribute it to the platform rather than to a committee member. Versions
                    // 1 to 4 of the evaluation rules attributed it to the member who recorded the last signature or
                    // refusal to sign.
                    By = after.Rules.HidesLastSigner ? Actor.Platform : act.Actor,
                    Reason = StepMethodRules.FailureReason(act.Tender, act.Lot),
                });
    }

    /// <summary>
    /// Returns the signing deadline, before which no refusal to sign can be recorded; null without a report.
    /// </summary>
    public static DateTimeOffset? SigningEnds(Tender tender, Lot lot) => lot.Evaluation is { Report: { } report } evaluation
        ? TenderOutages.Extend(lot, report.At, report.At + CommitteeRules.RulePackOf(tender, lot).SigningTime + evaluation.SigningPaused)
        : null;

    public static bool HasSignedOrRefused(Seat seat) => seat.Signed is not null || seat.Silence is not null;

    public static bool HasMajoritySigned(Evaluation evaluation) =>
        evaluation.Seats.Count(seat => seat.Signed is not null) * 2 > evaluation.Seats.Length;

    /// <summary>
    /// Whether the member may record another's refusal to sign. The members who have signed stand in for a chair who
    /// has not, who could otherwise block the report until a replacement changes the scores.
    /// </summary>
    public static bool MayRecordRefusal(Evaluation evaluation, Seat seat)
    {
        var hasChairSigned = evaluation.Seats.Any(one => one.Number == evaluation.Leader && one.Signed is not null);
        return seat.Number == evaluation.Leader || (seat.Signed is not null && !hasChairSigned);
    }
}

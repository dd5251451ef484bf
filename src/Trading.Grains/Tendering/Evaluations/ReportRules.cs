using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>汇总, 评标报告, 签字. With the last signature the lot's ranking stands, or the lot fails.</summary>
internal static class ReportRules
{
    /// <summary>Findings of one lot from outside the committee at most.</summary>
    public const int MaximumFindings = 10_000;

    /// <summary>All bids rejected, or no competition left (招标投标法 第四十二条).</summary>
    public const string AllRejected = "招标投标法 第四十二条";

    /// <summary>The same in government procurement.</summary>
    public const string TooFewProcured = "政府采购法 第三十六条";

    /// <summary>By which article a lot ends that has nothing left to rank.</summary>
    private static string TooFewLeft(RulePack pack) => pack.HasLimit(RuleIds.Shortlisted) ? pack.Limit(RuleIds.Shortlisted).Source
        : pack.HasLimit(RuleIds.LastOffers) ? pack.Limit(RuleIds.LastOffers).Source : pack.Article(AllRejected, TooFewProcured);

    /// <summary>Whether a lot ended so.</summary>
    public static bool IsTooFewLeft(Tender tender, Lot lot) => IsTooFewLeft(tender, lot.Failed);

    /// <inheritdoc cref="IsTooFewLeft(Tender, Lot)"/>
    public static bool IsTooFewLeft(Tender tender, LotFailed? failed) => failed is { Article: var article }
        && (article is AllRejected or TooFewProcured || (TenderLaw.IsKnown(tender) && article == TooFewLeft(TenderLaw.Pack(tender))));

    /// <summary>The last member's word completes the evaluation.</summary>
    public static Decision<TenderEvent> Finish(LotAct act, CommitteeEvent heard)
    {
        var after = act.Lot.Evaluation!.After(heard, heard.Evolve);
        return !after.Seats.All(IsHeard) ? heard : ImmutableArray.Create<TenderEvent>(
            heard,
            after.Report!.Report.Result is { Admitted: { } admitted } && after.First is null
                // It is public, and no member's name is.
                ? new FirstEnvelopeJudged(act.Id, admitted) { At = act.At, By = Actor.Platform }
            : after.Report.Report.Result is { } result
                ? new EvaluationCompleted(act.Id, result) { At = act.At, By = act.Actor }
                : new LotFailed(act.Id, TooFewLeft(TenderLaw.Pack(act.Tender)))
                {
                    At = act.At,
                    // It is public too; committees of the first four editions left the last signer's name in it.
                    By = after.Edition >= 5 ? Actor.Platform : act.Actor,
                });
    }

    /// <summary>Until when nobody's silence counts; null while there is no report.</summary>
    public static DateTimeOffset? SigningEnds(Tender tender, Lot lot) => lot.Evaluation is { Report: { } report } evaluation
        ? TenderOutages.Extend(lot, report.At, report.At + CommitteeRules.Pack(tender, lot).SigningTime + evaluation.SigningPaused)
        : null;

    public static bool IsHeard(Seat seat) => seat.Signed is not null || seat.Silence is not null;
}

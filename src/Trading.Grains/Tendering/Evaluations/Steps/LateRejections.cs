using System.Collections.Immutable;
using Trading.Evaluation.Scoring;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Tells the rejections of the detailed review from those of the preliminary review. Only the latter change a benchmark
/// that the method fixes. A rejection that a bidder can bring about by its answer is late under every method with a
/// benchmark, unless the documents say otherwise.
/// </summary>
internal static class LateRejections
{
    public const string PriceGround = "law.price";

    /// <summary>Returns the bidders rejected late. Without the committee's events, reads the published result.</summary>
    public static ImmutableArray<PartyId> Of(Lot lot) => lot.Evaluation?.Review is { } review
        ? Of(lot, review.Rejections)
        : lot.Award.Published?.Result.RejectedLate ?? [];

    /// <summary>Returns the bidders that would count as rejected late if the review closed with these rejections.</summary>
    public static ImmutableArray<PartyId> Of(Lot lot, ImmutableArray<Rejection> rejections)
    {
        if (lot.Opening!.Stage == OpeningStage.First)
        {
            return [];
        }

        var keepsBenchmark = KeepsBenchmark(lot);
        var ofFirstEnvelope = (lot.Evaluation!.First?.Review.Rejections ?? []).Select(one => one.Bidder);
        if (lot.Terms!.OtherMethod is not StepMethod { LateGrounds: { } grounds })
        {
            var answered = rejections.Where(one => keepsBenchmark && one.Grounds.All(FollowsAnswer));
            return [.. answered.Select(one => one.Bidder).Except(ofFirstEnvelope)];
        }

        // The first review that closed decides, even if a later committee evaluates the lot again.
        var first = lot.Former.Select(one => one.Evaluation).Append(lot.Evaluation)
            .Select(one => one?.FirstRejections).FirstOrDefault(one => one is not null) ?? rejections;
        var early = first
            .Where(one => !one.Grounds.All(ground => IsLate(ground, grounds) || (keepsBenchmark && FollowsAnswer(ground))))
            .Select(one => one.Bidder).Concat(ofFirstEnvelope);
        return [.. rejections.Select(one => one.Bidder).Except(early)];
    }

    /// <summary>
    /// Whether a bidder's answer leaves the benchmark unchanged. The lowest valid price of government procurement is
    /// not such a benchmark, because the law defines it.
    /// </summary>
    public static bool KeepsBenchmark(Lot lot) =>
        EvaluationResultCalculator.RulesOf(lot).KeepsBenchmark && HasFixedBenchmark(lot.Terms!.Evaluation);

    public static bool HasFixedBenchmark(EvaluationMethod method) =>
        method is { AnswersMoveBenchmark: false } and (StepMethod or { Benchmark: not null });

    /// <summary>Returns the bidders that left a fixed benchmark over a price correction, which a bidder can bring about.</summary>
    public static IEnumerable<PartyId> EarlyByCorrection(Lot lot)
    {
        if (lot.Terms!.OtherMethod is not StepMethod { LateGrounds: not null } || lot.Evaluation?.Review is not { } review)
        {
            return [];
        }

        return review.Rejections
            .Where(one => one.Grounds.Any(ground => ground.For.IsEmpty || ground.Ground == PriceCorrectionRules.Ground))
            .Select(one => one.Bidder).Except(Of(lot));
    }

    /// <summary>Returns a notice for each bid whose rejection followed its bidder's answer and left the benchmark alone.</summary>
    public static IEnumerable<EvaluationFinding> Findings(Lot lot)
    {
        if (!KeepsBenchmark(lot) || lot.Evaluation!.Review is not { } review)
        {
            return [];
        }

        var method = lot.Terms!.Evaluation;
        var lacksScores = method is { Benchmark.BestBids: not null, HasTwoOpenings: false };
        var (chinese, english) = lacksScores
            ? ("该投标被否决后没有评分，不能参加按得分选取的基准价。请核实投标人是否借此改变排序。",
                "The rejected bid has no scores, so it is not among the best bids that make the benchmark. Check whether this was intended.")
            : ("该投标因投标人对报价的答复被否决，其报价仍按规则计入基准价。",
                "The bid was rejected over its bidder's answer about its price, and still counts in the benchmark.");
        return from bidder in review.Rejections.Where(one => one.Grounds.All(FollowsAnswer)).Select(one => one.Bidder).Intersect(Of(lot))
               select new EvaluationFinding(
                   $"benchmark {bidder}", FindingWeight.Notice, null, [bidder], EvaluationThresholdIds.PlatformDefault, chinese, english);
    }

    /// <summary>Returns a ground that the method names but that neither the law nor the documents define, or null.</summary>
    public static string? FindUnknownGround(LotTerms terms) => ((terms.OtherMethod as StepMethod)?.LateGrounds ?? [])
        .Except(EvaluationRulePack.All.Where(pack => !pack.Kind.IsProcurement()).SelectMany(pack => pack.Grounds)
            .Concat(terms.Review ?? []).Select(one => one.Id))
        .FirstOrDefault(id => id != CreditCheckRules.Ground);

    private static bool FollowsAnswer(RejectionGround found) =>
        found is { Ground: PriceCorrectionRules.Ground } or { Ground: PriceGround or "law.low_price", For.IsEmpty: false };

    // A rejection without votes follows from a price correction, whether the bidder refused it or it exceeds the ceiling.
    private static bool IsLate(RejectionGround found, ImmutableArray<string> grounds) => found.For.IsEmpty
        ? grounds.Contains(PriceCorrectionRules.Ground)
        : found.Ground == PriceGround || grounds.Contains(found.Ground);
}

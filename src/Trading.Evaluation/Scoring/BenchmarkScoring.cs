using System.Collections.Immutable;
using Trading.Evaluation.PriceMethods;

namespace Trading.Evaluation.Scoring;

/// <summary>Runs a <see cref="BenchmarkMethod"/> as the price step of an <see cref="EvaluationMethod"/>.</summary>
internal static class BenchmarkScoring
{
    /// <param name="points">The committee's points; null before it has scored.</param>
    public static MethodResult Of(
        BenchmarkMethod method, ImmutableArray<BidResult> bids, MethodBids input, IReadOnlyDictionary<string, BidderPoints>? points = null)
    {
        if (method.BestBids is not null && points is null)
        {
            var step = ScoreStep.Of(
                "awaits_marks", ImmutableArray<string>.Empty, "评标基准价取决于评委的评分，评分之后才能计算价格分",
                "The benchmark depends on the committee's scores, so prices are scored only with the ranking");
            return new MethodResult([step], bids);
        }

        var late = RejectedLate(input);
        var best = method.BestBids?.SelectFrom(
        [
            .. from bid in bids
               where bid.Standing == BidStanding.Scored || (late.Contains(bid.Bidder) && points!.ContainsKey(bid.Bidder))
               select points![bid.Bidder],
        ]);
        return method.Parts is not { } parts ? Score(method, bids, input, best) : PricePartScoring.Of(parts, bids, input, (part, priced) =>
            part.PriceIn(input.CeilingParts) is var ceiling && ceiling is null && method.NeedsCeiling
                ? throw new ArgumentException($"ceiling_parts: lacks {part.Part}, and the benchmark is made of it.", nameof(input))
                : Score(method with { Parts = null, FullScore = part.Points }, priced, input with { Ceiling = ceiling }, best));
    }

    private static HashSet<string> RejectedLate(MethodBids input) =>
        [.. input.Bids.Where(bid => input.KeepsBenchmark && bid.RejectedLate).Select(bid => bid.Bidder)];

    private static MethodResult Score(BenchmarkMethod method, ImmutableArray<BidResult> bids, MethodBids input, HashSet<string>? best)
    {
        if (method.NeedsCeiling && input.Ceiling is null)
        {
            throw new ArgumentException("ceiling_yuan: is missing, and the benchmark is made of it.", nameof(input));
        }

        if (input.Drawn.Coefficient is null ? method.NeedsDraw : !method.Coefficients.Contains(input.Drawn.Coefficient.Value))
        {
            throw new ArgumentException(
                $"drawn.coefficient: is one of the method's, {string.Join(", ", method.Coefficients)}.", nameof(input));
        }

        var draw = new BenchmarkDraw(input.Drawn.Coefficient ?? method.Coefficients[0])
        {
            CeilingWeight = input.Drawn.CeilingWeight,
            Values = input.Drawn.Values ?? [],
            Bidders = input.Drawn.Bidders,
            Order = input.Drawn.Order,
        };
        var late = RejectedLate(input);
        var result = method.Score(
            [
                .. bids.Select(bid => new BenchmarkBid(
                    bid.Bidder, bid.Standing == BidStanding.NotPassed ? null : bid.Price, bid.Standing != BidStanding.NotConforming)
                {
                    IsOutsideBenchmark = best?.Contains(bid.Bidder) == false,
                    IsRejectedLate = late.Contains(bid.Bidder),
                }),
            ],
            input.Ceiling, draw);
        var explained = BenchmarkExplanation.Of(method, input.Ceiling, result);
        return explained with
        {
            Prices = result,
            Bids =
            [
                .. bids.Zip(explained.Bids, (bid, scored) => bid with { Value = scored.Value, Steps = [.. bid.Steps, .. scored.Steps] }),
            ],
        };
    }
}

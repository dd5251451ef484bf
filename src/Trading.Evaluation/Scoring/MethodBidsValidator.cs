using System.Globalization;
using Trading.Evaluation.PriceMethods;

namespace Trading.Evaluation.Scoring;

/// <summary>Validates the bids of an evaluation against the rules that all evaluation methods share.</summary>
internal static class MethodBidsValidator
{
    public static IEnumerable<MethodFault> Validate(MethodBids input)
    {
        if (input.Ceiling is { Fen: <= 0 })
        {
            yield return new MethodFault("ceiling_yuan", "is positive");
        }

        if (input.Bids.IsDefault || input.Bids.Length is 0 or > BenchmarkMethod.MaxBids)
        {
            yield return new MethodFault("bids", $"has 1 to {BenchmarkMethod.MaxBids} bids");
            yield break;
        }

        if (input.Figures is { } figures && !AreValid(figures, [.. input.Bids.Select(bid => bid.Bidder)]))
        {
            yield return new MethodFault("figures", $"must list up to {MethodFigure.MaxCount} values of known bidders, each once");
        }

        var seen = new HashSet<string>();
        for (var i = 0; i < input.Bids.Length; i++)
        {
            if (FindBidError(input.Bids[i], seen) is { } fault)
            {
                yield return new MethodFault(
                    string.Create(CultureInfo.InvariantCulture, $"bids[{i}].{fault.Parameter}"), fault.Reason);
            }
        }
    }

    /// <param name="seen">The bidders of the earlier bids. This bid's bidder is added.</param>
    private static MethodFault? FindBidError(MethodBid bid, HashSet<string> seen)
    {
        if (bid.Bidder.Length is 0 or > 64)
        {
            return new MethodFault("bidder", "has 1 to 64 characters");
        }

        if (!seen.Add(bid.Bidder))
        {
            return new MethodFault("bidder", $"{bid.Bidder} is there twice");
        }

        if (bid.Price is { Fen: <= 0 })
        {
            return new MethodFault("price_yuan", $"is positive; {bid.Bidder} has {bid.Price}");
        }

        if (bid.Price is null && bid.Stated is not null)
        {
            return new MethodFault("stated", $"{bid.Bidder} has no price_yuan to correct");
        }

        if (bid.Stated?.Fault() is { } stated)
        {
            return new MethodFault($"stated.{stated.Parameter}", stated.Reason);
        }

        if (bid.Parts.Any(part => part.Price.Fen < 0))
        {
            return new MethodFault("parts", "no part is negative");
        }

        if (bid.Parts.DistinctBy(part => part.Part).Count() != bid.Parts.Length)
        {
            return new MethodFault("parts", "each part is there once");
        }

        if (bid.Deviations.DistinctBy(one => one.Deviation).Count() != bid.Deviations.Length)
        {
            return new MethodFault("deviations", "each deviation is there once");
        }

        return null;
    }

    private static bool AreValid(IReadOnlyCollection<MethodFigure> figures, HashSet<string> bidders) =>
        figures.Count <= MethodFigure.MaxCount
        && figures.All(one => one is not null && (one.Bidder is null || bidders.Contains(one.Bidder)))
        && figures.DistinctBy(one => (one.Name, one.Bidder)).Count() == figures.Count;
}

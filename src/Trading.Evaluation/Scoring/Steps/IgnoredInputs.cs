namespace Trading.Evaluation.Scoring;

/// <summary>Finds the inputs that a method never reads, so that nobody believes that they counted.</summary>
internal static class IgnoredInputs
{
    /// <summary>Returns the JSON names of the ignored inputs.</summary>
    public static IEnumerable<string> Of(EvaluationMethod method, MethodBids input)
    {
        var (steps, bids, drawn) = (method as StepMethod, input.Bids, input.Drawn);
        var policy = method.Policy ?? (method as TechnicalThenLowestPrice)?.Price.Policy;
        (string Name, bool IsGiven, bool IsRead)[] inputs =
        [
            ("supplier", bids.Any(bid => bid.Supplier != default), policy is not null || steps?.ReadsSupplierSize == true),
            ("domestic", bids.Any(bid => bid.Domestic), policy is not null),
            ("deviations", bids.Any(bid => !bid.Deviations.IsEmpty), method is LowestEvaluatedPrice or TechnicalThenLowestPrice),
            ("parts", bids.Any(bid => !bid.Parts.IsEmpty), !method.ScoredParts.IsEmpty || method.CostReview is not null),
            ("rejected_late", bids.Any(bid => bid.RejectedLate), steps?.LateGrounds is not null || input.KeepsBenchmark),
            ("received", input.Received is not null, steps?.Parsed.Reads(StepNames.Received) == true),
            ("drawn.coefficient", drawn.Coefficient is { Sign: not 0 }, method.Benchmark is not null),
            ("drawn.ceiling_weight", drawn.CeilingWeight is not null, method.Benchmark is not null),
            ("drawn.bidders", !drawn.Bidders.IsEmpty, method.Benchmark is not null),
            ("drawn.values", drawn.Values is [_, ..], !method.Draws.IsEmpty),
            ("drawn.tie_order", !drawn.TieOrder.IsEmpty, method.Transaction.IsProcurement()),
            .. (input.Figures ?? []).Select(one => one.Name).Distinct()
                .Select(name => ($"figures.{name}", true, steps is not null && CanAskFor(steps, name))),
        ];
        return inputs.Where(one => one.IsGiven && !one.IsRead).Select(one => one.Name);
    }

    private static bool CanAskFor(StepMethod method, string name) =>
        method.Figures.Any(figure => figure.Name == name) || method.Parsed.Defines(StepNames.InEnglish(name))
        || name.StartsWith("line_", StringComparison.Ordinal);
}

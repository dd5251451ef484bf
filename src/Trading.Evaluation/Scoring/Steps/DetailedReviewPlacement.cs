using System.Collections.Immutable;

namespace Trading.Evaluation.Scoring;

/// <summary>Decides where the bids that were rejected late leave a method that states no detailed review.</summary>
internal static class DetailedReviewPlacement
{
    private const string Benchmark = "benchmark";

    /// <summary>
    /// Adds the stage after the benchmark. Without a benchmark, it follows the values and checks that come directly
    /// after the last review, so that a mean or a lowest price is fixed whatever its name.
    /// </summary>
    public static ImmutableArray<MethodStep> AddTo(ImmutableArray<MethodStep> steps)
    {
        if (steps.Any(step => step is StageStep { Stage: MethodStage.DetailedReview }))
        {
            return steps;
        }

        var list = steps.ToList();
        var review = list.FindLastIndex(step => step is StageStep { Stage: MethodStage.Review });
        var benchmark = list.FindIndex(review + 1, step => step is LetStep { Name: Benchmark });
        var place = benchmark >= 0 ? benchmark + 1 : list.FindIndex(review + 1, step => step is not (LetStep or CheckStep));
        return place < 0 ? steps : steps.Insert(place, new StageStep(MethodStage.DetailedReview));
    }
}

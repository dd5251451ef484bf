using Trading.Grains.Evaluations;

namespace Trading.Grains.Tenders;

/// <summary>The replacement of a member who had scored or seen the ranking.</summary>
/// <param name="Ranked">The evaluation just before, if it had a ranking; otherwise null.</param>
internal sealed record LateReplacement(MemberReplaced Event, Evaluations.Evaluation? Ranked)
{
    /// <summary>Returns the replacement if it is a late one. A first envelope's scores outlast their member.</summary>
    public static IEnumerable<LateReplacement> Of(MemberReplaced replaced, Evaluations.Evaluation before)
    {
        var wasRanked = before.Stage is EvaluationStage.Summary or EvaluationStage.Signing;
        var hadScored = before.First is null
            && before.Seats.Any(seat => seat.Number == replaced.Number && (seat.Committed is not null || seat.Sheets.Any()));
        return before.Rules.HoldsDecisiveActs && (wasRanked || hadScored)
            ? [new(replaced, wasRanked ? before with { Replacements = [] } : null)]
            : [];
    }
}

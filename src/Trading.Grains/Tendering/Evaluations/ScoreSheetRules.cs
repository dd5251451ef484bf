using Trading.Evaluation.Scoring;
using Trading.Grains.Shell;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Rules for score sheets (评分), which are submitted sealed, opened together and changed only on statutory grounds.
/// </summary>
internal static class ScoreSheetRules
{
    public static Refusal Malformed(MarkFault fault) =>
        EvaluationRefusal.MarksMalformed.With("problem", fault.Problem).With("bidder", fault.Bidder).With("item", fault.Item);
}

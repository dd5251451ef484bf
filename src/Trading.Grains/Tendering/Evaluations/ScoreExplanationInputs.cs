using Trading.Evaluation.Scoring;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>Provides the inputs of a lot's scores (得分由来) to authorized viewers.</summary>
public static class ScoreExplanationInputs
{
    /// <summary>
    /// Returns the inputs from which the lot's scores were calculated; null if the viewer may not see them or no bid is
    /// ranked. The committee and supervisor see them once the score sheets are opened. Everyone sees them once
    /// candidates are published, unless the notice names only the winner.
    /// </summary>
    /// <param name="actor">The viewer; null for an anonymous visitor.</param>
    public static MethodCase? Of(Tender tender, LotId id, Actor? actor)
    {
        if (tender.Lots.GetValueOrDefault(id) is not { Terms: { } terms } lot)
        {
            return null;
        }

        return lot.Award.Published is { } published && ProcurementMethodDefinition.Of(tender).HasPublicOpening
                ? new MethodCase(
                    terms.Evaluation,
                    EvaluationResultCalculator.WithDrawnTies(tender, lot),
                    EvaluationResultAnonymizer.Of(lot, published.Result).Marks)
            // In a two-envelope evaluation, bids cannot be ranked until the prices are opened. Until then, the scores
            // are in the report on the first envelopes.
            : lot.Evaluation is { IsScored: true } evaluation && (!terms.Evaluation.HasTwoOpenings || evaluation.First is { ArePricesOpen: true })
                && actor is not null && EvaluationViews.SeesSheets(tender, lot, actor) && MajorityScoreRules.Undecided(tender, lot) is null
                ? new MethodCase(terms.Evaluation, EvaluationResultCalculator.BidsOf(tender, lot), EvaluationResultCalculator.ScoresOf(tender, lot))
            : null;
    }
}

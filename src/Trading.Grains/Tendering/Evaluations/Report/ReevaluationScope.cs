using System.Collections.Immutable;
using Trading.Evaluation.Scoring;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The part of an evaluation that a re-evaluation order reopens. The committee stays the same, and the rest of its work
/// is kept.
/// </summary>
/// <param name="Criteria">
/// The ids of the reopened scoring criteria. If omitted, no criterion is reopened when <paramref name="Review"/> is
/// true, and all criteria are reopened otherwise.
/// </param>
/// <param name="Bidders">The bids to which the order is limited; all bids if omitted.</param>
/// <param name="Review">True if the preliminary review of these bids is reopened.</param>
public sealed record ReevaluationScope(ImmutableArray<string>? Criteria = null, ImmutableArray<PartyId>? Bidders = null, bool? Review = null)
{
    /// <summary>Checks whether the re-evaluation reopens the given bidder's score on the given criterion.</summary>
    public bool Covers(string bidder, string item) => Covers(item) && Includes(new PartyId(bidder));

    internal bool ReopensScores() => Criteria is not null || Review != true;

    internal bool Includes(PartyId bidder) => Bidders?.Contains(bidder) ?? true;

    /// <summary>
    /// Validates the scope of a partial re-evaluation. It is refused if it names an unknown criterion or bidder, or
    /// includes a criterion that was scored anonymously. It must also stay within what the legal ground for the
    /// re-evaluation allows.
    /// </summary>
    internal Refusal? Check(Tender tender, Lot lot, ReevaluationCause cause)
    {
        if (cause.IsNew)
        {
            return EvaluationRefusal.ReevaluationNotPartial;
        }

        // A public archive shows the order but withholds the committee's work. The restricted archive checks the rest.
        var isEvaluationWithheld = lot is { Evaluation: null, Award.Published.Result.Rules.AllowsPartialReevaluation: true };
        if (!isEvaluationWithheld && CheckAgainstEvaluation(tender, lot) is { } refusal)
        {
            return refusal;
        }

        var isBeyondCause = Review == true && cause.Id == "marks" || ReopensScores() && cause.Id is not ("marks" or "method");
        return isBeyondCause ? EvaluationRefusal.ReevaluationScopeBeyondCause with { Article = cause.Source } : null;
    }

    private Refusal? CheckAgainstEvaluation(Tender tender, Lot lot)
    {
        if (ReevaluationChoices.Of(tender, lot) is not { } choices
            || lot.Evaluation!.IsBlind && ScoreSheetSchema.BlindItems(lot.Terms!).Any(item => Covers(item.Id)))
        {
            return EvaluationRefusal.ReevaluationNotPartial;
        }

        var bids = choices.Bidders.Where(bidder => Review == true || !EvaluatedBidSelector.IsRejected(lot, bidder));
        var reopensNothing = Criteria is null && Bidders is null && Review != true || ReopensScores() && choices.Criteria.IsEmpty;
        var namesOthers = !IsSubset(Criteria, choices.Criteria.Select(item => item.Id)) || !IsSubset(Bidders, bids);
        return reopensNothing || namesOthers ? EvaluationRefusal.ReevaluationScopeInvalid : null;
    }

    internal bool Covers(string item) => Criteria?.Contains(item) ?? Review != true;

    private static bool IsSubset<T>(ImmutableArray<T>? named, IEnumerable<T> known) =>
        named is not { } list || !list.IsDefaultOrEmpty && list.Intersect(known).Count() == list.Length;
}

/// <summary>The criteria and bids that a <see cref="ReevaluationScope"/> may name.</summary>
public sealed record ReevaluationChoices(ImmutableArray<ScoreItem> Criteria, ImmutableArray<PartyId> Bidders)
{
    /// <summary>
    /// Returns the criteria and bids to which a partial re-evaluation can be limited. Returns null if the evaluation is
    /// unfinished or can only be repeated in full.
    /// </summary>
    internal static ReevaluationChoices? Of(Tender tender, Lot? lot)
    {
        if (lot is not { Evaluation: { IsCompleted: true, Rules.AllowsPartialReevaluation: true, Review: { } review } evaluation })
        {
            return null;
        }

        // A re-evaluation order that withdraws a published result is itself public. If supplier names are confidential,
        // the order must not name any, so offer no bidders to choose from.
        var isConfidential = lot.Award.Published is not null && !ProcurementMethodDefinition.Of(tender).HasPublicOpening;
        return new(
            evaluation.IsMarked ? ScoreSheetSchema.Of(tender, lot).Items.Items : [],
            isConfidential
                ? []
                : [
                    .. EvaluatedBidSelector.BeforeCommittee(tender, lot)
                        .Select(bid => bid.Bidder)
                        .Union(review.Rejections.Select(one => one.Bidder))
                ]);
    }
}

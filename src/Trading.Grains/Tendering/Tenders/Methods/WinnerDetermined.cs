using System.Collections.Immutable;
using Trading.Evaluation.Scoring;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// The winner was determined (确定成交供应商) under a procurement method that keeps the ranking confidential. This event holds
/// the order of all candidates and is not published. The public notice that follows states only the winner and its
/// price.
/// </summary>
/// <param name="Candidates">The suppliers that can still win, the winner first.</param>
/// <param name="Until">
/// The end of the notice period. It is copied from <see cref="PublishCandidates"/>, as are the parameters after it.
/// </param>
[Title("确定成交供应商", "Winner determined")]
[Visible(Visibility.Restricted)]
[ReplayCheck("candidates")]
public sealed record WinnerDetermined(
    LotId Lot, ImmutableArray<PartyId> Candidates, DateTimeOffset Until, ImmutableArray<PublishedMember>? Committee = null, TieChoice? Ties = null,
    DateOnly? Determined = null, ResultNotice? Notice = null) : LotEvent(Lot)
{
    /// <summary>
    /// The ranked bidders that were skipped because they had already won, or were set to win, the maximum number of
    /// lots (兼投不兼中); null if there are none.
    /// </summary>
    public ImmutableArray<PartyId>? Skipped { get; init; }

    internal override Lot Evolve(Lot lot) => lot with { Award = lot.Award with { Determined = this } };

    internal override TenderCommand ToCommand(IReplayContext replay) => new PublishCandidates(Lot, Until, Committee, Ties, Determined, Notice);

    /// <summary>
    /// Returns the events that publish a result. If the procurement method has no public opening, the public notice
    /// names only the winner, and a separate confidential event holds the order of all candidates.
    /// </summary>
    internal static Decision<TenderEvent> Of(LotCommandContext act, CandidatesPublished result)
    {
        if (ProcurementMethodDefinition.Of(act.Tender).HasPublicOpening)
        {
            return result;
        }

        var remaining = result.Candidates;
        return ImmutableArray.Create<TenderEvent>(
            new WinnerDetermined(
                act.Id, remaining, result.Until, result.Committee, result.Ties, result.Determined,
                result.Notice) { Skipped = result.Skipped, At = act.At, By = act.Actor },
            result with
            {
                Candidates = [remaining[0]],
                Result = Redact(result.Result, remaining[0]),
                Ties = null,
                Skipped = null,
                Consortium = ConsortiumMembership.Of(act.Lot, remaining[0])
            });
    }

    /// <summary>Returns the public part of a result: the winner, its price and any score.</summary>
    private static EvaluationResult Redact(EvaluationResult result, PartyId winner) => new(
        null, null, [], [], [Redact(result.Ranking.First(one => one.Bid.Bidder == winner.Value), !result.Marks.IsEmpty)]) { Edition = result.Edition };

    /// <summary>
    /// Redacts the winner's ranking entry for publication. Only the total score is kept, because the price score would
    /// reveal the lowest offer, which may be an unsuccessful supplier's.
    /// </summary>
    private static RankedBid Redact(RankedBid place, bool isScored) => !isScored ? place with { IsShared = false, DecidedBy = null }
        : new RankedBid(place.Rank, place.Bid with { Technical = 0, Business = 0, PriceScore = 0 }, 0, 0, 0, place.Total, null, IsShared: false);
}

using System.Collections.Immutable;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Evaluations;

/// <summary>A member of a committee whose evaluation is still in progress.</summary>
/// <param name="Pseudonym">
/// An anonymous id. It differs for each committee and for each successive holder of a seat.
/// </param>
public sealed record ActiveCommitteeSeat(Digest Certificate, string Pseudonym)
{
    /// <summary>
    /// Returns the seats of a lot's committee; empty once the evaluation is complete or the lot has ended.
    /// </summary>
    internal static ImmutableArray<ActiveCommitteeSeat> In(Lot lot) =>
        lot is { Stage: < LotStage.Evaluated, Evaluation: { IsCompleted: false } evaluation }
            ? [
                .. evaluation.Seats.Select(seat => new ActiveCommitteeSeat(
                    seat.Member.Certificate, $"{lot.Former.Length} {seat.Number} {seat.Since.UtcTicks}"))
            ]
            : [];
}

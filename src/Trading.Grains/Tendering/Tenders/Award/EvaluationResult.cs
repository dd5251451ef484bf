using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// The result of an evaluation: exact prices, scores and ranking, in enough detail for anyone to recompute it.
/// </summary>
/// <param name="Coefficient">
/// The coefficient of the benchmark price: the value drawn at the opening, or the fixed value if the method has only
/// one. Null if the method uses no benchmark.
/// </param>
/// <param name="Prices">
/// The price scores calculated against the benchmark price, with every intermediate value; null if the method uses no
/// benchmark.
/// </param>
/// <param name="Marks">All scores, by member number; empty if bids are ranked by price only.</param>
/// <param name="Points">The points of each scored bid, with every step of the calculation.</param>
/// <param name="Ranking">Totals and ranks, best first.</param>
public sealed record EvaluationResult(
    Rational? Coefficient,
    BenchmarkResult? Prices,
    ImmutableArray<ExpertMark> Marks,
    ImmutableArray<BidderPoints> Points,
    ImmutableArray<RankedBid> Ranking)
{
    /// <summary>
    /// The edition of the evaluation rules (<see cref="Evaluations.Evaluation.Edition"/>); null for editions before 5,
    /// which did not resolve ties.
    /// </summary>
    public int? Edition { get; init; }

    internal CommitteeSwitches Rules => new(Edition);

    /// <summary>The bids the committee rejected, with grounds and reasons; null where it rejected none.</summary>
    public ImmutableArray<Rejection>? Rejections { get; init; }

    /// <summary>
    /// The committee's decisions to refuse a bid its price deduction while leaving the bid valid; null if there are
    /// none.
    /// </summary>
    public ImmutableArray<Rejection>? Denials { get; init; }

    /// <summary>
    /// The valid bids that screening (评标入围) did not admit to the evaluation; null if the lot has no screening.
    /// </summary>
    public ImmutableArray<PartyId>? ScreenedOut { get; init; }

    /// <summary>The bids that a step of the method excluded; null if there are none.</summary>
    public ImmutableArray<PartyId>? Excluded { get; init; }

    /// <summary>The rejected bids that still count in the steps before the detailed review; null if there are none.</summary>
    public ImmutableArray<PartyId>? RejectedLate { get; init; }

    /// <summary>The values that the committee established for the method; null if it needed none.</summary>
    public ImmutableArray<MethodFigure>? Figures { get; init; }

    /// <summary>
    /// The bidders that lost their place in the evaluation to others, because they had reached the maximum number of
    /// lots that one bidder may win. Null if there are none.
    /// </summary>
    public ImmutableArray<PartyId>? ReplacedAtLimit { get; init; }

    /// <summary>
    /// The committee's opinion of each candidate, if evaluation and award are separate (评定分离); otherwise null.
    /// </summary>
    public ImmutableArray<CandidateOpinion>? Opinions { get; init; }

    /// <summary>How the committee's vote ordered tied bids; null if it did not vote.</summary>
    public TieChoice? Ties { get; init; }

    /// <summary>
    /// In a two-envelope tender (双信封), the bidders whose price envelopes are opened; null with a single opening.
    /// </summary>
    public ImmutableArray<PartyId>? Admitted { get; init; }

    /// <summary>
    /// The corrections made where a price inside a bid differed from the bid's summary (opening list). Each was
    /// confirmed by the bidder, unless its bid was rejected and counts only in the benchmark. Null if there are none.
    /// </summary>
    public ImmutableArray<ContradictoryPrice>? Corrections { get; init; }

    /// <summary>
    /// The order in which the committee saw the bids when it scored them anonymously, one criterion at a time (逐项暗评).
    /// It includes the keys from which that order was derived. Null for other kinds of scoring.
    /// </summary>
    public ImmutableArray<BlindOrder>? BlindOrders { get; init; }
}

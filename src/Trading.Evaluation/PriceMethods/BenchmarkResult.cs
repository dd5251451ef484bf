using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Trading.Evaluation.PriceMethods;

/// <summary>A bid as input to a benchmark method.</summary>
/// <param name="Bidder">The bidder's id; unique within one scoring.</param>
/// <param name="Price">The price read at the opening; null where the bid could not be opened.</param>
/// <param name="Conforming">Whether the bid passed the preliminary review.</param>
public sealed record BenchmarkBid(string Bidder, Money? Price, bool Conforming = true)
{
    /// <summary>
    /// Whether the bid is scored but left out of the benchmark calculation. See <see cref="BestBids"/>.
    /// </summary>
    internal bool IsOutsideBenchmark { get; init; }

    /// <summary>Whether the bid was rejected late, so that it counts in the benchmark but gets no score.</summary>
    internal bool IsRejectedLate { get; init; }
}

/// <summary>Whether a bid has a score, or why not.</summary>
[JsonConverter(typeof(SnakeCaseEnumConverter<BidStanding>))]
public enum BidStanding
{
    Scored,

    /// <summary>The bid could not be opened.</summary>
    NoPrice,

    /// <summary>The bid did not pass the preliminary review.</summary>
    NotConforming,

    /// <summary>The price is above the ceiling (实施条例 51).</summary>
    AboveCeiling,

    /// <summary>
    /// The bid failed the review of its first envelope in a two-envelope tender, so its price stays sealed or is
    /// ignored.
    /// </summary>
    NotPassed,

    /// <summary>A <c>check</c> or <c>take</c> step of the method excluded the bid.</summary>
    Excluded,
}

/// <summary>The price score of one bid. Deviation, points and score are set only if the bid was scored.</summary>
/// <param name="Bidder">The bidder's id.</param>
/// <param name="Standing">Whether the bid was scored and, if not, why.</param>
/// <param name="Price">The bid price, or null if the bid could not be opened.</param>
/// <param name="Deviation">
/// The price's deviation D from the benchmark as a fraction, rounded as the method specifies. For example, −0.001549…
/// means 0.1549 % below the benchmark.
/// </param>
/// <param name="Points">
/// The points before floor, cap and rounding: F − |D|·100·E, where F is the full score, D the deviation and E the
/// deduction per percent.
/// </param>
/// <param name="Score">The points after floor, cap and rounding.</param>
public sealed record BenchmarkScore(
    string Bidder,
    BidStanding Standing,
    Money? Price,
    Rational? Deviation = null,
    Rational? Points = null,
    Rational? Score = null);

/// <summary>
/// The result of benchmark price scoring, with every intermediate value exact so that it can be checked by hand.
/// Prices, mean and benchmark are in yuan. The mean, composed price and benchmark are null if no bid is eligible for
/// the mean.
/// </summary>
/// <param name="Population">
/// The bidders eligible for the mean before the highest and lowest prices are dropped, in bid order.
/// </param>
/// <param name="DroppedHighest">
/// The bidders excluded from the mean for having the highest prices, highest first.
/// </param>
/// <param name="DroppedLowest">The bidders excluded from the mean for having the lowest prices, lowest first.</param>
/// <param name="Mean">
/// The mean M of the prices that remain after the highest and lowest are dropped. If the method's <c>Sample</c> setting
/// draws some of those bids, only the drawn prices are averaged.
/// </param>
/// <param name="Composed">
/// The weighted sum of the price ceiling A and the mean M: A·w + M·(1 − w). It equals the mean if the ceiling's weight
/// w is zero, and equals the benchmark if the method has a formula.
/// </param>
/// <param name="Coefficient">The drawn coefficient K by which the benchmark is lowered.</param>
/// <param name="Benchmark">The benchmark price B, in yuan.</param>
/// <param name="Scores">The price score of each bid, in bid order.</param>
public sealed record BenchmarkResult(
    ImmutableArray<string> Population,
    ImmutableArray<string> DroppedHighest,
    ImmutableArray<string> DroppedLowest,
    Rational? Mean,
    Rational? Composed,
    Rational Coefficient,
    Rational? Benchmark,
    ImmutableArray<BenchmarkScore> Scores)
{
    /// <summary>The drawn weight of the price ceiling (w); null if the method draws none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Rational? CeilingWeight { get; init; }

    /// <summary>
    /// The bidders whose prices were drawn at random for the benchmark: either a sample to average, or the single bid
    /// that <c>AbcComposition</c> uses. Omitted if none was drawn.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public ImmutableArray<string> Drawn { get; init; }

    /// <summary>The drawn coefficients of a formula; omitted if it draws none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public ImmutableArray<DrawnValue> Values { get; init; }

    /// <summary>
    /// The randomly drawn order of bidders that the formula uses to sample bids. It is omitted if the formula takes no
    /// sample.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public ImmutableArray<string> Order { get; init; }
}

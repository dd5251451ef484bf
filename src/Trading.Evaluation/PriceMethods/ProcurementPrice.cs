using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Evaluation.Scoring;

namespace Trading.Evaluation.PriceMethods;

/// <summary>The category of what is procured, which determines the statutory limits.</summary>
[JsonConverter(typeof(SnakeCaseEnumConverter<ProcurementObject>))]
public enum ProcurementObject
{
    Goods,

    Services,

    Works,
}

/// <summary>The supplier's category under the small-enterprise policy (财库〔2020〕46号).</summary>
[JsonConverter(typeof(SnakeCaseEnumConverter<SupplierSize>))]
public enum SupplierSize
{
    Other,

    /// <summary>A small or micro enterprise (小微企业).</summary>
    SmallMicro,

    /// <summary>A joint bid or a subcontract that gives 30 % or more to small or micro enterprises.</summary>
    SharedWithSmallMicro,
}

/// <summary>
/// The price scoring method of government procurement (低价优先法, 87号令 第五十五条): score = lowest adjusted price ÷ the bid's
/// adjusted price × full points. An adjusted price is the bid price less the policy deductions. Each deduction is a
/// fraction of the original price, and the deductions are added together. The contract is made at the original price.
/// </summary>
public sealed record ProcurementPrice
{
    public required ProcurementObject Object { get; init; }

    /// <summary>The full price score, awarded to the bid with the lowest price after policy deductions.</summary>
    public required Rational Points { get; init; }

    /// <summary>
    /// The price deduction for a small or micro enterprise, as a fraction. Leave it at the default, 0, if the purchase
    /// is reserved for such enterprises.
    /// </summary>
    public Rational SmallMicro { get; init; }

    /// <summary>
    /// The price deduction, as a fraction, for a bid that gives 30 % or more of the contract to small or micro
    /// enterprises. Default: 0.
    /// </summary>
    public Rational SharedWithSmallMicro { get; init; }

    /// <summary>
    /// The price deduction for a domestic product (国办发〔2025〕34号), as a fraction. The default, 0, means that no
    /// deduction applies.
    /// </summary>
    public Rational Domestic { get; init; }

    /// <summary>The number of decimals to which the score is rounded, half up. Default: 2.</summary>
    public int ScoreDecimals { get; init; } = 2;

    /// <summary>
    /// Whether the purchase is made at a fixed price, in which case price carries no points (87号令 第五十五条). Default:
    /// false.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFixed { get; init; }

    /// <summary>The prices that are scored separately, each with its share of the points; default: the total price is scored.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<ScoredPart>? Parts { get; init; }

    /// <summary>
    /// If set, a bid's score is proportional to its discount divided by the highest discount. By default, it is
    /// proportional to the lowest price divided by the bid's price.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DiscountScore? Discount { get; init; }

    /// <summary>
    /// The price deductions that government policy grants when bids are compared, such as for small enterprises and
    /// domestic products.
    /// </summary>
    [JsonIgnore]
    public PolicyDeductions Policy => new()
    {
        Object = Object, SmallMicro = SmallMicro, SharedWithSmallMicro = SharedWithSmallMicro, Domestic = Domestic,
    };

    /// <summary>Creates a method with the statutory minimum deductions.</summary>
    public static ProcurementPrice Customary(ProcurementObject procured, Rational points)
    {
        var policy = PolicyDeductions.Customary(procured);
        return new ProcurementPrice
        {
            Object = procured, Points = points, SmallMicro = policy.SmallMicro, SharedWithSmallMicro = policy.SharedWithSmallMicro,
            Domestic = policy.Domestic,
        };
    }

    internal IEnumerable<MethodFault> Faults() =>
    [
        .. MethodFault.Check(Points.Sign == (IsFixed ? 0 : 1), "price.points", IsFixed ? "is 0 at a fixed price" : "is positive"),
        .. Policy.Faults("price"),
        .. MethodFault.Check(ScoreDecimals is >= 0 and <= 10, "price.score_decimals", "lies from 0 to 10"),
        .. ScoredPart.Validate(Parts, Points, "price.parts"),
        .. MethodFault.Check(
            Discount is null || (Discount is { Base.Fen: > 0, Decimals: >= 0 and <= 4 } && Parts is null && !IsFixed),
            "price.discount", "needs a positive base_yuan and 0 to 4 decimals, and excludes parts and a fixed price"),
    ];

    internal MethodResult Score(ImmutableArray<BidResult> bids, MethodBids input, IReadOnlyDictionary<string, MethodBid> facts)
    {
        if (Parts is null && Discount is null)
        {
            return ByLowest(bids, facts);
        }

        // Add the preferential deduction on each bid's total price to the explanation of its score, because the report
        // and the result notice state that deduction.
        ImmutableArray<BidResult> adjusted =
            [.. bids.Select(bid => bid.Standing == BidStanding.Scored ? bid with { Steps = bid.Steps.Add(Policy.Explain(bid, facts[bid.Bidder])) } : bid)];
        return Parts is { } parts
            ? PricePartScoring.Of(parts, adjusted, input, (part, priced) => (this with { Points = part.Points }).ByLowest(priced, facts))
            : ByDiscount(adjusted, facts);
    }

    private MethodResult ByDiscount(ImmutableArray<BidResult> bids, IReadOnlyDictionary<string, MethodBid> facts)
    {
        var discounts = bids.Where(bid => bid.Standing == BidStanding.Scored)
            .ToDictionary(bid => bid.Bidder, bid => Discount!.Of(bid.Price!.Value, Policy.Adjust(bid, facts[bid.Bidder])));
        var highest = discounts.Values.Select(step => step.Result!.Value).DefaultIfEmpty().Max();
        return new MethodResult(
            [
                new ScoreStep(
                    "highest_discount", null, [], highest, [], $"最高下浮率：{ScoreStep.Percent(highest)}", $"The highest discount: {ScoreStep.Percent(highest)}"),
            ],
            [.. bids.Select(bid => discounts.TryGetValue(bid.Bidder, out var own) ? Scored(bid, own) : bid)]);

        // Scores a bid by its discount relative to the highest discount. If no bidder offers a discount, every bid gets
        // full points.
        BidResult Scored(BidResult bid, ScoreStep own)
        {
            var (rate, best) = highest.Sign == 0 ? (Rational.One, Rational.One) : (own.Result!.Value, highest);
            var score = (rate / best * Points).HalfUp(ScoreDecimals);
            return bid with { Value = score, Steps = [.. bid.Steps, own, Explain("{U} ÷ {H} × {F}", score, ("U", rate), ("H", best), ("F", Points))] };
        }
    }

    private MethodResult ByLowest(ImmutableArray<BidResult> bids, IReadOnlyDictionary<string, MethodBid> facts)
    {
        var policy = Policy;
        var adjusted = bids.Where(bid => bid.Standing == BidStanding.Scored)
            .ToDictionary(bid => bid.Bidder, bid => policy.Adjust(bid, facts[bid.Bidder]));
        if (adjusted.Count == 0)
        {
            return new MethodResult([], bids);
        }

        var lowest = adjusted.Values.Min();
        ImmutableArray<string> lowestBidders = [.. adjusted.Where(one => one.Value == lowest).Select(one => one.Key)];
        return new MethodResult(
            [
                ScoreStep.Of(
                    "lowest_bidders",
                    lowestBidders,
                    $"评审价最低：{string.Join("、", lowestBidders)}",
                    $"Lowest after deductions: {string.Join(", ", lowestBidders)}"),
                new ScoreStep(
                    "lowest", null, [], lowest, [], $"评标基准价（最低评审价）：{ScoreStep.Yuan(lowest)}元",
                    $"The lowest price after deductions: {ScoreStep.Yuan(lowest)} yuan"),
            ],
            [
                .. bids.Select(bid => adjusted.TryGetValue(bid.Bidder, out var own)
                    ? Score(bid, facts[bid.Bidder], own, lowest)
                    : bid),
            ]);
    }

    private BidResult Score(BidResult bid, MethodBid facts, Rational adjusted, Rational lowest)
    {
        var score = (lowest / adjusted * Points).HalfUp(ScoreDecimals);
        return bid with
        {
            Value = score,
            Steps =
            [
                .. bid.Steps,
                Policy.Explain(bid, facts),
                Explain("{L} ÷ {V} × {F}", score, ("L", lowest), ("V", adjusted), ("F", Points)),
            ],
        };
    }

    private ScoreStep Explain(string formula, Rational score, params ReadOnlySpan<(string, Rational)> numbers) => ScoreStep.Of(
        "score", $"R = {ScoreStep.Round(formula, ScoreDecimals)}", score,
        $"价格分{score.ToFixed(ScoreDecimals)}分", $"The price score is {score.ToFixed(ScoreDecimals)}", numbers);
}

using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Evaluation.PriceMethods;

namespace Trading.Evaluation.Scoring;

/// <summary>The reference price that a below-cost review compares a bid's price, or a part of it, against.</summary>
[JsonConverter(typeof(SnakeCaseEnumConverter<CostReference>))]
public enum CostReference
{
    /// <summary>
    /// A bid's price, or a part of it, is compared with the mean of the same figure in all scored bids.
    /// </summary>
    Mean,

    /// <summary>Each part of the bid price is compared with the same part of the price ceiling.</summary>
    Ceiling,
}

/// <summary>
/// A threshold for the below-cost review. A price or price part is flagged if it is under the given fraction of its
/// reference price.
/// </summary>
/// <param name="Part">The name of the price part to check, or <c>total</c> for the whole price.</param>
/// <param name="Share">
/// The threshold, as a fraction of the reference price. A bidder whose price is strictly below it must give an
/// explanation.
/// </param>
public sealed record CostLimit(string Part, Rational Share)
{
    /// <summary>The value of <c>Part</c> for a limit that applies to the total price.</summary>
    public const string Total = "total";
}

/// <summary>
/// The thresholds that trigger a review of whether a price is below the bidder's own cost (低于成本, 实施条例 第五十一条).
/// </summary>
public sealed record CostReview(ImmutableArray<CostLimit> Limits)
{
    public CostReference Reference { get; init; } = CostReference.Mean;
}

/// <summary>
/// The thresholds for reviewing abnormally low prices (异常低价, 财库〔2026〕2号). A review is mandatory if a price is strictly
/// below any threshold. Prices are compared before policy deductions. The tender documents may raise each threshold to
/// at most 65 %.
/// </summary>
public sealed record AbnormallyLow
{
    /// <summary>
    /// A price is reviewed if it is below this fraction of the mean of all scored prices. Default: 50 %.
    /// </summary>
    public Rational OfMean { get; init; } = MethodLimits.Of("low_of_mean").AtLeast;

    /// <summary>
    /// The lowest price is reviewed if it is below this fraction of the second lowest price. Default: 50 %.
    /// </summary>
    public Rational OfSecond { get; init; } = MethodLimits.Of("low_of_second").AtLeast;

    /// <summary>
    /// A price is reviewed if it is below this fraction of the price ceiling, or of the budget if there is no ceiling.
    /// Default: 45 %.
    /// </summary>
    public Rational OfCeiling { get; init; } = MethodLimits.Of("low_of_ceiling").AtLeast;
}

/// <summary>
/// Flags low prices that bidders must explain. It never rejects a bid: only the committee can, after the bidder has
/// answered.
/// </summary>
internal static class LowPriceReview
{
    public static IEnumerable<MethodFault> Validate(AbnormallyLow? low, CostReview? cost) =>
    [
        .. low is null ? [] : MethodLimits.Check("low_of_mean", low.OfMean, "abnormally_low.of_mean"),
        .. low is null ? [] : MethodLimits.Check("low_of_second", low.OfSecond, "abnormally_low.of_second"),
        .. low is null ? [] : MethodLimits.Check("low_of_ceiling", low.OfCeiling, "abnormally_low.of_ceiling"),
        .. MethodFault.Check(
            low is null || (low.OfMean.Sign > 0 && low.OfSecond.Sign > 0 && low.OfCeiling.Sign > 0),
            "abnormally_low", "leaves no test out"),
        .. MethodFault.Check(
            cost is null || (!cost.Limits.IsDefaultOrEmpty && cost.Limits.DistinctBy(one => one.Part).Count() == cost.Limits.Length
                && cost.Limits.All(one => one.Part.Length is >= 1 and <= 64 && one.Share.Sign > 0 && one.Share <= 1)),
            "cost_review.limits", "names each part once, with a share above 0 and up to 1"),
    ];

    /// <summary>
    /// Flags scored bids for a low-price review. A bid gets one entry in <c>Reviews</c> for each threshold that its
    /// price falls below.
    /// </summary>
    public static MethodResult Apply(
        MethodResult result, AbnormallyLow? low, CostReview? cost, MethodBids input, IReadOnlyDictionary<string, MethodBid> facts)
    {
        var scored = result.Bids.Where(bid => bid.Standing == BidStanding.Scored).ToImmutableArray();
        if (scored.IsEmpty || (low is null && cost is null))
        {
            return result;
        }

        ImmutableArray<Limit> limits = [.. low is null ? [] : AbnormalLimits(low, scored, input.Ceiling), .. CostLimits(cost, scored, input, facts)];
        return result with
        {
            Bids =
            [
                .. result.Bids.Select(bid => bid.Standing != BidStanding.Scored ? bid : bid with
                {
                    Reviews = [.. bid.Reviews, .. limits.Where(limit => limit.Of(bid) < limit.Step.Result).Select(limit => limit.Step)],
                }),
            ],
        };
    }

    private static IEnumerable<Limit> AbnormalLimits(AbnormallyLow low, ImmutableArray<BidResult> scored, Money? ceiling)
    {
        Rational[] sorted = [.. scored.Select(bid => bid.Price!.Value.InYuan).Order()];
        yield return CreateLimit("low_of_mean", "全部有效报价平均值", "the mean of all prices", Rational.Mean(sorted), low.OfMean, Price);
        if (sorted.Length > 1)
        {
            // This threshold is meant for the lowest bid. Applying it to all bids is safe, because no other bid can be
            // below a fraction of the second lowest price.
            yield return CreateLimit("low_of_second", "次低报价", "the second lowest price", sorted[1], low.OfSecond, Price);
        }

        if (ceiling is { } maximum)
        {
            yield return CreateLimit("low_of_ceiling", "最高限价或预算", "the ceiling or budget", maximum.InYuan, low.OfCeiling, Price);
        }
    }

    private static IEnumerable<Limit> CostLimits(
        CostReview? cost, ImmutableArray<BidResult> scored, MethodBids input, IReadOnlyDictionary<string, MethodBid> facts)
    {
        foreach (var limit in cost?.Limits ?? [])
        {
            Rational? Part(BidResult bid) => limit.Part == CostLimit.Total
                ? Price(bid)
                : facts[bid.Bidder].Parts.FirstOrDefault(part => part.Part == limit.Part)?.Price.InYuan;

            Rational[] known = [.. scored.Select(Part).OfType<Rational>()];
            if (ReferencePrice(cost!, limit, known, input) is { } compared)
            {
                yield return CreateLimit(
                    $"cost_of_{limit.Part}", $"对比价（{limit.Part}）", $"the reference of {limit.Part}", compared, limit.Share, Part);
            }
        }
    }

    private static Rational? ReferencePrice(CostReview cost, CostLimit limit, Rational[] known, MethodBids input)
    {
        if (cost.Reference == CostReference.Mean)
        {
            return known.Length > 0 ? Rational.Mean(known) : (Rational?)null;
        }

        if (limit.Part == CostLimit.Total)
        {
            return input.Ceiling?.InYuan;
        }

        return input.CeilingParts.FirstOrDefault(part => part.Part == limit.Part)?.Price.InYuan;
    }

    private static Limit CreateLimit(
        string name, string zh, string en, Rational reference, Rational share, Func<BidResult, Rational?> of)
    {
        var limit = reference * share;
        return new Limit(of, ScoreStep.Of(
            name, "Y = {R} × {s}", limit, $"低于{zh}的{ScoreStep.Percent(share)}（{ScoreStep.Yuan(limit)}元），须书面说明并提供成本依据",
            $"Below {ScoreStep.Percent(share)} of {en} ({ScoreStep.Yuan(limit)} yuan): the bidder must explain in writing, with evidence of costs",
            ("R", reference), ("s", share)));
    }

    private static Rational? Price(BidResult bid) => bid.Price!.Value.InYuan;

    private sealed record Limit(Func<BidResult, Rational?> Of, ScoreStep Step);
}

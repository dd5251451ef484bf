using System.Collections.Immutable;
using System.Globalization;

namespace Trading.Evaluation.PriceMethods;

/// <summary>
/// Calculates the benchmark price and the price scores by running the steps of a <see cref="BenchmarkMethod"/> in
/// order.
/// </summary>
internal static class BenchmarkPipeline
{
    public static BenchmarkResult Run(
        BenchmarkMethod method, IReadOnlyCollection<BenchmarkBid> bids, Money? ceiling, BenchmarkDraw draw)
    {
        Validate(method, bids, ceiling, draw);
        var population = bids.Where(bid => IsCounted(bid, method.Population, ceiling)).ToImmutableArray();
        var (kept, highest, lowest) = Trim(method, population);
        var drawn = DrawnBids(method, kept, ceiling, draw);
        var averaged = method.Sample.IsDefaultOrEmpty ? kept : drawn;
        Rational? mean = averaged.IsEmpty
            ? null
            : Rounded(Rational.Mean([.. averaged.Select(Yuan)]), method.MeanDecimals);
        var values = DrawnValues(method.Formula?.Draws ?? [], draw);
        var order = method.Formula?.DrawsBidders == true ? DrawnOrder(BidderIds(kept), draw) : default;
        var evaluator = method.Formula is null || kept.IsEmpty ? null : new FormulaEvaluator(method, kept, ceiling, draw);
        var composed = ComposeBeforeCoefficient();
        Rational? benchmark = composed is { } c
            ? Rounded(c * (Rational.One - draw.Coefficient), method.BenchmarkDecimals)
            : null;

        return new BenchmarkResult(
            BidderIds(population), BidderIds(highest), BidderIds(lowest), mean, composed, draw.Coefficient, benchmark,
            [.. bids.Select(bid => Score(method, bid, ceiling, benchmark, evaluator))])
        {
            CeilingWeight = draw.CeilingWeight,
            Drawn = method.Sample.IsDefaultOrEmpty && method.Abc is null ? default : BidderIds(drawn),
            Values = values.IsEmpty ? default : values,
            Order = order,
        };

        Rational? ComposeBeforeCoefficient()
        {
            if (mean is not { } m)
            {
                return null;
            }

            if (evaluator is not null)
            {
                return evaluator.Benchmark;
            }

            if (method.Abc is { } abc)
            {
                return Compose(abc, kept, drawn, ceiling!.Value);
            }

            return Compose(draw.CeilingWeight ?? method.CeilingWeight, m, ceiling);
        }
    }

    /// <summary>
    /// Validates the drawn values against the formula's published options, and returns them in the order in which the
    /// formula declares them.
    /// </summary>
    public static ImmutableArray<DrawnValue> DrawnValues(ImmutableArray<FormulaDraw> draws, BenchmarkDraw draw)
    {
        ImmutableArray<DrawnValue> values =
        [
            .. draws.Select(published =>
                draw.Values.FirstOrDefault(drawn => drawn?.Name == published.Name && published.Allows(drawn.Value))
                ?? throw new ArgumentException(
                    $"drawn.values: {published.Name} needs a value from {FormulaDescription.Choices(published).English}.", nameof(draw))),
        ];
        return values.Length == draw.Values.Length
            ? values
            : throw new ArgumentException("drawn.values: must list only the formula's draws, each once.", nameof(draw));
    }

    public static ImmutableArray<string> DrawnOrder(IEnumerable<string> bidders, BenchmarkDraw draw) =>
        draw.Order.Length <= BenchmarkMethod.MaxBids && draw.Order.ToHashSet() is var listed
            && listed.Count == draw.Order.Length && listed.IsSupersetOf(bidders)
            ? draw.Order
            : throw new ArgumentException("drawn.order: must list every opened bidder once, because the formula samples bids.", nameof(draw));

    private static void Validate(
        BenchmarkMethod method, IReadOnlyCollection<BenchmarkBid> bids, Money? ceiling, BenchmarkDraw draw)
    {
        if (method.Faults() is [var fault, ..])
        {
            throw new ArgumentException($"The method cannot score: {fault}.", nameof(method));
        }

        if (bids.Count > BenchmarkMethod.MaxBids || bids.Select(bid => bid.Bidder).Distinct().Count() != bids.Count)
        {
            throw new ArgumentException(
                $"At most {BenchmarkMethod.MaxBids} bids are scored, each bidder once.", nameof(bids));
        }

        if (bids.FirstOrDefault(bid => bid.Price is { Fen: <= 0 }) is { } nonPositive)
        {
            throw new ArgumentException($"The price of bidder {nonPositive.Bidder} is not positive.", nameof(bids));
        }

        if (ceiling is { Fen: <= 0 } || (ceiling is null && method.NeedsCeiling))
        {
            throw new ArgumentException("The ceiling is positive, and there where it has weight.", nameof(ceiling));
        }

        if (!method.Coefficients.Contains(draw.Coefficient))
        {
            throw new ArgumentException("The coefficient is one of the published set.", nameof(draw));
        }

        if (method.CeilingWeights.IsDefaultOrEmpty
            ? draw.CeilingWeight is not null
            : draw.CeilingWeight is not { } weight || !method.CeilingWeights.Contains(weight))
        {
            throw new ArgumentException("The ceiling's weight is one of the published set, where there is one.", nameof(draw));
        }
    }

    // Returns the bids drawn for the benchmark. The draw is validated here, because the eligible bids are not known
    // earlier.
    private static ImmutableArray<BenchmarkBid> DrawnBids(
        BenchmarkMethod method, ImmutableArray<BenchmarkBid> kept, Money? ceiling, BenchmarkDraw draw)
    {
        var (pool, count) =
            method.Abc is { } abc && abc.Pool(kept, ceiling!.Value) is var within ? (within, Math.Min(1, within.Length))
            : method.Sample.IsDefaultOrEmpty ? ([], 0)
            : (kept, method.Sample.LastOrDefault(band => kept.Length >= band.From)?.Of(kept.Length) ?? kept.Length);
        var named = draw.Order.IsEmpty ? draw.Bidders : [.. draw.Order.Where(bidder => pool.Any(bid => bid.Bidder == bidder)).Take(count)];
        var drawn = named.ToHashSet();
        var found = pool.Where(bid => drawn.Contains(bid.Bidder)).ToImmutableArray();
        return found.Length == count && named.Length == count && (draw.Order.IsEmpty || draw.Bidders.IsEmpty)
            ? found
            : throw new ArgumentException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"The draw names {count} of these bidders, each once: {string.Join(", ", pool.Select(bid => bid.Bidder))}."),
                nameof(draw));
    }

    private static bool IsCounted(BenchmarkBid bid, Population population, Money? ceiling) =>
        bid is { Price: not null, IsOutsideBenchmark: false } && population switch
        {
            Population.AllOpened => true,
            Population.Conforming => bid.Conforming || bid.IsRejectedLate,
            _ => (bid.Conforming || bid.IsRejectedLate) && !IsAbove(bid, ceiling),
        };

    // Drops the outliers and the highest and lowest bids. Among equal prices, the bidder id decides which is reported
    // as dropped; this does not affect the mean.
    private static (ImmutableArray<BenchmarkBid> Kept, BenchmarkBid[] Highest, BenchmarkBid[] Lowest) Trim(
        BenchmarkMethod method, ImmutableArray<BenchmarkBid> population)
    {
        var sorted = population.OrderBy(bid => bid.Price).ThenBy(bid => bid.Bidder, StringComparer.Ordinal).ToArray();
        var outliers = method.Outliers?.Rounds(sorted).SelectMany(round => round.Dropped).ToHashSet() ?? [];

        // Outliers lie at both ends of the sorted list. Skip them first, then drop the highest and lowest of the
        // remaining bids.
        var (from, to) = (0, sorted.Length);
        while (outliers.Count > 0 && outliers.Contains(sorted[from]))
        {
            from++;
        }

        to = from + sorted.Length - outliers.Count;
        var n = to - from;
        if (method.Trimming.LastOrDefault(band => n >= band.From) is { } band)
        {
            (from, to) = (from + band.Low(n), to - band.High(n));
        }

        return ([.. sorted[from..to]], [.. sorted[to..].Reverse()], sorted[..from]);
    }

    private static Rational? Compose(Rational weight, Rational mean, Money? ceiling) =>
        ceiling is { } a ? (a.InYuan * weight) + (mean * (Rational.One - weight)) : mean;

    private static Rational? Compose(
        AbcComposition abc, ImmutableArray<BenchmarkBid> kept, ImmutableArray<BenchmarkBid> drawn, Money ceiling)
    {
        var a = abc.A(ceiling);
        var b = drawn.IsEmpty ? a : Yuan(drawn[0]);
        return (a * abc.CeilingWeight) + (b * abc.DrawnWeight) + ((abc.C(kept, ceiling) ?? a) * abc.LowestWeight);
    }

    private static BenchmarkScore Score(
        BenchmarkMethod method, BenchmarkBid bid, Money? ceiling, Rational? benchmark, FormulaEvaluator? evaluator)
    {
        var standing = StandingOf(bid, ceiling);
        if (standing != BidStanding.Scored || benchmark is not { } b)
        {
            return new BenchmarkScore(bid.Bidder, standing, bid.Price);
        }

        var price = Yuan(bid);
        var divisor = method.DeviationBase == DeviationBase.Benchmark ? b : price;
        var defined = evaluator?.Formula.Find(FormulaNames.Deviation) is { } step ? evaluator.Evaluate(step.Expression, new(price)) : null;
        var deviation = defined ?? Deviation(method, (price - b) / divisor);
        var points = evaluator?.Formula.Find(FormulaNames.Points) is { } scoring
            ? evaluator.Evaluate(scoring.Expression, new(price, deviation)) ?? method.Floor
            : method.FullScore - Rational.Sum(method.Losses(deviation).Select(part => part.Part * 100 * part.PerPercent));
        var bounded = Rational.Min(Rational.Max(points, method.Floor), method.Cap ?? method.FullScore);
        return new BenchmarkScore(
            bid.Bidder, standing, bid.Price, deviation, points, bounded.HalfUp(method.ScoreDecimals));
    }

    private static BidStanding StandingOf(BenchmarkBid bid, Money? ceiling)
    {
        if (bid.Price is null)
        {
            return BidStanding.NoPrice;
        }

        if (!bid.Conforming)
        {
            return BidStanding.NotConforming;
        }

        return IsAbove(bid, ceiling) ? BidStanding.AboveCeiling : BidStanding.Scored;
    }

    private static Rational Deviation(BenchmarkMethod method, Rational exact) =>
        method.DeviationDecimals is { } decimals
            ? (method.DeviationRounding ?? Rounding.HalfUp).Apply(Rational.Abs(exact), decimals) * exact.Sign
            : exact;

    private static bool IsAbove(BenchmarkBid bid, Money? ceiling) => bid.Price > ceiling;

    private static Rational Yuan(BenchmarkBid bid) => bid.Price!.Value.InYuan;

    // Rounds an amount, but keeps it exact if rounding would give zero, because the benchmark is later used as a
    // divisor.
    private static Rational Rounded(Rational value, int? decimals) =>
        decimals is { } places && value.HalfUp(places) is { Sign: > 0 } rounded ? rounded : value;

    private static ImmutableArray<string> BidderIds(IEnumerable<BenchmarkBid> bids) => [.. bids.Select(bid => bid.Bidder)];
}

using System.Collections.Immutable;
using System.Globalization;

namespace Trading.Evaluation.PriceMethods;

/// <summary>Validates the parameters of a <see cref="BenchmarkMethod"/>.</summary>
internal static class BenchmarkValidation
{
    public static ImmutableArray<MethodFault> Validate(BenchmarkMethod method) =>
    [
        .. MethodFault.Check(Enum.IsDefined(method.Population), "population", "is not one of the three populations"),
        .. MethodFault.Check(
            method.Outliers is not { } outliers
                || (outliers.Beyond.Sign > 0 && outliers.Beyond < 1 && outliers.Fewest is >= 1 and <= BenchmarkMethod.MaxBids),
            "outliers", "drops beyond a share between 0 and 1, and leaves at least 1"),
        .. MethodFault.Check(
            method.BestBids is null or { Count: >= 1 and <= BenchmarkMethod.MaxBids },
            "best_bids",
            $"count must be from 1 to {BenchmarkMethod.MaxBids}"),
        .. ScoredPart.Validate(method.Parts, method.FullScore, "parts"),
        .. MethodFault.Check(
            method.Parts is null || method is { Floor.Sign: 0, Cap: null, Population: Population.ConformingWithinCeiling },
            "parts", "cannot be combined with floor, cap or another population"),
        .. ValidateTrimming(method.Trimming),
        .. ValidateFormula(method),
        .. ValidateSample(method.Sample),
        .. ValidateDecimals(method.MeanDecimals, "mean_decimals"),
        .. MethodFault.Check(IsShare(method.CeilingWeight), "ceiling_weight", "lies from 0 to 1"),
        .. ValidateCeilingWeights(method),
        .. ValidateAbc(method),
        .. ValidateCoefficients(method.Coefficients),
        .. MethodFault.Check(
            method.DrawTime == DrawTime.AfterOpening,
            "draw_time", "is after_opening: who knows a draw before the deadline can steer the mean"),
        .. ValidateDecimals(method.BenchmarkDecimals, "benchmark_decimals"),
        .. MethodFault.Check(Enum.IsDefined(method.DeviationBase), "deviation_base", "is benchmark or bid"),
        .. ValidateDecimals(method.DeviationDecimals, "deviation_decimals"),
        .. MethodFault.Check(
            method.DeviationRounding is not { } rounding || (Enum.IsDefined(rounding) && method.DeviationDecimals is not null),
            "deviation_rounding", "is floor, half_up or ceiling, and needs deviation_decimals"),
        .. MethodFault.Check(method.FullScore.Sign > 0, "full_score", "is positive"),
        .. ValidateRate(method, method.AbovePerPercent, "above_per_percent"),
        .. ValidateRate(method, method.BelowPerPercent, "below_per_percent"),
        .. ValidateSlabs(method, method.AboveSlabs, "above_slabs"),
        .. ValidateSlabs(method, method.BelowSlabs, "below_slabs"),
        .. MethodFault.Check(method.Floor.Sign >= 0 && method.Floor <= method.FullScore, "floor", "lies from 0 to full_score"),
        .. MethodFault.Check(
            method.Cap is not { } cap || (cap >= method.Floor && (cap <= method.FullScore || CanAddPoints(method))),
            "cap", "lies from floor to full_score, or above it if points can be added"),
        .. ValidateDecimals(method.ScoreDecimals, "score_decimals"),
    ];

    private static IEnumerable<MethodFault> ValidateFormula(BenchmarkMethod method) => method.Formula is null ? []
        : CompiledFormula.TryCompile(method.Formula, out var error) is not { } compiled ? [new MethodFault("formula", error!)] :
        [
            .. MethodFault.Check(
                method is
                {
                    Sample.IsDefaultOrEmpty: true, MeanDecimals: null, CeilingWeight.Sign: 0, CeilingWeights.IsDefaultOrEmpty: true,
                    Abc: null, Coefficients: { IsDefault: false } and [{ Sign: 0 }], BenchmarkDecimals: null,
                },
                "formula", "replaces sample, mean_decimals, ceiling_weight, ceiling_weights, abc, coefficients and benchmark_decimals"),
            .. MethodFault.Check(
                compiled.Find(FormulaNames.Deviation) is null || method is { DeviationDecimals: null, DeviationBase: DeviationBase.Benchmark },
                "formula", "defines deviation, which replaces deviation_base and deviation_decimals"),
        ];

    private static IEnumerable<MethodFault> ValidateRate(BenchmarkMethod method, Rational rate, string parameter) =>
        MethodFault.Check(rate.Sign >= 0 || method.Cap is not null, parameter, "is negative only with a cap, which limits the points added");

    private static bool CanAddPoints(BenchmarkMethod method) =>
        method.AbovePerPercent.Sign < 0 || method.BelowPerPercent.Sign < 0
        || new[] { method.AboveSlabs, method.BelowSlabs }.Any(slabs => !slabs.IsDefault && slabs.Any(slab => slab.PerPercent.Sign < 0))
        || CompiledFormula.TryCompile(method.Formula, out _)?.Find(FormulaNames.Points) is not null;

    private static IEnumerable<MethodFault> ValidateTrimming(ImmutableArray<TrimBand> bands)
    {
        if (bands.IsDefault || bands.Length > 16)
        {
            yield return new MethodFault("trimming", "is a list of at most 16 bands");
            yield break;
        }

        for (var i = 0; i < bands.Length; i++)
        {
            var band = bands[i];
            var name = string.Create(CultureInfo.InvariantCulture, $"trimming[{i}]");
            var next = i + 1 < bands.Length ? bands[i + 1].From : BenchmarkMethod.MaxBids + 1;
            if (FindBandError(band, next) is { } fault)
            {
                yield return new MethodFault(name, fault);
            }
        }
    }

    /// <param name="next">The number of bids from which the next band applies.</param>
    private static string? FindBandError(TrimBand band, int next)
    {
        if (band.From is < 1 or > BenchmarkMethod.MaxBids)
        {
            return $"from lies from 1 to {BenchmarkMethod.MaxBids}";
        }

        if (next <= band.From)
        {
            return "from rises from band to band";
        }

        if (band.HighCount is < 0 or > BenchmarkMethod.MaxBids)
        {
            return "high_count is not negative";
        }

        if (band.LowCount is < 0 or > BenchmarkMethod.MaxBids)
        {
            return "low_count is not negative";
        }

        if (!IsShare(band.HighShare))
        {
            return "high_share lies from 0 to 1";
        }

        if (!IsShare(band.LowShare))
        {
            return "low_share lies from 0 to 1";
        }

        if (!Enum.IsDefined(band.Rounding))
        {
            return "rounding is floor, half_up or ceiling";
        }

        if (band.LowestKept is < 1 or > BenchmarkMethod.MaxBids)
        {
            return "lowest_kept is positive";
        }

        if (Enumerable.Range(band.From, Math.Max(next - band.From, 0)).Any(n => band.High(n) + band.Low(n) >= n))
        {
            return "drops every bid of some population";
        }

        return null;
    }

    private static IEnumerable<MethodFault> ValidateSample(ImmutableArray<SampleBand> bands) => bands.IsDefault ? [] : MethodFault.Check(
        bands.Length <= 16 && IsAscending(bands.Select(band => (Rational)band.From))
            && bands.All(band => band.From is >= 1 and <= BenchmarkMethod.MaxBids && band.Share.Sign > 0
                && band.Share <= 1 && band.Fewest is >= 1 and <= BenchmarkMethod.MaxBids && Enum.IsDefined(band.Rounding)),
        "sample", "has at most 16 bands, from rises, each share lies above 0 and up to 1, fewest is positive");

    private static IEnumerable<MethodFault> ValidateCeilingWeights(BenchmarkMethod method) =>
        method.CeilingWeights.IsDefaultOrEmpty ? [] : MethodFault.Check(
            method.CeilingWeights.Length <= BenchmarkMethod.MaxCoefficients && method.CeilingWeights.All(IsShare)
                && IsAscending(method.CeilingWeights) && method.CeilingWeight.Sign == 0,
            "ceiling_weights", "rises, each from 0 to 1, and stands in place of ceiling_weight");

    private static IEnumerable<MethodFault> ValidateAbc(BenchmarkMethod method) => method.Abc is not { } abc ? [] :
    [
        .. MethodFault.Check(
            method.CeilingWeight.Sign == 0 && method.CeilingWeights.IsDefaultOrEmpty && method.Sample.IsDefaultOrEmpty,
            "abc", "stands in place of ceiling_weight, ceiling_weights and sample"),
        .. MethodFault.Check(
            new[] { abc.CeilingWeight, abc.DrawnWeight, abc.LowestWeight }.All(IsShare)
                && abc.CeilingWeight + abc.DrawnWeight + abc.LowestWeight == 1,
            "abc", "has three weights that are not negative and sum to 1"),
        .. MethodFault.Check(
            IsShare(abc.CeilingCut) && abc.CeilingCut != 1 && IsShare(abc.DrawnAbove) && IsShare(abc.DrawnBelow)
                && abc.DrawnAbove < abc.DrawnBelow && IsShare(abc.LowestAbove),
            "abc", "has limits from 0 to 1, drawn_above below drawn_below, and a ceiling_cut below 1"),
    ];

    private static IEnumerable<MethodFault> ValidateSlabs(
        BenchmarkMethod method, ImmutableArray<Slab> slabs, string parameter) => slabs.IsDefault ? [] : MethodFault.Check(
        slabs.Length <= 16 && IsAscending(slabs.Select(slab => slab.Beyond).Prepend(Rational.Zero))
            && (method.Cap is not null || slabs.All(slab => slab.PerPercent.Sign >= 0)),
        parameter, "has at most 16 slabs, beyond rises from above 0, per_percent is negative only with a cap");

    private static IEnumerable<MethodFault> ValidateCoefficients(ImmutableArray<Rational> set)
    {
        if (set.IsDefault || set.Length is 0 or > BenchmarkMethod.MaxCoefficients)
        {
            return [new MethodFault("coefficients", $"has 1 to {BenchmarkMethod.MaxCoefficients} values")];
        }

        return MethodFault.Check(
            set.All(k => Rational.Abs(k) <= new Rational(1, 2)) && IsAscending(set),
            "coefficients", "rises, each from -0.5 to 0.5");
    }

    private static IEnumerable<MethodFault> ValidateDecimals(int? decimals, string parameter) =>
        MethodFault.Check(decimals is null or (>= 0 and <= 10), parameter, "lies from 0 to 10");

    private static bool IsAscending(IEnumerable<Rational> values) =>
        values.Zip(values.Skip(1)).All(pair => pair.First < pair.Second);

    private static bool IsShare(Rational value) => value.Sign >= 0 && value <= 1;
}

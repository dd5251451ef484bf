using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation.Scoring;

namespace Trading.Evaluation.PriceMethods;

/// <summary>
/// Describes in sentences how a method calculates the benchmark price, in the order of the calculation steps.
/// </summary>
internal static class BenchmarkDescription
{
    public static IEnumerable<MethodSentence> Of(BenchmarkMethod method)
    {
        yield return method.Population switch
        {
            _ when method.BestBids?.Describe() is { } best => new($"{best.Zh}。", $"{best.En}."),
            Population.AllOpened => new("全部已开启的报价参与基准价计算。", "All opened prices make the benchmark."),
            Population.Conforming => new("通过初步评审的报价参与基准价计算。", "The prices of conforming bids make the benchmark."),
            _ => new("通过初步评审且不高于最高投标限价的报价参与基准价计算。", "The prices of conforming bids up to the ceiling make the benchmark."),
        };
        if (method.Outliers is { } outliers)
        {
            yield return new(
                Text($"逐轮剔除偏离平均值超过{ScoreStep.Percent(outliers.Beyond)}的报价，至少留{outliers.Fewest}个。"),
                Text($"Prices more than {ScoreStep.Percent(outliers.Beyond)} off the mean are dropped round by round; at least {outliers.Fewest} are left."));
        }

        foreach (var band in method.Trimming)
        {
            yield return new(
                Text(
                    $"不少于{band.From}个时，去掉最高{Part(band.HighCount, band.HighShare, "个")}、最低{Part(band.LowCount, band.LowShare, "个")}{(band.LowestKept is { } kept ? Text($"，其余只取最低的{kept}个") : "")}。"),
                Text(
                    $"From {band.From} on, {Part(band.HighCount, band.HighShare, "")} of the highest and {Part(band.LowCount, band.LowShare, "")} of the lowest are dropped{(band.LowestKept is { } rest ? Text($"; of the rest the lowest {rest} count") : "")}."));
        }

        foreach (var band in method.Sample.IsDefault ? [] : method.Sample)
        {
            yield return new(
                Text($"不少于{band.From}个时，开标后公开抽取其中{ScoreStep.Percent(band.Share)}（至少{band.Fewest}个）求平均。"),
                Text($"From {band.From} on, {ScoreStep.Percent(band.Share)} of them, {band.Fewest} at least, are drawn in public for the mean."));
        }

        foreach (var (from, rounding) in method.Trimming.Where(band => (band.HighShare + band.LowShare).Sign > 0).Select(band => (band.From, band.Rounding))
            .Concat((method.Sample.IsDefault ? [] : method.Sample).Select(band => (band.From, band.Rounding))).Distinct())
        {
            yield return new(
                Text($"不少于{from}个时，按比例算出的个数{DescribeRounding(rounding).Zh}。"),
                Text($"From {from} on, a share of the bids is {DescribeRounding(rounding).En}."));
        }

        var formula = CompiledFormula.TryCompile(method.Formula, out _);
        var benchmark = formula is null ? Composition(method) : FormulaDescription.Of(method.Formula!, formula);
        foreach (var sentence in benchmark.Concat(Deviation(method, formula))
            .Concat(method.Parts?.Select(part => Score(method, formula, part)) ?? [Score(method, formula)]))
        {
            yield return sentence;
        }
    }

    private static IEnumerable<MethodSentence> Composition(BenchmarkMethod method)
    {
        if (method.Abc is null)
        {
            var rounding = Precision(method.MeanDecimals);
            yield return new($"平均值为其余报价的算术平均值，以元计，{rounding.Zh}。", $"The mean is the arithmetic mean of the remaining prices in yuan, {rounding.En}.");
        }

        yield return Equation(method);
        if (method.Abc is { } abc)
        {
            var (above, below, lowest) = (ScoreStep.Percent(abc.DrawnAbove), ScoreStep.Percent(abc.DrawnBelow), ScoreStep.Percent(abc.LowestAbove));
            yield return new(
                $"在高于限价的{above}且低于限价的{below}的报价中抽取；最低的有效报价须高于限价的{lowest}；没有的，以下浮后的限价代替。",
                $"The bid is drawn between {above} and {below} of the ceiling, and the lowest must exceed {lowest} of it. The lowered ceiling replaces a missing one.");
            yield return new(
                $"合成价由最高投标限价下浮{ScoreStep.Percent(abc.CeilingCut)}、抽取的一个报价、最低的有效报价按{abc.CeilingWeight} : {abc.DrawnWeight} : {abc.LowestWeight}合成。",
                $"The composite is made of the ceiling less {ScoreStep.Percent(abc.CeilingCut)}, a drawn bid and the lowest, weighted {abc.CeilingWeight} : {abc.DrawnWeight} : {abc.LowestWeight}.");
        }
        else if (!method.CeilingWeights.IsDefaultOrEmpty)
        {
            yield return new(
                $"基准价中最高投标限价的权重，开标后从{Listed(method.CeilingWeights, "、")}中公开抽取。",
                $"The ceiling's weight in the benchmark is drawn in public after the opening from {Listed(method.CeilingWeights, ", ")}.");
        }

        if (method.NeedsDraw)
        {
            yield return new(
                $"下浮系数开标后从{Listed(method.Coefficients, "、")}中公开抽取。",
                $"The benchmark is lowered by a coefficient drawn in public after the opening from {Listed(method.Coefficients, ", ")}.");
        }
        else if (method.Coefficients[0].Sign != 0)
        {
            yield return new(
                $"下浮系数为{ScoreStep.Percent(method.Coefficients[0])}。", $"The coefficient is {ScoreStep.Percent(method.Coefficients[0])}.");
        }

        if (method.Coefficients[0].Sign < 0)
        {
            yield return new("下浮系数为负数时，基准价上浮。", "A negative coefficient raises the benchmark.");
        }

        if (method.BenchmarkDecimals == 0)
        {
            yield return new("基准价四舍五入到元。", "The benchmark is rounded to whole yuan.");
        }
        else
        {
            yield return new($"基准价{Precision(method.BenchmarkDecimals).Zh}。", $"The benchmark is {Precision(method.BenchmarkDecimals).En}.");
        }
    }

    private static MethodSentence Equation(BenchmarkMethod method)
    {
        var (zh, en, isSum) = ComposedTerm(method);
        return method.Coefficients is [{ Sign: 0 }] ? new($"基准价 = {zh}。", $"Benchmark = {en}.")
            : new($"基准价 = {(isSum ? $"[{zh}]" : zh)} ×（1 − 下浮系数）。", $"Benchmark = {(isSum ? $"[{en}]" : en)} × (1 − coefficient).");
    }

    private static (string Zh, string En, bool IsSum) ComposedTerm(BenchmarkMethod method)
    {
        var (weight, rest) = (method.CeilingWeight, Rational.One - method.CeilingWeight);
        if (method.Abc is not null)
        {
            return ("合成价", "composite", false);
        }

        if (!method.CeilingWeights.IsDefaultOrEmpty)
        {
            return ("最高投标限价 × 权重 + 平均值 ×（1 − 权重）", "ceiling × weight + mean × (1 − weight)", true);
        }

        if (weight.Sign > 0)
        {
            return ($"最高投标限价 × {weight} + 平均值 × {rest}", $"ceiling × {weight} + mean × {rest}", true);
        }

        return ("平均值", "mean", false);
    }

    private static IEnumerable<MethodSentence> Deviation(BenchmarkMethod method, CompiledFormula? formula)
    {
        if (formula?.Find(FormulaNames.Deviation) is null)
        {
            var (zh, en) = method.DeviationBase == DeviationBase.Benchmark ? ("基准价", "benchmark") : ("报价", "price");
            var rounding = Precision(method.DeviationDecimals, method.DeviationRounding ?? Rounding.HalfUp);
            yield return new(
                $"偏差率 =（报价 − 基准价）÷ {zh}，其绝对值以小数计（1%为0.01），{rounding.Zh}。",
                $"Deviation = (price − benchmark) ÷ {en}. Its size, as a fraction, is {rounding.En}.");
        }

        if (formula?.Find(FormulaNames.Points) is null)
        {
            yield return new($"价格分按该偏差率线性内插，不低于{method.Floor}分。", $"The score is linear in that deviation and at least {method.Floor}.");
        }
    }

    private static MethodSentence Precision(int? decimals, Rounding rounding = Rounding.HalfUp) => decimals is { } places
        ? new(
            Text($"保留{places}位小数，{DescribeRounding(rounding).Zh}"),
            Text($"{DescribeRounding(rounding).En} to {places} decimals"))
        : new("不作舍入", "not rounded");

    private static MethodSentence DescribeRounding(Rounding rounding) => rounding switch
    {
        Rounding.Floor => new("尾数舍去", "rounded down"),
        Rounding.HalfUp => new("四舍五入", "rounded half up"),
        _ => new("尾数进一", "rounded up"),
    };

    private static MethodSentence Score(BenchmarkMethod method, CompiledFormula? formula, ScoredPart part)
    {
        var rule = Score(method with { FullScore = part.Points }, formula);
        return new($"{part.Name}：{rule.Zh}", $"{part.Name}: {rule.En}");
    }

    private static MethodSentence Score(BenchmarkMethod method, CompiledFormula? formula)
    {
        if (formula?.Find(FormulaNames.Points) is not null)
        {
            return new(
                $"满分为{method.FullScore}分；得分最低{method.Floor}分，最高{method.Cap ?? method.FullScore}分。",
                $"The full score is {method.FullScore}; scores range from {method.Floor} to {method.Cap ?? method.FullScore}.");
        }

        var (above, below) = (Rates(method.AbovePerPercent, method.AboveSlabs), Rates(method.BelowPerPercent, method.BelowSlabs));
        var floor = method.Floor.Sign > 0 ? (Zh: $"，最低{method.Floor}分", En: $", down to {method.Floor}") : (Zh: "", En: "");
        var cap = method.Cap is { } maximum ? (Zh: $"，最高{maximum}分", En: $", up to {maximum}") : (Zh: "", En: "");
        return new(
            $"报价等于基准价得{method.FullScore}分；每高1%{above.Zh}，每低1%{below.Zh}{floor.Zh}{cap.Zh}。",
            $"A price at the benchmark has {method.FullScore} points; each 1% above {above.En}, each 1% below {below.En}{floor.En}{cap.En}.");
    }

    private static (string Zh, string En) Rates(Rational first, ImmutableArray<Slab> slabs) => (slabs.IsDefault ? [] : slabs).Aggregate(
        Rate(first),
        (text, slab) => (
            $"{text.Zh}，超出{ScoreStep.Percent(slab.Beyond)}的部分{Rate(slab.PerPercent).Zh}",
            $"{text.En} ({Rate(slab.PerPercent).En} beyond {ScoreStep.Percent(slab.Beyond)})"));

    private static (string Zh, string En) Rate(Rational rate) =>
        rate.Sign < 0 ? ($"加{-rate}分", $"gains {-rate}") : ($"扣{rate}分", $"loses {rate}");

    private static string Part(int count, Rational share, string unit) =>
        share.Sign == 0 ? Text($"{count}{unit}") : count == 0 ? ScoreStep.Percent(share) : Text($"{ScoreStep.Percent(share)} + {count}{unit}");

    private static string Listed(ImmutableArray<Rational> shares, string comma) => string.Join(comma, shares.Select(ScoreStep.Percent));

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}

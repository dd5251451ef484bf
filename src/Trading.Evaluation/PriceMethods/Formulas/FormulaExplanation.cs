using System.Collections.Immutable;
using System.Diagnostics;
using System.Globalization;
using Trading.Evaluation.Scoring;
using static Trading.Evaluation.PriceMethods.FormulaNode;

namespace Trading.Evaluation.PriceMethods;

/// <summary>Turns an evaluated formula into <see cref="ScoreStep"/>s that can be checked with a calculator.</summary>
internal static class FormulaExplanation
{
    /// <summary>
    /// Explains the part of the calculation that all bids share: the randomly drawn values, the intermediate steps and
    /// the resulting benchmark price.
    /// </summary>
    public static IEnumerable<ScoreStep> Common(FormulaEvaluator evaluator, IEnumerable<DrawnValue> drawn) =>
    [
        .. drawn.Select(Drawn),
        .. evaluator.Formula.Intermediate.Select(step =>
            (step.Expression is Call { Function.Result: FormulaType.Prices } ? List(evaluator, step) : Number(evaluator, step))
            ?? WithoutValue(step)),
        Benchmark(evaluator),
    ];

    public static ScoreStep Drawn(DrawnValue one) => new(
        one.Name, null, [], one.Value, [],
        $"开标后公开抽取：{one.Name} = {one.Value}", $"Drawn in public after the opening: {one.Name} = {one.Value}");

    /// <summary>Explains a numeric step; returns null if it has no value.</summary>
    public static ScoreStep? Number(FormulaEvaluator evaluator, FormulaStep step, BidFormulaVariables bid = default)
    {
        if (evaluator.Evaluate(step.Expression, bid) is not { } value)
        {
            return null;
        }

        var worked = Worked(evaluator, step.Expression, bid);
        var (template, numbers) = (worked.Template, worked.NumbersFor(evaluator, bid));
        var (chinese, english) = FormulaDescription.Of(step);
        var shown = ScoreStep.Show(value);
        return new ScoreStep(
            step.Name, $"{step.Name} = {template}", numbers, value, [], $"{chinese}：{shown}", $"{english}: {shown}");
    }

    /// <summary>Writes an expression that has a value as a template, with the numbers to fill in.</summary>
    public static WorkedFormula Worked(ExpressionEvaluator evaluator, FormulaNode expression, BidFormulaVariables bid)
    {
        var operands = new List<(string Letter, FormulaNode Node)>();
        var branches = new List<(Call Condition, FormulaNode Taken)>();
        var template = Write(expression is Call { Name: "mean" } mean
            ? new Call("÷", [mean with { Name = "sum" }, mean with { Name = "count" }])
            : expression);
        return new(template, [.. operands.DistinctBy(one => one.Letter)], [.. branches]);

        // For an "if", write only the branch taken, because the other may have no value. The step's sentence states the
        // conditions.
        string Write(FormulaNode node) => node switch
        {
            Literal literal => literal.Text,
            Variable variable => Placeholder(variable.Label ?? variable.Name, node),
            Call { Name: "if" } call => Take(call) is var branch && branch is Call { Function.IsOperator: true }
                ? $"({Write(branch)})"
                : Write(branch),
            Call { Function.ReadsList: true, Arguments: [Variable { Label: null } list, ..] } call => Placeholder(
                $"{call.Name}({list.Name}{string.Concat(call.Arguments.Skip(1).Select(place => $"; {evaluator.Evaluate(place, bid)}"))})", node),
            Call { Function.ReadsList: true } => Placeholder(FormulaDescription.Describe(node, inChinese: true), node),
            Call { Function.IsOperator: true } call => string.Format(
                CultureInfo.InvariantCulture, call.Function.English, call.Arguments.Select(Write).ToArray<object>()),
            Call call => $"{call.Name}({string.Join("; ", call.Arguments.Select(Write))})",
            _ => throw new UnreachableException(),
        };

        FormulaNode Take(Call condition)
        {
            branches.Add((condition, evaluator.Branch(condition, bid)!));
            return branches[^1].Taken;
        }

        string Placeholder(string letter, FormulaNode node)
        {
            operands.Add((letter, node));
            return $"{{{letter}}}";
        }
    }

    private static ScoreStep Benchmark(FormulaEvaluator evaluator)
    {
        var yuan = ScoreStep.Yuan(evaluator.Benchmark);
        return evaluator.UsesFallback
            ? Number(evaluator, new(FormulaNames.Benchmark, new Call("mean", [new Variable(FormulaNames.Bids)])))! with
            {
                Zh = $"公式得不出正的基准价，以有效报价的算术平均值为评标基准价：{yuan}元",
                En = $"The formula gives no positive benchmark, so the mean of the bids is used: {yuan} yuan",
            }
            : Number(evaluator, evaluator.Formula.Find(FormulaNames.Benchmark)!)! with
            {
                Zh = $"评标基准价：{yuan}元",
                En = $"The benchmark price: {yuan} yuan",
            };
    }

    private static ScoreStep? List(FormulaEvaluator evaluator, FormulaStep step)
    {
        if (evaluator.ListOf(new Variable(step.Name)) is not { } list)
        {
            return null;
        }

        var (chinese, english) = FormulaDescription.Of(step);
        return List(step.Name, list, new(chinese, english), ScoreStep.Show);
    }

    public static ScoreStep List(string name, PriceList list, MethodSentence sentence, Func<Rational, string> show)
    {
        var (chinese, english) = sentence;
        var entries = list.Entries
            .Select(entry => $"{string.Join(" + ", entry.Bidders)} ({show(entry.Value)})").DefaultIfEmpty("—").ToList();
        return ScoreStep.Of(name, list.Bidders, $"{chinese}：{string.Join("、", entries)}", $"{english}: {string.Join(", ", entries)}");
    }

    private static ScoreStep WithoutValue(FormulaStep step)
    {
        var (chinese, english) = FormulaDescription.Of(step);
        return ScoreStep.Of(step.Name, [], $"{chinese}：无法计算", $"{english}: no value");
    }
}

/// <summary>An expression as a template, with the operand behind each placeholder.</summary>
internal sealed record WorkedFormula(
    string Template,
    ImmutableArray<(string Letter, FormulaNode Node)> Operands,
    ImmutableArray<(Call Condition, FormulaNode Taken)> Branches)
{
    /// <summary>Whether a bid takes the same branches. Outer conditions come first, so no other branch is read.</summary>
    public bool AppliesTo(ExpressionEvaluator evaluator, BidFormulaVariables bid) =>
        Branches.All(one => ReferenceEquals(evaluator.Branch(one.Condition, bid), one.Taken));

    public ImmutableArray<StepNumber> NumbersFor(ExpressionEvaluator evaluator, BidFormulaVariables bid) =>
        ImmutableArray.CreateRange(Operands, one => new StepNumber(one.Letter, evaluator.Evaluate(one.Node, bid)!.Value));
}

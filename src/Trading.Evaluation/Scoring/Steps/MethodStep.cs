using Trading.Evaluation.PriceMethods;
using static Trading.Evaluation.PriceMethods.FormulaNode;

namespace Trading.Evaluation.Scoring;

/// <summary>One step of an evaluation method. Every kind of method runs as a list of these.</summary>
internal abstract record MethodStep
{
    /// <summary>The line that states the step; null if it was translated from a method's parameters.</summary>
    public StepSource? Source { get; init; }

    /// <summary>The step's key in results.</summary>
    public string Id => FormattableString.Invariant($"line_{Source?.Number}");

    protected virtual IEnumerable<FormulaNode> Expressions => [];

    public abstract void Apply(BidTable table);

    public IEnumerable<FormulaNode> Nodes() => Expressions.SelectMany(node => node.Flatten());

    public IEnumerable<string> NamesRead() => Nodes().OfType<Variable>().Select(variable => variable.Name);

    /// <summary>Describes the step. The generated rule always follows the author's wording, which could misstate it.</summary>
    public MethodSentence Sentence()
    {
        var rule = Describe(inChinese: true);
        return new(Source?.Wording is { } wording ? $"{wording}。即：{rule}" : rule, Describe(inChinese: false));
    }

    protected virtual string Describe(bool inChinese) => "";

    /// <summary>Describes the value that the committee supplies if an expression of this step cannot be computed.</summary>
    protected FigureDefinition Question(FormulaNode node, string suffix) =>
        new(Id + suffix, $"无法计算：{FormulaDescription.Describe(node, inChinese: true)}", []);
}

/// <summary>A line of a method, with its number and the author's wording.</summary>
internal sealed record StepSource(int Number, string Text, string? Wording);

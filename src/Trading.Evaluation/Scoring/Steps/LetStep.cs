using Trading.Evaluation.PriceMethods;

namespace Trading.Evaluation.Scoring;

/// <summary>Computes a number, a list or a column over the remaining bids. Later exclusions do not change it.</summary>
internal sealed record LetStep(string Name, FormulaNode Expression) : MethodStep
{
    private const int MaxSharedFormulas = 4;

    private static readonly Rational _largestOutput = new(Money.MaxFen, 100);

    protected override IEnumerable<FormulaNode> Expressions => [Expression];

    public override void Apply(BidTable table)
    {
        var (values, label) = (table.Values, StepNames.InChinese(Name));
        var (shape, sentence) = (values.ShapeOf(Name), Sentence());
        if (shape.Type == FormulaType.Prices)
        {
            if (values.DefineList(Name, Expression) is { } list)
            {
                table.Explain(null, FormulaExplanation.List(Name, list, sentence, ScoreStep.ShowAny));
            }

            return;
        }

        var column = values.Define(Name, Question(Expression, "") with { Name = label });
        BidRow?[] rows = shape.IsPerBid ? [.. table.Remaining] : [null];

        // The worked formula shows only the branches taken, so bids that take the same branches share it.
        var formulas = new List<WorkedFormula>();
        foreach (var row in rows)
        {
            // A value that cannot be computed stays empty. The committee is asked only if a later step reads it.
            var bid = new BidFormulaVariables(null, Bidder: row?.Bidder);
            if (values.Evaluate(Expression, bid) is not { } value || !CanBePrinted(value))
            {
                continue;
            }

            column[row?.Bidder ?? ""] = value;
            if (formulas.Find(one => one.AppliesTo(values, bid)) is not { } worked)
            {
                worked = FormulaExplanation.Worked(values, Expression, bid);
                worked = worked with { Template = $"{label} = {worked.Template}" };
                formulas.AddRange(formulas.Count < MaxSharedFormulas ? [worked] : []);
            }

            var numbers = worked.NumbersFor(values, bid);
            var shown = ScoreStep.ShowAny(value);
            var chinese = Source!.Wording is { } wording ? $"{label}为 {shown}（{wording}）" : $"{sentence.Zh}：{shown}";
            table.Explain(row, new(Name, worked.Template, numbers, value, [], chinese, $"{sentence.En}: {shown}"));
        }
    }

    protected override string Describe(bool inChinese) =>
        $"{(inChinese ? StepNames.InChinese(Name) : Name)} = {FormulaDescription.Describe(Expression, inChinese)}";

    private bool CanBePrinted(Rational value) => !StepNames.IsOutput(Name) || Rational.Abs(value) <= _largestOutput;
}

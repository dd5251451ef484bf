using System.Text.RegularExpressions;

namespace Trading.Evaluation.Bills.Forms;

/// <summary>
/// A multiplier that may apply to an item in addition to quantity and unit price: a number of periods, or a discount.
/// </summary>
/// <param name="IsPeriod">
/// Whether the factor is a number of days, months or occasions. The tender fixes such a number, as it fixes a quantity.
/// </param>
/// <param name="IsApplied">Whether the table's amounts are multiplied by the factor.</param>
internal sealed partial record ItemFactor(BillNumber Figure, bool IsPeriod, bool IsApplied)
{
    /// <summary>
    /// Whether the cell contains a unit as well as a number. If so, two different numbers may mean the same period,
    /// such as 1 year (1年) and 12 months (12个月).
    /// </summary>
    public bool HasUnit { get; init; }

    public static bool IsHeading(Heading heading) =>
        RowLabelClassifier.StripRemarks(heading.Text) is var text
        && (Period().IsMatch(text) || Discount().IsMatch(text));

    public static ItemFactor? Of(FormRow row)
    {
        if (row.Headings!.Factors is not [var heading] || row.Figure(heading.Column) is not (> 0 and < 10_000 and var figure))
        {
            return null;
        }

        // The same discount factor may be written as 0.85, 8.5 or 85, so scale it to a fraction.
        var isPeriod = Period().IsMatch(RowLabelClassifier.StripRemarks(heading.Text));
        var scale = isPeriod || figure <= 1 ? 1 : figure <= 10 ? 10 : 100;
        return new ItemFactor(new BillNumber(figure / scale, row.Values.Place(heading.Column)), isPeriod, IsApplied: false)
        {
            HasUnit = !row.IsFigure(heading.Column),
        };
    }

    /// <summary>
    /// Decides whether a table's extra multipliers, such as days or discounts, apply to its items. They do if at least
    /// one item's amount equals quantity times unit price times its multiplier. Rows that do not fit that formula are
    /// left for manual review.
    /// </summary>
    public static void Apply(List<BillItem> items)
    {
        var isApplied = items.Exists(item => item.Factor?.Figure.Value is { } factor && MatchesAmount(item, factor) && !MatchesAmount(item, 1));
        for (var i = 0; i < items.Count; i++)
        {
            if (items[i] is { Factor: { Figure.Value: not 1 } factor, Amount.Value: > 0 } item)
            {
                items[i] = item with { Factor = factor with { IsApplied = isApplied }, HasOtherFormula = true };
            }
        }

        static bool MatchesAmount(BillItem item, decimal factor) => PriceColumnDetector.Agrees((double)(item.Product * factor ?? 0), item.Amount.Value ?? 0);
    }

    [GeneratedRegex("^((使用|租[赁用]|服务|工作|活动)?([天月年次场晚]数?|场次|频次|时长)(/[天月年次场]数?)?|租期|服务(期限?|年限))$")]
    private static partial Regex Period();

    [GeneratedRegex("^(折扣(率|系数)?|折率|扣率)%?$")]
    private static partial Regex Discount();
}

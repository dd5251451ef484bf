using System.Text.RegularExpressions;

namespace Trading.Evaluation.Bills.Forms;

/// <summary>Recognises rows that only look like items, and items that are calculated in an unusual way.</summary>
internal static partial class ItemRowClassifier
{
    private const int MaxUnitLength = 8;
    private const int MaxOtherFigures = 16;
    private const int MaxRemarkLength = 30;

    /// <summary>Whether a row is a page footer, a signature line, or the row that numbers the columns.</summary>
    public static bool IsDecoration(FormRow row)
    {
        if (row.IsFigure(BillColumnRole.Quantity) || row.IsFigure(BillColumnRole.Amount))
        {
            return row.IsFigure(BillColumnRole.Name) && row.Figure(row.Headings![BillColumnRole.Name]) is > 0 and < 10
                && row.Cells().Index().All(one => row.Figure(one.Item.Column) == one.Index + 1);
        }

        return !row.IsFigure(BillColumnRole.Serial) && row.Cells().Exists(
            cell => cell.Column != row.Headings![BillColumnRole.Feature] && Footer().IsMatch(cell.Text));
    }

    /// <summary>
    /// Whether a row is the heading of a section of the bill rather than an item. Some pricing programs print a
    /// quantity of one beside such headings.
    /// </summary>
    public static bool IsDivision(FormRow row) =>
        row.Headings!.Has(BillColumnRole.Unit)
        && row.Headings.Has(BillColumnRole.Serial)
        && !row.IsFilled(BillColumnRole.Unit)
        && !row.IsFigure(BillColumnRole.Serial)
        && !row.IsFilled(BillColumnRole.Feature) && row.Figure(row.Headings[BillColumnRole.Quantity]) is 0 or 1;

    /// <summary>
    /// Whether a row only looks like a bill item. Such a row is an unused line, a sum without a label, or free text
    /// spread across the columns.
    /// </summary>
    public static bool IsFiller(FormRow row, bool followsSum)
    {
        var quantity = row.Figure(row.Headings![BillColumnRole.Quantity]);
        if (quantity != 0 || row.IsFigure(BillColumnRole.Quantity))
        {
            return !Array.Exists(
                [BillColumnRole.Name, BillColumnRole.Code, BillColumnRole.Unit, BillColumnRole.Feature], row.IsFilled)
                && (quantity == 0 || !(row.IsFigure(BillColumnRole.Serial) || HasNameWithoutHeading(row)));
        }

        var unit = row.Text(BillColumnRole.Unit).Text;
        return unit.Length > MaxUnitLength || (!row.IsFigure(BillColumnRole.Serial)
            && ((followsSum && (!row.IsFilled(BillColumnRole.Unit) || unit.Length > MaxUnitLength / 2))
                || (unit + row.Text(BillColumnRole.Quantity).Text).AsSpan().ContainsAny(":：")));
    }

    /// <summary>
    /// Whether a row only breaks down the cost of the item above it, as a standard cost norm line (定额) or a material
    /// does. Used for rows below an item that has a national standard item code.
    /// </summary>
    public static bool IsQuotaLine(FormRow row, string code, string itemSerial) => row.Text(BillColumnRole.Serial).Text is { Length: > 0 } serial
        ? serial.StartsWith(itemSerial + ".", StringComparison.Ordinal) : itemSerial.Length > 0 || code.Contains('-');

    /// <summary>
    /// Whether an item seems to have no amount on purpose, because it is optional or priced elsewhere. Used for tables
    /// that follow no standard layout.
    /// </summary>
    public static bool MayBeUncharged(FormRow row, BillItem item, bool isUnnumbered) =>
        item is { Amount: { Value: null or 0, IsUncertain: false }, Quantity.Value: > 0 }
        && (isUnnumbered || item.Name.IsBlank || item is { UnitPrice.Value: > 0, Amount.Value: null } || item.UnitPrice.IsUncertain
            || row.IsMarkedEmpty(BillColumnRole.Price)
            || row.IsMarkedEmpty(BillColumnRole.Amount)
            || row.ContinuesBelow(BillColumnRole.Name)
            || row.IsInherited(BillColumnRole.Name)
            || row.Headings!.FurtherAmounts.Any(one => row.Figure(one.Column) != 0)
            || row.Headings.Unused.Any(one => one.Text.Has("备注") && !row.Values.Text(one.Column).IsBlank));

    /// <summary>
    /// Whether the unit, a remark or another figure (such as a number of months) explains why the amount differs from
    /// quantity times unit price.
    /// </summary>
    public static bool HasOtherFormula(FormRow row, BillItem item)
    {
        if (item.Amount is { Value: null or 0, IsUncertain: false })
        {
            return item.Quantity.Value > 0 && row.Cells().Exists(
                cell => cell.Column != row.Headings![BillColumnRole.Feature] && NotCharged().IsMatch(cell.Text));
        }

        if (item is not { Quantity.Value: { } exactQuantity, UnitPrice.Value: { } exactPrice, Amount.Value: { } amount })
        {
            return row.IsInherited(BillColumnRole.Amount) || row.ContinuesBelow(BillColumnRole.Amount);
        }

        var (quantity, price) = ((double)exactQuantity, (double)exactPrice);
        if (MatchesAmount(quantity * price))
        {
            return false;
        }

        var isPercentage = RowLabelClassifier.Surcharge().IsMatch(item.Name.Text) || (quantity == 1 && price < 1);
        var others = row.Headings!.All.Where(one => !row.Headings.IsItemColumn(one)).Except(row.Headings.Parts(BillColumnRole.Price))
            .Select(one => (double)row.Figure(one.Column)).Where(other => other != 0).Take(MaxOtherFigures).ToArray();
        return isPercentage || price == 0 || (quantity == 0 && MatchesAmount(price)) || row.ContinuesBelow(BillColumnRole.Amount)
            || row.IsInherited(BillColumnRole.Quantity) || row.ContinuesBelow(BillColumnRole.Quantity)
            || (item.Unit is { IsBlank: true, IsUncertain: false } && PriceColumnDetector.Agrees(quantity * price / 100, amount))
            || item.Unit.Text is "%" or "％" || (item.Unit.Text is ['1', '0', ..] or ['百' or '千', ..] && IsPowerOfTen())
            || others.Any(other => IsFactor(other) || MatchesAmount(quantity * (price + other)) || MatchesAmount(other * price)
                || (other != (double)amount && MatchesAmount(quantity * other)))
            || (item.Code.IsBlank && (others.Any(IsTerm) || FactorsInRemarks().Any(IsFactor)));

        bool IsFactor(double other) => Array.Exists(
            [other, 1 + other, 1 - other, 1 + (other / 100), 1 - (other / 100)], factor => MatchesAmount(quantity * price * factor));

        // Whether another number in the row explains why the amount is not quantity × price. That number may be
        // freight, a rebate, a waste allowance or a discount (in tenths or percent). It may also be multiplied by a
        // second number in the row.
        bool IsTerm(double other) => MatchesAmount((quantity * price) + other) || MatchesAmount((quantity * price) - other)
            || MatchesAmount((quantity + other) * price) || MatchesAmount(quantity * price * other / 10) || MatchesAmount(quantity * price * other / 100)
            || others.Any(second => MatchesAmount(quantity * price * other * second) || MatchesAmount(quantity * (price + (other * second)))
                || MatchesAmount(quantity * (price + (other * second / 100))));

        IEnumerable<double> FactorsInRemarks() =>
            from cell in row.Cells()
            where cell.Text.Length <= MaxRemarkLength
            from match in MentionedFactor().Matches(cell.Text)
            let value = CellText.TryNumberCell(match.Groups[1].ValueSpan, out var figure) ? (double)figure : 1
            select match.Value[^1] != '折' ? value : value / (value < 10 ? 10 : 100);

        bool MatchesAmount(double product) => Math.Abs(product - (double)amount) <= 0.011;

        bool IsPowerOfTen() => Array.Exists([10, 100, 1000], scale => PriceColumnDetector.Agrees(quantity * price / scale, amount));
    }

    /// <summary>
    /// Whether the row starts with text to the left of the first heading. Some lists leave the name column without a
    /// heading.
    /// </summary>
    private static bool HasNameWithoutHeading(FormRow row) =>
        row.Cells() is [var first, ..] && first.Column < row.Headings!.At.Column && !row.IsFigure(first.Column);

    [GeneratedRegex("([0-9.]{1,8})(个月|kg|[年月天晚次场人遍层斤倍折%])")]
    private static partial Regex MentionedFactor();

    [GeneratedRegex("甲供|(甲方|业主|客户)(提供|自)|自[购备理]|赠送|免费|利旧|已包?含|含在|不计|另计|选配|可选")]
    private static partial Regex NotCharged();

    [GeneratedRegex(@"^[0-9]*年[0-9]*月[0-9]*日|^[0-9]{4}[-/.][0-9]{1,2}[-/.][0-9]{1,2}|第[0-9]+页|[盖签公]章[):]|签字[):]|(日期|时间|电话|[标价系表制核]人):")]
    private static partial Regex Footer();
}

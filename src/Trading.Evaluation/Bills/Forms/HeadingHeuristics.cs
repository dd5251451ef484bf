using System.Text.RegularExpressions;

namespace Trading.Evaluation.Bills.Forms;

/// <summary>
/// Guesses the columns that no known heading identifies. Prices are never used for the guess, so that an unpriced bill
/// and its bids yield the same items. <see cref="PriceColumnDetector"/> then tests the guessed price and amount
/// columns.
/// </summary>
internal static partial class HeadingHeuristics
{
    /// <summary>Whether a row has separate headings that resemble a quantity, a unit price and an amount.</summary>
    /// <param name="isExpected">
    /// Whether a heading row is expected because the sheet has had no table yet. If so, two of the three headings
    /// suffice.
    /// </param>
    public static bool ResemblesHeadingRow(List<TextCell> cells, bool isExpected) => cells.Count >= 4
        && cells.Where(cell => cell.Text.Length <= 16 || (isExpected && cell.Text.Count(letter => !char.IsAscii(letter)) <= 16))
            .Select(cell => GuessRole(cell.Text)).OfType<BillColumnRole>().Distinct().Count() >= (isExpected ? 2 : 3);

    /// <summary>
    /// Whether a row may continue a table's multi-row heading. Having no numbers is not enough, because the first data
    /// row of an unpriced table may have none either.
    /// </summary>
    public static bool MayContinue(FormHeadings headings, List<TextCell> cells, bool hasFigure) =>
        hasFigure ? cells.Count(cell => FormHeadings.FieldOf(cell.Text) is not null) >= 2
        : cells.Count > 1 || cells[0].Column > headings.At.Column + 1 || cells[0].Text.Length == 1;

    public static void Complete(FormHeadings headings, bool isLenient)
    {
        var quantities = headings.Unused.Where(one => GuessRole(one) == BillColumnRole.Quantity).ToArray();
        var totals = Array.FindAll(quantities, one => TotalMarker().IsMatch(one.Text));
        Fill(BillColumnRole.Quantity, totals.Length == 1 ? totals : quantities.Length == 1 ? quantities : []);
        if (headings.LabelOf(BillColumnRole.Name) == "品目名称" && !headings.IsStated(BillColumnRole.Name)
            && headings.Unused.FirstOrDefault(one => one.Text == "采购标的") is { } subject)
        {
            headings.Assign(BillColumnRole.Name, [subject]); // 品目名称 is only the item's category.
        }

        Fill(BillColumnRole.Serial, [.. headings.Unused.Where(one => Serial().IsMatch(one.Text)).Take(1)]);
        Fill(BillColumnRole.Unit, [.. headings.Unused.Where(one => Unit().IsMatch(one.Text)).Take(1)]);
        if (!headings.Has(BillColumnRole.Amount) && headings.Has(BillColumnRole.Rate) && !headings.Has(BillColumnRole.Quantity)
            && headings.Unused.Where(one => GuessRole(one) == BillColumnRole.Amount).ToArray() is [var before, var after]
            && before.Column < headings[BillColumnRole.Rate] && after.Column > headings[BillColumnRole.Rate])
        {
            headings.Assign(BillColumnRole.Base, [before]); // 取费金额 | 费率 | 规费金额
            headings.Assign(BillColumnRole.Amount, [after]);
        }

        foreach (var field in (BillColumnRole[])[BillColumnRole.Amount, BillColumnRole.Price])
        {
            var (own, label) = (Candidates(headings, field).FirstOrDefault(), headings.LabelOf(field));
            if (own is not null && !headings.IsStated(field) && headings.Has(BillColumnRole.Quantity)
                && ((Reference().IsMatch(label) && ComponentOf(own[0].Label) == "") || ComponentOf(label) != ""))
            {
                headings.Assign(field, own);
            }

            Fill(field, own ?? [.. headings.Unused.Where(one => isLenient && GuessRole(one) == field).Take(1)]);
        }

        // Use a quantity column that is next to the unit price, but only if no other quantity column is nearby.
        // Adjacent quantity columns may each hold only part of the quantity.
        Fill(
            BillColumnRole.Quantity,
            [
                .. quantities.Where(one =>
                    isLenient
                        && headings.Has(BillColumnRole.Price)
                        && Math.Abs(one.Column - headings[BillColumnRole.Price]) == 1
                        && quantities.Count(other => Math.Abs(other.Column - one.Column) <= 2) == 1)]);

        // If several columns have the same quantity heading, use the column nearest to the unit price.
        if (headings.Has(BillColumnRole.Quantity) && headings.Has(BillColumnRole.Price))
        {
            var equal = headings.All.Where(one => one.Label == headings.LabelOf(BillColumnRole.Quantity));
            headings.Assign(BillColumnRole.Quantity, [equal.MinBy(one => Math.Abs(one.Column - headings[BillColumnRole.Price]))!]);
        }

        // If two headings could both mean the amount, such as "price" (价格) and "subtotal" (小计), take the first as the
        // unit price and the second as the amount.
        if (headings.Has(BillColumnRole.Quantity) && !headings.Has(BillColumnRole.Price) && !headings.IsStated(BillColumnRole.Amount)
            && Candidates(headings, BillColumnRole.Amount).Take(2).ToArray() is [[var price], [var amount]] && price != amount)
        {
            headings.Assign(BillColumnRole.Price, [price]);
            headings.Assign(BillColumnRole.Amount, [amount]);
        }

        // Assign the remaining money columns by position. A column between the quantity and the amount is the unit
        // price. A column after the unit price is the amount.
        var money = headings.Unused.Where(one => Money().IsMatch(one.Text) && !DescriptiveHeading().IsMatch(one.Text));
        if (isLenient || (headings.Has(BillColumnRole.Quantity) && headings.Has(BillColumnRole.Unit) && !headings.Has(BillColumnRole.Rate)))
        {
            Fill(BillColumnRole.Price, [.. money.Where(one => one.Column < headings[BillColumnRole.Amount] && (isLenient || one.Text.Has("价"))).TakeLast(1)]);
            Fill(
                BillColumnRole.Amount,
                [
                    .. money.Where(one =>
                        isLenient && headings.Has(BillColumnRole.Price) && one.Column > headings[BillColumnRole.Price])
                        .Take(1)
                ]);
        }

        if (headings.Has(BillColumnRole.Price) || headings.Has(BillColumnRole.Amount))
        {
            var figures = headings[headings.Has(BillColumnRole.Price) ? BillColumnRole.Price : BillColumnRole.Amount];
            var texts = headings.Unused.Where(one => one.Column < figures && GuessRole(one) is null).ToArray();
            Fill(BillColumnRole.Quantity, texts.Where(one => headings.Has(BillColumnRole.Price) && RowLabelClassifier.StripRemarks(one.Text)
                is [.., '量' or '数'] or [.., '面', '积'] && one.Text is not [.., '参' or '系', '数'])
                .ToArray() is [var only] ? [only] : []);
            Fill(BillColumnRole.Quantity, [.. headings.Unused
                .Where(one => isLenient && quantities.Length == 0 && headings.Has(BillColumnRole.Price) && one.Column < headings[BillColumnRole.Amount])
                .Where(one => Measure().IsMatch(RowLabelClassifier.StripRemarks(one.Text))).Take(1)]);
            Fill(BillColumnRole.Name, [.. texts.Intersect(headings.Unused).Where(one => one.Text is not [.., '号' or '码'])
                .OrderByDescending(one => one.Text.Has("名")).ThenByDescending(one => one.Text.Has("内容")).Take(1)]);
            Fill(BillColumnRole.Feature, [.. headings.Unused.Where(one => one.Text.Has("特征")).Take(1)]);
        }

        void Fill(BillColumnRole field, Heading[] columns)
        {
            if (!headings.Has(field) && columns.Length > 0)
            {
                headings.Assign(field, columns);
            }
        }
    }

    /// <summary>
    /// Lists the candidates for the price or amount column: first single columns, then groups of columns whose sum may
    /// be that value.
    /// </summary>
    public static IEnumerable<Heading[]> Candidates(FormHeadings headings, BillColumnRole field)
    {
        var free = headings.All.Where(one => (one.Column == headings[field] || !headings.IsItemColumn(one))
            && !Reference().IsMatch(one.Label) && !one.Label.Has("其中")).ToArray();
        var similar = Array.FindAll(free, one => GuessRole(one) == field);
        var components = free.Where(one => ComponentOf(one.Label) != "" && (similar.Contains(one) || IsBarePart(one)))
            .DistinctBy(one => ComponentOf(one.Label));
        return similar.Where(one => ComponentOf(one.Label) == "").Select(one => new[] { one })
            .Append([.. components]).Append(similar).Where(columns => columns.Length > 0);

        // Unrecognised columns between quantity and amount may be parts of the unit price, as in quantity | material |
        // labour | amount (数量 | 主材 | 人工 | 合价).
        bool IsBarePart(Heading one) => field == BillColumnRole.Price && headings.Has(BillColumnRole.Quantity) && GuessRole(one) is null
            && one.Column > headings[BillColumnRole.Quantity] && one.Column < headings[BillColumnRole.Amount] && !DescriptiveHeading().IsMatch(one.Text);
    }

    /// <summary>
    /// Lists the unassigned columns that could hold the unit price or the amount, even if their headings do not say so.
    /// They can be identified only by checking that quantity times price equals the amount.
    /// </summary>
    public static IEnumerable<Heading> Unnamed(FormHeadings headings) => headings.All.Where(one => !headings.IsItemColumn(one)
        && one.Column > headings[BillColumnRole.Name] && !Reference().IsMatch(one.Label) && !one.Label.Has("其中") && !DescriptiveHeading().IsMatch(one.Text));

    public static IEnumerable<Heading> FurtherAmounts(FormHeadings headings) => Unnamed(headings).Except(headings.Parts(BillColumnRole.Amount))
        .Where(one => GuessRole(one) is not (BillColumnRole.Price or BillColumnRole.Quantity) && Money().IsMatch(one.Label) && !one.IsNet);

    private static string ComponentOf(string label) => Component().Match(RowLabelClassifier.StripRemarks(label)).Value;

    private static BillColumnRole? GuessRole(Heading heading) => (GuessRole(heading.Group), GuessRole(heading.Text)) switch
    {
        (BillColumnRole.Price or BillColumnRole.Quantity, BillColumnRole.Amount) when heading.Text is [.., '计'] => GuessRole(heading.Group),
        (null, BillColumnRole.Amount) when heading.Text is [.., '计'] && GuessRole(heading.Root) == BillColumnRole.Price => BillColumnRole.Price,
        (var group, var own) => own ?? (heading.Text.Has("备注") || heading.Text.Has("率") ? null : group),
    };

    private static BillColumnRole? GuessRole(string text) => RowLabelClassifier.StripRemarks(text).TrimEnd('.').ToUpperInvariant() switch
    {
        var bare when DescriptiveHeading().IsMatch(bare) => null,
        var bare when bare.Has("单价") || bare.Has("單價") || bare is "PRICE" or "UNITPRICE" or "UNITCOST" => BillColumnRole.Price,
        var bare when bare.Has("工程量") || bare.Has("数量") || bare.Has("數量") || bare is "QTY" or "QUANTITY" or [.., '用', '量', _, '计'] => BillColumnRole.Quantity,
        var bare => Amount().IsMatch(bare) ? BillColumnRole.Amount : null,
    };

    [GeneratedRegex("[合总總造报复複][价價]|金[额額]|总额|总费用|[合总小][计計]|价格|税价$|^AMOUNT|^(SUB)?TOTAL")]
    private static partial Regex Amount();

    [GeneratedRegex("规则|说明|计算|依据|来源|品牌|规格|率|名称|(?<!数量[/及和])单位$|[:,]")]
    private static partial Regex DescriptiveHeading();

    [GeneratedRegex("^(计.|数量)?[单單]位[A-Za-z/]*$|^(Unit|UNIT)$")]
    private static partial Regex Unit();

    [GeneratedRegex(@"^((序[号號]?|[项項]次)[A-Za-z/.]*|N[Oo]\.?|#)$")]
    private static partial Regex Serial();

    [GeneratedRegex("[价额费款元税]|[合小总]计|预算|成本")]
    private static partial Regex Money();

    [GeneratedRegex("((?<![参系])数|[量天日月时]|数目|面积|长度|平方米?)$")]
    private static partial Regex Measure();

    [GeneratedRegex("[合总]")]
    private static partial Regex TotalMarker();

    /// <summary>
    /// Matches the headings of reference prices, which are printed for comparison and are not the offer.
    /// </summary>
    [GeneratedRegex("限|控制|预算|成本|参考|原价")]
    private static partial Regex Reference();

    [GeneratedRegex("人工|工[费资]|主材|辅[材料]|材料|机械|设备|建筑|施工|安装|管理|利润|规费|税金|税额|暂估价")]
    private static partial Regex Component();
}

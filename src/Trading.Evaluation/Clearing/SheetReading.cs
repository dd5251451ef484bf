using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Clearing;

/// <summary>The evidence that the columns of one sheet of items were identified correctly.</summary>
internal sealed class SheetReading
{
    public SheetReading(IEnumerable<BillItem> items, bool hasTenderColumns, RowArithmeticChecker rows)
    {
        HasTenderColumns = hasTenderColumns;
        foreach (var item in items.Where(item => item.Quantity.Value is not (null or 0)))
        {
            HasCodes |= !item.Code.IsBlank;
            if (item.Amount.Value is null or 0)
            {
                Unpriced++;
            }
            else if (rows.MultipliesOut(item))
            {
                Agreeing++;
            }
            else if (Disagreeing++ == 0)
            {
                FirstDisagreeing = item.Amount.At;
            }
        }
    }

    public bool HasTenderColumns { get; }

    public bool HasCodes { get; }

    public int Agreeing { get; }

    public int Disagreeing { get; }

    public int Unpriced { get; }

    public CellPlace FirstDisagreeing { get; }

    /// <summary>Whether at least half of the priced rows multiply out, which other columns would not.</summary>
    public bool ProvesPrices => Agreeing > 0 && Agreeing >= Disagreeing;

    /// <summary>Whether the rows contradict the columns. A single row is no evidence either way.</summary>
    public bool RefutesPrices => !ProvesPrices && Disagreeing > 1;

    public bool ProvesQuantities => HasTenderColumns || ProvesPrices;

    public bool ProvesDescriptions => HasTenderColumns || (HasCodes && ProvesPrices);

    public static Dictionary<short, SheetReading> Of(ProjectBill tender, ProjectBill bid, RowArithmeticChecker rows)
    {
        var published = tender.ItemHeadings.Select(sheet => sheet.Text).ToHashSet();
        var same =
            bid.ItemHeadings.Where(sheet => published.Contains(sheet.Text)).Select(sheet => sheet.At.Sheet).ToHashSet();
        return bid.Units.SelectMany(unit => unit.Items).GroupBy(item => item.Name.At.Sheet).ToDictionary(
            sheet => sheet.Key, sheet => new SheetReading(sheet, bid.IsXml || same.Contains(sheet.Key), rows));
    }
}

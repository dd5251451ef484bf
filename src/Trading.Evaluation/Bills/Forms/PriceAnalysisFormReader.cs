namespace Trading.Evaluation.Bills.Forms;

/// <summary>
/// Reads the unit price analysis form (综合单价分析表), laid out either as one block per item (form 09) or as one row per
/// item.
/// </summary>
internal sealed class PriceAnalysisFormReader(FormRow row)
{
    private const decimal RoundingTolerance = 0.05m;

    private readonly Dictionary<BillColumnRole, int> _columns = [];
    private PriceAnalysis? _block;
    private decimal _unlistedMaterial;
    private decimal? _quantity;

    /// <summary>Whether the sheet was found to use a block of rows per item instead of one row per item.</summary>
    public bool HasBlocks { get; private set; }

    /// <summary>
    /// Reads one row of a sheet in which each item's price analysis spans several rows. Returns the analysis once its
    /// last row is read; otherwise null.
    /// </summary>
    public PriceAnalysis? ReadBlockRow(List<TextCell> cells)
    {
        if (FormHeadings.FieldOf(cells[0].Text.Split(':')[0]) == BillColumnRole.Code && row.ValueOf(cells, 0) is var code && code.Text.Any(char.IsDigit))
        {
            // When an item's block of rows continues on the next page, the row with its code is repeated. So start a
            // new block only if the code has changed.
            (HasBlocks, code) = (true, row.Values.Code(code));
            if (_block?.Code.Text != code.Text)
            {
                (_block, _unlistedMaterial) = (new PriceAnalysis(code, BillNumber.Unknown), 0);
                _quantity = cells.Find(cell => cell.Text == ItemFormLabels.Quantity) is { Column: > 0 } label
                    ? row.FigureAfter(label.Column).Value : null;
            }

            return null;
        }

        foreach (var (column, text) in _block is null ? [] : cells)
        {
            if (text is "清单项目综合单价" or "综合单价" && row.FigureAfter(column) is { Value: not null } price)
            {
                return Complete(_block! with { UnitPrice = price });
            }

            if (text == "小计" && _columns.TryGetValue(BillColumnRole.Labour, out var first))
            {
                _block = WithParts(_block!, cells.Where(cell => cell.Column >= first));
            }
            else if (text.StartsWith("未计价材", StringComparison.Ordinal))
            {
                _unlistedMaterial = row.FigureAfter(column).Value ?? 0;
            }
            else if (!char.IsAscii(text[0]) && FormHeadings.FieldOf(text) is >= BillColumnRole.Labour and var field && !row.IsFigure(cells[^1].Column))
            {
                _columns[field] = column; // Each part is listed under 单价 and then under 合价; the latter counts.
            }
        }

        return null;
    }

    /// <summary>Reads one item's unit price analysis, in the layout that has one row per item.</summary>
    public PriceAnalysis ReadTableRow()
    {
        var analysis = new PriceAnalysis(
            row.Values.Code(row.Text(BillColumnRole.Code)), row.OptionalNumber(BillColumnRole.Labour), row.OptionalNumber(BillColumnRole.Material),
            row.OptionalNumber(BillColumnRole.Machine), row.OptionalNumber(BillColumnRole.Overhead), row.OptionalNumber(BillColumnRole.Profit),
            UnitPrice: row.OptionalNumber(BillColumnRole.Price));
        return ExcludeIfUncertain(analysis, row.OptionalNumber(BillColumnRole.Quantity).Value, row.Headings!.UnknownLabels.Any());
    }

    private PriceAnalysis WithParts(PriceAnalysis block, IEnumerable<TextCell> cells)
    {
        var figures = cells.Where(cell => row.IsFigure(cell.Column))
            .ToDictionary(cell => cell.Column, cell => row.Values.Number(cell.Column, percent: false));
        return new PriceAnalysis(
            block.Code, Take(BillColumnRole.Labour), Take(BillColumnRole.Material), Take(BillColumnRole.Machine),
            Take(BillColumnRole.Overhead), Take(BillColumnRole.Profit),
            BillNumber.Sum(figures.Values));

        BillNumber Take(BillColumnRole field) => figures.Remove(_columns.GetValueOrDefault(field), out var figure) ? figure : default;
    }

    private PriceAnalysis Complete(PriceAnalysis block)
    {
        _block = null;

        // Some programs include separately priced materials (未计价材料费) in the subtotal row (小计), and others add them
        // afterwards.
        var material = block.Material with { Value = (block.Material.Value ?? 0) + _unlistedMaterial };
        return AddsUp(block, 1) ? block : ExcludeIfUncertain(block with { Material = material }, _quantity, block.Risk.Value is not null);
    }

    /// <summary>
    /// Excludes a price analysis from checking if its cost components do not add up to the unit price but the cause may
    /// be harmless. For example, the components may cover the whole quantity, or some may be in unrecognised columns.
    /// </summary>
    private PriceAnalysis ExcludeIfUncertain(PriceAnalysis analysis, decimal? quantity, bool hasUnknownColumns) =>
        !AddsUp(analysis, 1) && (hasUnknownColumns || Parts(analysis) == 0 || (row.IsTested && Parts(analysis) < analysis.UnitPrice.Value)
            || (quantity > 0 && AddsUp(analysis, quantity.Value)))
            ? analysis with { Labour = BillNumber.Unknown } : analysis;

    private static bool AddsUp(PriceAnalysis analysis, decimal quantity) =>
        Math.Abs(Parts(analysis) - ((analysis.UnitPrice.Value ?? 0) * quantity)) <= RoundingTolerance * Math.Max(1, quantity);

    private static decimal Parts(PriceAnalysis one) =>
        BillNumber.Sum([one.Labour, one.Material, one.Machine, one.Overhead, one.Profit, one.Risk]).Value ?? 0;
}

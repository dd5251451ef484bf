using System.Collections.Immutable;
using Trading.Evaluation.Bills.Display;

namespace Trading.Evaluation.Bills;

/// <summary>Which part of the form an item belongs to.</summary>
public enum ItemKind
{
    /// <summary>A work item (分部分项).</summary>
    Works,

    /// <summary>
    /// A preliminaries item, such as formwork, that is priced by quantity and unit price (单价措施, 措施一).
    /// </summary>
    Measure,
}

/// <summary>An item priced by quantity and composite unit price.</summary>
/// <param name="Provisional">The provisional price included in the amount, if any (其中：暂估价).</param>
public sealed record BillItem(
    ItemKind Kind,
    BillText Code,
    BillText Name,
    BillText Feature,
    BillText Unit,
    BillNumber Quantity,
    BillNumber UnitPrice = default,
    BillNumber Amount = default,
    BillNumber Provisional = default)
{
    /// <summary>
    /// A substitute key that matches the item across bills when its code is missing or repeated; otherwise null.
    /// </summary>
    internal string? Key { get; init; }

    /// <summary>Whether the amount may be rounded to whole yuan, as in highway bills.</summary>
    internal bool MayRoundToYuan { get; init; }

    /// <summary>
    /// Whether the amount was printed in units of 10,000 yuan (万元), and may therefore be rounded to hundreds of yuan.
    /// </summary>
    internal bool IsInWan { get; init; }

    /// <summary>
    /// The tax rate in percent, for an item whose amount includes tax but whose unit price excludes it.
    /// </summary>
    internal decimal TaxRate { get; init; }

    internal RowRemark[]? Remarks { get; init; }

    /// <summary>The figure in the table's second amount column; zero if there is none.</summary>
    internal (decimal Yuan, CellPlace At) SecondAmount { get; init; }

    internal Forms.ItemFactor? Factor { get; init; }

    /// <summary>
    /// Whether the item's amount seems to be calculated from some further figure, rather than simply as quantity × unit
    /// price.
    /// </summary>
    internal bool HasOtherFormula { get; init; }

    /// <summary>
    /// Whether the item's price is stated in its sub-items or its parent item, instead of in its own row.
    /// </summary>
    internal bool IsPricedElsewhere { get; init; }

    /// <summary>
    /// Quantity times unit price; null if either is missing or the product's magnitude reaches 10^15.
    /// </summary>
    internal decimal? Product => (double?)Quantity.Value * (double?)UnitPrice.Value is > -1e15 and < 1e15 ? Quantity.Value * UnitPrice.Value : null;

    /// <summary>The item's display label: its code, or its name if it has no code.</summary>
    internal string Label => Code.IsBlank && (Key is not null || (Code.IsUncertain && Code.At == Name.At)) ? Name.Text : Code.Text;
}

/// <summary>The category of a charge.</summary>
public enum ChargeKind
{
    /// <summary>A preliminaries item, such as site safety, that is priced as a lump sum (总价措施, 措施二).</summary>
    LumpMeasure,

    /// <summary>A provisional sum (暂列金额), set by the tenderee.</summary>
    ProvisionalSum,

    /// <summary>A provisional price for specialist works (专业工程暂估价), set by the tenderee.</summary>
    ProvisionalWorks,

    /// <summary>Daywork (计日工).</summary>
    Daywork,

    /// <summary>The main contractor's service fee (总承包服务费).</summary>
    MainContractorService,

    /// <summary>Statutory fees (规费).</summary>
    StatutoryFee,

    /// <summary>Tax (税金).</summary>
    Tax,

    /// <summary>Another charge that the bidder prices, such as a lump-sum contingency fee (预算包干费).</summary>
    Other,
}

/// <summary>A charge priced by a rate on a base, by quantity and unit price, or as a sum.</summary>
/// <param name="Basis">The calculation basis in words (计算基础).</param>
/// <param name="Base">The base amount in yuan (计算基数).</param>
/// <param name="Rate">The rate in percent (费率).</param>
public sealed record Charge(
    ChargeKind Kind,
    BillText Code,
    BillText Name,
    BillText Unit = default,
    BillNumber Quantity = default,
    BillNumber UnitPrice = default,
    BillText Basis = default,
    BillNumber Base = default,
    BillNumber Rate = default,
    BillNumber Amount = default)
{
    /// <summary>Whether the bill itself marks the charge as one that bidders may not reduce.</summary>
    internal bool IsNonCompetitive { get; init; }

    /// <summary>The name of the parent charge if this row is part of its breakdown; otherwise null.</summary>
    internal string? PartOf { get; init; }

    /// <summary>Whether the tender, not the bidder, sets the amount.</summary>
    public bool IsSetByTender => Kind is ChargeKind.ProvisionalSum or ChargeKind.ProvisionalWorks;

    /// <summary>Returns the charge as it appears in the tender's unpriced bill.</summary>
    /// <remarks>
    /// Keeps sums set by the tenderee, daywork quantities, the base of the main contractor's service fee and every calculation basis. Rates with a
    /// legal minimum (measures, fees, tax) are kept as the required rate.
    /// </remarks>
    public Charge Unpriced() => IsSetByTender ? this : this with
    {
        UnitPrice = default,
        Amount = default,
        Base = Kind == ChargeKind.MainContractorService ? Base : default,
        Rate = Kind == ChargeKind.MainContractorService ? default : Rate,
    };
}

/// <summary>The kind of a resource: labour, material, machinery or equipment (人工、材料、机械、工程设备).</summary>
public enum ResourceKind
{
    Labour,
    Material,
    Machine,
    Equipment,
}

/// <summary>The source of a resource's price.</summary>
public enum Supply
{
    /// <summary>The bidder sets the price.</summary>
    Contractor,

    /// <summary>The tender sets a provisional unit price (暂估).</summary>
    Provisional,

    /// <summary>The tenderee supplies the resource at the stated price (甲供).</summary>
    Owner,
}

/// <summary>A row of the summary of labour, materials and machinery (人工、材料、机械汇总表).</summary>
public sealed record Resource(
    ResourceKind Kind,
    Supply Supply,
    BillText Code,
    BillText Name,
    BillText Spec,
    BillText Unit,
    BillNumber Quantity = default,
    BillNumber Price = default,
    BillNumber Amount = default)
{
    /// <summary>The quantity in an exported form, which does not bind bidders; zero if there is none.</summary>
    internal decimal ListedQuantity { get; init; }

    internal RowRemark[]? Remarks { get; init; }

    /// <summary>Returns the resource as it appears in the unpriced bill, which keeps only provisional and owner-supplied prices.</summary>
    public Resource Unpriced() => Supply == Supply.Contractor
        ? this with { Price = default, Amount = default }
        : this with { Amount = default };
}

/// <summary>The breakdown of a composite unit price (综合单价分析).</summary>
public sealed record PriceAnalysis(
    BillText Code,
    BillNumber Labour = default,
    BillNumber Material = default,
    BillNumber Machine = default,
    BillNumber Overhead = default,
    BillNumber Profit = default,
    BillNumber Risk = default,
    BillNumber UnitPrice = default,
    BillNumber OverheadRate = default,
    BillNumber ProfitRate = default)
{
    /// <summary>The resources that one unit of the item uses.</summary>
    public ImmutableArray<ResourceUse> Uses { get; init; } = [];
}

/// <summary>A resource in a price analysis.</summary>
/// <param name="Consumption">The quantity consumed per unit of the item (消耗量).</param>
public sealed record ResourceUse(
    ResourceKind Kind,
    BillText Code,
    BillText Name,
    BillText Spec,
    BillText Unit,
    BillNumber Consumption = default,
    BillNumber Price = default,
    BillNumber Amount = default);

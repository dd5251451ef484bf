using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Clearing;

/// <summary>The evidence that every row of a bill was read once, and that the right figure is its total.</summary>
internal sealed class TotalReading
{
    private readonly ProjectBill _bid;
    private readonly decimal? _price;
    private readonly decimal _tolerance;
    private readonly decimal _rows;
    private readonly decimal _corrected;
    private readonly bool _isOtherTotal;

    public TotalReading(ProjectBill bid, Money? openingPrice, RowArithmeticChecker rows, decimal tolerance)
    {
        (_bid, _price, _tolerance) = (bid, openingPrice?.Fen / 100m, tolerance);
        (_rows, _corrected) = (bid.ExplainedSum(), rows.Corrected(bid).ExplainedSum());
        _isOtherTotal = MayHaveOtherTotal();
        var isConfirmed = (Total ?? _price) is null || Explains(Total)
            || (Explains(_price) && (Total is null || !bid.IsPartial))
            || (!bid.IsPartial && (bid.IsTotalBelowItsParts || Explains(bid.SummarisedSum()) || IsUnderstatedList()));
        if (_isOtherTotal || !isConfirmed)
        {
            Doubt = "total";
        }
        else if (bid.IsTotalUnclear || bid.Units.Any(unit => unit.IsTotalUnclear))
        {
            Doubt = "sum";
        }
    }

    /// <summary>The case of R1 that applies; null if the reading is proved.</summary>
    public string? Doubt { get; }

    /// <summary>Whether the total was inferred, and the opening price does not confirm it.</summary>
    public bool IsGuessed => _bid.OtherFigures is not null && !Agree(Total, _price);

    private decimal? Total => _bid.Cover.Total.Value;

    /// <summary>Whether adding an amount to the rows gives the price.</summary>
    public bool IsCompletedBy(decimal? amount) => Agree(_rows + amount, Total ?? _price);

    public void Report(BidCheckFindingCollector collector)
    {
        if (Doubt == "total")
        {
            collector.Add(
                "R1", Doubt, _bid.Cover.Total.At, subject: _isOtherTotal ? $"清单总价 {Yuan(Total)} ≠ 开标报价" : null,
                expected: Yuan(_isOtherTotal ? _price : Total ?? _price), found: Yuan(_rows));
        }
        else if (Doubt is not null)
        {
            var unit = _bid.Units.FirstOrDefault(unit => unit.IsTotalUnclear);
            var stated = unit?.Stated.Total ?? _bid.Cover.Total;
            collector.Add("R1", Doubt, stated.At, unit: unit?.Code.Text,
                expected: Yuan((unit?.RowsSum() ?? _bid.RowsSum()).Value), found: Yuan(stated.Value ?? _rows));
        }

        static string Yuan(decimal? amount) => new BillNumber(amount ?? 0).InFen().ToString();
    }

    /// <summary>
    /// Returns the doubt about which rows a sum covers, for a case of rule C2; null if there is none.
    /// </summary>
    public string? DoubtAboutSum(string @case, CellPlace at, string? unitCode)
    {
        var unit = unitCode is null && _bid.Summary is not null ? _bid.AsOneUnit()
            : _bid.Units.FirstOrDefault(unit => unit.Code.Text == (unitCode ?? ""));
        if (@case == "unit_total" && Doubt != "sum" && _bid.Carried == 0 && unit is not null && IsBelowOwnParts(unit))
        {
            return null;
        }

        if (Doubt is not null || (Total is not null && !Explains(Total)))
        {
            return Doubt;
        }

        // The rows give the price, so a sum that disagrees may cover other rows than assumed.
        var isUnderstood = @case switch
        {
            "unit" or "unit_total" => !_bid.HasCarried && unit is not null && HasUsualParts(unit),
            "form" => Total is not null && _bid.Carried == 0
                && !_bid.Sums.Any(sum => sum.Amount.At == at && Explains(sum.Amount.Value)),
            _ => false,
        };
        return isUnderstood ? null : "sum";
    }

    private bool IsBelowOwnParts(UnitWorks unit) => !unit.IsCombined && unit.Stated.Total.Value < unit.Stated.PartsSum
        && !Agree(unit.Stated.Total.Value, unit.RowsSum().Value + unit.Carried);

    /// <summary>
    /// Whether a summary has the same parts as the forms, and does not merely group the fees differently.
    /// </summary>
    private bool HasUsualParts(UnitWorks unit)
    {
        var (stated, rows) = (unit.Stated, SumArithmeticChecker.Of(unit));
        return !stated.HasFurtherParts && Agree(stated.Total.Value, unit.RowsSum().Value)
            && !Agree(stated.PartsSum, stated.Total.Value)
            && Both(stated.Items, rows.Items) && Both(stated.Measures, rows.Measures)
            && Both(stated.Others, rows.Others) && Both(stated.Fees, rows.Fees);

        static bool Both(BillNumber part, BillNumber sum) => sum.Value > 0 ? part.Value is not null : !(part.Value > 0);
    }

    /// <summary>
    /// Whether a plain list's total is below its rows. A missed row cannot cause that, but a run of rows that is
    /// optional or a breakdown can, and so can a total in 万元.
    /// </summary>
    private bool IsUnderstatedList()
    {
        if (_bid.Units.ToArray() is not [var list] || list.Charges.Any(charge => charge.Kind != ChargeKind.Tax)
            || !(Total < Math.Min(_rows, _corrected))
            || Agree(Total, _rows / 10_000) || list.Items.Any(item => item.Amount.Value > 0 && item.Product is null))
        {
            return false;
        }

        var (starts, sum) = (new SortedSet<decimal> { 0 }, 0m);
        foreach (var item in list.Items)
        {
            starts.Add(sum += item.Amount.Value ?? 0);
            if (EndsRun(_rows - Total.Value) || EndsRun(Total.Value))
            {
                return false;
            }
        }

        return true;

        bool EndsRun(decimal amount) => starts.GetViewBetween(sum - amount - 0.05m, sum - amount + 0.05m).Count > 0;
    }

    /// <summary>Whether an inferred total may be the wrong figure, such as a sum before tax or a discount.</summary>
    private bool MayHaveOtherTotal()
    {
        if (!IsGuessed || Total - _price is not { } gap)
        {
            return false;
        }

        var at = _bid.Cover.Total.At;
        var below = _bid.FigureRows.Where(row => row.At.Sheet == at.Sheet && row.At.Row >= at.Row)
            .SelectMany(row => row.Figures);
        return _bid.IsPartial || Agree(Total, _price / 10_000)
            || _bid.OtherFigures!.Value.Any(figure => Agree(figure, _price))
            || below.Any(figure => figure.At != at && Agree(Math.Abs(figure.Value!.Value), Math.Abs(gap)));
    }

    private bool Explains(decimal? stated) => Agree(_rows, stated) || Agree(_corrected, stated);

    private bool Agree(decimal? one, decimal? other) => one - other is { } gap && Math.Abs(gap) <= _tolerance;
}

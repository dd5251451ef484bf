using System.Text.RegularExpressions;

namespace Trading.Evaluation.Bills.Forms;

/// <summary>
/// Reconciles a bill's total with its rows, using the figures printed near the total. The price announced at bid
/// opening is used only to choose among the workbook's figures. A result that depends on an assumption is marked as
/// unclear.
/// </summary>
internal sealed partial class TotalDerivation(ProjectBill bill)
{
    private const int MaxPlaces = 6;
    private const int FactorRows = 2;
    private const decimal MaxRoundedOff = 1.01m;

    private readonly decimal _rowsSum = bill.ExplainedSum();
    private readonly decimal _tolerance = 1 + bill.SumRounding + (bill.Units.Sum(unit => unit.Items.Length) * 0.005m);

    public ProjectBill Reconcile(decimal? price)
    {
        var total = bill.Cover.Total;
        if (bill.OtherFigures is not null && price > 0 && !(total.Value - price is > -1 and < 1)
            && DeriveBest(FindPrinted(price.Value).Where(MayReplaceTotal)) is { } replaced)
        {
            return replaced;
        }

        if ((total.Value ?? price) is not { } stated || Agree(_rowsSum, stated) || Agree(bill.MultipliedSum(), stated))
        {
            return bill;
        }

        var places = total.Value is null ? [new LocatedFigure(bill.FigureRows.Length, stated)] : FindPrinted(stated);
        return DeriveBest(places) is { } derived ? derived with { Cover = bill.Cover } : bill;
    }

    private IEnumerable<LocatedFigure> FindPrinted(decimal amount) =>
        from row in bill.FigureRows.Index().Reverse()
        from figure in row.Item.Figures
        where Math.Abs(figure.Value!.Value - amount) < (amount % 1 == 0 || figure.Value % 1 == 0 ? 1 : 0.015m)
        select new LocatedFigure(row.Index, figure);

    /// <summary>
    /// Whether another number in the workbook may be used as the bill's total instead of the total inferred so far.
    /// Intermediate sums, such as the sum before tax, may not.
    /// </summary>
    private bool MayReplaceTotal(LocatedFigure place)
    {
        var (total, at, label) = (bill.Cover.Total, place.Figure.At, bill.FigureRows[place.Row].Label);
        var isLater = at.Sheet == total.At.Sheet && at.CompareTo(total.At) > 0;
        return total.IsBlank || (place.Figure.Value > total.Value
            ? isLater || (at.Sheet != total.At.Sheet && total.Value < place.Figure.Value / 2) || place.Figure.Value > Gross() + _tolerance
            : !RowLabelClassifier.PartialSum().IsMatch(label) && (isLater || (at.Sheet != total.At.Sheet && NegotiatedLabel().IsMatch(label))));

        // The sum before discounts.
        decimal Gross() => Math.Max(_rowsSum, bill.RowsSum().Value ?? 0) - bill.Units.Sum(unit =>
            unit.Charges.Sum(charge => Math.Min(0, charge.Amount.Value ?? 0)) + unit.Items.Sum(item => Math.Min(0, item.Amount.Value ?? 0)));
    }

    private ProjectBill? DeriveBest(IEnumerable<LocatedFigure> places) =>
        _rowsSum < 0 ? null : places.Take(MaxPlaces).Select(Derive).OfType<ProjectBill>().MinBy(one => one.IsTotalUnclear);

    private ProjectBill? Derive(LocatedFigure place)
    {
        var total = place.Figure;
        if (Agree(_rowsSum, total.Value))
        {
            return WithTotal(total, isUnclear: HasConflictingTotal());
        }

        var counted = bill.Units.SelectMany(unit => unit.Charges).Select(charge => Math.Abs(charge.Amount.Value ?? 0)).ToHashSet();
        var isPrinted = !total.At.IsNowhere;
        if (IsDerivable(place, _rowsSum, fee => RowLabelClassifier.IsFee(fee.Name.Text) && !counted.Contains(Math.Abs(fee.Amount.Value!.Value))))
        {
            return WithTotal(total, isUnclear: !isPrinted || HasConflictingTotal());
        }

        // Nearby amounts may be added to the rows' sum to explain the total. If the parser skipped a table, allow only
        // recognised fees, because any other amount could be the skipped table's subtotal.
        var isAllRead = !bill.Faults.Any(
            fault => fault.Kind == BillFaultKind.FiguresLeftOut && !(isPrinted && fault.Where == bill.Sheets[total.At.Sheet - 1]));
        var follows = AlternativeRowSums.Alternatives(bill, total).Prepend(_rowsSum).Where(sum => sum > 0).Distinct().Any(
            sum => Agree(sum, total.Value) || IsDerivable(place, sum, fee => isAllRead || RowLabelClassifier.IsFee(fee.Name.Text)));
        return follows || (isPrinted && (IsNegotiated(place) || IsSumOfItsRow(place) || IsMultiple(place))) ? WithTotal(total, isUnclear: true) : null;

        // Whether the figure taken as the bill's total so far differs from both this candidate total and the sum of the
        // rows. That earlier figure may then be the intended one.
        bool HasConflictingTotal() => bill.Cover.Total.Value is { } other && !Agree(other, total.Value) && !Agree(other, _rowsSum);
    }

    /// <summary>
    /// Whether the figure can be calculated from the given sum. The calculation may add labelled amounts from nearby
    /// rows, multiply by a rate shown in the workbook, or do both.
    /// </summary>
    private bool IsDerivable(LocatedFigure place, decimal sum, Func<Charge, bool> counts)
    {
        var total = place.Figure.Value!.Value;
        var above = Amounts(-1);
        return sum > 0 && (Adds(total, above) || Adds(total, Amounts(1)) || Factors(place).Any(factor => Agree(sum * factor, total)
            || Neighbours(place, -1).Take(FactorRows).SelectMany(row => row.Figures)
                .Any(before => Agree(before.Value * factor, total) && Adds(before.Value, above))));

        bool Adds(decimal? stated, Charge[] amounts) => TotalGapExplainer.Explain(stated - sum, amounts).Length > 0;

        Charge[] Amounts(int step) =>
        [
            .. Neighbours(place, step)
                .Where(row =>
                    row.Label.Length > 0
                    && !row.Label.Has("其中")
                    && !RowLabelClassifier.Sum().IsMatch(RowLabelClassifier.StripRemarks(row.Label)))
                .Select(row => row.AsCharge(place.Figure.At.Column)).Where(fee => !Agree(fee.Amount.Value, sum) && counts(fee)),
        ];
    }

    private IEnumerable<decimal> Factors(LocatedFigure place) => bill.FigureRows.ElementAtOrDefault(place.Row) is not { } own ? []
        : Neighbours(place, -1).Take(FactorRows).Prepend(own).SelectMany(row => row.Factors.Select(
                share => share >= 0.5m ? share : NegotiatedLabel().IsMatch(row.Label) ? 1 - share : 1 + share))
            .Concat(own.TaxFactors).Distinct();

    /// <summary>
    /// Whether a figure is a final price that was discounted or rounded down. Such a price is printed beside or just
    /// below a larger sum that agrees with the bill's rows.
    /// </summary>
    private bool IsNegotiated(LocatedFigure place) => Neighbours(place, -1).Take(FactorRows).Prepend(bill.FigureRows[place.Row]).Index().Any(
        row => row.Item.Figures.Any(
            sum => sum.Value > place.Figure.Value
                && (NegotiatedLabel().IsMatch(bill.FigureRows[place.Row].Label) ? sum.Value < 2 * place.Figure.Value
                    : place.Figure.Value % 10 == 0 && sum.Value < MaxRoundedOff * place.Figure.Value)
                && (Agree(sum.Value, _rowsSum) || IsDerivable(new LocatedFigure(place.Row - row.Index, sum), _rowsSum, _ => true))));

    /// <summary>
    /// Whether a figure equals the sum of the bill's rows multiplied by a count printed in the figure's own row. For
    /// example, the bill prices one room or month, and the figure is the total for several.
    /// </summary>
    private bool IsMultiple(LocatedFigure place) => _rowsSum > 1 && decimal.Round(place.Figure.Value!.Value / _rowsSum) is > 1 and var times
        && Agree(_rowsSum * times, place.Figure.Value) && bill.FigureRows[place.Row] is var row
        && (row.Label.Has(BillNumber.Text(times)) || row.Figures.Any(figure => figure.Value == times));

    /// <summary>
    /// Whether a figure equals the sum of the bill's rows plus other amounts printed beside the figure. Some summary
    /// tables put each fee in its own column, on the same row as the total.
    /// </summary>
    private bool IsSumOfItsRow(LocatedFigure place) => _rowsSum > 0 && TotalGapExplainer.Explain(
        place.Figure.Value - _rowsSum,
        bill.FigureRows[place.Row].Figures.Where(figure => figure.Value < _rowsSum - _tolerance)
            .Select(figure => new Charge(ChargeKind.Other, default, default, Amount: figure))).Length > 0;

    private IEnumerable<NonItemNumberRow> Neighbours(LocatedFigure place, int step) => Enumerable.Range(1, TotalGapExplainer.MaxCandidates)
        .Select(distance => bill.FigureRows.ElementAtOrDefault(place.Row + (step * distance))).OfType<NonItemNumberRow>()
        .Where(row => place.Figure.At.IsNowhere || row.At.Sheet == place.Figure.At.Sheet);

    private ProjectBill WithTotal(BillNumber total, bool isUnclear)
    {
        var gap = Agree(_rowsSum, total.Value) ? 0 : total.Value!.Value - _rowsSum;
        return bill with
        {
            Cover = bill.Cover with { Total = total.InFen() },
            Carried = bill.Carried + gap,
            IsPartial = bill.IsPartial || gap != 0 || isUnclear,
            IsTotalUnclear = bill.IsTotalUnclear || isUnclear,
            Sums = bill.Sums.RemoveAll(sum => sum.Amount.At == total.At),
            Subtotals = bill.Subtotals.RemoveAll(sum => sum.Amount.At == total.At),
        };
    }

    private bool Agree(decimal? one, decimal? other) => one - other is { } difference && Math.Abs(difference) <= _tolerance;

    [GeneratedRegex("优惠|让利|下浮|折|最终|成交|实[收付际]|应[收付]|抹零|取整|合同|签约|一口价")]
    private static partial Regex NegotiatedLabel();

    /// <param name="Row">
    /// The row's index in <see cref="ProjectBill.FigureRows"/>, or the length of that list if the price is not printed
    /// in the workbook.
    /// </param>
    private readonly record struct LocatedFigure(int Row, BillNumber Figure);
}

namespace Trading.Evaluation.Bills.Forms;

// This part of ItemTable reads the sum rows and surcharge rows between the items.
internal sealed partial class ItemTable
{
    /// <summary>
    /// Finishes reading the table. If no total row was found, looks for a sum above the first item or an unlabelled
    /// amount after the last. That amount becomes the total if the rows add up to it.
    /// </summary>
    public void Finish()
    {
        ItemFactor.Apply(Items);
        var last = _unclassifiedAmounts is [{ Amount: var loose }, ..] && Items is [.., var item] && loose.At.CompareTo(item.Name.At) > 0 ? loose : default;
        var sum = Array.Find([_leadingSum, last], one => one.Value > 0 && Math.Abs(one.Value.Value - _runningTotal) <= 0.01m);
        sum = sum.Value is null ? _leadingSum : sum;
        if (sum.Value is not null)
        {
            Subtotals.Add(new BillSubtotal(BillFormKind.Items, default, sum, _isUncertain ? [] : [_runningTotal, .. _starts]));
            Total = Total.Value is null && Math.Abs(sum.Value.Value - _runningTotal) <= 0.01m ? sum : Total;
        }
    }

    private bool TryReadSum(FormRow row, bool isMeasured)
    {
        var name = row.Text(BillColumnRole.Name);
        var isDirectCost = row.IsTested && Items.Count > 0 && !row.IsFigure(BillColumnRole.Quantity) && name.Text is [.., '直', '接', '费'] and not ['其', ..];
        if (isDirectCost)
        {
            ReadAndReconcileSum(row);
            _starts.Add(_runningTotal);
            return _followsSum = true;
        }

        // A row with a unit is an item even if its name contains a word for "sum", as in "totalising flow meter"
        // (累计流量计).
        if ((isMeasured || (row.IsFilled(BillColumnRole.Unit) && !name.IsBlank && row.Text(BillColumnRole.Unit).Text != "元"))
            && name.Text is not [.., '合' or '小' or '总', '计']
            && !(row.IsTested && RowLabelClassifier.StripRemarks(CellText.Heading(name.Text)) is [.., '合' or '小' or '总', '计'] or [.., '总' or '造', '价']))
        {
            return false;
        }

        var label = row.Cells().Find(
            cell => ((name.IsBlank || cell.Column <= name.At.Column) && RowLabelClassifier.Sum().IsMatch(cell.Text))
                || (row.IsTested && cell.Column < row.Headings![BillColumnRole.Amount] && RowLabelClassifier.PlainSum().IsMatch(cell.Text)));
        if (label.Text is null)
        {
            return false;
        }

        if (row.IsTested && Items.Count == 0)
        {
            _leadingSum = row.OptionalNumber(BillColumnRole.Amount);
            return true;
        }

        if ((row.IsTested ? ReadAndReconcileSum(row) : row.OptionalNumber(BillColumnRole.Amount)) is { Value: { } stated } amount)
        {
            var near = _starts.GetViewBetween(_runningTotal - stated - 1, _runningTotal - stated + 1).Take(1).ToArray();
            var isUnexplained = near.Length == 0 && _hasLooseAmounts;
            IsPartial |= isUnexplained;
            Subtotals.Add(new BillSubtotal(
                BillFormKind.Items, default, amount, _isUncertain || isUnexplained ? [] : [_runningTotal, _runningTotal - near.FirstOrDefault()]));
            var isOfDivision = near.Length > 0 && Math.Abs(_runningTotal - stated) > 1;
            Total = isOfDivision || RowLabelClassifier.PartialSum().IsMatch(label.Text) ? Total : amount;
        }

        _starts.Add(_runningTotal);
        return _followsSum = true;
    }

    /// <summary>
    /// Reads the amount of a total row, even if merged cells moved it out of the amount column. Earlier rows may have
    /// had an amount but no quantity. If the total includes those amounts, they are now recorded as charges.
    /// </summary>
    private BillNumber ReadAndReconcileSum(FormRow row)
    {
        var sum = row.IsFigure(BillColumnRole.Amount) ? row.Number(BillColumnRole.Amount)
            : row.Figures(row.Cells()).FirstOrDefault(figure => _runningTotal > 1 && Math.Abs(figure.Value!.Value - _runningTotal) <= 0.01m);
        var ofDivision = sum.Value - (_runningTotal - _totalAtLastSum);
        var included = ofDivision is >= -1 and <= 1 || sum.Value - _runningTotal is >= -1 and <= 1 ? []
            : TotalGapExplainer.Explain(sum.Value - _runningTotal, _unclassifiedAmounts) is [_, ..] all ? all
            : TotalGapExplainer.Explain(ofDivision, _unclassifiedAmounts.TakeWhile(one => one.Amount.At.CompareTo(_lastSum) > 0));
        foreach (var charge in included)
        {
            _unclassifiedAmounts.RemoveAll(one => one.Amount.At == charge.Amount.At);
            Charges.Add(charge);
            Add(row, charge.Amount);
        }

        if (_numbering.IsBelowSum && sum.Value > _runningTotal + 1 && NonItemNumberRow.Of(row) is { } taxed
            && taxed.TaxFactors.Any(factor => (_runningTotal * factor) - sum.Value is >= -0.5m and <= 0.5m))
        {
            Charges.Add(new Charge(ChargeKind.Tax, default, new BillText(taxed.Label, sum.At), Amount: sum with { Value = sum.Value - _runningTotal }));
            Add(row, Charges[^1].Amount);
        }

        _nationalSerial = null;
        _group?.End();
        _numbering.NoteSum();
        (_totalAtLastSum, _lastSum, _followsBareItem) = (_runningTotal, row.Values.Place(1), false);
        GrossTotal = Gross(row, sum) is { Value: not null } gross ? gross : GrossTotal;
        return sum;
    }

    /// <summary>
    /// Remembers a row that has an amount but no quantity. The amount may be a section's subtotal or a lump-sum charge;
    /// the next total row shows which.
    /// </summary>
    private void NoteLooseAmount(FormRow row, BillText name)
    {
        if (row.IsTested && row.IsFigure(BillColumnRole.Amount))
        {
            _unclassifiedAmounts.Insert(0, new Charge(ChargeKind.Other, default, name, Amount: row.Number(BillColumnRole.Amount)));
            _unclassifiedAmounts.RemoveRange(
                Math.Min(_unclassifiedAmounts.Count, TotalGapExplainer.MaxCandidates),
                Math.Max(0, _unclassifiedAmounts.Count - TotalGapExplainer.MaxCandidates));
        }
    }

    private bool TryReadCharge(FormRow row, BillText name)
    {
        name = name.IsBlank ? row.Text(BillColumnRole.Serial) : name;
        var label = CellText.Heading(name.Text);
        ChargeKind? kind = RowLabelClassifier.ChargeOf(label) switch
        {
            _ when label.Has("其中") => null,
            ChargeKind.Tax => ChargeKind.Tax,
            ChargeKind.ProvisionalSum when !row.IsFigure(BillColumnRole.Quantity) => ChargeKind.ProvisionalSum,
            _ => _followsSum && RowLabelClassifier.Surcharge().IsMatch(label) ? ChargeKind.Other : null,
        };
        if (kind is null)
        {
            return false;
        }

        // In an unpriced list, a zero is the result of a formula and not an amount that the tenderee set.
        var amount = row.Number(BillColumnRole.Amount);
        var charge = new Charge(kind.Value, default, name, Amount: amount.Value == 0 ? amount with { Value = null } : amount);
        charge = row.IsTested ? TotalGapExplainer.Signed(charge) : charge;
        if (row.IsTested
            && kind == ChargeKind.Other
            && RowLabelClassifier.Deduction().IsMatch(label)
            && (amount.Value * 2 > _runningTotal || amount.Value is > 0 and < 1))
        {
            return true; // This is the discounted price or the rate, not the discount.
        }

        Charges.Add(charge);
        Add(row, charge.Amount);
        return true;
    }
}

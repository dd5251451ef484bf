namespace Trading.Evaluation.Bills.Forms;

/// <summary>
/// Collects the bill items for one part of a project (unit works, 单位工程). Also collects the rows between the items:
/// sums, section names and surcharges.
/// </summary>
internal sealed partial class ItemTable
{
    private const int NationalCodeLength = 9;
    private const int MaxParentCodeLength = 40;

    // The running total of amounts at each row from which a subtotal might count, such as the start of a page or
    // section.
    private readonly SortedSet<decimal> _starts = [0];
    private readonly List<Charge> _unclassifiedAmounts = [];
    private readonly ListNumbering _numbering = new();
    private ItemGroup? _group;
    private BillNumber _leadingSum;
    private string? _nationalSerial;
    private decimal _runningTotal;
    private decimal _totalAtLastSum;
    private CellPlace _lastSum;
    private bool _followsBareItem;
    private bool _isUncertain;
    private bool _hasLooseAmounts;
    private bool _followsSum;
    private bool _followsNumberedItem;
    private string _parentCode = "";

    public ItemKind Kind { get; set; }

    public List<BillItem> Items { get; } = [];

    public List<Charge> Charges { get; } = [];

    /// <summary>The tax on each item, for tables that add tax to the item's amount in separate columns.</summary>
    public List<Charge> Taxes { get; } = [];

    /// <summary>The total including <see cref="Taxes"/>, which the table states next to <see cref="Total"/>.</summary>
    public BillNumber GrossTotal { get; private set; }

    public List<BillSubtotal> Subtotals { get; } = [];

    /// <summary>The sum below the last row, if its label makes it the total of the table.</summary>
    public BillNumber Total { get; private set; }

    /// <summary>
    /// Whether a subtotal or total in the table includes rows that were recognised neither as items nor as charges.
    /// </summary>
    public bool IsPartial { get; private set; }

    /// <summary>The first cell in the row of the last item that has a unit or a quantity.</summary>
    public CellPlace LastItem { get; private set; }

    /// <summary>
    /// The total of each additional amount column (<see cref="FormHeadings.FurtherAmounts"/>), keyed by the column's
    /// heading.
    /// </summary>
    public OrderedDictionary<string, decimal> ColumnSums { get; } = [];

    public OrderedDictionary<(ItemKind Kind, string Heading), decimal> Costs { get; } = [];

    public void BeginPage() => _starts.Add(_runningTotal);

    public void Read(FormRow row, bool isList)
    {
        if (row.IsInherited(BillColumnRole.Quantity) && (row.IsInherited(BillColumnRole.Name) || (row.IsTested && !row.IsFilled(BillColumnRole.Name))))
        {
            return;
        }

        var (name, code) = (row.Text(BillColumnRole.Name), row.Values.Code(row.Text(BillColumnRole.Code)));
        var isMeasured = row.IsFigure(BillColumnRole.Quantity) && row.IsFilled(BillColumnRole.Unit) && !name.IsBlank;
        if ((isList || !isMeasured) && !IsNational(code) && (TryReadSum(row, isMeasured) || (isList && TryReadCharge(row, name))))
        {
            return;
        }

        var isFreeForm = row.IsTested && isList && !IsNational(code);
        if (isFreeForm && _numbering.IsFee(row, name))
        {
            NoteLooseAmount(row, name);
        }
        else if ((row.IsFilled(BillColumnRole.Unit) || row.IsFilled(BillColumnRole.Quantity) || IsNational(code))
            && (!name.IsBlank || !code.IsBlank || row.IsFigure(BillColumnRole.Quantity))
            && !(row.IsTested && !IsNational(code) && (ItemRowClassifier.IsDivision(row) || ItemRowClassifier.IsFiller(row, _numbering.IsBelowSum))))
        {
            DropDivision(row);
            ReadItem(row, code, name, isFreeForm);
        }
        else if (isFreeForm && code.IsBlank && !row.IsFilled(BillColumnRole.Unit) && _numbering.IsBareItem(row, name))
        {
            ReadBareItem(row, code, name);
        }
        else if (code.IsBlank && !row.IsFilled(BillColumnRole.Serial) && row.IsFilled(BillColumnRole.Feature) && Items is [.., var last]
            && !(isFreeForm && (_numbering.IsBelowSum || row.IsFigure(BillColumnRole.Feature))))
        {
            NoteLooseAmount(row, name);

            // Append this row to the previous item, because pricing software splits a long description at a page break.
            Items[^1] = last with { Name = Joined(last.Name, BillColumnRole.Name), Feature = Joined(last.Feature, BillColumnRole.Feature) };
        }
        else
        {
            ReadDivision(row, code, name.IsBlank ? row.Text(BillColumnRole.Serial).Text + code.Text : name.Text);
            _hasLooseAmounts |= isList && row.IsFigure(BillColumnRole.Amount);
            NoteLooseAmount(row, name);
        }

        BillText Joined(BillText first, BillColumnRole field) => row.IsInherited(field) || first.Text.Length > BillLimits.TextLength
            ? first : first with { Written = first.Text + row.Text(field).Text };
    }

    /// <summary>
    /// Reads a numbered row that has no unit or quantity. Its amount is counted only if one of the sheet's stated sums
    /// includes it.
    /// </summary>
    private void ReadBareItem(FormRow row, BillText code, BillText name)
    {
        Items.Add(new BillItem(
            Kind, code with { At = name.At }, name, row.Text(BillColumnRole.Feature), row.Text(BillColumnRole.Unit),
            row.Number(BillColumnRole.Quantity))
        {
            IsPricedElsewhere = true,
        });
        _followsBareItem = row.IsFigure(BillColumnRole.Serial);
        _starts.Add(_runningTotal);
        _hasLooseAmounts |= row.IsFigure(BillColumnRole.Amount);
        _numbering.NoteItem(row);
        _group?.End();
        NoteLooseAmount(row, name);
    }

    /// <summary>
    /// Removes the previous item if it turns out to be a section heading. That is the case if it has no unit or
    /// quantity and the current row does not continue its numbering.
    /// </summary>
    private void DropDivision(FormRow row)
    {
        if (_followsBareItem && !_numbering.Continues(row))
        {
            Items.RemoveAt(Items.Count - 1);
        }

        _followsBareItem = false;
    }

    public static bool IsNational(BillText code) =>
        code.Text.Length >= NationalCodeLength && !code.Text.AsSpan(1, 5).ContainsAnyExceptInRange('0', '9');

    private static BillNumber ProvisionalOf(FormRow row) =>
        row.Headings!.ProvisionalMaterials is [{ Column: var column }] && row.IsFigure(column)
            ? new BillNumber(row.Figure(column), row.Values.Place(column))
            : row.OptionalNumber(BillColumnRole.Provisional);

    private void ReadItem(FormRow row, BillText code, BillText name, bool isFreeForm)
    {
        var isNumbered = row.IsFilled(BillColumnRole.Serial);
        if (!IsNational(code) && ((_followsNumberedItem && !isNumbered && !code.IsBlank)
            || (_nationalSerial is not null && ItemRowClassifier.IsQuotaLine(row, code.Text, _nationalSerial))))
        {
            return; // A quota line (定额子目) is part of the item above it.
        }

        _followsNumberedItem = isNumbered && (_followsNumberedItem || IsNational(code));
        var kind = row.IsFilled(BillColumnRole.Category) ? BillColumnLabels.FindLike(BillColumnLabels.Items, row.Text(BillColumnRole.Category).Text) : null;
        var item = new BillItem(
            kind ?? Kind, FullCode(code) with { At = code.At.IsNowhere ? name.At : code.At }, name, row.Text(BillColumnRole.Feature),
            row.Text(BillColumnRole.Unit), row.Number(BillColumnRole.Quantity), row.Number(BillColumnRole.Price), row.Number(BillColumnRole.Amount),
            ProvisionalOf(row))
        {
            MayRoundToYuan = row.Headings!.LabelOf(BillColumnRole.Code) is "子目号" or "细目号",
            Remarks = row.Values.Remarks(row.Headings),
        };
        Items.Add(item);
        Add(row, item.Amount);
        _followsSum = false;
        if (row.IsTested)
        {
            Complete(row, item, isFreeForm);
        }
    }

    private void Complete(FormRow row, BillItem item, bool isFreeForm)
    {
        var headings = row.Headings!;
        Items[^1] = item with
        {
            TaxRate = headings.AmountAddsRate ? row.TaxRate().Value ?? 0 : 0,
            Factor = ItemFactor.Of(row),
            IsInWan = headings.IsInWan(BillColumnRole.Amount),
            SecondAmount = headings.SecondAmounts is [var second]
                ? (row.Figure(second.Column), row.Values.Place(second.Column)) : default,
            HasOtherFormula = ItemRowClassifier.HasOtherFormula(row, item)
                || (isFreeForm && item.Code.IsBlank && ItemRowClassifier.MayBeUncharged(row, item, _numbering.IsUnnumbered(row))),
        };
        LastItem = row.Values.Place(1);
        _numbering.NoteItem(row);
        foreach (var cost in headings.Costs)
        {
            Costs[(item.Kind, cost.Text)] = Costs.GetValueOrDefault((item.Kind, cost.Text)) + row.Figure(cost.Column);
        }

        foreach (var labour in headings.UnitLabour)
        {
            var (key, rate) = ((item.Kind, CostColumn.MultipliedLabour), row.Figure(labour.Column));
            if (rate > 0 && rate <= item.UnitPrice.Value && item.Amount.Value is { } whole)
            {
                Costs[key] = Costs.GetValueOrDefault(key) + (rate / item.UnitPrice.Value!.Value * whole);
            }
        }

        foreach (var heading in headings.FurtherAmounts)
        {
            ColumnSums[heading.Label] = ColumnSums.GetValueOrDefault(heading.Label) + row.Figure(heading.Column);
        }

        _runningTotal -= (_group ??= new ItemGroup(Items)).TrackItem(IsNational(item.Code) ? "" : row.Text(BillColumnRole.Serial).Text);
        _nationalSerial = IsNational(item.Code) ? row.Text(BillColumnRole.Serial).Text : null;
        if (item.Amount.Value is > 0 and var amount && (row.IsInherited(BillColumnRole.Amount)
            || (Items.Count > 2 && item is { UnitPrice.Value: null, Quantity.Value: null or 1 } && Math.Abs(_runningTotal - (2 * amount)) <= 0.01m)))
        {
            // Do not count the amount again: it is repeated by a merged cell, or is a subtotal such as direct costs
            // (直接费).
            Items[^1] = item with { Amount = item.Amount with { Value = null }, IsPricedElsewhere = true };
            _runningTotal -= amount;
        }
        else if (Gross(row, item.Amount) is { Value: not null } gross)
        {
            var tax = gross with { Value = gross.Value - item.Amount.Value };
            Taxes.Add(new Charge(ChargeKind.Tax, default, item.Name, Quantity: item.Quantity, Base: item.Amount, Rate: row.TaxRate(), Amount: tax));
        }
    }

    private static BillNumber Gross(FormRow row, BillNumber net) => row.IsFigure(BillColumnRole.Tax)
        ? BillNumber.Sum([row.Number(BillColumnRole.Tax), net]) : row.OptionalNumber(BillColumnRole.Gross);

    /// <summary>
    /// Completes an abbreviated item code. Highway bills write 203-1 once, and only -a and -b in the rows below it.
    /// </summary>
    private BillText FullCode(BillText code)
    {
        if (code.Text is ['-' or '－', _, ..])
        {
            return code with { Written = _parentCode + code.Text };
        }

        _parentCode = code.Text is [>= '0' and <= '9', ..] and { Length: <= MaxParentCodeLength } ? code.Text : _parentCode;
        return code;
    }

    private void ReadDivision(FormRow row, BillText code, string name)
    {
        FullCode(code);
        _nationalSerial = null;
        _group?.End();
        _starts.Add(_runningTotal);
        _numbering.NoteDivision();
        _followsBareItem = false;
        _followsSum &= !row.IsFilled(BillColumnRole.Name);
        Kind = name.Has("措施项目") || name.Has("单价措施") || name.Has("技术措施") ? ItemKind.Measure
            : name.Has("分部分项") ? ItemKind.Works : Kind;
    }

    private void Add(FormRow row, BillNumber amount)
    {
        _runningTotal += amount.Value ?? 0;
        _isUncertain |= amount.IsUncertain;
        if (!row.IsTested || amount.Value is not (null or 0))
        {
            (Total, GrossTotal) = (default, default);
        }
    }
}

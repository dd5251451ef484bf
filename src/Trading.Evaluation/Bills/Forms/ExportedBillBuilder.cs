using System.Collections.Immutable;

namespace Trading.Evaluation.Bills.Forms;

/// <summary>Assembles a bill from the forms of GB 50500 as pricing software exports them, or from plain price lists.</summary>
/// <param name="search">
/// The reader that checks column choices against the workbook's arithmetic. Null for <c>ReaderEdition.Third</c>, which
/// identifies columns only by their headings.
/// </param>
internal sealed class ExportedBillBuilder(BillColumns? columns, MultiPassBillReader? search)
{
    private const int MaxFigures = 500;
    private const int MaxFigureRows = 20_000;
    private const int MaxColumnSums = 8;
    private const int MaxTitles = 1_000;

    private readonly SortedSet<decimal> _figures = [];
    private readonly OrderedDictionary<string, UnitWorksForms> _units = new(StringComparer.Ordinal);
    private readonly List<NonItemNumberRow> _figureRows = [];
    private readonly Dictionary<string, FormType?> _titles = [];
    private UnitWorksForms? _last;
    private int _rows;

    public IReadOnlyDictionary<string, BillColumnRole> Mapping { get; } = FormHeadings.MappingOf(columns);

    public List<BillCover> Covers { get; } = [];

    public BillText Section { get; set; }

    public bool HasTitleOf2024 { get; set; }

    public MultiPassBillReader? Search => search;

    public FormType? MappedType(string sheet) => FormTitles.Mapped(columns, sheet);

    /// <summary>
    /// Returns the form type if the text is a form's title; otherwise null. Results are cached, because every page
    /// repeats its title and footer.
    /// </summary>
    public FormType? TitleOf(string text)
    {
        if (!_titles.TryGetValue(text, out var type))
        {
            type = FormTitles.TypeOf(text, search is not null);
            _ = _titles.Count < MaxTitles && _titles.TryAdd(text, type);
        }

        return type;
    }

    /// <summary>
    /// Remembers the largest numbers found outside the bill's item rows, because one of them may be the bill's real
    /// total.
    /// </summary>
    public void RecordFigures(IEnumerable<BillNumber> figures)
    {
        foreach (var figure in figures)
        {
            if (_figures.Add(figure.Value!.Value) && _figures.Count > MaxFigures)
            {
                _figures.Remove(_figures.Min);
            }
        }
    }

    public void RecordRow(FormRow row)
    {
        if (_figureRows.Count < MaxFigureRows && NonItemNumberRow.Of(row) is { } figures)
        {
            _figureRows.Add(figures);
            RecordFigures(figures.Figures);
        }
    }

    /// <summary>
    /// Gets or creates the collection of forms for the named unit works (单位工程). A blank name returns the previous unit
    /// works.
    /// </summary>
    public UnitWorksForms Unit(BillText name)
    {
        var key = CellText.Heading(name.Text);
        if ((key.Length > 0 || _last is null) && !_units.TryGetValue(key, out _last))
        {
            _units.Add(key, _last = _units.Count < BillLimits.Sheets
                ? new UnitWorksForms(name) : throw BillLimitException.OfCount("unit works", BillLimits.Sheets));
        }

        return _last;
    }

    public void CountRow()
    {
        if (++_rows > BillLimits.Rows)
        {
            throw BillLimitException.OfCount("rows", BillLimits.Rows);
        }
    }

    public ProjectBill Build(IReadOnlyList<SheetScanner> sheets, ImmutableArray<string> names)
    {
        // If the bill has the table of items that the national standard defines, any other table with prices is usually
        // a breakdown of those items. It must not be counted again.
        var isStandard = _units.Values.Any(HasItems);
        var hasMainForm = isStandard && (search is null || sheets.Any(sheet => sheet.HasMainForm));
        var lists = sheets.Where(sheet => sheet.List is { } list && HasItems(list) && (!hasMainForm || sheet.IsMapped || HasNewCodes(list)))
            .ToHashSet();
        List<UnitWorksForms> forms = [.. _units.Values, .. sheets.Where(lists.Contains).Select(sheet => sheet.List!)];
        var used = sheets.Where(sheet => sheet.List is null || lists.Contains(sheet)).ToArray();
        if (!forms.Exists(HasItems) && !used.Any(sheet => sheet.ItemHeadings is not null))
        {
            var nearest = sheets.OrderByDescending(sheet => sheet.Closeness).Select(sheet => sheet.Unrecognised).FirstOrDefault(fault => fault is not null);
            throw new BillRefusedException(BillFaultKind.NoForm, nearest?.Where ?? names.FirstOrDefault("file"), nearest?.Found);
        }

        var bill = Assemble(forms, names, isSingleList: !isStandard && lists.Count == 1);
        var addsUp = bill.Cover.Total.Value is { } total && Math.Abs(total - (bill.RowsSum().Value ?? 0)) <= 1;
        var unread = sheets.Where(sheet => sheet.HasUnreadFigures || !used.Contains(sheet)).ToArray();
        var faults = new BillErrorList();
        foreach (var fault in used.SelectMany(sheet => sheet.Faults.All))
        {
            faults.Add(fault.Kind, fault.Where, fault.At, fault.Found);
        }

        foreach (var sheet in unread)
        {
            faults.Add(addsUp ? BillFaultKind.SheetLeftOut : BillFaultKind.FiguresLeftOut, sheet.Name);
        }

        var tables = used.Where(sheet => sheet.ItemHeadings is not null).ToArray();
        return bill with
        {
            Faults = faults.All,
            FigureRows = [.. _figureRows],
            ColumnSums =
            [
                .. forms.SelectMany(unit => unit.Table.ColumnSums).GroupBy(sum => sum.Key, sum => sum.Value)
                    .Select(same => same.Sum()).Where(sum => sum != 0).Take(MaxColumnSums),
            ],
            OtherFigures = search is null || IsOnlyCover(bill.Cover.Total) ? null : [.. _figures],
            IsPartial = !addsUp && (bill.IsPartial || bill.HasCarried || unread.Length > 0),
            ItemHeadings = [.. tables.Select(sheet => Describe(sheet.ItemHeadings!))],
            UnknownHeadings = [.. tables.SelectMany(sheet => sheet.ItemHeadings!.UnknownLabels).Distinct()],
            Columns = BillColumns.From(
                column => tables.FirstOrDefault()?.ItemHeadings!.LabelOf((BillColumnRole)BillColumns.Mappable.TakeWhile(one => one.Column != column).Count()),
                columns?.SkippedSheets ?? []),
        };
    }

    /// <summary>
    /// Whether every item in a plain price list has a national standard item code, and none of those codes also appears
    /// in the bill's standard forms.
    /// </summary>
    private bool HasNewCodes(UnitWorksForms list) => search is not null && list.Table.Items.TrueForAll(item => ItemTable.IsNational(item.Code))
        && !list.Table.Items.Select(item => item.Code.Text).ToHashSet(StringComparer.Ordinal)
            .Overlaps(_units.Values.SelectMany(unit => unit.Table.Items).Select(item => item.Code.Text));

    private static BillText Describe(FormHeadings headings)
    {
        BillColumnRole[] roles =
            [BillColumnRole.Name, BillColumnRole.Feature, BillColumnRole.Unit, BillColumnRole.Quantity];
        return new BillText(string.Join('|', roles.Select(headings.LabelOf)), headings.At);
    }

    private bool IsOnlyCover(BillNumber total) => !total.IsBlank && Covers.Exists(cover => cover.Total.At == total.At)
        && Covers.Where(cover => cover.Total.Value > 0).DistinctBy(cover => cover.Total.Value).Count() <= 1;

    private static bool HasItems(UnitWorksForms unit) => unit.Table.Items.Count > 0;

    private ProjectBill Assemble(List<UnitWorksForms> forms, ImmutableArray<string> names, bool isSingleList)
    {
        if (forms.FindAll(HasItems) is [var only])
        {
            forms.FindAll(other => other != only).ForEach(only.Merge);
            forms = [only];
        }
        else if (search is not null)
        {
            forms.ForEach(unit => unit.FindSummary());
        }

        var overviews = forms.SelectMany(unit => unit.Of(FormType.Overview)).ToArray();
        var subtotals = new List<BillSubtotal>();
        var units = forms.ConvertAll(unit => search is null ? unit.Build(subtotals) : unit.BuildReconciled(subtotals));

        // Look for a summary of the whole project. Under GB/T 50500-2024, the bill has one such summary, and the
        // individual parts of the project (unit works, 单位工程) list only their items.
        var summary = units.Where(unit => unit.Items.IsEmpty && unit.Stated.Items.Value > 0).MaxBy(unit => unit.Stated.Total.Value)?.Stated;
        if (search is not null && summary?.Total.Value < units.SelectMany(unit => unit.Items).Sum(item => item.Amount.Value) - 1)
        {
            // The chosen summary's total is less than the sum of all items, so it covers only part of the project. The
            // bill has several such summaries, which could not be matched to their item tables by name. Add them all
            // up.
            summary = SummaryForm.Read([.. forms.SelectMany(unit => unit.Of(FormType.Summary))]);
        }

        units = units.ConvertAll(unit => unit.Items.IsEmpty && unit.Stated.Items.Value > 0 ? unit with { Stated = new UnitSums(), Carried = 0 } : unit);
        units.RemoveAll(unit => unit.Items.IsEmpty && unit.Charges.IsEmpty && unit.Resources.IsEmpty);
        var kinds = units.SelectMany(unit => unit.Charges).Select(charge => charge.Kind).ToHashSet();
        ImmutableArray<Charge> added =
        [
            .. overviews.Take(1).SelectMany(table => table.Rows).Select(row => row.Charge).Where(
                charge => charge.Kind is ChargeKind.ProvisionalSum or ChargeKind.Daywork or ChargeKind.Tax && !kinds.Contains(charge.Kind)),
        ];
        if (!added.IsEmpty)
        {
            var name = new BillText(names[added[0].Name.At.Sheet - 1], added[0].Name.At);
            units.Add(new UnitWorks(name, name, new UnitSums(), [], added, [], []));
        }

        var isSummarised = units.TrueForAll(unit => unit.Stated.Total.Value is not null);
        var overview = overviews.Length == 1 ? overviews[0].Total : default;
        var listTotal = !isSingleList ? default : forms[0].Table.Taxes.Count > 0 ? forms[0].Table.GrossTotal : forms[0].Table.Total;
        BillNumber[] totals =
            [summary?.Total ?? default, overview, isSummarised ? BillNumber.Sum(units.Select(unit => unit.Stated.Total)) : default, listTotal];
        var rows = units.Sum(unit => (unit.RowsSum().Value ?? 0) + unit.Carried);
        if (search is not null && overviews.Length > 0 && overviews.MaxBy(table => table.Total.Value)!.Total is var top && top.Value >= rows - 1)
        {
            totals = [top, .. totals]; // With several summaries, the project total must be one that covers all rows.
        }

        var cover = Cover(units, Array.Find(totals, total => total.Value > 0), isSingleList);
        var isExplained = summary is not null ? HasForms(summary, units)
            : isSummarised ? units.TrueForAll(unit => HasForms(unit.Stated, [unit]))
            : listTotal.Value is not null && cover.Total.At == listTotal.At;
        var fees = search is null ? default
            : SummaryFees.Of(cover.Total.Value, units, [.. overviews, .. forms.SelectMany(unit => unit.Of(FormType.Rates, FormType.Summary))]);
        return new ProjectBill(
            cover, [new SingleWorks(BillText.Unknown, BillText.Unknown, [.. units])],
            [
                .. forms.Where(unit => unit.Table.Total.Value is not null).Select(unit => new BillSum(BillFormKind.Items, unit.Name, unit.Table.Total)),
                .. overview.Value is null ? [] : new[] { new BillSum(BillFormKind.Units, default, overview) },
            ],
            names)
        {
            IsExported = true,
            Carried = fees.Amount,
            IsTotalUnclear = fees.ReplacesForms,
            SumRounding = search is null || units.Count == 1 ? 0 : 0.5m * units.Count(
                unit => (unit.Stated.Total.Value ?? cover.Total.Value) % 1 == 0 && (unit.RowsSum().Value + unit.Carried) % 1 > 0),
            Summary = summary,
            IsTotalBelowItsParts = cover.Total.Value < rows - 1
                && forms.SelectMany(unit => unit.Of(FormType.Overview, FormType.Summary)).Any(table =>
                    table.Total.Value - cover.Total.Value is > -1 and < 1
                    && OutlineTable.Sum(table.Rows).Value - rows is > -1 and < 1),
            Subtotals = [.. subtotals],
            IsPartial = !isExplained || forms.Exists(unit => unit.Table.IsPartial),
        };
    }

    /// <summary>
    /// Whether every cost category in a summary (measures, fees, tax and others) has detail rows in one of the bill's
    /// tables.
    /// </summary>
    private static bool HasForms(UnitSums stated, List<UnitWorks> units)
    {
        var kinds = units.SelectMany(unit => unit.Charges).Select(charge => charge.Kind).ToHashSet();
        var measured = units.SelectMany(unit => unit.Items).Sum(item => item.Kind == ItemKind.Measure ? item.Amount.Value ?? 0 : 0);
        return !stated.HasFurtherParts
            && (kinds.Remove(ChargeKind.LumpMeasure) || !(stated.Measures.Value > measured + 1))
            && (kinds.Remove(ChargeKind.StatutoryFee) || stated.Fees.Value is null or 0)
            && (kinds.Remove(ChargeKind.Tax) || stated.Tax.Value is null or 0)
            && (kinds.Count > 0 || stated.Others.Value is null or 0);
    }

    /// <param name="summed">
    /// The total taken from the bill's summary tables. It is used if the cover page states no total.
    /// </param>
    private BillCover Cover(List<UnitWorks> units, BillNumber summed, bool isSingleList)
    {
        // A bill with several unit works (单位工程) may have a cover page for each. Skip a cover whose total equals one
        // unit's total, because it does not state the total of the whole bill.
        var ofUnits = units.Select(unit => unit.Stated.Total.Value).Where(total => total > 0).ToArray();
        var priced = Covers.Where(one => !one.Total.IsBlank && one.Total.Value != 0 && (ofUnits.Length < 2 || !ofUnits.Contains(one.Total.Value)))
            .MaxBy(one => one.Total.Value);
        var total = priced?.Total ?? summed;
        var kind = ProjectBill.ArePriced(units) ? (priced ?? Covers.FirstOrDefault())?.Kind ?? BillKind.Bid : BillKind.Tender;
        var standard = Covers.Find(one => !one.StandardText.IsBlank);
        return new BillCover(
            kind, First(one => one.Project, units is [var only] && !isSingleList ? only.Name : default), First(one => one.Section, Section),
            standard?.StandardText ?? default, standard is null && HasTitleOf2024 ? BillStandard.Gb2024 : standard?.Standard,
            First(one => one.Bidder, default),
            total.InFen(),
            priced?.TotalInWords ?? default);

        BillText First(Func<BillCover, BillText> line, BillText otherwise) => Covers.Select(line).FirstOrDefault(text => !text.IsBlank, otherwise);
    }
}

using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Clearing;

/// <summary>
/// Decides, before any check runs, which parts of a bill with an inferred layout were read correctly. It never sees the
/// findings, so their number cannot weaken them. A doubt is named by its case of rule R1.
/// </summary>
internal sealed class BillReadingProof
{
    private readonly ProjectBill _tender;
    private readonly ProjectBill _bid;
    private readonly BidCheckFindingCollector _collector;
    private readonly Dictionary<short, SheetReading> _sheets;
    private readonly TotalReading _total;
    private readonly bool _hasRefutedSheet;
    private readonly HashSet<short> _unpairedTenderSheets;
    private readonly HashSet<short> _unpairedBidSheets;
    private readonly HashSet<CellPlace> _leftOpen;
    private readonly Dictionary<CellPlace, string> _cells = [];

    public BillReadingProof(
        ProjectBill tender, ProjectBill bid, Money? openingPrice, BidCheckFindingCollector collector)
    {
        (_tender, _bid, _collector) = (tender, bid, collector);
        _sheets = SheetReading.Of(tender, bid, collector.Rows);
        _hasRefutedSheet = _sheets.Values.Any(sheet => sheet.RefutesPrices);
        _total = new TotalReading(bid, openingPrice, collector.Rows, collector.SumTolerance);
        _unpairedTenderSheets = HasUnreadTable(bid) ? UnpairedSheets(tender, bid) : [];
        _unpairedBidSheets = HasUnreadTable(tender) ? UnpairedSheets(bid, tender) : [];
        _leftOpen = [.. tender.Units.SelectMany(OpenCells)];
        JudgeUnpricedItems();
        JudgeCharges();
        JudgeAnalyses();
    }

    /// <summary>The doubt about the sum of all rows; null if it is proved.</summary>
    public string? TotalDoubt => _hasRefutedSheet ? "reading" : _total.Doubt;

    /// <summary>Reports the doubts that need an answer even if no check finds anything.</summary>
    public void Report()
    {
        foreach (var sheet in _sheets.Values.Where(sheet => sheet.RefutesPrices))
        {
            _collector.Add("R1", "reading", sheet.FirstDisagreeing, subject: _bid.Columns?.UnitPrice,
                found: FormattableString.Invariant($"{sheet.Disagreeing}/{sheet.Agreeing + sheet.Disagreeing}"));
        }

        if (!_hasRefutedSheet)
        {
            _total.Report(_collector);
        }
    }

    /// <summary>Returns the doubt about the cells that a rule compares; null if they were read correctly.</summary>
    public string? DoubtAbout(string rule, string @case, CellPlace at, CellPlace from, string? unit)
    {
        var sheet = _sheets.GetValueOrDefault(at.Sheet);
        return (rule, @case) switch
        {
            ("F2", "missing") when HasUnreadTable(_bid) && !_bid.AddsUp() => "items",
            ("F2", "extra") when HasUnreadTable(_tender) => "items",
            ("F3", "missing") when _unpairedTenderSheets.Contains(from.Sheet) => "items",
            ("F3", "missing") when !_sheets.Values.Any(one => one.ProvesDescriptions) && _sheets.Count > 0 => "items",
            ("F3", "extra") when _unpairedBidSheets.Contains(at.Sheet) => "items",
            ("F3" or "F5", _) when sheet is { ProvesDescriptions: false } => "items",
            ("F6", _) when sheet is { ProvesQuantities: false } || _leftOpen.Contains(from) => "items",
            ("F8" or "F10" or "F11", "missing") when _bid.IsXml && !_tender.IsXml => "items",
            ("F7", "amount") when _leftOpen.Contains(from) => "fee",
            ("F13" or "F14", _) when _total.IsGuessed && TotalDoubt != "sum" => TotalDoubt,
            ("C1" or "C5", _) when sheet is { RefutesPrices: true } => "reading",
            ("C1", _) when sheet is { ProvesPrices: false } && TotalDoubt is not null => "row",
            ("C2" or "C6", _) when _hasRefutedSheet => "reading",
            ("C2", _) => _total.DoubtAboutSum(@case, at, unit),
            ("C9", "base") when TotalDoubt is not null => TotalDoubt,
            ("C3" or "C4" or "C5" or "C6" or "C9", _) or ("F9", "product") => _cells.GetValueOrDefault(at),
            _ => null,
        };
    }

    /// <summary>
    /// Returns the cells that the tender may leave to the bidder: a blank quantity of an item without a code, or an
    /// amount of zero, which pricing programs print for a blank.
    /// </summary>
    private static IEnumerable<CellPlace> OpenCells(UnitWorks tender) =>
    [
        .. tender.Items.Where(item => item.Code.IsBlank && item.Quantity.IsBlank).Select(item => item.Quantity.At),
        .. tender.AllCharges.Concat(tender.SummaryRows).Where(fee => fee.Amount.Value == 0)
            .Select(fee => fee.Amount.At),
    ];

    public static bool HasUnreadTable(ProjectBill bill) =>
        bill.Faults.Any(fault => fault.Kind is BillFaultKind.FiguresLeftOut or BillFaultKind.NoHeadings);

    /// <summary>Returns the sheets of a bill whose counterpart may be a table that was not read in the other.</summary>
    private static HashSet<short> UnpairedSheets(ProjectBill bill, ProjectBill other)
    {
        var broken = other.Faults.Where(fault => fault.Kind == BillFaultKind.NoHeadings)
            .Select(fault => fault.At.Sheet).ToHashSet();
        var read = Items(other).Where(item => !broken.Contains(item.Sheet)).Select(item => item.Key).ToHashSet();
        return [.. Items(bill).GroupBy(item => item.Sheet, item => item.Key).Where(keys => !read.Overlaps(keys))
            .Select(keys => keys.Key)];

        static IEnumerable<(short Sheet, (string, string) Key)> Items(ProjectBill one) => one.Units.SelectMany(
            unit => unit.Items, (unit, item) => (item.Name.At.Sheet, (unit.Code.Text, BillEquality.ItemKey(item))));
    }

    /// <summary>A list without codes may have rebates, sheets that are not to be priced, or prices elsewhere.</summary>
    private void JudgeUnpricedItems()
    {
        foreach (var item in _bid.Units.SelectMany(unit => unit.Items).Where(item => !(item.Amount.Value > 0)))
        {
            var sheet = _sheets[item.Name.At.Sheet];
            var mayBePricedElsewhere = TotalDoubt is not null && (item.Code.IsBlank || !sheet.ProvesPrices);
            var mayNeedNoPrice = item.Code.IsBlank && (item.Amount.Value < 0 || sheet.Unpriced > sheet.Agreeing);
            if (mayBePricedElsewhere || mayNeedNoPrice)
            {
                _cells[item.UnitPrice.At] = _cells[item.Amount.At] = "row";
            }
        }
    }

    private void JudgeCharges()
    {
        var charges = _bid.Units.SelectMany(unit => unit.AllCharges).ToList();
        var provenSheets = charges.Where(charge => IsRated(charge) && !_collector.Rows.Of(charge).Any())
            .Select(charge => charge.Amount.At.Sheet).ToHashSet();
        foreach (var charge in charges)
        {
            var error = _collector.Rows.Of(charge).Select(one => one.Exact - charge.Amount.Value).FirstOrDefault();
            var isProven = provenSheets.Contains(charge.Amount.At.Sheet);
            var isConfirmed = isProven || TotalDoubt is null || _total.IsCompletedBy(error);
            var hasOwnFormula = error is not null && charge.Basis.Text.AsSpan().ContainsAny("*×%");
            if (!isConfirmed || hasOwnFormula || MayBeUncharged(charge, isProven))
            {
                _cells[charge.Amount.At] = "fee";
            }

            // Provinces tax different sums, so the base is known only if the form names it.
            if (charge.Kind == ChargeKind.Tax && error is null && !FeeBasis.IsNetPrice(charge.Basis))
            {
                _cells[charge.Base.At] = "fee";
            }
        }
    }

    /// <summary>
    /// Pricing programs print a base and a rate even for optional fees that the bidder does not charge.
    /// </summary>
    private bool MayBeUncharged(Charge charge, bool isSheetProven)
    {
        if (charge.IsNonCompetitive || FeeConformityChecker.IsProtected($"{charge.PartOf} {charge.Name}", _collector))
        {
            return false;
        }

        return charge.Kind switch
        {
            _ when charge is { PartOf: not null, Amount.Value: < 0 } => true,
            ChargeKind.LumpMeasure or ChargeKind.Other =>
                IsRated(charge) && (!isSheetProven || charge.Amount.Value is null or 0),
            ChargeKind.MainContractorService => IsRated(charge) && !isSheetProven,
            _ => false,
        };
    }

    private static bool IsRated(Charge charge) => charge is { Base.Value: > 0, Rate.Value: > 0 };

    /// <summary>
    /// Analyses are proved if at least half give an item's price. A typed price has an empty analysis.
    /// </summary>
    private void JudgeAnalyses()
    {
        foreach (var unit in _bid.Units.Where(unit => !unit.Analyses.IsEmpty))
        {
            var prices = unit.Items.Select(item => (item.Code.Text, item.UnitPrice.Value)).ToHashSet();
            var agreeing = unit.Analyses.Count(one => prices.Contains((one.Code.Text, one.UnitPrice.Value))
                && (one.Labour.IsUncertain || Parts(one) - one.UnitPrice.Value is > -0.1m and < 0.1m));
            foreach (var one in unit.Analyses)
            {
                if (agreeing * 2 < unit.Analyses.Length || one.UnitPrice.Value == 0
                    || prices.Contains((one.Code.Text, 0)))
                {
                    _cells[one.UnitPrice.At] = "analyses";
                }
            }
        }

        static decimal? Parts(PriceAnalysis one) =>
            BillNumber.Sum([one.Labour, one.Material, one.Machine, one.Overhead, one.Profit, one.Risk]).Value;
    }
}

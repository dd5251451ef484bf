namespace Trading.Evaluation.Bills.Forms;

/// <summary>
/// Reads a workbook up to six times with different column choices, until each row's amount equals quantity times price
/// and the rows add up to the total.
/// </summary>
internal sealed class MultiPassBillReader(ReaderEdition edition)
{
    private const int MaxLayouts = 5_000;
    private const int MaxAlternatives = 3;

    private readonly Dictionary<(short Sheet, string Headings), PriceColumnDetector> _detectors = [];

    /// <summary>
    /// Whether every table with quantities is read as a list of bill items. This is the fallback if the first pass
    /// finds no known bill of quantities form in the workbook.
    /// </summary>
    public bool IsLenient { get; private set; }

    public ReaderEdition Edition => edition;

    public static ProjectBill Run(ReaderEdition edition, Func<MultiPassBillReader, ProjectBill> read)
    {
        var search = new MultiPassBillReader(edition);
        ProjectBill bill;
        try
        {
            bill = read(search);
        }
        catch (BillRefusedException refused) when (refused.Fault.Kind == BillFaultKind.NoForm)
        {
            search.IsLenient = true;
            bill = read(search);
        }

        bill = search.UpdateDetectors(detector => detector.Choose(edition)) ? read(search) : bill;
        for (var i = 0; i < MaxAlternatives && search.UpdateDetectors(detector => detector.ChooseOther()); i++)
        {
            // Try reading with another choice of columns. Count extra columns towards a row's amount only if the
            // workbook shows a total that includes them.
            var isWider = bill.OtherFigures is not null && search._detectors.Values.All(detector => detector.KeepsFirst);
            var hasTotalGap = bill.Cover.Total.Value > 0 && !MatchesTotal(bill);
            if ((isWider || hasTotalGap) && read(search) is var other
                && ((hasTotalGap && other.Cover.Total == bill.Cover.Total && MatchesTotal(other)) || (isWider && PrintsSum(other))))
            {
                return other;
            }
        }

        return bill;

        static bool MatchesTotal(ProjectBill one) => one.MultipliedSum() - one.Cover.Total.Value is >= -1 and <= 1
            || (one.ReconciledWith(null, ReaderEdition.Fourth) is { IsTotalUnclear: false } derived && derived.AddsUp());

        static bool PrintsSum(ProjectBill one) =>
            one.ExplainedSum() is var sum && one.OtherFigures?.Any(figure => Math.Abs(figure - sum) < 1) == true;
    }

    /// <summary>Returns the price column detector that all tables with these headings on one sheet share.</summary>
    public PriceColumnDetector DetectorFor(FormHeadings headings, bool isList)
    {
        var key = (headings.At.Sheet, string.Join('|', headings.All.Select(one => CellPlace.Letters(one.Column) + one.Label)));
        return _detectors.TryGetValue(key, out var detector) ? detector
            : _detectors.Count < MaxLayouts ? _detectors[key] = new PriceColumnDetector(headings, isList)
            : throw BillLimitException.OfCount("tables", MaxLayouts);
    }

    private bool UpdateDetectors(Func<PriceColumnDetector, bool> change) =>
        _detectors.Values.Aggregate(false, (changed, detector) => change(detector) || changed);
}

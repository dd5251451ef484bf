using System.Text.RegularExpressions;

namespace Trading.Evaluation.Bills.Forms;

/// <summary>
/// Finds the unit price and amount columns by testing, on a table's first rows, which pair satisfies quantity × price =
/// amount. The quantity column is not found this way. The same one must be chosen in the tender's unpriced bill, where
/// this test is impossible.
/// </summary>
internal sealed partial class PriceColumnDetector
{
    private const int MaxRows = 200;
    private const int MaxCandidates = 6;
    private const int MaxUnnamed = 3;
    private const int MinAgreeing = 3;
    private const decimal MaxTaxFactor = 1.2m;

    private readonly ColumnCandidate[] _candidates;
    private readonly Heading[] _columns;
    private readonly decimal[] _figures = new decimal[WorksheetRowReader.MaxColumns + 1];
    private Queue<ColumnCandidate> _alternatives = [];
    private ColumnCandidate? _first;
    private ColumnCandidate? _chosen;
    private int _rows;

    /// <param name="isList">Whether the table is a free-form list, which may have non-standard headings.</param>
    public PriceColumnDetector(FormHeadings headings, bool isList)
    {
        var gross = HeadingHeuristics.Candidates(headings, BillColumnRole.Amount).Select(one => one[0]).FirstOrDefault(one => Gross().IsMatch(one.Label));
        var (prices, amounts) = (WithUnnamed(BillColumnRole.Price), WithUnnamed(BillColumnRole.Amount));
        var named = Candidates(BillColumnRole.Price).Concat(Candidates(BillColumnRole.Amount)).SelectMany(one => one).ToHashSet();
        _candidates =
        [
            .. from addsRate in headings.LabelOf(BillColumnRole.Rate).Has("税") ? [false, true] : new[] { false }
               from amount in amounts
               from price in prices
               where price.Length > 0 && amount.Length > 0 && !price.Intersect(amount).Any() && (named.Contains(price[0]) || named.Contains(amount[0]))
               let tax = headings.Unused.FirstOrDefault(one => one.Column > amount[0].Column && amount[0].IsNet
                   && RowLabelClassifier.ChargeOf(one.Text) == ChargeKind.Tax)
               select new ColumnCandidate(price, amount, addsRate, gross, tax),
        ];
        _columns = [.. prices.Concat(amounts).SelectMany(one => one).Distinct()];
        Rival = Candidates(BillColumnRole.Price).Skip(1).FirstOrDefault(one => one is [var only] && only.Column != headings[BillColumnRole.Price])?[0];

        Heading[][] WithUnnamed(BillColumnRole field)
        {
            Heading[] unnamed = isList && headings.Has(field) && !headings.IsStated(field) ? [.. HeadingHeuristics.Unnamed(headings)] : [];
            Heading[] between = field == BillColumnRole.Amount || unnamed.Length == 0 ? [] : [.. headings.Parts(field).Union(
                unnamed.Where(one => one.Column > headings[BillColumnRole.Quantity] && one.Column < headings[BillColumnRole.Amount]))];
            var nearest = unnamed.Where(one => field == BillColumnRole.Price || one.Column > headings[BillColumnRole.Price])
                .OrderBy(one => Math.Abs(one.Column - headings[field])).Take(MaxUnnamed).Select(one => new[] { one });
            return [.. Candidates(field).Concat(nearest).Append(between).DistinctBy(one => (one.FirstOrDefault(), one.Length))];
        }

        IEnumerable<Heading[]> Candidates(BillColumnRole field) => HeadingHeuristics.Candidates(headings, field).Prepend(headings.Parts(field))
            .DistinctBy(one => (one.FirstOrDefault(), one.Length)).Take(headings.IsStated(field) ? 1 : MaxCandidates);
    }

    /// <summary>Another column whose heading could also mean the unit price, or null if there is none.</summary>
    public Heading? Rival { get; }

    /// <summary>Whether the currently chosen amount columns still include those that were chosen first.</summary>
    public bool KeepsFirst => _chosen == _first || !_first!.Amount.Except(_chosen!.Amount).Any();

    public bool HasPrices => _rows > 0;

    /// <summary>Whether a calculated product matches the stated amount, with a generous rounding tolerance.</summary>
    public static bool Agrees(double product, decimal amount) =>
        amount != 0 && Math.Abs(product - (double)amount) <= 0.01 + (Math.Abs(product) / 500);

    public void Observe(FormRow row)
    {
        if (_chosen is not null || _rows == MaxRows || row.Figure(row.Headings![BillColumnRole.Quantity]) is not (not 0 and var quantity))
        {
            return;
        }

        var (isPriced, withTax) = (false, 1 + (row.TaxRate().Value / 100) ?? 1);
        Array.ForEach(_columns, one => _figures[one.Column] = Yuan(one));
        foreach (var candidate in _candidates)
        {
            var (price, amount) = (Sum(candidate.Price), Sum(candidate.Amount));
            var factor = candidate.AddsRate ? withTax : 1;
            var gross = candidate.Gross is null ? amount + Yuan(candidate.Tax) : Yuan(candidate.Gross);
            var agrees = Agrees((double)quantity * (double)price * (double)factor, amount);
            isPriced |= agrees || (amount != 0 && candidate.Amount == _candidates[0].Amount);
            candidate.Agreeing += agrees ? 1 : 0;
            candidate.Total += amount;
            candidate.Taxed += gross > amount && gross <= amount * MaxTaxFactor ? 1 : 0;
        }

        _rows += isPriced ? 1 : 0;

        decimal Yuan(Heading? heading) => heading is null ? 0 : row.Figure(heading.Column) * (row.Headings.IsInWan(heading.Label) ? 10_000 : 1);
    }

    /// <summary>
    /// Chooses the price and amount columns. The proposed pair is kept if quantity times price equals the amount in
    /// most rows. Otherwise the best pair that passes this test is used.
    /// </summary>
    /// <returns>Whether the table must be read again.</returns>
    public bool Choose(ReaderEdition edition)
    {
        var valid = _candidates.Where(one => IsMajority(one.Agreeing)).ToArray();
        _chosen = valid.Length == 0 || valid[0] == _candidates[0] ? _candidates.FirstOrDefault() : valid.MaxBy(one => one.Agreeing);
        if (valid.Length == 0 && edition.ProvesReadingFirst)
        {
            // The reading stays in doubt, but the differences are listed against the price that fits far more rows.
            _chosen = _candidates.Where(one => one.Amount == _chosen!.Amount && one.Agreeing >= MinAgreeing
                && one.Agreeing > 2 * _chosen.Agreeing).MaxBy(one => one.Agreeing) ?? _chosen;
        }

        // A unit price may be split across several columns. If the column chosen so far is only one of them, prefer the
        // column combination that adds them up.
        _first = _chosen = Array.Find(valid, one => one is { Price.Length: > 1, Amount.Length: 1 } && one.Total > _chosen!.Total
            && _chosen.Price is [var part] && one.Price.Contains(part) && !IsMajority(_chosen.Taxed)) ?? _chosen;
        _alternatives = new(valid.Where(one => one.Total != _chosen!.Total)
            .OrderByDescending(one => one.Agreeing).DistinctBy(one => one.Total));
        return _chosen is not null && (_chosen != _candidates[0] || IsMajority(_chosen.Taxed));
    }

    /// <summary>
    /// Switches to another amount column that also equals quantity times price. Returns false if there is none.
    /// </summary>
    public bool ChooseOther()
    {
        _alternatives.TryDequeue(out var other);
        other?.Taxed = 0;
        _chosen = other ?? _chosen;
        return other is not null;
    }

    public void Apply(FormHeadings headings)
    {
        if (_chosen is null)
        {
            return;
        }

        headings.Assign(BillColumnRole.Price, _chosen.Price);
        headings.Assign(BillColumnRole.Amount, _chosen.Amount);
        headings.AmountAddsRate = _chosen.AddsRate;
        if (IsMajority(_chosen.Taxed) && !headings.Has(BillColumnRole.Tax))
        {
            headings.Assign(_chosen.Gross is null ? BillColumnRole.Tax : BillColumnRole.Gross, [_chosen.Gross ?? _chosen.Tax!]);
        }
    }

    private decimal Sum(Heading[] columns)
    {
        var sum = 0m;
        foreach (var heading in columns)
        {
            sum += _figures[heading.Column];
        }

        return sum;
    }

    private bool IsMajority(int rows) => rows * 2 > _rows;

    [GeneratedRegex("(?<![不未])含税|价税|税后")]
    private static partial Regex Gross();

    private sealed class ColumnCandidate(Heading[] price, Heading[] amount, bool addsRate, Heading? gross, Heading? tax)
    {
        public Heading[] Price => price;

        public Heading[] Amount => amount;

        public bool AddsRate => addsRate;

        public Heading? Gross => gross;

        public Heading? Tax => tax;

        public int Agreeing { get; set; }

        public int Taxed { get; set; }

        public decimal Total { get; set; }
    }
}

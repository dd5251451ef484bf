using System.Collections.Immutable;

namespace Trading.Evaluation.Bills;

/// <summary>
/// Assembles the rows of all forms in a workbook into one bill of quantities, grouped by unit works (单位工程).
/// </summary>
internal sealed class BillBuilder(ReaderEdition edition, BillErrorList faults)
{
    private readonly List<(BillText Code, BillText Name, List<UnitWorksBuilder> Units)> _singleWorks = [];
    private readonly Dictionary<string, UnitWorksBuilder> _units = new(StringComparer.Ordinal);
    private readonly List<UnitWorksBuilder> _unitsInOrder = [];
    private readonly ImmutableArray<BillSum>.Builder _sums = ImmutableArray.CreateBuilder<BillSum>();
    private readonly ImmutableArray<BillSubtotal>.Builder _subtotals = ImmutableArray.CreateBuilder<BillSubtotal>();
    private readonly Dictionary<BillFormKind, RunningSums> _running = [];
    private readonly List<string> _unknownHeadings = [];
    private BillText _lastUnit;
    private BillCover _cover = new(BillKind.Bid, default, default, default, null);
    private int _rows;

    public bool HasItems { get; private set; }

    /// <summary>
    /// Whether the bill may be incomplete, because a sheet that contains amounts was skipped or is missing.
    /// </summary>
    public bool IsPartial { get; set; }

    public void AddCover(FormReader form)
    {
        _cover = _cover with { Kind = form.Cover!.Value };
        while (form.NextLine())
        {
            for (var line = 0; line < FormLayout.CoverLines.Length; line++)
            {
                if (form.ValueColumn(FormLayout.CoverLines[line].Heading) is var column and > 0)
                {
                    _cover = Cover(form, line, column);
                }
            }
        }
    }

    public void AddRows(FormReader form)
    {
        HasItems |= form.Layout!.Kind == BillFormKind.Items;
        _lastUnit = default;
        var running = RunningSums(form.Layout.Kind);
        while (form.NextData())
        {
            if (++_rows > BillLimits.Rows)
            {
                throw BillLimitException.OfCount("rows", BillLimits.Rows);
            }

            if (form.IsSum)
            {
                AddSum(form, running);
                continue;
            }

            AddRow(form, running);
        }

        _unknownHeadings.AddRange((form as LenientFormReader)?.Unknown ?? []);

        // Without a cover, take the project and lot names from the form.
        _cover = _cover with
        {
            Project = _cover.Project.IsBlank ? form.Project : _cover.Project,
            Section = _cover.Section.IsBlank ? form.Section : _cover.Section,
        };
    }

    public ProjectBill Build(ImmutableArray<string> sheets)
    {
        if (edition.ToleratesVariations)
        {
            JoinUnnamed();
        }

        var singles = _singleWorks.Select(single =>
            new SingleWorks(single.Code, single.Name, [.. single.Units.Select(unit => unit.Finish())]));
        var unlisted = _unitsInOrder.Where(unit => !unit.IsListed).Select(unit => unit.Finish()).ToImmutableArray();
        return new ProjectBill(
            _cover,
            [.. singles, .. unlisted.IsEmpty ? [] : new[] { new SingleWorks(Unlisted, Unlisted, unlisted) }],
            _sums.ToImmutable(),
            sheets)
        {
            Subtotals = _subtotals.ToImmutable(), IsPartial = IsPartial, UnknownHeadings = [.. _unknownHeadings.Distinct(StringComparer.Ordinal)],
        };
    }

    private RunningSums RunningSums(BillFormKind kind)
    {
        if (!_running.TryGetValue(kind, out var running))
        {
            _running.Add(kind, running = new RunningSums());
        }

        running.BeginSheet();
        return running;
    }

    private void AddSum(FormReader form, RunningSums running)
    {
        var (kind, unit) = (form.Layout!.Kind, form.Values.Text("单位工程编码"));
        var amount = form.Values.Number(AmountHeading(kind));
        if (!edition.ReadsSubtotals || form.IsTotal)
        {
            _sums.Add(new BillSum(kind, unit, amount));
        }

        if (edition.ReadsSubtotals && amount.Value is not null)
        {
            _subtotals.Add(new BillSubtotal(kind, unit, amount, running.CandidateSums(form.SumLabel)));
        }
    }

    /// <summary>
    /// The placeholder for the code and name of a catch-all group. That group holds the unit works (单位工程) that the
    /// summary sheet does not list. The placeholder is blank under <c>ReaderEdition.First</c>, and
    /// <c>BillText.Unknown</c> under later editions.
    /// </summary>
    private BillText Unlisted => !edition.KeepsUnknownValues ? default : BillText.Unknown;

    /// <summary>
    /// If the summary sheet lists exactly one unit works (单位工程), assigns the rows that have no unit works code to it.
    /// </summary>
    private void JoinUnnamed()
    {
        if (_units.TryGetValue("", out var unnamed) && !unnamed.IsListed && _units.Values.Where(unit => unit.IsListed).Take(2).ToArray() is [var only])
        {
            only.Join(unnamed);
            _unitsInOrder.Remove(unnamed);
        }

        foreach (var stray in _unitsInOrder.Where(unit => !unit.IsListed))
        {
            stray.Name = BillText.Unknown;
        }

        // Mark the bill as partial if the summary states an amount that no form contains, because a sheet must then be
        // missing or unrecognised.
        IsPartial |= _units.Values.Any(unit => unit.IsListed) && new (BillFormKind Form, Func<UnitSums, BillNumber> Stated)[]
        {
            (BillFormKind.Others, sums => sums.Others), (BillFormKind.FeesAndTax, sums => sums.Fees), (BillFormKind.FeesAndTax, sums => sums.Tax),
        }.Any(one => !_running.ContainsKey(one.Form) && _units.Values.Any(unit => one.Stated(unit.Stated).Value is not (null or 0)))
            || (!_running.ContainsKey(BillFormKind.Measures) && _units.Values.Any(unit => unit.Stated.Measures.Value
                > unit.Items.Sum(item => item.Kind == ItemKind.Measure ? item.Amount.Value ?? 0 : 0) + 1));
    }

    private static string AmountHeading(BillFormKind kind) => kind switch
    {
        BillFormKind.Items or BillFormKind.Units => ItemFormLabels.Amount,
        BillFormKind.Resources or BillFormKind.Uses => "合价（元）",
        BillFormKind.Analyses => ItemFormLabels.UnitPrice,
        _ => FormLayout.Money,
    };

    private BillCover Cover(FormReader form, int line, int column) => line switch
    {
        0 => _cover with { Project = form.Values.Text(column) },
        1 => _cover with { Section = form.Values.Text(column) },
        2 => _cover with { StandardText = form.Values.Text(column), Standard = Standard(form.Values.Text(column).Text) },
        3 => _cover with { Bidder = form.Values.Text(column) },
        4 => _cover with { Total = form.Values.Number(column, percent: false) },
        5 => _cover with { TotalInWords = form.Values.Text(column) },
        6 => _cover with { OverheadRate = form.Values.Number(column, percent: true) },
        _ => _cover with { ProfitRate = form.Values.Number(column, percent: true) },
    };

    private BillStandard? Standard(string text)
    {
        var plain = CellText.Heading(text);
        if (plain.Contains("50500-2013", StringComparison.Ordinal))
        {
            return BillStandard.Gb2013;
        }

        if (plain.Contains("50500-2024", StringComparison.Ordinal))
        {
            return BillStandard.Gb2024;
        }

        if (!edition.ToleratesVariations)
        {
            return null;
        }

        var names2013 = plain.Contains("2013", StringComparison.Ordinal);
        var names2024 = plain.Contains("2024", StringComparison.Ordinal);
        return (names2013, names2024) switch
        {
            (true, false) => BillStandard.Gb2013,
            (false, true) => BillStandard.Gb2024,
            _ => null,
        };
    }

    private void AddRow(FormReader form, RunningSums running)
    {
        var (row, kind) = (form.Values, form.Layout!.Kind);
        if (kind == BillFormKind.Units)
        {
            running.Add(AddUnit(row), "", null);
            return;
        }

        var unit = Unit(UnitOf(row));
        switch (kind)
        {
            case BillFormKind.Items:
                var item = BillRowFactory.Item(row, form.Otherwise);
                unit.Items.Add(item);
                running.Add(item.Amount, unit.Code.Text, item.Kind);
                break;
            case BillFormKind.Measures:
                AddCharge(BillRowFactory.Measure(row));
                break;
            case BillFormKind.Others:
                AddCharge(BillRowFactory.Other(row));
                break;
            case BillFormKind.FeesAndTax:
                AddCharge(BillRowFactory.Fee(row));
                break;
            case BillFormKind.Resources:
                unit.Resources.Add(BillRowFactory.Resource(row));
                break;
            case BillFormKind.Analyses:
                unit.Analyses.Add(BillRowFactory.Analysis(row));
                break;
            case BillFormKind.Uses:
                unit.AddResourceUse(row.Text(ItemFormLabels.Code).Text, BillRowFactory.Use(row));
                break;
        }

        void AddCharge(Charge charge)
        {
            unit.Charges.Add(charge);
            running.Add(charge.Amount, unit.Code.Text, null);
        }
    }

    /// <summary>
    /// Returns the row's unit works code. A blank code inherits the previous row's, because users often write it only
    /// once. <c>ReaderEdition.First</c> leaves it blank.
    /// </summary>
    private BillText UnitOf(FormValueReader row)
    {
        var unit = row.Text("单位工程编码");
        if (!edition.ToleratesVariations || !unit.IsBlank)
        {
            return _lastUnit = unit;
        }

        return _lastUnit.IsBlank ? BillText.Unknown : _lastUnit;
    }

    private BillNumber AddUnit(FormValueReader row)
    {
        var unit = Unit(row.Text("单位工程编码"));
        if (unit.IsListed)
        {
            faults.Add(BillFaultKind.DuplicateUnit, row.DescribeLocation(unit.Code.At), unit.Code.At, unit.Code.Text);
            return default;
        }

        unit.IsListed = true;
        unit.Code = row.Text("单位工程编码");
        unit.Name = row.Text("单位工程名称");
        unit.Stated = new UnitSums(
            row.Number("分部分项工程费"), row.Number("措施项目费"), row.Number("其他项目费"), row.Number("规费"),
            row.Number("税金"), row.Number(ItemFormLabels.Amount));
        var (code, name) = (row.Text("单项工程编码"), row.Text("单项工程名称"));
        var at = _singleWorks.FindIndex(single => single.Code.Text == code.Text);
        if (at < 0)
        {
            at = _singleWorks.Count;
            _singleWorks.Add((code, name, []));
        }

        _singleWorks[at].Units.Add(unit);
        return unit.Stated.Total;
    }

    private UnitWorksBuilder Unit(BillText code)
    {
        if (!_units.TryGetValue(code.Text, out var unit))
        {
            unit = new UnitWorksBuilder { Code = code };
            _units.Add(code.Text, unit);
            _unitsInOrder.Add(unit);
        }

        return unit;
    }

    private sealed class UnitWorksBuilder
    {
        private readonly Dictionary<string, ImmutableArray<ResourceUse>.Builder> _uses = new(StringComparer.Ordinal);

        public BillText Code { get; set; }

        public BillText Name { get; set; }

        public bool IsListed { get; set; }

        public UnitSums Stated { get; set; } = new();

        public ImmutableArray<BillItem>.Builder Items { get; } = ImmutableArray.CreateBuilder<BillItem>();

        public ImmutableArray<Charge>.Builder Charges { get; } = ImmutableArray.CreateBuilder<Charge>();

        public ImmutableArray<Resource>.Builder Resources { get; } = ImmutableArray.CreateBuilder<Resource>();

        public ImmutableArray<PriceAnalysis>.Builder Analyses { get; } = ImmutableArray.CreateBuilder<PriceAnalysis>();

        public void Join(UnitWorksBuilder other)
        {
            Items.AddRange(other.Items);
            Charges.AddRange(other.Charges);
            Resources.AddRange(other.Resources);
            Analyses.AddRange(other.Analyses);
            foreach (var (code, uses) in other._uses)
            {
                foreach (var use in uses)
                {
                    AddResourceUse(code, use);
                }
            }
        }

        public void AddResourceUse(string code, ResourceUse use)
        {
            if (!_uses.TryGetValue(code, out var uses))
            {
                _uses.Add(code, uses = ImmutableArray.CreateBuilder<ResourceUse>());
            }

            uses.Add(use);
        }

        public UnitWorks Finish()
        {
            // If an item has resource consumption rows but no unit price analysis, create an unpriced analysis for it
            // so that the rows are not lost.
            var known = Analyses.Select(analysis => analysis.Code.Text).ToHashSet(StringComparer.Ordinal);
            var analyses = Analyses
                .Select(analysis => _uses.TryGetValue(analysis.Code.Text, out var uses)
                    ? analysis with { Uses = uses.ToImmutable() }
                    : analysis)
                .Concat(_uses.Where(use => !known.Contains(use.Key))
                    .Select(use => new PriceAnalysis(new BillText(use.Key)) { Uses = use.Value.ToImmutable() }));
            return new UnitWorks(
                Code, Name, Stated, Items.DrainToImmutable(), Charges.DrainToImmutable(), Resources.DrainToImmutable(),
                [.. analyses]);
        }
    }
}

using System.Collections.Immutable;
using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Clearing;

/// <summary>
/// Checks a bid's unit price analyses (the cost breakdowns of its unit prices) against bid-checking rules C3, C6, C7
/// and C8.
/// </summary>
internal sealed class PriceAnalysisChecker(ProjectBill bid, BidCheckFindingCollector collector)
{
    private readonly decimal _tolerance = ExactArithmetic.ToDecimal(collector.Parameters.PriceTolerance);

    public void Check()
    {
        collector.SkipIf(bid.Units.All(unit => unit.Analyses.IsEmpty), "no_analyses");
        collector.SkipIf(bid.IsExported, "no_resource_uses");
        foreach (var unit in bid.Units.Where(unit => !unit.Analyses.IsEmpty))
        {
            var items = new Dictionary<string, BillItem>(StringComparer.Ordinal);
            foreach (var item in unit.Items)
            {
                items.TryAdd(BillEquality.Key(item.Code), item);
            }

            // If the tender repeats an item code, accept a price analysis that matches the unit price of any item with
            // that code.
            var repeated = unit.Items.Where(item => item.Key is not null).Select(item => (item.Code.Text, item.UnitPrice.Value)).ToHashSet();
            foreach (var analysis in unit.Analyses)
            {
                CheckAnalysis(unit, analysis);
                if (!repeated.Contains((analysis.Code.Text, analysis.UnitPrice.Value)))
                {
                    CheckUnitPrice(unit, analysis, items);
                }

                CheckRates(unit, analysis);
            }

            var analysed = unit.Analyses.Select(analysis => BillEquality.Key(analysis.Code)).ToHashSet(StringComparer.Ordinal);
            foreach (var item in unit.Items.Where(item =>
                !analysed.Contains(BillEquality.Key(item.Code))
                && !(bid.IsExported && item.UnitPrice.Value is null or 0)))
            {
                collector.Add("C6", "missing", item.UnitPrice.At, unit: unit.Code.Text, subject: item.Code.Text);
            }
        }

        // Skip the resource price check for exported bills, because they often omit the specification that
        // distinguishes two materials of the same name.
        if (!bid.IsExported)
        {
            CheckResourcePrices();
        }
    }

    private void CheckAnalysis(UnitWorks unit, PriceAnalysis analysis)
    {
        collector.SkipIf(analysis.Labour.IsUncertain, "unknown_parts");
        ImmutableArray<BillNumber> parts = [analysis.Labour, analysis.Material, analysis.Machine, analysis.Overhead, analysis.Profit, analysis.Risk];
        if (!parts.Any(part => part.IsUncertain))
        {
            // For an exported bill, multiply the tolerance by the number of price components, because pricing software
            // rounds each separately.
            ReportIfDifferent("C3", "parts", analysis.UnitPrice, parts.Sum(Value), _tolerance * (bid.IsExported ? parts.Length : 1), unit, analysis.Code.Text);
        }

        foreach (var use in analysis.Uses)
        {
            if (use is { Consumption.Value: { } consumption, Price.Value: { } price })
            {
                ReportIfDifferent("C3", "use", use.Amount, ExactArithmetic.Product(consumption, price), _tolerance, unit, analysis.Code.Text);
            }
        }

        CheckResourceSum(unit, analysis, analysis.Labour, kind => kind == ResourceKind.Labour);
        CheckResourceSum(unit, analysis, analysis.Material, kind => kind is ResourceKind.Material or ResourceKind.Equipment);
        CheckResourceSum(unit, analysis, analysis.Machine, kind => kind == ResourceKind.Machine);
    }

    // Checks that the labour, material or machine cost in a unit price equals the sum of the resources listed for it.
    // Each resource's amount is rounded separately, so the tolerance is multiplied by the number of resources.
    private void CheckResourceSum(UnitWorks unit, PriceAnalysis analysis, BillNumber part, Func<ResourceKind, bool> belongs)
    {
        var (sum, count, isUncertain) = (0m, 0, false);
        foreach (var use in analysis.Uses)
        {
            if (belongs(use.Kind))
            {
                (sum, count, isUncertain) = (sum + Value(use.Amount), count + 1, isUncertain || use.Amount.IsUncertain);
            }
        }

        if (count > 0 && !isUncertain)
        {
            ReportIfDifferent("C3", "uses", part, sum, _tolerance * count, unit, analysis.Code.Text);
        }
    }

    private void CheckUnitPrice(UnitWorks unit, PriceAnalysis analysis, Dictionary<string, BillItem> items)
    {
        if (!items.TryGetValue(BillEquality.Key(analysis.Code), out var item))
        {
            collector.Add("C6", "extra", analysis.Code.At, unit: unit.Code.Text, subject: analysis.Code.Text);
        }
        else if (item.UnitPrice.Value is { } price)
        {
            ReportIfDifferent("C6", "price", analysis.UnitPrice, price, tolerance: 0, unit, analysis.Code.Text);
        }
    }

    private void CheckRates(UnitWorks unit, PriceAnalysis analysis)
    {
        CheckRate("overhead_rate", bid.Cover.OverheadRate, analysis.OverheadRate);
        CheckRate("profit_rate", bid.Cover.ProfitRate, analysis.ProfitRate);
        if (collector.Parameters.RateBase.IsDefaultOrEmpty)
        {
            return;
        }

        var (baseAmount, isUncertain) = (0m, false);
        foreach (var part in collector.Parameters.RateBase)
        {
            var amount = part switch
            {
                PricePart.Labour => analysis.Labour,
                PricePart.Material => analysis.Material,
                PricePart.Machine => analysis.Machine,
                PricePart.Overhead => analysis.Overhead,
                _ => throw new InvalidOperationException("A rate is counted on one of four parts."),
            };
            (baseAmount, isUncertain) = (baseAmount + Value(amount), isUncertain || amount.IsUncertain);
        }

        CheckAmount("overhead", analysis.Overhead, analysis.OverheadRate);
        CheckAmount("profit", analysis.Profit, analysis.ProfitRate);

        void CheckRate(string @case, BillNumber stated, BillNumber found)
        {
            if (stated.Value is { } rate)
            {
                ReportIfDifferent("C8", @case, found, rate, tolerance: 0, unit, analysis.Code.Text);
            }
        }

        void CheckAmount(string @case, BillNumber found, BillNumber rate)
        {
            if (rate.Value is { } percent && !isUncertain)
            {
                ReportIfDifferent("C8", @case, found, ExactArithmetic.Percent(baseAmount, percent), _tolerance, unit, analysis.Code.Text);
            }
        }
    }

    // Checks that each resource has one price throughout the bid (C7). The reference is the resource sheet's price or,
    // without one, the most frequent price (the first on a tie).
    private void CheckResourcePrices()
    {
        var stated = new Dictionary<string, decimal>(StringComparer.Ordinal);
        foreach (var resource in bid.Units.SelectMany(unit => unit.Resources))
        {
            var key = Key(resource.Kind, resource.Name, resource.Spec, resource.Unit);
            if (resource.Price.Value is { } price && !stated.TryAdd(key, price) && stated[key] != price)
            {
                collector.Add("C7", "price", resource.Price.At, subject: resource.Name.Text,
                    expected: BillNumber.Text(stated[key]), found: resource.Price.ToString());
            }
        }

        var uses = bid.Units.SelectMany(unit => unit.Analyses.SelectMany(analysis =>
                analysis.Uses.Select(use => (Unit: unit, Use: use))))
            .GroupBy(one => Key(one.Use.Kind, one.Use.Name, one.Use.Spec, one.Use.Unit), StringComparer.Ordinal);
        foreach (var resource in uses)
        {
            var priced = resource.Where(one => one.Use.Price.Value is not null).ToImmutableArray();
            collector.Compared("C7", priced.Length);
            if (priced.IsEmpty)
            {
                continue;
            }

            var price = stated.TryGetValue(resource.Key, out var known)
                ? known
                : priced.CountBy(one => one.Use.Price.Value!.Value).MaxBy(count => count.Value).Key;
            foreach (var (unit, use) in priced.Where(one => one.Use.Price.Value != price))
            {
                collector.Add("C7", "price", use.Price.At, unit: unit.Code.Text, subject: use.Name.Text,
                    expected: BillNumber.Text(price), found: use.Price.ToString());
            }
        }
    }

    private string Key(ResourceKind kind, BillText name, BillText spec, BillText unit) =>
        $"{(int)kind}|{BillEquality.ResourceKey(name, spec, unit, collector.Parameters)}";

    private static decimal Value(BillNumber number) => number.Value ?? 0;

    private void ReportIfDifferent(
        string rule, string @case, BillNumber found, decimal expected, decimal tolerance, UnitWorks unit, string code)
    {
        collector.Compared(rule, found.Value is null ? 0 : 1);
        if (found.Value is { } value && Math.Abs(value - expected) > tolerance)
        {
            collector.Add(rule, @case, found.At, unit: unit.Code.Text, subject: code, expected: BillNumber.Text(expected),
                found: found.ToString());
        }
    }
}

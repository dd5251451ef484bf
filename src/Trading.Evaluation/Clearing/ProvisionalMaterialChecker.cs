using System.Text.RegularExpressions;
using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Clearing;

/// <summary>Checks that the items' prices include the provisionally priced materials (材料暂估价): rule F8.</summary>
internal static partial class ProvisionalMaterialChecker
{
    /// <summary>The share by which a bidder's own allowance for waste may be below the tender's quantity.</summary>
    private const decimal Waste = 0.05m;

    public static void Check(UnitWorks tender, UnitWorks bid, BidCheckFindingCollector collector)
    {
        var materials = tender.Resources.Where(one => one is { Supply: Supply.Provisional, Price.Value: > 0 }).ToList();
        if (materials.Count == 0)
        {
            return;
        }

        var items = bid.Items.ToLookup(item => item.Code.Text);
        foreach (var material in materials)
        {
            var remark = string.Join(' ', material.Remarks?.Select(one => one.Text) ?? []);
            var named = ItemCode().Matches(remark).SelectMany(code => items[code.Value]).ToList();
            var priced = BillNumber.Sum(named.Select(item => item.Amount));
            if (!priced.IsUncertain && !remark.Contains('等') && priced.Value < Cost(material) * (1 - Waste))
            {
                Add("F8", "included", priced, material, Cost(material));
            }
        }

        var (included, due) = (BillNumber.Sum(bid.Items.Select(item => item.Provisional)), materials.Sum(Cost));
        collector.SkipIf(!(included.Value >= due - collector.SumTolerance) || materials.Exists(one => Cost(one) == 0),
            "material_use");
        if (included.Value < due * (1 - Waste))
        {
            Add("R1", "protected", included, materials[0], due);
        }

        void Add(string rule, string @case, BillNumber found, Resource material, decimal expected) => collector.Add(
            rule, @case, found.At, material.Price.At, tender.Code.Text, material.Name.Text, BillNumber.Text(expected),
            found.ToString());
    }

    private static decimal Cost(Resource material) =>
        ExactArithmetic.Product(material.Quantity.Value ?? material.ListedQuantity, material.Price.Value!.Value);

    [GeneratedRegex("[0-9]{9,12}|[0-9]{2}B[0-9]{3}")]
    private static partial Regex ItemCode();
}

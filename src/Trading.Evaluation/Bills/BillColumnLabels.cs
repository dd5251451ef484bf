using System.Collections.Immutable;

namespace Trading.Evaluation.Bills;

/// <summary>
/// The allowed values of the columns for category (类别), supply method (供应方式) and pricing standard (计价标准), shared by the
/// writer and the reader.
/// </summary>
internal static class BillColumnLabels
{
    public static readonly ImmutableArray<(string Word, ItemKind Value)> Items =
        [("分部分项", ItemKind.Works), ("单价措施", ItemKind.Measure)];

    public static readonly ImmutableArray<(string Word, ChargeKind Value)> Others =
    [
        ("暂列金额", ChargeKind.ProvisionalSum), ("专业工程暂估价", ChargeKind.ProvisionalWorks), ("计日工", ChargeKind.Daywork),
        ("总承包服务费", ChargeKind.MainContractorService),
    ];

    public static readonly ImmutableArray<(string Word, ChargeKind Value)> Fees =
        [("规费", ChargeKind.StatutoryFee), ("税金", ChargeKind.Tax)];

    public static readonly ImmutableArray<(string Word, ResourceKind Value)> Resources =
    [
        ("人工", ResourceKind.Labour), ("材料", ResourceKind.Material), ("机械", ResourceKind.Machine),
        ("设备", ResourceKind.Equipment),
    ];

    public static readonly ImmutableArray<(string Word, Supply Value)> Supplies =
        [("自行采购", Supply.Contractor), ("暂估", Supply.Provisional), ("甲供", Supply.Owner)];

    /// <summary>Returns the allowed values of a column; empty if it accepts any text.</summary>
    public static ImmutableArray<string> Of(BillFormKind form, string heading) => (form, heading) switch
    {
        (BillFormKind.Items, "类别") => [.. Items.Select(word => word.Word)],
        (BillFormKind.Others, "类别") => [.. Others.Select(word => word.Word)],
        (BillFormKind.FeesAndTax, "类别") => [.. Fees.Select(word => word.Word)],
        (BillFormKind.Resources or BillFormKind.Uses, "类别") => [.. Resources.Select(word => word.Word)],
        (BillFormKind.Resources, "供应方式") => [.. Supplies.Select(word => word.Word)],
        _ => [],
    };

    public static string Of<T>(ImmutableArray<(string Word, T Value)> words, T value)
        where T : struct, Enum =>
        words.First(word => EqualityComparer<T>.Default.Equals(word.Value, value)).Word;

    /// <summary>
    /// Finds a value whose label contains the text or is contained in it, as with "work items" (分部分项工程) or "measures"
    /// (措施). Returns null unless exactly one matches.
    /// </summary>
    public static T? FindLike<T>(ImmutableArray<(string Word, T Value)> words, string text)
        where T : struct, Enum
    {
        var heading = CellText.Heading(text);
        return words.Where(word =>
            heading.Contains(word.Word, StringComparison.Ordinal)
            || (heading.Length > 1 && word.Word.Contains(heading, StringComparison.Ordinal)))
            .Take(2).ToArray() is [var (_, value)] ? value : null;
    }

    /// <summary>Finds a value by its label, ignoring spaces and character width; null if there is none.</summary>
    public static T? Find<T>(ImmutableArray<(string Word, T Value)> words, string text)
        where T : struct, Enum
    {
        foreach (var (word, value) in words)
        {
            if (word == text)
            {
                return value;
            }
        }

        var heading = CellText.Heading(text);
        foreach (var (word, value) in words)
        {
            if (CellText.Heading(word) == heading)
            {
                return value;
            }
        }

        return null;
    }
}

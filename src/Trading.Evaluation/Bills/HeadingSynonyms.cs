using System.Collections.Immutable;
using Trading.Evaluation.Tables;

namespace Trading.Evaluation.Bills;

/// <summary>
/// Synonyms for form titles and column headings, the standard term first. They come from GB 50500-2008, GB 50500-2013, GB/T 50500-2024 and pricing
/// software.
/// </summary>
internal static class HeadingSynonyms
{
    /// <summary>
    /// The minimum length of a title that may be matched as a suffix. A shorter title must match exactly, because other
    /// forms' titles may end with the same words.
    /// </summary>
    private const int MinSuffixLength = 10;

    private static readonly ImmutableArray<(BillFormKind Form, ItemKind Items, ImmutableArray<string> Words)> Titles =
    [
        (BillFormKind.Units, ItemKind.Works, ["单位工程费用汇总表", "单位工程投标报价汇总表", "单位工程造价汇总表"]),
        (BillFormKind.Items, ItemKind.Works,
        [
            ItemFormLabels.Title, "分部分项工程项目清单计价表", "分部分项工程量清单与计价表", "分部分项工程量清单计价表", "分部分项工程清单与计价表", "分部分项工程项目清单与计价表",
            "分部分项工程清单计价表", "分部分项工程和单价措施项目清单计价表", "分部分项工程与单价措施项目清单与计价表", "工程量清单计价表", "工程量清单与计价表",
        ]),
        (BillFormKind.Items, ItemKind.Measure, ["单价措施项目清单与计价表", "单价措施项目清单计价表"]),
        (BillFormKind.Measures, ItemKind.Works, ["总价措施项目清单与计价表", "总价措施项目清单计价表"]),
        (BillFormKind.Others, ItemKind.Works, ["其他项目清单与计价表", "其他项目清单计价表"]),
        (BillFormKind.FeesAndTax, ItemKind.Works, ["规费、税金项目计价表", "规费、税金项目清单与计价表", "规费和税金项目计价表"]),
        (BillFormKind.Resources, ItemKind.Works, ["人工、材料、机械汇总表", "人材机汇总表", "人工、材料、设备、机械汇总表"]),
        (BillFormKind.Analyses, ItemKind.Works, ["综合单价分析表"]),
        (BillFormKind.Uses, ItemKind.Works, ["综合单价分析明细表"]),
    ];

    private static readonly ImmutableArray<(BillKind Kind, ImmutableArray<string> Words)> Covers =
    [
        (BillKind.Tender, ["招标工程量清单", "工程量清单"]),
        (BillKind.Bid, ["投标总价", "投标报价", "已标价工程量清单"]),
        (BillKind.Ceiling, ["最高投标限价", "招标控制价"]),
    ];

    private static readonly ImmutableArray<KnownHeading> Headings =
    [
        new(ItemFormLabels.Code, "清单编码", "清单项目编码", "项目编号", "清单编号", "子目编码", "子目编号", "编码"),
        new(ItemFormLabels.Name, "清单名称", "清单项目名称", "子目名称", "分部分项工程名称", "名称"),
        new(ItemFormLabels.Feature, "项目特征", "特征描述", "项目特征及工作内容", "项目特征及描述", "项目特征和工作内容", "清单项目特征描述", "特征"),
        new(ItemFormLabels.Unit, "单位", "清单单位"),
        new(ItemFormLabels.Quantity, "工程数量", "清单工程量", "招标工程量", "清单数量", "数量"),
        new(ItemFormLabels.UnitPrice, "全费用综合单价", "清单综合单价", "投标综合单价", "单价"),
        new(ItemFormLabels.Amount, "综合合价", "投标合价", "总价"),
        new(ItemFormLabels.Provisional, "其中暂估价", "暂估价"),
        new("单位工程编码", "单位工程编号"),
        new(FormLayout.Money, "金额", "合价", "合计金额"),
        new("计算基数（元）", "计费基数", "取费基数"),
        new("费率（%）", "费率", "计算费率", "税率"),
        new("编码", "材料编码", "编号", "材料编号", "代码"),
        new("名称", "材料名称", "名称及规格"),
        new("规格型号", "规格、型号", "规格", "型号规格", "规格及型号"),
        new("单位", "计量单位"),
        new("单价（元）", "投标单价", "市场价", "不含税单价"),
        new("数量", "工程量", "工程数量"),
    ];

    private static readonly ImmutableArray<KnownHeading> CoverLines =
    [
        new("总价（小写）", "投标总价（小写）", "投标总价", "投标报价（小写）", "投标报价", "小写"),
        new("总价（大写）", "投标总价（大写）", "投标报价（大写）", "大写"),
        new("标段", "标段名称", "标段编号"),
        new("工程名称", "项目名称"),
        new("投标人", "投标人名称"),
    ];

    private static readonly ImmutableArray<(string Key, FormLayout Form, ItemKind Items)> KnownTitles =
    [
        .. from title in Titles
           from word in title.Words
           select (Key(word), FormLayout.All.First(form => form.Kind == title.Form), title.Items),
    ];

    /// <summary>Returns a form's headings with their synonyms.</summary>
    public static IEnumerable<KnownHeading> Of(FormLayout form) => form.Columns.Select(column => new KnownHeading(column.Heading, SynonymsOf(column.Heading)));

    /// <summary>Returns a heading's synonyms, if any.</summary>
    public static ImmutableArray<string> SynonymsOf(string heading) => Headings.FirstOrDefault(known => known.Heading == heading)?.Others ?? [];

    /// <summary>
    /// Returns the bill form that has this title, or null. It ignores a leading form number or project name, and any
    /// mark that says the form is continued.
    /// </summary>
    public static (FormLayout Form, ItemKind Items)? TitleOf(string text)
    {
        var key = Key(text);
        var found = KnownTitles
            .Where(title =>
                key == title.Key
                || (title.Key.Length >= MinSuffixLength && key.EndsWith(title.Key, StringComparison.Ordinal)))
            .OrderByDescending(title => title.Key.Length)
            .FirstOrDefault();
        return found.Form is null ? null : (found.Form, found.Items);
    }

    public static BillKind? CoverOf(string text)
    {
        var key = Key(text);
        return Covers.FirstOrDefault(cover => cover.Words.Any(word => Key(word) == key)) is { Words.IsDefault: false } known ? known.Kind : null;
    }

    /// <summary>Whether a text matches the given cover sheet label or one of its synonyms.</summary>
    public static bool IsCoverLine(string text, string heading)
    {
        var key = KnownHeading.Key(text);
        return key == KnownHeading.Key(heading)
            || CoverLines.Any(line => line.Heading == heading && line.Others.Any(other => KnownHeading.Key(other) == key));
    }

    private static string Key(string title)
    {
        var key = CellText.Heading(title);
        while (key.Length > 0 && (key[^1] == ')' || key.EndsWith("续表", StringComparison.Ordinal)))
        {
            var end = key[^1] == ')' ? key.LastIndexOf('(') : key.Length - 2;
            if (end < 0)
            {
                break;
            }

            key = key[..end];
        }

        return key;
    }
}

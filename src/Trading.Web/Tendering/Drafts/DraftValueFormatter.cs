using Trading.Grains.Typing;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Tendering.Drafts;

/// <summary>
/// Formats the stored values of a draft's fields for display, replacing internal codes with readable labels.
/// </summary>
internal static class DraftValueFormatter
{
    /// <summary>
    /// The labels of the choices in table cells. Each key is the column name and the stored value, separated by a
    /// space.
    /// </summary>
    public static readonly Dictionary<string, string> Cells = new()
    {
        ["kind price"] = "报价", ["kind integer"] = "整数", ["kind text"] = "文字",
        ["content commercial"] = "商务", ["content technical"] = "技术", ["content price"] = "报价",
        ["need required"] = "必须提供", ["need optional"] = "如有",
        ["question form"] = "形式评审", ["question qualification"] = "资格评审", ["question response"] = "响应性评审",
        ["group technical"] = "技术", ["group business"] = "商务",
        ["core yes"] = "核心产品", ["core no"] = "非核心产品", ["imports yes"] = "接受进口产品", ["imports no"] = "不接受进口产品",
        ["option kind=section"] = "分组", ["option kind=choice"] = "分档打分", ["option kind=add"] = "按数量得分", ["option kind=deduct"] = "按数量扣分",
        ["option kind=highest"] = "按名次，多者在前", ["option kind=lowest"] = "按名次，少者在前",
        ["option kind=of_highest"] = "按比例，最多者满分", ["option kind=of_lowest"] = "按比例，最少者满分",
        ["option by=committee"] = "客观分", ["option demo=yes"] = "须演示或答辩",
        ["option floor"] = "最低分", ["option base"] = "基础分", ["option unit"] = "计量单位", ["option values"] = "分值",
        ["option decimals"] = "小数位数", ["option drop"] = "去掉最高最低分的起点（人）", ["option absent"] = "缺席时记",
    };

    public static string Format(FieldSpec? spec, string value, PageLocalizer texts) => value.Length == 0 ? "—" : spec?.Kind switch
    {
        FieldKind.Choice => LabelOf(spec, value, texts),
        FieldKind.Flags => string.Join('\n', value.Split(' ').Select(word => LabelOf(spec, word, texts))),
        FieldKind.Money when UserInputParser.TryParseAmount(value, out var amount) => amount.ToString(),
        FieldKind.Time => value.Replace('T', ' '),
        FieldKind.Confirmation => texts["已确认"],
        FieldKind.Table => string.Join('\n', value.Split('\n').Select(row => string.Join(" · ", row.Split('|')
            .Select((cell, at) => Cell(spec.Choices.ElementAtOrDefault(at).Word ?? "option", cell.Trim(), texts)).Where(cell => cell.Length > 0)))),
        _ => value,
    };

    private static string LabelOf(FieldSpec spec, string word, PageLocalizer texts) =>
        spec.Choices.FirstOrDefault(choice => choice.Word == word).Label is { } label ? texts[label] : word;

    private static string Cell(string column, string cell, PageLocalizer texts) =>
        Cells.TryGetValue($"{column} {cell}", out var label) ? texts[label] : column switch
        {
            "code" => "",
            "criterion" => cell.Split(' ', 2)[^1],
            "weight" => cell is "" or "1" ? "" : $"× {cell}",
            "option" => cell.Split('=', 2) is [var key, var value] && Cells.TryGetValue($"option {key}", out var name) ? $"{texts[name]} {value}" : "",
            _ => cell.Replace('↵', ' '),
        };
}

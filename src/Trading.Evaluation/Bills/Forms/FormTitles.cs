using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace Trading.Evaluation.Bills.Forms;

/// <summary>The tables that exported bills consist of. Form numbers are those of GB 50500-2013.</summary>
internal enum FormType
{
    /// <summary>
    /// A table of items without one of the standard's titles, such as an owner's form, a highway chapter or a price
    /// list for goods.
    /// </summary>
    List,

    /// <summary>
    /// A summary above the level of unit works: forms 02 and 03 (表-02, 表-03), or the summary of a highway bill.
    /// </summary>
    Overview,

    /// <summary>
    /// The summary of a unit works (form 04, 表-04), or the project summary (工程项目清单汇总表) of GB/T 50500-2024.
    /// </summary>
    Summary,
    Items,
    MeasureItems,
    Analyses,
    Measures,
    Others,
    ProvisionalSums,
    ProvisionalWorks,
    Dayworks,
    Services,
    Fees,
    Tax,
    ProvisionalMaterials,
    OwnerMaterials,
    Resources,

    /// <summary>Fees that no bidder may reduce (不可竞争项目).</summary>
    NonCompetitive,

    /// <summary>
    /// A table of fee rates with an unrecognised title. Its rates are compared, but its amounts count only if a total
    /// includes them.
    /// </summary>
    Rates,

    /// <summary>
    /// A form that only explains prices, such as a breakdown or notes. Its amounts are not added to the bill's total.
    /// </summary>
    Explanation,
}

/// <summary>
/// Recognises the tables in a bill of quantities by their titles. Changing these patterns could stop stored bid check
/// reports from being reproduced; see <see cref="ReaderEdition"/>.
/// </summary>
internal static partial class FormTitles
{
    // The title pattern of each form type. The first match wins.
    private static readonly ImmutableArray<(FormType Type, Regex Pattern)> Patterns =
    [
        Title(FormType.Analyses, "单价(分析|计算)表"),
        Title(FormType.ProvisionalMaterials, "(材料|设备).*暂估.*表|暂估价?材料.*表"),
        Title(FormType.OwnerMaterials, "(发包人(提供|供应)|甲供).*表"),
        Title(FormType.Resources, "(人材机|工料机|人工.*材料.*机械|主要工日).*表"),
        Title(FormType.Explanation, "(分析|分析明细|分拆|组成明细|主材|品牌|工程量计算)表|(主要材料|承包人提供).*表|(总|编制|填报|规则)说明"),
        Title(FormType.ProvisionalSums, "暂列金额?(明细)?表"),
        Title(FormType.ProvisionalWorks, "专业工程暂估.*表"),
        Title(FormType.Dayworks, "计日工(计价|报价|明细)?表"),
        Title(FormType.Services, "总承包服务费.*表"),
        Title(FormType.Others, "其[他它]项目.*(表|清单)"),
        Title(FormType.Fees, "规费.*(表|清单)"),
        Title(FormType.Tax, "(增值税|税金).*表"),
        Title(FormType.Summary, "(单位.{0,4}工程.*|工程项目清单)汇总表"),
        Title(FormType.Explanation, "(分部|措施|计日工).*汇总表"),
        Title(FormType.Overview, "汇总表|总价表"),
        Title(FormType.Items, "分部分项.*(表|清单)|^工程量清单与?计价表"),
        Title(FormType.MeasureItems, "(单价|技术)措施.*(表|清单)"),
        Title(FormType.Measures, "措施项目.*(表|清单)"),
    ];

    // Fallback title patterns, tried if no main pattern matches. Only version 4 and later of the bill reader use them.
    private static readonly ImmutableArray<(FormType Type, Regex Pattern)> FurtherPatterns =
    [
        Title(FormType.NonCompetitive, "(不可|非)竞争.*(表|清单)"),
        Title(FormType.Explanation, "(工程单价|价差|调差|差价|台[班时]费?|预算(价格|单价))(计算|调整)?表"),
        Title(FormType.Items, "分类分项.*(表|清单)"),
        Title(FormType.Summary, "单位.{0,4}工程.*(费用?|造价|计算)表"),
        Title(FormType.Overview, "^[^:]*((价|费用|工程|项目)汇总|总表)"),
    ];

    public static FormType? TypeOf(string text, bool isTested) =>
        TypeOf(text) is var type && isTested && type is not null && text.Has("进项")
            ? FormType.Explanation // Input tax (进项) is deducted, so its form adds nothing to the price.
        : (!isTested || type is not (null or FormType.List) || text.Length > 80 || text.Contains('见')) ? type
        : FurtherPatterns.Where(one => one.Pattern.IsMatch(Suffix().Replace(text, ""))).Select(one => (FormType?)one.Type).FirstOrDefault(type);

    /// <summary>Returns the form type that the column mapping assigns to a sheet, or null if it assigns none.</summary>
    public static FormType? Mapped(BillColumns? columns, string sheet) =>
        Enum.TryParse<FormType>(columns?.Forms?.GetValueOrDefault(sheet.Trim())?.Replace("_", "", StringComparison.Ordinal), ignoreCase: true, out var type)
            ? type : null;

    /// <summary>
    /// Returns the form type that a title denotes. Returns <see cref="FormType.List"/> if the text looks like a title
    /// but is not a known one, and null if it does not look like a title.
    /// </summary>
    private static FormType? TypeOf(string text)
    {
        if (text.Length is < 3 or > 80 || text.Contains(':') || text.Contains('见'))
        {
            return null;
        }

        var title = Suffix().Replace(text, "");
        if (title is not [.., '表' or '单' or '明'])
        {
            return null;
        }

        return Patterns.Where(one => one.Pattern.IsMatch(title)).Select(one => (FormType?)one.Type).FirstOrDefault()
            ?? (title.Length >= 5 ? FormType.List : null);
    }

    public static bool HoldsItems(this FormType type) => type is FormType.List or FormType.Items or FormType.MeasureItems;

    private static (FormType, Regex) Title(FormType type, string pattern) =>
        (type, new Regex($"({pattern})$", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture));

    [GeneratedRegex(@"(\([^()]*\)|\[[^\[\]]*\]|续表|[-A-Z0-9.])+$")]
    private static partial Regex Suffix();
}

using System.Collections.Immutable;
using Trading.Evaluation.Bills.Forms;

namespace Trading.Evaluation.Bills.Xml;

/// <summary>
/// The element and attribute names of one province's XML format for bills of quantities. Alternative names are
/// separated by spaces.
/// </summary>
/// <param name="Project">The element that names the project.</param>
/// <param name="Group">The XML element for a sub-project (单项工程), which groups sections of the bill.</param>
/// <param name="Unit">The XML element for one section of the bill (unit works).</param>
/// <param name="Total">
/// The names of the attributes that may hold the project's total. They are read only outside unit works elements.
/// </param>
/// <param name="Rows">
/// Maps each row element, written as <c>element</c> or <c>parent/element</c>, to the form type that it belongs to.
/// </param>
internal sealed record ProvincialXmlFormat(
    string Root, string Project, string Group, string Unit, string Total,
    Dictionary<string, FormType> Rows, Dictionary<BillColumnRole, string> Attributes)
{
    /// <summary>The factor that converts the file's total to yuan, such as 10,000.</summary>
    public decimal TotalScale { get; init; } = 1;

    /// <summary>The factor that converts the file's rates to percent: 100 if they are written as fractions.</summary>
    public decimal RateScale { get; init; } = 1;

    /// <summary>Elements whose sums are rounded to whole yuan.</summary>
    public ImmutableArray<string> Rounded { get; init; } = [];

    /// <summary>The supported formats, in order: Fujian (福建), Zhejiang (浙江), Jiangsu (江苏) and Anhui (安徽).</summary>
    public static ImmutableArray<ProvincialXmlFormat> All { get; } =
    [
        new("GCZJWJ", "GCZJWJ", "DXGC", "DWGC", "TBZJ ZBKZJ GCZJ",
            new()
            {
                ["DJCS/QDXM"] = FormType.MeasureItems, ["QDXM"] = FormType.Items, ["DWGCF/FYXM"] = FormType.Summary,
                ["ZJCSXM"] = FormType.Measures, ["QTXMFZC"] = FormType.Others, ["ZLJEZC"] = FormType.ProvisionalSums,
            },
            new()
            {
                [BillColumnRole.Serial] = "XH", [BillColumnRole.Code] = "XMBM",
                [BillColumnRole.Name] = "XMMC DWGCMC DXGCMC GCMC", [BillColumnRole.Feature] = "XMTZ",
                [BillColumnRole.Unit] = "JLDW", [BillColumnRole.Quantity] = "GCSL", [BillColumnRole.Price] = "ZHDJ", [BillColumnRole.Amount] = "HJ JE",
                [BillColumnRole.Base] = "JSJC", [BillColumnRole.Rate] = "FL",
            })
        {
            Rounded = ["FBGC", "CSFBGC"],
        },
        new("浙江省建设工程计价成果文件数据标准", "建设项目信息表", "单位工程列表", "专业工程列表", "造价金额",
            new()
            {
                ["分部分项工程量清单表记录"] = FormType.Items, ["技术措施项目清单表记录"] = FormType.MeasureItems,
                ["工程项目费用汇总表记录"] = FormType.Summary, ["组织措施项目清单表记录"] = FormType.Measures,
                ["其他项目清单表标题"] = FormType.Others, ["其他项目清单表记录"] = FormType.Others,
            },
            new()
            {
                [BillColumnRole.Serial] = "序号", [BillColumnRole.Code] = "项目编码", [BillColumnRole.Name] = "项目名称 名称 费用名称 专业工程名称 单位工程名称",
                [BillColumnRole.Feature] = "项目特征", [BillColumnRole.Unit] = "计量单位", [BillColumnRole.Quantity] = "工程数量", [BillColumnRole.Price] = "综合单价",
                [BillColumnRole.Amount] = "综合合价 金额", [BillColumnRole.Basis] = "费用计算式", [BillColumnRole.Base] = "取费基数", [BillColumnRole.Rate] = "费率",
            }),
        new("JingJiBiao", "JingJiBiao", "Dxgcxx", "Dwgcxx", "Tbzj Zbkzj",
            new()
            {
                ["Qdmx"] = FormType.Items, ["DjCsMx"] = FormType.MeasureItems, ["FywjMx"] = FormType.Summary,
                ["ZjCsMx"] = FormType.Measures, ["AqwmfMx"] = FormType.Measures, ["QtxmMx"] = FormType.Others,
                ["ZljeMx"] = FormType.ProvisionalSums, ["GfsjMx"] = FormType.Fees,
            },
            new()
            {
                [BillColumnRole.Serial] = "Xh Xmlb", [BillColumnRole.Code] = "Qdbm Bm",
                [BillColumnRole.Name] = "Mc Dwgcmc Dxgcmc Xmmc", [BillColumnRole.Feature] = "Xmtz",
                [BillColumnRole.Unit] = "Dw", [BillColumnRole.Quantity] = "Sl", [BillColumnRole.Price] = "Zhdj", [BillColumnRole.Amount] = "Zhhj Je Zdje",
                [BillColumnRole.Basis] = "Jsjc", [BillColumnRole.Base] = "Js Qfjs", [BillColumnRole.Rate] = "Fl",
            }),
        new("ConstructProject", "ConstructProject", "Building", "JobList", "Total",
            new()
            {
                ["BQItem"] = FormType.Items, ["MeasureItem2"] = FormType.Measures, ["SummaryItem"] = FormType.Summary,
                ["MeasureItem1"] = FormType.Measures, ["OtherItem"] = FormType.Others, ["LawfeeAndTaxItem"] = FormType.Fees,
            },
            new()
            {
                [BillColumnRole.Serial] = "OrdCode", [BillColumnRole.Code] = "Code", [BillColumnRole.Name] = "Name", [BillColumnRole.Feature] = "AttrAndWork",
                [BillColumnRole.Unit] = "Unit", [BillColumnRole.Quantity] = "Quantity", [BillColumnRole.Price] = "Rate",
                [BillColumnRole.Amount] = "Addup Total Amount",
                [BillColumnRole.Base] = "CostBase", [BillColumnRole.Rate] = "CostRate",
            })
        {
            TotalScale = 10_000, RateScale = 100,
        },
    ];
}

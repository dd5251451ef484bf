using ClosedXML.Excel;
using Trading.Evaluation.Tables;

namespace Trading.Evaluation.Bills;

/// <summary>The template for a tender's bill of quantities: each form once, with example rows. It is itself a valid bill.</summary>
public static class BillTemplate
{
    private const int FirstRow = 4; // below title, project and headings
    private const int LastRow = 10_000;

    private static readonly UnitWorks Unit = new(
        "D01", "示例单位工程", new UnitSums(),
        [
            new(ItemKind.Works, "040101001001", "挖一般土方", "土壤类别：三类土\n挖土深度：2 m 以内", "m³", 1_000m),
            new(ItemKind.Measure, "041102001001", "垫层模板", "构件类型：基础垫层", "m²", 100m),
        ],
        [
            new(ChargeKind.LumpMeasure, "041109001001", "安全文明施工费", Basis: "分部分项工程费", Rate: 2.5m),
            new(ChargeKind.ProvisionalSum, "", "暂列金额", "项", Amount: 100_000m),
            new(ChargeKind.ProvisionalWorks, "", "示例专业工程", "项", Amount: 50_000m),
            new(ChargeKind.Daywork, "", "普工", "工日", 10m),
            new(ChargeKind.MainContractorService, "", "示例专业工程总承包服务", Base: 50_000m),
            new(ChargeKind.StatutoryFee, "", "社会保险费", Basis: "分部分项工程费", Rate: 3.1m),
            new(ChargeKind.Tax, "", "增值税", Basis: "税前造价", Rate: 9m),
        ],
        [
            new(ResourceKind.Material, Supply.Provisional, "C01", "沥青混凝土", "AC-13C", "t", 300m, 480m),
            new(ResourceKind.Equipment, Supply.Owner, "C02", "路灯", "LED 120W", "套", 40m, 1_250m),
        ],
        []);

    /// <summary>
    /// The template's example bill, which follows the pricing standard GB/T 50500-2024 (建设工程工程量清单计价标准). A user selects
    /// the older standard by naming it on the workbook's cover sheet.
    /// </summary>
    public static ProjectBill Bill { get; } = new(
        new BillCover(BillKind.Tender, "（项目名称）", "（标段编号或名称）", "GB/T 50500-2024", BillStandard.Gb2024),
        [new SingleWorks("S1", "示例单项工程", [Unit])], [], []);

    /// <summary>Writes the template, with drop-down lists in columns that allow only fixed values.</summary>
    public static void Write(Stream workbook)
    {
        using var plain = new MemoryStream();
        ProjectBillWriter.Write(Bill, plain);
        using var template = new XLWorkbook(plain);
        foreach (var form in FormLayout.All)
        {
            foreach (var (i, column) in form.Columns.Index())
            {
                if (BillColumnLabels.Of(form.Kind, column.Heading) is { IsEmpty: false } words)
                {
                    template.Worksheet(form.Sheet)
                        .Range(FirstRow, i + 1, LastRow, i + 1)
                        .CreateDataValidation()
                        .List($"\"{string.Join(',', words)}\"", inCellDropdown: true);
                }
            }
        }

        workbook.Write(DeterministicOfficePackage.Write(template));
    }
}

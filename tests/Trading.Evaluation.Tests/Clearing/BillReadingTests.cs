using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Tests.Bills;
using static Trading.Evaluation.Tests.Clearing.TextBillFixture;

namespace Trading.Evaluation.Tests.Clearing;

/// <summary>
/// Tests how bills in various layouts are parsed. Each bid is checked against a copy of itself without prices, which
/// serves as the tender's bill. In the test data, a semicolon ends a row.
/// </summary>
public sealed class BillReadingTests
{
    private const string Head = "序号|名称|单位|数量|";
    private const string Plain = Head + "单价|合价;1|门|樘|2|{300}|{600};2|窗|樘|4|{100}|{400};";
    private const string Coded = "分部分项工程量清单计价表;序号|项目编码|项目名称|单位|工程量|单价|合价;1|010801001001|门|樘|2|{500}|{1000};";
    private const string TwoPrices = Head + "单价（税前）|单价（含税）|合价（含税）;1|门|樘|2|{500}|{7}|{1000};合计||||||{1000}";
    private const string Fee = "序号|项目名称|计算基数|费率|金额;1|扬尘防治费|{1000}|5|{50}";

    [Theory]
    [InlineData(1, 1000, TwoPrices)]
    [InlineData(1, 1000, Head + "控制单价|控制合价|所报单价|报价金额;1|门|樘|2|600|1200|{500}|{1000}")]
    [InlineData(1, 1000, Head + "价格|小计;1|门|樘|2|{500}|{1000}")]
    [InlineData(1, 1000, Head + "主材|辅材|人工|合价;1|门|樘|2|{400}|{20}|{80}|{1000}")]
    [InlineData(1, 1000, Head + "单价||合价;||||设备费|安装费|设备费|安装费;1|泵|台|2|{400}|{100}|{800}|{200};合计||||||{800}|{200}")]
    [InlineData(1, 1000, Head + "材料||人工||合计;||||单价|合价|单价|合价;1|门|樘|2|{400}|{800}|{100}|{200}|{1000}")]
    [InlineData(1, 1130, Head + "单价|金额|税率|税额|价税合计;1|门|樘|2|{500}|{1000}|0.13|{130}|{1130};合计|||||{1000}||{130}|{1130}")]
    [InlineData(1, 1130, Head + "不含税单价|税率|含税总价;1|门|樘|2|{500}|13%|{1130}")]
    [InlineData(1, 1000, Head + "单价|合价|含税单价|含税合价;1|门|樘|2|{500}|{1000}|{565}|{1130};# 封面;投标总价;小写：|{1000}")]
    [InlineData(1, 1000, "序号|描述|数量|单价|合价;|合计|||{1000};1|门|2樘|{500}|{1000}")]
    [InlineData(3, 1050, Plain + "3|运输||||{50};合计|||||{1050};|报价人：甲||日期：")]
    [InlineData(2, 1000, Plain + "3|直接费|元|||{1000};合计|小写：{1,000}元")]
    [InlineData(3, 950, Plain + "3|旧门回收|项|1|{-50}|{-50}")]
    [InlineData(5, 1090, Plain + "3|五金|项|1||{90};3.1|锁|把|2|{30}|{60};3.2|合页|副|3|{10}|{30}")]
    [InlineData(1, 1000, Coded + "||门框|m|10|{20}|{200};||A.2 屋面||1;||某软件||||2027年1月5日")]
    [InlineData(1, 1090, Coded + "单位工程汇总表;序号|汇总内容|金额;1|分部分项|{1000};2|税金|{90};合计||{1090}")]
    [InlineData(1, 1000, "名称|数量|规格|单价|数量|合价;门|一批|甲|{500/樘}|2|{1000}")]
    [InlineData(1, 1090, Coded + "单位工程汇总表;序号|汇总内容|金额;1|分部分项|{1000};2|规费|{20};3|税金|{70};合计||{1090};"
        + "规费明细表;序号|名称|取费金额|费率|规费金额;1|土建|{200}|10|{20};增值税进项税额汇总表;序号|名称|金额;1|材料|{30};"
        + "材料增值税计算表;序号|名称|单位|数量|含税价格合计;1|木材|m3|1|{300}")]
    public void A_correct_bid_in_each_layout_is_read_without_findings(int items, int yuan, string bill) => AssertBidPasses(items, yuan, bill);

    [Theory]
    [InlineData("reading", "C1", 1000, Head + "单价|合价;1|门|樘|2|{31}|{600};2|窗|樘|4|{17}|{400};合计|||||{1000}")]
    [InlineData("total", "C2", 4000, Plain + "合计|||||{4000}")]
    [InlineData("total", "F14", 900, Plain + "合计|||||{1000};另议：{900}元")]
    [InlineData("row", "C1", 1080, Plain + "3|管理费|项|1|{0.08}|{80};合计|||||{1080}")]
    [InlineData("row", "C1", 1000, Plain + "3|锁|把|2|{30}|{0}|赠送;合计|||||{1000}")]
    [InlineData("row", "C1", 1200, Head + "班组|单价|合价;1|保洁|人|2|6|{100}|{1200};合计||||||{1200}")]
    [InlineData("fee", "C4", 1000, Coded + "总价措施项目清单与计价表;序号|名称|计算基数|费率|金额;1|赶工费|{1000}|2|{0}")]
    public void An_ambiguous_bill_is_reported_once_as_not_reliably_readable_and_its_price_is_not_corrected(string cause, string rule, int yuan, string bill)
    {
        var lot = CheckBid(bill, yuan);
        var matrix = ClearingMatrix.Of(lot, ClearingPack.Works2026);

        var finding = Assert.Single(lot.Bids[0].Findings, one => one.IsUnconfirmed is null);
        Assert.Empty(RedFindings(lot));
        Assert.Equal((true, cause, null), (finding.IsReadingProblem(), finding.Case, finding.Correction));
        Assert.Empty(lot.Contradictory);
        Assert.Equal(CheckResult.NotChecked, matrix.ResultOf(matrix.Rows[0], rule));
        Assert.Equal(CheckResult.Passed, matrix.ResultOf(matrix.Rows[0], "F6"));
    }

    [Theory]
    [InlineData("t|2.387|{5200}|{12412.4}", null)]
    [InlineData("t|2.387|{5200}|{12415.03}", "rounding")]
    [InlineData("t|2.387|{5200}|{12415.04}", "line")]
    [InlineData("台|2|{5200}|{10402}", "line")]
    [InlineData("枚|2000000|{0.04}|{79200}", null)]
    [InlineData("枚|2000000|{0.04}|{79000}", "rounding")]
    [InlineData("枚|2000000|{0.04}|{78990}", "line")]
    [InlineData("枚|200000|{0.04}|{7600}", "rounding")]
    [InlineData("枚|200000|{0.04}|{7590}", "line")]
    public void The_tolerance_for_an_items_amount_depends_on_the_printed_decimal_places(string row, string? finding) =>
        Assert.Equal(finding, CheckBid($"{Plain}3|其他|{row}", null).Bids[0].Findings.SingleOrDefault()?.Case);

    [Theory]
    [InlineData(Coded + "不可竞争项目清单与计价表;" + Fee, "5|{50}", "1|{10}", "F9 表!D6")]
    [InlineData(Coded + "专项取费一览表;序号|名称|费率|金额;1|安全施工费|5|{50}", "5|{50}", "1|{10}", "F9 表!C6")]
    [InlineData(Plain + "3|安全生产费|总额|1|90|90", "90|90", "9|9", "F9 表!F4")]
    public void Lowering_a_non_competitive_fee_is_a_red_finding(string bill, string from, string to, string finding)
    {
        Assert.Empty(RedFindings(CheckBid(bill, null)));
        Assert.Equal([finding], RedFindings(Check(Unpriced(Sheet(bill)), Priced(Sheet(bill.Replace(from, to, StringComparison.Ordinal))), null)));
    }

    [Fact]
    public void Without_a_summary_sheet_a_wrong_bill_total_is_corrected_only_if_it_equals_the_price_read_out_at_the_opening()
    {
        const string Bill = Coded + "2|010801001002|窗|樘|4|{100}|{370};合计||||||{1370}";
        var lot = CheckBid(Bill, 1370);

        Assert.Equal((Money.FromYuan(1370), Money.FromYuan(1400)), (lot.Bids[0].Total, Assert.Single(lot.Contradictory).Stated.Sum));
        Assert.Empty(CheckBid(Bill, 1500).Contradictory);
    }

    [Fact]
    public void A_column_mapping_can_set_a_sheets_form_type_and_the_tax_column()
    {
        var bill = Sheet($"{Head}单价|合价|销项;1|门|樘|2|{{500}}|{{1000}}|{{90}};# 附表;{Fee}");
        var method = ClearingMethod.Parse("""{"columns": {"tax": "销项", "forms": {"附表": "non_competitive"}}}""");

        var lot = Check(Unpriced(bill), Priced(bill.Replace("5|{50}", "1|{10}", StringComparison.Ordinal)), Money.FromYuan(1100), method);

        Assert.Equal("F9", Assert.Single(lot.Bids[0].Findings).Rule);
        Assert.Equal("forms", Assert.Single(BillColumns.From(_ => null, [], ["附表=other"])!.Faults()).Parameter);
    }

    [Fact]
    public void Changing_every_quantity_is_red_but_was_one_reading_problem_in_revision_11()
    {
        var bill = Sheet(Head + "单价|合价" + string.Concat(Enumerable.Range(1, 5).Select(i => $";{i}|门{i}|樘|2{{0}}|{{3}}|{{60}}")));

        var earlier = ClearingPack.Find("clearing/works-2026@11");
        var finding = Assert.Single(Check(Unpriced(bill), Priced(bill), null, pack: earlier).Bids[0].Findings);

        Assert.Equal(5, RedFindings(Check(Unpriced(bill), Priced(bill), null)).Count());
        Assert.Equal(("items", "门1 (+4)"), (finding.Case, finding.Subject));
    }

    [Fact]
    public void The_unit_price_column_named_in_the_mapping_is_used_even_if_another_price_column_fits_the_row_amounts() => Assert.Equal(
        "7", BillPreview.Of(new MemoryStream(Priced(Sheet(TwoPrices))), "", new() { UnitPrice = "单价（含税）" }).Units[0].Rows[0].UnitPrice);

    [Fact]
    public void Version_3_of_the_bill_reader_still_chooses_between_two_price_columns_by_their_headings_alone() => Assert.Equal(
        7, ProjectBillReader.Read(new MemoryStream(Priced(Sheet(TwoPrices))), ReaderEdition.Third).Bill!.Units.Single().Items[0].UnitPrice.Value);

    [Fact]
    public void Only_the_wrong_item_amount_is_reported_when_the_totals_match_the_correct_amount()
    {
        var bid = BidCheckFixture.WithUnit(SampleBillBuilder.Priced(), unit => unit with
        {
            Items = unit.Items.SetItem(0, unit.Items[0] with { Amount = unit.Items[0].Amount.Value!.Value - 90 }),
        });

        var lot = Check(SampleBillBuilder.Bytes(SampleBillBuilder.Tender()), SampleBillBuilder.Bytes(bid), bid.Cover.Total.Money);

        Assert.Equal("C1", Assert.Single(lot.Bids[0].Findings).Rule);
    }
}

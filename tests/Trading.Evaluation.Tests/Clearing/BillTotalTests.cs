using Trading.Evaluation.Clearing;
using static Trading.Evaluation.Tests.Clearing.TextBillFixture;

namespace Trading.Evaluation.Tests.Clearing;

/// <summary>Tests how totals are derived from rows, and which findings count against a bidder when a total cannot be derived.</summary>
public sealed class BillTotalTests
{
    private const string Head = "序号|名称|单位|数量|";
    private const string Plain = Head + "单价|合价|备注;1|门|樘|2|{3000}|{6000};2|窗|樘|4|{1000}|{4000};";
    private const string Summed = Plain + "|合计||||{10000};";
    private const string Items = "序号|项目编码|项目名称|单位|工程量|单价|合价;1|010801001001|门|樘|2|{5000}|{10000};";
    private const string Coded = "分部分项工程量清单计价表;" + Items;
    private const string Fees = "序号|汇总内容|金额;1|分部分项|{10000};";
    private const string Summary = Coded + "单位工程汇总表;" + Fees;
    private const string Rental = Head + "天数|单价|合价;1|灯|盏|2|3|{100}|{600};2|屏|块|4|2|{50}|{400};";
    private const string Pairs = Head + "物料||劳务||价格;||||单价|合价|单价|合价;"
        + "1|门|樘|2|{400}|{800}|{100}|{200}|{1000};2|窗|樘|3|{50}|{150}|{20}|{60}|{210};3|锁|把|2|||{30}|{60}|{60};";

    [Theory]
    [InlineData(1, 10600, Summary + "2|税金|{900.4};3|下浮|{300};合计||{10600}")]
    [InlineData(1, 10600, Summary + "2|业主供料|{300};3|税金|{900};合计=1-2+3||{10600}")]
    [InlineData(1, 11130, Summary + "2|管理费|{230};3|税前造价|{10230};4|税金|{900};5|工程造价|{11130}")]
    [InlineData(1, 10700, Summary + "2|其他项目|{700};合计||{10700};其他项目汇总表;序号|名称|金额;1|暂列金额|500;2|其中：计日工|{200};合计||{700}")]
    [InlineData(1, 10700, Summary + "2|规费|{700};合计||{10700};规费计价表;序号|名称|金额;1|规费|{700};2|社保|{500};3|公积金|{200};合计||{700}")]
    [InlineData(2, 21800, "分部分项工程量清单计价表;工程名称：甲;" + Items + "分部分项工程量清单计价表;工程名称：乙;" + Items
        + "单位工程汇总表;工程名称：一期甲;" + Fees + "2|税金|{900};合计||{10900};单位工程汇总表;工程名称：一期乙;" + Fees + "2|税金|{900};合计||{10900}")]
    [InlineData(2, 11250, Summed + "# 首页;工程费|{10000};设计费|{350};税金|{900};总报价|{11250}")]
    [InlineData(2, 10800, Summed + "|管理费|项|1||{500};|搬运费|项|1||{300};|总计||||{10800.003};|税金")]
    [InlineData(2, 9700, Summed + "|优惠||||{300};|总计||||{9700}")]
    [InlineData(2, 9500, Summed + "|优惠价（95折）||||{9500}")]
    [InlineData(2, 10600, Summed + "|含税合计||||{10600}")]
    [InlineData(2, 10815, Summed + "|运费||||{500};|小计||||{10500};|开票价（加3%）||||{10815}")]
    [InlineData(3, 10500, Plain + "3|人工|||{500}|{500};4|合计||||{10500}")]
    [InlineData(3, 10060, Plain + "3|五金||||{60};3.1|锁|把|2|{30}|{60};|合计||||{10060}")]
    [InlineData(3, 10360, Plain + "|小计||||{10000};1|锁|把|2|{30}|{60};|辅料||||{300};|小计||||{360};|合计||||{10360}")]
    [InlineData(3, 1270, Pairs + "|合计|||||||{1270}")]
    [InlineData(1, 1000, Head + "物料||劳务;||||单价|合价|单价|合价;1|门|樘|2|{400}|{800}|{100}|{200};|合计||||{800}||{200};|总计||||||{1000}")]
    [InlineData(1, 900, "序号|名称|市场价|供货价|数量|总价;1|漆|{500}|{450}|2桶|{900};|合计||||{900}")]
    [InlineData(1, 900, "項次|品名|數量|單價|金額;1|漆|2 PCS|{450}|{900};|Total|2||{900}")]
    [InlineData(1, 900, "序号|模块|人天|单价|费用;1|登录|2|{450}|{900};|合计|2||{900}")]
    [InlineData(1, 900, "序号|名称|单位|工程量|基价|合价;1|挖土|m3|2|{450}|{900};|合计||||{900}")]
    [InlineData(1, 30000, "单位：万元;" + Head + "单价|合价;1|泵|台|2|{1.5}|{3};|合计||||{3}")]
    [InlineData(2, 1060, Head + "单价|||合价;||||设备|安装费||设备|安装费;|||||合计|其中：人工||合计|其中：人工;"
        + "1|塔|基|2|{400}|{100}|{70}|{800}|{200}|{140};2|运输|t|3||{20}|{9}||{60}|{27};|合计||||||{800}|{260}")]
    [InlineData(2, 10000, Summed + "|条款;|交货||签约后30天")]
    [InlineData(2, 900, "名称|规格|数量|单价|合价;漆|白|2|{450}|{900};刷|大;合计||||{900}")]
    [InlineData(2, 10800, Plain + "|工程直接费|元|||{10000};|管理费|%|8|{10000}|{800};|工程总造价|元|||{10800}")]
    [InlineData(2, 945, "序号|名称|数量/单位|单价|合价;1|漆|2.00（桶）|{450}|{900};2|辅料|5%|{900}|{45};|合计|||{945}")]
    [InlineData(1, 900, "序号|名称|规格|单位|数量|单价|合价;1.1.1|泵|大||1|{900}|{900};|合计|||||{900}")]
    [InlineData(4, 22600, Summed + "|含税合计||||{11300};# 乙;" + Summed + "|含税合计||||{11300};# 首页;总报价|{22600}")]
    [InlineData(1, 10000, "投标总价;小写（万元）：|{1};# 清单;" + Coded + "合计||||||{10000}")]
    [InlineData(2, 1200, "|单位|数量|尺寸|单价|合价;柜门|扇|2|大|{450}|{900};房门||1|||{300};合计|||||{1200}")]
    [InlineData(3, 1060, Rental + "3|线|条|2|1|{30}|{60};|合计|||||{1060}")]
    [InlineData(2, 870, Head + "单价|折扣|合价;1|门|樘|2|{300}|{0.85}|{510};2|窗|樘|4|{100}|{9}|{360};||||||{870}")]
    [InlineData(1, 900, "序号|服务名称|三年预估总用量合计（笔）|单价（元/笔）|三年预估总费用（元）;1|核验|3000|{0.3}|{900};|合计|||{900}")]
    [InlineData(3, 700, Head + "单价|合价;1|泵站|套|1|/|/;1.1|泵|台|2|{300}|{600};1.2|罐|个|1|{100}|{100};|合计||||{700}")]
    [InlineData(3, 2100, Head + "单价|合价;1|泵站|套|3|{700}|{2100};1.1|泵|台|2|{300}|{600};1.2|罐|个|1|{100}|{100};|合计||||{2100}")]
    [InlineData(3, 2100, Head + "单价|合价;|泵站|套|3|{700}|{2100};1|泵|台|2|{300}|{600};2|罐|个|1|{100}|{100};|合计||||{2100}")]
    [InlineData(4, 750, Head + "单价|合价;|运输|车|2|{25}|{50};1|泵站|套|1|{700}|{700};1.1|泵|台|2|{300}|{600};1.2|罐|个|1|{100}|{100};|合计||||{750}")]
    public void A_bill_passes_the_check_if_its_total_can_be_derived_from_its_rows(int items, int yuan, string bill) =>
        Assert.Equal(Money.FromYuan(yuan), AssertBidPasses(items, yuan, bill).Total);

    [Theory]
    [InlineData(9000, Summed + "最终优惠价：{9000}元")]
    [InlineData(10000, Summed + "一|选购;1|锁|把|2|{30}|{60};|合计||||{60}")]
    [InlineData(10000, Summed + "|税金||||{900}")]
    [InlineData(930, Head + "单价|合价|优惠价;1|门|樘|2|{300}|{600}|{550};2|窗|樘|4|{100}|{400}|{380};|||||{1000}|{930}")]
    [InlineData(900, Head + "单价|合价|折后单价|折后合价;1|门|樘|2|{500}|{1000}|{450}|{900};|合计||||{1000}||{900}")]
    [InlineData(10300, Summary + "2|规费|{300};合计||{10300};规费计价表;序号|名称|金额;1|规费|{700}")]
    [InlineData(10500, Summed + "# 首页;" + Head + "单价|合价;1|门窗|项|1|{10000}|{10000};2|保洁|项|1|{500}|{500};|合计||||{10500}")]
    [InlineData(10000, Summed + "# 副本;" + Summed)]
    [InlineData(30000, Summed + "|3间合计||||{30000}")]
    public void A_total_that_cannot_be_derived_without_guessing_is_referred_for_manual_review(int yuan, string bill)
    {
        var lot = CheckBid(bill, yuan);
        var matrix = ClearingMatrix.Of(lot, ClearingPack.Works2026);

        Assert.Equal(
            "sum", Assert.Single(lot.Bids[0].Findings, one => one is { Rule: not "R2", IsUnconfirmed: null }).Case);
        Assert.Equal((Money.FromYuan(yuan), CheckResult.NotChecked), (lot.Bids[0].Total, matrix.ResultOf(matrix.Rows[0], "C2")));
        Assert.Equal(bill.StartsWith(Summary, StringComparison.Ordinal), matrix.ResultOf(matrix.Rows[0], "F14") == CheckResult.Passed);
        Assert.Empty(lot.Contradictory);
    }

    [Theory]
    [InlineData(9000, Summed)]
    [InlineData(10900, Summed)]
    [InlineData(10000, Summed + "|税金||||{900};|总计||||{10900}")]
    [InlineData(10000, Summed + "|优惠||||{300};|总计||||{9700}")]
    [InlineData(10000, Summary + "2|税金|{900};合计||{10900}")]
    [InlineData(10950, Summary + "2|税金|{900};合计||{10950}")]
    [InlineData(950, Pairs + "|合计||||{950}||{320}|{1270}")]
    [InlineData(1000, Head + "不含税单价|不含税合价|含税单价|含税合价;1|门|樘|2|{500}|{1000}|{565}|{1130};|合计||||{1000}||{1130}")]
    public void A_finding_is_reported_if_the_price_announced_at_the_opening_cannot_be_derived_from_the_bill(int yuan, string bill) =>
        Assert.Contains(CheckBid(bill, yuan).Bids[0].Findings, one => one is { Rule: "F14" } or { Rule: "R1", Case: "total" });

    [Theory]
    [InlineData("C5 表!E4,C5 表!F4", 10000, Plain + "3|锁|把|2")]
    [InlineData("", 10777, Plain + "3|锁|把|2")]
    [InlineData("", 10000, Plain + "|窗锁|把|4")]
    [InlineData("", 10000, Plain + "3|锁|把|2|||随门供应")]
    [InlineData("", 10180, Plain + "3|保养|樘|2|{30}|{180}|共3年")]
    [InlineData("C1 表!F4", 10777, Plain + "3|锁|把|2|{30}|{70}")]
    [InlineData("", 777, Head + "单价|合价;1|锁|把|2|{30}|{70}")]
    [InlineData("C1 表!I6", 1370, Pairs + "4|砖|块|2|{40}|{80}|{10}|{20}|{170};|合计|||||||{1370}")]
    [InlineData("F9 表!E6,C4 表!E6", 10500, Coded + "规费计价表;序号|名称|计算基数|费率|金额;1|规费|{10000}|5|{300}")]
    [InlineData("", 10777, Coded + "规费计价表;序号|名称|计算基数|费率|金额;1|规费|{10000}|5|{300}")]
    [InlineData("", 10000, Plain + "# 附件;" + Head + "单价|合价;1|锁|把|2;2|合页|副|3")]
    [InlineData("", 10300, Coded + "措施项目计价表;序号|名称|计算基数|费率|金额;1|赶工费|{10000}|5|{300}")]
    [InlineData("", 1060, Rental + "3|线|条|2|5|{30}|{60}")]
    [InlineData("", 1310, Rental + "3|线|条|2|5|{30}|{310}")]
    public void A_bill_error_counts_against_the_bidder_only_if_the_figures_show_that_the_bill_was_parsed_correctly(string reds, int yuan, string bill)
    {
        var lot = CheckBid(bill, yuan);

        Assert.Equal(reds, string.Join(',', RedFindings(lot)));
        Assert.True(reds.Length > 0 || (lot.Contradictory.IsEmpty && lot.Bids[0].Findings.Any(one => one.IsReadingProblem())));
    }

    [Fact]
    public void Quoting_fewer_rental_days_than_the_tender_requires_is_reported_as_a_changed_quantity()
    {
        var bid = Rental.Replace("2|3|{100}|{600}", "2|1|{100}|{200}", StringComparison.Ordinal);

        Assert.Equal(["F6 表!E2"], RedFindings(Check(Unpriced(Sheet(Rental)), Priced(Sheet(bid)), Money.FromYuan(600))));
    }

    [Fact]
    public void An_items_name_is_read_from_the_procurement_subject_column_instead_of_the_category_column()
    {
        var bill = Unpriced(Sheet("品目号|品目名称|采购标的|数量|单价|总价;1-1|教学仪器|显微镜|2"));

        Assert.Equal("显微镜", BillPreview.Of(new MemoryStream(bill), "", null).Units[0].Rows[0].Name);
    }

    [Fact]
    public void A_service_period_quoted_in_months_instead_of_years_is_referred_for_manual_review()
    {
        static string Bill(string period) => Sheet(Head + "服务期|单价|合价;1|保洁|项|1|" + period + "|{600}|{600}");

        var lot = Check(Unpriced(Bill("1年")), Priced(Bill("12个月")), Money.FromYuan(600));

        Assert.Empty(RedFindings(lot));
        Assert.Contains(lot.Bids[0].Findings, one => one.IsReadingProblem());
    }
}

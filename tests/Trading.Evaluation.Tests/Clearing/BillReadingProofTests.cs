using FsCheck.Fluent;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Tests.Bills;
using static Trading.Evaluation.Tests.Clearing.TextBillFixture;

namespace Trading.Evaluation.Tests.Clearing;

public sealed class BillReadingProofTests
{
    private const int Rows = 16;

    [Fact]
    public void A_further_fault_never_removes_or_weakens_a_finding_while_the_reading_holds()
    {
        var text = Sheet("分部分项工程量清单计价表;序号|项目编码|项目名称|单位|工程量|单价|合价"
            + string.Concat(Enumerable.Range(10, Rows).Select(i => $";{i}|0108010010{i}|门{i}|樘|10|{{{i}}}|{{{i}0}}"))
                + ";合计||||||{2800}");
        var (tender, honest) =
            (SampleBillBuilder.Read(Unpriced(text)).Bill!, SampleBillBuilder.Read(Priced(text)).Bill!);
        Func<BillItem, BillItem?>[] kinds =
        [
            item => item with { Amount = Half(item.Amount) },
            item => item with { Quantity = Half(item.Quantity), Amount = Half(item.Amount) },
            item => item with { Name = item.Name with { Written = "窗" } },
            item => item with { UnitPrice = item.UnitPrice with { Value = 0 },
                Amount = item.Amount with { Value = 0 } },
            _ => null,
        ];
        var plans = from favourite in Gen.Elements(kinds)
                    from plan in Gen.OneOf(Gen.Constant(favourite), Gen.Elements(kinds)).ArrayOf(Rows)
                    select plan;

        Prop.ForAll(plans.ToArbitrary(), plan =>
        {
            var before = new HashSet<Finding>();
            for (var count = 1; count < Rows; count++)
            {
                var items = honest.Units.Single().Items.Select((item, i) => i < count ? plan[i](item) : item)
                    .OfType<BillItem>().ToList();
                var bid = new ProjectBillReading(honest.WithUnits(unit => unit with { Items = [.. items] }), []);
                var after = BidClearing.Check(new(tender, bid, new()), ClearingPack.Works2026).Findings
                    .Where(one => one.Rule is not ("R1" or "C2")).Select(one => one with { Correction = null })
                    .ToHashSet();
                var holds = items.Where(item => item.Amount.Value > 0)
                    .Sum(item => item.Product == item.Amount.Value ? 1 : -1) >= 0;

                Assert.True(after.Count > before.Count);
                Assert.True(!holds || (after.IsSupersetOf(before) && after.All(one => one.Severity == Severity.Red)));
                before = after;
            }
        }).CheckSeeded(40);

        static BillNumber Half(BillNumber number) => number with { Value = number.Value / 2 };
    }

    [Fact]
    public void Wrong_amounts_are_red_until_most_rows_fail_and_then_remain_as_unconfirmed()
    {
        string[] two = ["{100}|{1000}", "{100}|{700}", "{200}|{2000}", "{200}|{1400}"];

        var doubtful = StandardFormsFixture.Check(11_663, [.. two, "{300}|{3000}", "{300}|{2100}"]);

        Assert.Equal(["C1 清单!H3", "C1 清单!H4"], RedFindings(StandardFormsFixture.Check(11_663, two)));
        Assert.Equal(
            3, doubtful.Bids[0].Findings.Count(one => one is { Rule: "C1", IsUnconfirmed: true, Correction: null }));
        Assert.Equal(CheckResult.NotChecked, doubtful.OutcomeOf("C1").Result);
    }

    [Fact]
    public void A_total_below_its_own_parts_is_red_and_corrected()
    {
        var lot = StandardFormsFixture.Check(11_111, "11663", "11111");

        Assert.Equal(["C2 汇总!C7"], RedFindings(lot));
        Assert.Equal(Money.FromYuan(11_663), Assert.Single(lot.Contradictory).Stated.Sum);
    }

    [Theory]
    [InlineData(970, "合计|||||{970}", true)]
    [InlineData(600, "合计|||||{600}", false)] // The second row may be optional.
    [InlineData(970, "# 汇总;单项工程汇总表;序号|单位工程名称|金额;1|门窗|{1000};合计||{970}", true)]
    [InlineData(970, "# 汇总;单项工程汇总表;序号|单位工程名称|金额;1|门窗|{1000};2|让利|{30};合计||{970}", false)]
    public void A_total_below_the_rows_is_red_unless_the_bill_may_explain_it(int yuan, string total, bool isRed) =>
        Assert.Equal(
            isRed, RedFindings(CheckBid("序号|名称|单位|数量|单价|合价;1|门|樘|2|{300}|{600};2|窗|樘|4|{100}|{400};" + total, yuan))
                .Any());

    [Fact]
    public void A_tax_base_below_the_sum_that_the_form_names_is_red() => Assert.Equal(
        ["C9 规费!D4"],
            RedFindings(StandardFormsFixture.Check(10_790, "10700", "1000", "{963}", "{90}", "11663", "10790")));

    [Fact]
    public void Fees_that_only_the_summary_lists_complete_the_bill_so_that_a_wrong_line_is_corrected()
    {
        var lot = CheckBid(
            "分部分项工程量清单计价表;序号|项目编码|项目名称|单位|工程量|单价|合价;1|010801001001|门|樘|2|{300}|{600};2|010801001002|窗|樘|5|{100}|{400};"
            + "单位工程汇总表;序号|汇总内容|费率|金额;1|分部分项||{1000};2|税金|9|{90};合计|||{1090}", 1090);

        Assert.DoesNotContain(lot.Bids[0].Skipped!.Value, check => check.Reason == "partial");
        Assert.Equal(Money.FromYuan(1199), Assert.Single(lot.Contradictory).Stated.Sum);
    }
}

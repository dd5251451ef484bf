using Trading.Evaluation.Clearing;

namespace Trading.Evaluation.Tests.Clearing;

public sealed class ProtectedAmountTests
{
    [Fact]
    public void A_rule_passes_only_if_it_compared_something()
    {
        var lot = StandardFormsFixture.Check(11_663);

        Assert.Empty(lot.Bids[0].Findings);
        Assert.All(
            ["F6", "F8", "F9", "C1", "C2", "C9"], rule => Assert.Equal(CheckResult.Passed, lot.OutcomeOf(rule).Result));
        Assert.Equal(4, lot.OutcomeOf("F6").Compared);
        Assert.Equal((CheckResult.NotChecked, 0), (lot.OutcomeOf("F10").Result, lot.OutcomeOf("F10").Compared));
    }

    [Theory]
    [InlineData("F9", CheckResult.Failed, "20|{400}", "20|{0}")]
    [InlineData("F9", CheckResult.Failed, "20|{400}", "20|")]
    [InlineData("F9", CheckResult.Failed, "20|{400}", "20|{398}")]
    [InlineData("F9", CheckResult.Passed, "20|{400}", "20|{399}")]
    [InlineData("F9", CheckResult.Failed, "{2000}|15|{300}", "{1000}|15|{150}")]
    [InlineData("F9", CheckResult.Failed, "{10700}|9|{963}", "|9|{96}")]
    [InlineData("F9", CheckResult.NotChecked, "其中：人工费", "其他")]
    [InlineData("F9", CheckResult.Failed, "其中：人工费", "其他", "20|{400}", "20|{40}")]
    [InlineData("F9", CheckResult.Failed, "安全文明施工费|人工费|20", "现场管理费|人工费|2")]
    [InlineData("F8", CheckResult.Failed, "{400}|{4000}", "{200}|{2000}")]
    [InlineData("F8", CheckResult.NotChecked, "{800}|{3000}", "{800}|{300}")]
    public void Protected_money_is_checked_against_the_rest_of_the_bid(
        string rule, CheckResult result, params string[] changes) =>
        Assert.Equal(result, StandardFormsFixture.Check(11_663, changes).OutcomeOf(rule).Result);
}

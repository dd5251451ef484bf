using Trading.Evaluation.Clearing;

namespace Trading.Evaluation.Tests.Clearing;

public sealed class BidLetterTests
{
    [Theory]
    [InlineData("愿意以人民币（大写）壹万贰仟叁佰肆拾伍元（¥12,345.00）的投标总报价，其中暂列金额 500 元。", CheckResult.Passed)]
    [InlineData("投标总价为 1.23 万元，投标保证金 200 元。不含税总价为 11,000 元。", CheckResult.Passed)]
    [InlineData("愿以壹万元整（12,345 元）承包。", CheckResult.Failed)]
    [InlineData("投标报价：10,500元", CheckResult.Failed)]
    [InlineData("一标段投标报价 12345 元。二标段投标报价 9000 元。", CheckResult.NotChecked)]
    [InlineData("愿以 35 元/吨供货。", CheckResult.NotChecked)]
    [InlineData("投标报价见开标一览表。注册资本 500 万元。", CheckResult.NotChecked)]
    public void The_letters_price_is_compared_with_the_opening_list(string text, CheckResult result) =>
        Assert.Equal(result, Check("商务文件.docx", text).OutcomeOf("F17").Result);

    [Fact]
    public void An_anonymous_technical_bid_is_never_quoted() =>
        Assert.Contains(Check("*", "愿以 1 元承包。").Bids[0].Skipped!.Value, check => check.Reason == "no_letter");

    private static ClearedLot Check(string file, string text) => LotClearing.Run(
        new(null,
            [new("A", () => new MemoryStream()) { OpeningPrice = Money.FromYuan(12_345),
            Documents = [new(file, null, $"投 标 函\n{text}")] }]),
        ClearingPack.Works2026);
}

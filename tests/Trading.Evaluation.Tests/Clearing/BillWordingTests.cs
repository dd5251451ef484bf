using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;

namespace Trading.Evaluation.Tests.Clearing;

public sealed class BillWordingTests
{
    [Theory]
    [InlineData("011707001001|安全文明施工费", "|安全文明施工", null)]
    [InlineData("安全文明施工费", "绿色施工安全防护措施费", null)]
    [InlineData("1.厚4.5 2.松木", "1、厚4.5；2、松木。", null)]
    [InlineData("税金|", "销项增值税额|", null)]
    [InlineData("2|税金|", "2|工程税费|", null)]
    [InlineData("1|规费|", "1|其他费用|", "F9")]
    [InlineData("厚4.5", "厚45", "F5")]
    public void Only_a_change_in_substance_is_a_finding(string from, string to, string? rule) =>
        Assert.Equal(rule, StandardFormsFixture.Check(11_663, from, to).Bids[0].Findings.SingleOrDefault()?.Rule);

    [Theory]
    [InlineData("拾万元整", 100_000_00)]
    [InlineData("人民幣貳萬陸仟圓整（含税）", 26_000_00)]
    [InlineData("伍元零角壹分", 5_01)]
    [InlineData("壹万零仟零佰伍拾零元零角零分", 10_050_00)]
    [InlineData("三百元五角二分整", 300_52)]
    [InlineData("伍佰元（优惠后肆佰元）", null)]
    [InlineData("约伍佰元", null)]
    public void Customary_amounts_in_words_are_read(string words, int? fen)
    {
        Assert.Equal(
            fen, BillWording.TryReadAmount(words, ReaderEdition.Fifth, out var amount) ? amount.Fen : (long?)null);
        Assert.False(BillWording.TryReadAmount(words, ReaderEdition.Fourth, out _));
    }
}

using Trading.Evaluation;
using Trading.Grains.Law;

namespace Trading.Grains.Tests.Ledgers;

/// <summary>By when deposits go back, and how high one may be: counted by hand.</summary>
public sealed class RefundTimesTests
{
    private static readonly WorkingCalendar Calendar = LawInForce.OfRelease.Calendar;

    [Fact]
    public void Works_give_back_within_five_days_of_the_contract_and_after_the_holiday() => Assert.Equal(
        new DateOnly(2027, 2, 14), RulePacks.For(TransactionKind.Works, new(2027, 2, 1))!.Due(RuleIds.BondRefund, BeijingDay.Begins(new(2027, 2, 1)), Calendar).LastDay);

    [Fact]
    public void Procurement_gives_the_others_back_within_five_working_days_of_the_award() => Assert.Equal(
        new DateOnly(2027, 2, 17), AnswerPack.For(TransactionKind.Procurement).Due(AnswerLaw.EarlyRefund, BeijingDay.Begins(new(2027, 2, 3)), Calendar).LastDay);

    [Fact]
    public void Days_of_delay_bear_the_rate_of_the_law() => Assert.Equal(
        "348.00", DepositPack.For(TransactionKind.Procurement).InterestOn(Money.FromYuan(200_000), new(2026, 12, 1), new(2027, 3, 1), new(2027, 2, 17)).ToString());

    [Theory] // 200,000 yuan at 0.05 % for 18 days; a day of delay adds 29 yuan.
    [InlineData(TransactionKind.Procurement, false, 19, "0.00")]
    [InlineData(TransactionKind.Procurement, true, 19, "5.00")]
    [InlineData(TransactionKind.Procurement, true, 18, "34.00")]
    [InlineData(TransactionKind.Works, true, 18, "5.00")]
    public void Where_a_lot_is_ended_the_banks_interest_goes_back_in_procurement_too(TransactionKind kind, bool isEnded, int due, string interest) => Assert.Equal(
        interest, DepositPack.For(kind).InterestOn(Money.FromYuan(200_000), new(2026, 12, 1), new(2026, 12, 19), new(2026, 12, due), isEnded).ToString());

    [Theory]
    [InlineData("99,999.99", true)]
    [InlineData("100,000.00", false)]
    public void The_highest_deposit_is_rounded_down_to_the_fen(string deposit, bool isKept) => Assert.Equal(
        isKept, RulePacks.For(TransactionKind.Works, new(2027, 2, 1))!.Check(RuleIds.BondShare, Money.Parse(deposit).InYuan / Money.Parse("4,999,999.99").InYuan).IsKept);
}

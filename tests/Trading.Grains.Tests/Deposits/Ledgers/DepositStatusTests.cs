using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using static Trading.Grains.Tests.Ledgers.LedgerFixture;

namespace Trading.Grains.Tests.Ledgers;

public sealed class DepositStatusTests
{
    [Theory]
    [InlineData("2026-11-20 09:59:59", DepositState.Valid)]
    [InlineData("2026-11-20 10:00:00", DepositState.Late)]
    [InlineData("2026-11-19", DepositState.Valid)]
    [InlineData("2026-11-20", DepositState.Undecided)]
    [InlineData("2026-11-21", DepositState.Late)]
    public void A_deposit_is_on_time_only_if_the_bank_time_is_before_the_deadline(string at, DepositState expected) =>
        Assert.Equal(expected, Open.Paid("1", at, 200_000, A).StateOf(A));

    [Fact]
    public void A_payment_without_a_time_of_day_is_judged_by_the_time_the_bank_confirms()
    {
        var open = Open.Paid("1", "2026-11-20", 200_000, A);
        open.AssertRefused(By(FirstOfficer, new ConfirmHour("1", Deadline.AddDays(1), "银行回函")), LedgerRefusal.HourOutside);
        Assert.Equal(DepositState.Valid, open.When(By(FirstOfficer, new ConfirmHour("1", Deadline.AddSeconds(-1), "银行回函"))).StateOf(A));
        Assert.Equal(DepositState.Late, open.When(By(FirstOfficer, new ConfirmHour("1", Deadline, "银行回函"))).StateOf(A));
    }

    [Fact]
    public void Two_partial_transfers_make_a_valid_deposit_if_both_arrive_before_the_deadline()
    {
        var half = Open.Paid("1", "2026-11-18 10:00:00", 100_000, A);
        Assert.Equal(DepositState.Short, half.StateOf(A));
        Assert.Equal(DepositState.Valid, half.Paid("2", "2026-11-20 09:59:59", 100_000, A).StateOf(A));
        Assert.Equal(DepositState.Late, half.Paid("2", "2026-11-20 10:00:00", 100_000, A).StateOf(A));
        Assert.Equal(DepositState.Short, half.Paid("2", "2026-11-18 10:00:00", 99_999.99m, A).StateOf(A));
    }

    [Fact]
    public void A_deposit_without_a_registered_basic_account_is_no_fault_but_stays_unchecked_until_finance_checks_it()
    {
        const string InTime = "2026-11-18 10:00:00";
        var owner = new LineOwner("1", A, PayerStanding.Own) { IsAccountUnchecked = true };
        var paid = Open.When(By(FirstOfficer, Import([Line("1", InTime, 200_000)], owner)));
        var confirmed = paid.When(By(FirstOfficer, new AssignPayment("1", A, PayerStanding.Own, "开户许可证")));

        Assert.Equal(DepositState.Valid, paid.StateOf(A));
        Assert.True(IsUnchecked(paid.State));
        Assert.False(IsUnchecked(confirmed.State));

        // Payments from a checked account help only if they cover the deposit by themselves.
        Assert.True(IsUnchecked(AlsoPaid(199_999.99m)));
        Assert.False(IsUnchecked(AlsoPaid(200_000)));

        Ledger AlsoPaid(decimal yuan) => Open.When(By(FirstOfficer, Import(
            [Line("1", InTime, 200_000), Line("2", InTime, yuan)], owner, new LineOwner("2", A, PayerStanding.Own)))).State;

        static bool IsUnchecked(Ledger ledger) => DepositValidityRules.Of(ledger, A).IsAccountUnchecked == true;
    }

    [Theory]
    [InlineData(TransactionKind.Works, true)]
    [InlineData(TransactionKind.Procurement, null)]
    public void A_payment_of_an_earlier_release_is_unchecked_if_it_had_to_come_from_a_basic_account(TransactionKind kind, bool? isUnchecked)
    {
        var import = Import([Line("1", "2026-11-18 10:00:00", 200_000)], new LineOwner("1", A, PayerStanding.Own));
        var paid = Open.When(By(FirstOfficer, import with { Terms = new DepositTerms(Deadline, RequiredDeposit, kind) }));

        var earlier = paid.Events
            .Select(one => one is PaymentReceived received ? received with { IsAccountUnchecked = null } : one)
            .Aggregate(LedgerRules.Initial("K"), LedgerRules.Evolve);

        Assert.Equal(new DepositStanding(A, DepositState.Valid, RequiredDeposit), DepositValidityRules.Of(paid.State, A));
        Assert.Equal(
            new DepositStanding(A, DepositState.Valid, RequiredDeposit) { IsAccountUnchecked = isUnchecked },
            DepositValidityRules.Of(earlier, A));
    }

    [Fact]
    public void A_deposit_must_come_from_the_bidders_own_basic_account()
    {
        Assert.Equal(DepositState.PayerOther, Open.Paid("1", "2026-11-18 10:00:00", 200_000, A, PayerStanding.Other).StateOf(A));
        Assert.Equal(DepositState.NotBasicAccount, Open.Paid("1", "2026-11-18 10:00:00", 200_000, A, PayerStanding.NotBasic).StateOf(A));
        Assert.Equal(DepositState.NotPaid, Open.Paid("1", "2026-11-18 10:00:00", 200_000, A).StateOf(B));
    }

    [Fact]
    public void An_unmatched_payment_counts_once_finance_assigns_it()
    {
        var unknown = Open.Paid("1", "2026-11-18 10:00:00", 200_000, null);
        Assert.Equal((DepositState.NotPaid, 20_000_000L), (unknown.StateOf(A), unknown.State.BalanceOf(BookAccount.Unmatched).Fen));
        unknown.AssertRefused(By(FirstOfficer, new AssignPayment("1", A, PayerStanding.Own, "")), LedgerRefusal.LedgerReasonMissing);
        var known = unknown.When(By(FirstOfficer, new AssignPayment("1", A, PayerStanding.Own, "付款单位来函说明")));
        Assert.Equal((DepositState.Valid, 0L), (known.StateOf(A), known.State.BalanceOf(BookAccount.Unmatched).Fen));
        known.AssertBalanced();
    }

    [Fact]
    public void Two_bidders_paying_from_one_account_are_flagged_and_stay_valid()
    {
        var both = Open.Paid("1", "2026-11-18 10:00:00", 200_000, A).Paid("2", "2026-11-18 11:00:00", 200_000, B);
        Assert.Equal(new[] { A, B }.ToHashSet(), [.. Assert.Single(DepositValidityRules.FindSharedPayers(both.State)).Parties]);
        Assert.Equal(DepositState.Valid, both.StateOf(B));
        Assert.Empty(DepositValidityRules.FindSharedPayers(Open.Paid("1", "2026-11-18 10:00:00", 200_000, A).Paid("2", "2026-11-18 11:00:00", 200_000, B, account: "621700002").State));
    }
}

using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using static Trading.Grains.Tests.Ledgers.LedgerFixture;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Ledgers.Ledger, Trading.Grains.Ledgers.LedgerCommand,
    Trading.Grains.Ledgers.LedgerEvent, Trading.Grains.Ledgers.LedgerRules>;

namespace Trading.Grains.Tests.Ledgers;

/// <summary>One officer's word does not finally make a deposit invalid.</summary>
public sealed class AdverseEntryTests
{
    private static readonly Story Paid = Open.Paid("1", "2026-11-20", 200_000, A)
        .When(By(FirstOfficer, Import([Line("2", "2026-11-20 10:30:00", -200_000)])));

    private static readonly Dictionary<string, LedgerCommand> Entries = new()
    {
        ["to nobody"] = new AssignPayment("1", null, PayerStanding.Own, "来函说明"),
        ["to a rival"] = new AssignPayment("1", B, PayerStanding.Own, "来函说明"),
        ["another payer"] = new AssignPayment("1", A, PayerStanding.Other, "来函说明"),
        ["late"] = new ConfirmHour("1", Deadline, "银行回函"),
        ["reversed"] = new ExplainLine("-2", "1", "银行冲正"),
    };

    public static TheoryData<string> Kinds => [.. Entries.Keys];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void An_entry_that_spoils_a_deposit_awaits_a_colleague_who_confirms_or_undoes_it(string kind)
    {
        var entered = Paid.When(By(FirstOfficer, Entries[kind]));
        Assert.True(DepositValidityRules.Of(entered.State, A).IsUnconfirmed);
        entered.AssertRefused(By(FirstOfficer, new CheckEntry(1, IsConfirmed: true)), LedgerRefusal.EntryOfOwn);

        var confirmed = entered.When(By(SecondOfficer, new CheckEntry(1, IsConfirmed: true)));
        Assert.Equal(DepositValidityRules.Of(entered.State, A) with { IsUnconfirmed = null }, DepositValidityRules.Of(confirmed.State, A));
        confirmed.AssertRefused(By(FirstOfficer, new CheckEntry(1, IsConfirmed: false)), LedgerRefusal.EntryNotAwaited);
        AssertAsPaid(entered.When(By(SecondOfficer, new CheckEntry(1, IsConfirmed: false))));
    }

    [Fact]
    public void Successive_entries_on_one_payment_are_undone_in_reverse_order()
    {
        var entered = Paid.When(By(FirstOfficer, Entries["to nobody"])).When(By(FirstOfficer, Entries["reversed"]));
        entered.AssertRefused(By(SecondOfficer, new CheckEntry(1, IsConfirmed: false)), LedgerRefusal.EntryNotAwaited);
        AssertAsPaid(entered.When(By(SecondOfficer, new CheckEntry(2, false))).When(By(SecondOfficer, new CheckEntry(1, false))));
    }

    [Fact]
    public void Harmless_entries_and_those_under_earlier_rules_need_no_check()
    {
        Story[] stories =
        [
            Paid.When(By(FirstOfficer, new ConfirmHour("1", Deadline.AddSeconds(-1), "银行回函"))),
            Paid.When(By(FirstOfficer, Entries["to nobody"])).When(By(FirstOfficer, new AssignPayment("1", A, PayerStanding.Own, "更正"))),
            Paid.When(By(FirstOfficer, Entries["late"]) with { Law = LawInForce.OfRelease with { Rules = 12 } }),
        ];
        Assert.All(stories, one => Assert.Empty(LedgerView.Of(one.State).EntriesToCheck));
    }

    private static void AssertAsPaid(Story undone)
    {
        var (before, after) = (LedgerView.Of(Paid.State), LedgerView.Of(undone.State));
        Assert.Equal(before.Payments.AsEnumerable(), after.Payments);
        Assert.Equal(before.Others.AsEnumerable(), after.Others);
        Assert.Equal(before.Balances, after.Balances);
        Assert.Empty(after.EntriesToCheck);
    }
}

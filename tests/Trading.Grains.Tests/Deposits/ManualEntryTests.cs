using Trading.Grains.Deposits;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tests.Auctions;
using static Trading.Grains.Tests.Ledgers.LedgerFixture;
using Register = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Deposits.DepositRegisterState, Trading.Grains.Deposits.DepositCommand,
    Trading.Grains.Deposits.DepositEvent, Trading.Grains.Deposits.DepositRules>;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Ledgers.Ledger, Trading.Grains.Ledgers.LedgerCommand,
    Trading.Grains.Ledgers.LedgerEvent, Trading.Grains.Ledgers.LedgerRules>;

namespace Trading.Grains.Tests.Deposits;

/// <summary>An auction's deposit counts by its bank line, or else by the word of two officers.</summary>
public sealed class ManualEntryTests
{
    private const string InTime = "2026-11-16 10:00:00", Late = "2026-11-20 10:00:00";

    private static readonly Register Entered = Register.Initial("A1").When(Act(FirstOfficer, Entry(A)));
    private static readonly ConfirmDeposit Confirmation = new(A, RequiredDeposit, "S1", IsConfirmed: true);
    private static readonly Register Confirmed = Entered.When(Act(SecondOfficer, Confirmation));
    private static readonly FreezeDeposit Freezing = new(A, RequiredDeposit);

    [Fact]
    public void Only_another_officer_confirms_an_entry_and_only_as_it_was_entered()
    {
        Assert.True(Entered.State.Deposits[A].AwaitsConfirmation);
        Entered.AssertRefused(Act(FirstOfficer, Confirmation), DepositRefusal.DepositOfOwn);
        Entered.AssertRefused(Act(SecondOfficer, Confirmation with { Reference = "S2" }), DepositRefusal.DepositEntryUnknown);
        Assert.False(Confirmed.State.Deposits[A].AwaitsConfirmation);
        Assert.True(Confirmed.When(Act(FirstOfficer, new ConfirmArrival(A, Deadline.AddDays(-9)))).State.Deposits[A].AwaitsConfirmation);
    }

    [Fact]
    public void An_entry_can_be_struck_out_until_it_is_confirmed_or_frozen()
    {
        var strike = Act(FirstOfficer, Confirmation with { IsConfirmed = false });
        Assert.Empty(Entered.When(strike).State.Deposits);
        Confirmed.AssertRefused(strike, DepositRefusal.DepositEntryUnknown);
        Entered.When(Act(Actor.Platform, Freezing)).AssertRefused(strike, DepositRefusal.DepositIsFrozen);
    }

    [Fact]
    public void Striking_out_a_change_restores_the_entry_before_it()
    {
        var strike = Act(SecondOfficer, Confirmation with { IsConfirmed = false });
        var returned = Confirmed.When(Act(Actor.Platform, new ReturnDeposit(A, "R1")));
        Assert.Equal(returned.State.Deposits[A], returned.When(Act(FirstOfficer, Entry(A))).When(strike).State.Deposits[A]);

        var redated = Confirmed.When(Act(FirstOfficer, new ConfirmArrival(A, Deadline.AddDays(-9))));
        Assert.Equal(Confirmed.State.Deposits[A], redated.When(strike).State.Deposits[A]);
    }

    [Fact]
    public void One_officers_admission_or_refund_is_accepted_with_an_alert()
    {
        Assert.Empty(Warnings(Entered, Open.State));
        Assert.Empty(Warnings(Confirmed.When(Act(Actor.Platform, Freezing)), Open.State));
        Assert.Equal(["deposits_unconfirmed"], Warnings(Entered.When(Act(Actor.Platform, Freezing)), Open.State));
        Assert.Empty(Warnings(Confirmed.When(Act(Actor.Platform, new ReturnDeposit(A, "S1"))), Open.State));
        Assert.Equal(["deposits_paid_by_hand"], Warnings(Confirmed.When(Act(FirstOfficer, new ReturnDeposit(A, "R1"))), Open.State));
    }

    [Fact]
    public void An_entry_that_the_statement_does_not_show_is_unreconciled_and_cannot_pay_the_price()
    {
        var (frozen, ledger) = (Confirmed.When(Act(Actor.Platform, Freezing)), Bank("S9", InTime, B));
        var compared = Compare(frozen, ledger);
        Assert.Equal((false, A), (compared.View().Agrees, Assert.Single(compared.View().Unreconciled!.Value).Party));
        Assert.Equal(["deposits_unreconciled"], Warnings(frozen, ledger));

        var setOff = Act(Actor.Platform, new SetOffDeposit(A) { Amount = RequiredDeposit, IsUnproven = !compared.CanPay(A) });
        frozen.AssertRefused(setOff, DepositRefusal.DepositUnproven);
        frozen.When(setOff with { Law = LawInForce.OfRelease with { Rules = 12 } });
    }

    [Fact]
    public void Before_the_first_statement_an_entry_pays_the_price_only_if_two_officers_agree_or_there_is_no_account()
    {
        Assert.False(Compare(Entered, Open.State).CanPay(A));
        Assert.True(Compare(Confirmed, Open.State).CanPay(A));
        Assert.True(Compare(Entered, LedgerRules.Initial("K")).CanPay(A));
    }

    [Fact]
    public void One_bank_line_does_not_prove_two_entries()
    {
        var ledger = Bank("S1", InTime, payer: null);
        Assert.True(Compare(Entered, ledger).CanPay(A));
        var both = Compare(Entered.When(Act(FirstOfficer, Entry(B))), ledger);
        Assert.Equal((false, false), (both.CanPay(A), both.CanPay(B)));
    }

    [Fact]
    public void A_bank_line_confirms_an_entry()
    {
        var ledger = Bank("S1", InTime, A);
        var followed = Follow(Entered, ledger);
        Assert.False(followed.State.Deposits[A].AwaitsConfirmation);
        Assert.True(Compare(followed, ledger).View().Agrees);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_reassigned_payment_gives_one_party_an_entry_and_moves_only_after_a_second_officers_check(bool isConfirmed)
    {
        var (paid, now) = (Paid("S1", InTime, A), Deadline.AddDays(-1));
        var moved = paid.When(By(FirstOfficer, new AssignPayment("S1", B, PayerStanding.Own, "回单"), now));
        Assert.True(DepositValidityRules.Of(moved.State, B).IsUnconfirmed);
        var register = Follow(Follow(Register.Initial("A1"), paid.State), moved.State);
        Assert.Equal([A], register.State.Deposits.Keys);

        var checkedLedger = moved.When(By(SecondOfficer, new CheckEntry(1, isConfirmed), now)).State;
        Assert.Equal([isConfirmed ? B : A], Follow(register, checkedLedger).State.Deposits.Keys);
        var frozen = Follow(register.When(Act(Actor.Platform, Freezing)), checkedLedger);
        Assert.Equal(isConfirmed, Warnings(frozen, checkedLedger).Contains("deposits_unreconciled"));
    }

    [Fact]
    public void A_late_payment_is_late_in_the_ledger_and_in_the_register_whatever_an_officer_entered()
    {
        var ledger = Bank("S1", Late, A);
        Assert.Equal(DepositState.Late, DepositValidityRules.Of(ledger, A).State);
        Assert.All([Register.Initial("A1"), Entered], one => Assert.True(Follow(one, ledger).State.Deposits[A].ArrivedAt >= Deadline));
    }

    private static EnterDeposit Entry(PartyId party) => new(party, RequiredDeposit, "S1") { ArrivedAt = Deadline.AddDays(-5) };

    /// <summary>An auction's statement is imported before the deadline too.</summary>
    private static Ledger Bank(string serial, string at, PartyId? payer) => Paid(serial, at, payer).State;

    private static Story Paid(string serial, string at, PartyId? payer)
    {
        var import = Import([Line(serial, at, 200_000)], payer is { } owner ? [new LineOwner(serial, owner, PayerStanding.Own)] : []);
        var now = at == Late ? Deadline.AddMinutes(1) : Deadline.AddDays(-1);
        return Open.When(By(FirstOfficer, import with { Terms = new(Deadline, RequiredDeposit, null) }, now));
    }

    private static DepositReconciliation Compare(Register register, Ledger ledger) =>
        new([.. register.State.Deposits.Values], [], LedgerView.Of(ledger));

    private static Register Follow(Register register, Ledger ledger)
    {
        var followed = Compare(register, ledger).RegisterCommands(Deadline.AddHours(1))
            .Aggregate(register, (after, one) => after.When(Act(Actor.Platform, one.Command)));
        Assert.Empty(Compare(followed, ledger).RegisterCommands(Deadline.AddHours(1)));
        return followed;
    }

    [Fact]
    public void An_unreconciled_entry_that_admitted_a_bidder_still_raises_its_warning_once_it_is_released()
    {
        var released = new Deposit(AuctionFixture.Bidder(1).Party, RequiredDeposit, "X777", AuctionFixture.Noon);
        var compared = new DepositReconciliation([released], [], LedgerView.Of(Bank("S9", InTime, B)));

        var warnings = AuctionWarnings.Of(AuctionFixture.Admitted(law: LawInForce.OfRelease).State, null, AuctionFixture.Noon, compared);

        Assert.Equal(["deposits_unreconciled"], warnings.Select(one => one.Rule.Id));
    }

    [Fact]
    public void One_officer_who_replaces_the_centres_account_raises_an_alert_that_changing_it_back_does_not_end()
    {
        var opening = new OpenLedger(null, null, "A1", CentreAccount, Open.State.Codes!.Value);
        var other = opening with { Account = CentreAccount with { Number = "6217999999999999" } };
        var opened = Blank.When(By(Actor.Platform, opening));

        var restored = opened.When(By(FirstOfficer, other)).When(By(FirstOfficer, opening));

        Assert.Equal(["deposit_account_replaced"], Warnings(Confirmed, restored.State));
        Assert.Empty(Warnings(Confirmed, opened.When(By(FirstOfficer, opening)).State));
        Assert.Empty(Warnings(Confirmed, Open.When(By(FirstOfficer, other)).State));
    }

    private static IEnumerable<string> Warnings(Register register, Ledger ledger) => AuctionWarnings
        .Of(AuctionFixture.Admitted(law: LawInForce.OfRelease).State, null, AuctionFixture.Noon, Compare(register, ledger))
        .Select(warning => warning.Rule.Id);

    private static CommandEnvelope<DepositCommand> Act(Actor actor, DepositCommand command) =>
        new(CommandId.Create("c"), actor, Deadline.AddHours(1), command);
}

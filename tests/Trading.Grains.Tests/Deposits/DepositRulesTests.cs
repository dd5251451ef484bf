using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Deposits;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Support;
using Trading.Grains.Tests.Tenders.Support;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Deposits.DepositRegisterState, Trading.Grains.Deposits.DepositCommand, Trading.Grains.Deposits.DepositEvent, Trading.Grains.Deposits.DepositRules>;

namespace Trading.Grains.Tests.Deposits;

public sealed class DepositRulesTests
{
    private static readonly DateTimeOffset Noon = new(2026, 3, 2, 4, 0, 0, TimeSpan.Zero);
    private static readonly PartyId Payer = TestParticipants.Bidders[0].Party;
    private static readonly Money Amount = Money.FromYuan(600_000);
    private static readonly Story Entered = Story.Initial("A1").When(ByFinance(new EnterDeposit(Payer, Amount, "流水 1")));

    [Fact]
    public void A_frozen_deposit_cannot_be_returned()
    {
        var frozen = Entered.When(ByPlatform(new FreezeDeposit(Payer, Amount)));
        frozen.AssertRefused(ByFinance(new ReturnDeposit(Payer, "退 1")), DepositRefusal.DepositIsFrozen);
        var returned = frozen.When(ByPlatform(new FreeDeposit(Payer))).When(ByFinance(new ReturnDeposit(Payer, "退 1")));
        returned.AssertRefused(ByPlatform(new FreezeDeposit(Payer, Amount)), DepositRefusal.DepositReturnedAlready);
        Assert.False(returned.When(ByFinance(new EnterDeposit(Payer, Amount, "流水 2"))).State.Deposits[Payer].IsFrozen);
    }

    [Fact]
    public void A_forfeited_deposit_is_neither_freed_nor_given_back()
    {
        var forfeited = Entered.When(ByPlatform(new FreezeDeposit(Payer, Amount))).When(ByPlatform(new ForfeitDeposit(Payer)));
        Assert.True(forfeited.State.Deposits[Payer].IsForfeited);
        forfeited.AssertRefused(ByPlatform(new FreeDeposit(Payer)), DepositRefusal.DepositIsForfeited);
        forfeited.AssertRefused(ByFinance(new ReturnDeposit(Payer, "退 1")), DepositRefusal.DepositIsForfeited);
        forfeited.AssertRefused(ByFinance(new ForfeitDeposit(Payer)), DepositRefusal.DepositRoleOther);
    }

    [Fact]
    public void Insufficient_deposits_cannot_be_frozen_and_only_finance_staff_enter_deposits()
    {
        Entered.AssertRefused(ByPlatform(new FreezeDeposit(Payer, Amount + new Money(1))), DepositRefusal.DepositTooSmall);
        Entered.AssertRefused(ByFinance(new FreezeDeposit(Payer, Amount)), DepositRefusal.DepositRoleOther);
        Entered.AssertRefused(ByFinance(new EnterDeposit(Payer, Amount, "流水 2")), DepositRefusal.DepositEnteredAlready);
        Entered.AssertRefused(ByFinance(new EnterDeposit(TestParticipants.Bidders[1].Party, Money.Zero, "流水 2")), DepositRefusal.DepositMalformed);
        Entered.AssertRefused(ByFinance(new ReturnDeposit(TestParticipants.Bidders[1].Party, "退 1")), DepositRefusal.DepositUnknown);
        Entered.AssertRefused(ByFinance(new EnterDeposit(Payer, Amount, "流水 2")) with { Actor = TestParticipants.Reception.As(Role.Reception) }, DepositRefusal.DepositRoleOther);
    }

    [Fact]
    public void A_guarantee_is_renewed_by_a_longer_one_of_at_least_its_amount_and_stays_frozen()
    {
        var (party, last) = (TestParticipants.Bidders[1].Party, new DateOnly(2026, 3, 19));
        var first = new EnterDeposit(party, Amount, "保函 1") { GuaranteeUntil = last };
        var renewal = first with { Reference = "保函 2", GuaranteeUntil = last.AddDays(1) };
        var frozen = Entered.When(ByFinance(first)).When(ByPlatform(new FreezeDeposit(party, Amount)));

        Assert.Equal(
            frozen.State.Deposits[party] with { Reference = "保函 2", GuaranteeUntil = last.AddDays(1) },
            frozen.When(ByFinance(renewal)).State.Deposits[party]);
        Assert.All(
            [first, renewal with { Amount = Amount - new Money(1) }, renewal with { Party = Payer }],
            other => frozen.AssertRefused(ByFinance(other), DepositRefusal.DepositEnteredAlready));
    }

    [Fact]
    public void Stored_events_stay_readable_and_every_type_has_a_title()
    {
        var by = TestParticipants.Reception.As(Role.Finance);
        GoldenFiles.Write<DepositEvent>("deposits",
        [
            new DepositEntered(Payer, Amount, "流水 1") { At = Noon, By = by }, new DepositWasFrozen(Payer) { At = Noon, By = Actor.Platform },
            new DepositFreed(Payer) { At = Noon, By = Actor.Platform }, new DepositForfeited(Payer) { At = Noon, By = Actor.Platform },
            new DepositReturned(Payer, "退 1") { At = Noon, By = by }, new ArrivalConfirmed(Payer, Noon) { At = Noon, By = by },
            new DepositSetOff(Payer, Amount) { At = Noon, By = Actor.Platform }, new DepositPaidOut(Payer, "划 1") { At = Noon, By = by },
            new GuaranteeRenewed(Payer, Amount, "保函 2", new(2026, 4, 30)) { At = Noon, By = by },
            new DepositConfirmed(Payer) { At = Noon, By = by }, new DepositStruckOut(Payer) { At = Noon, By = by },
        ]);
        GoldenFiles.Check<DepositEvent>("deposits");
        Assert.All(EventCodec<DepositEvent>.Instance.Types, type => Assert.Contains(type, AuditTrailTitles.Types));
    }

    private static CommandEnvelope<DepositCommand> ByFinance(DepositCommand command) => Envelope(TestParticipants.Reception.As(Role.Finance), command);

    private static CommandEnvelope<DepositCommand> ByPlatform(DepositCommand command) => Envelope(Actor.Platform, command);

    private static CommandEnvelope<DepositCommand> Envelope(Actor actor, DepositCommand command) => new(CommandId.Create(Guid.NewGuid().ToString("N")), actor, Noon, command);
}

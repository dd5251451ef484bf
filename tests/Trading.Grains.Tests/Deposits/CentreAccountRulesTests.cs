using Trading.Evaluation.Statements;
using Trading.Grains.CentreAccounts;
using Trading.Grains.Ledgers;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Ledgers;
using Trading.Grains.Tests.Support;
using Trading.Proofs.Primitives;
using Scenario = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.CentreAccounts.CentreAccount, Trading.Grains.CentreAccounts.CentreAccountCommand,
    Trading.Grains.CentreAccounts.CentreAccountEvent, Trading.Grains.CentreAccounts.CentreAccountRules>;

namespace Trading.Grains.Tests.Deposits;

public sealed class CentreAccountRulesTests
{
    private static readonly BankAccount Account = new("测试交易中心", "6217000000000001", "测试银行");
    private static readonly BankAccount Other = Account with { Number = "6217000000000002" };
    private static readonly Scenario Entered =
        Scenario.Initial(InstalledCentre.FirstWord).When(First(new EnterCentreAccount(Account)));

    private static readonly Scenario Confirmed = Entered.When(Second(new ConfirmCentreAccount(Account)));

    [Fact]
    public void An_account_is_used_only_after_a_second_officer_confirms_exactly_what_was_entered()
    {
        var changing = Confirmed.When(Second(new EnterCentreAccount(Other)));
        var withNewKey = LedgerFixture.FirstOfficer with
        {
            Certificate = Digest.OfUtf8("new key"), Former = [new FormerKey(LedgerFixture.FirstOfficer.Certificate, null)],
        };

        Assert.Equal((null, Account, Account), (Entered.State.Account, Confirmed.State.Account, changing.State.Account));
        Entered.AssertRefused(First(new ConfirmCentreAccount(Account)), LedgerRefusal.CentreAccountOfOwn);
        Entered.AssertRefused(By(withNewKey, new ConfirmCentreAccount(Account)), LedgerRefusal.CentreAccountOfOwn);
        Entered.AssertRefused(First(new ConfirmCentreAccount(Other)), LedgerRefusal.CentreAccountNotEntered);
        Confirmed.AssertRefused(Second(new ConfirmCentreAccount(Account)), LedgerRefusal.CentreAccountNotEntered);
        Assert.Equal(Other, changing.When(First(new ConfirmCentreAccount(Other))).State.Account);
    }

    [Fact]
    public void Only_the_centres_own_finance_staff_enter_a_complete_account()
    {
        var enter = new EnterCentreAccount(Account);

        Entered.AssertRefused(By(Actor.Platform, enter), LedgerRefusal.LedgerRoleOther);
        Scenario.Initial("440305").AssertRefused(First(enter), CentreRefusal.CentreElsewhere);
        Entered.AssertRefused(First(new EnterCentreAccount(Account with { Number = "12345" })), LedgerRefusal.AccountMalformed);
    }

    [Fact]
    public void Rejecting_a_change_keeps_the_account_in_force_until_that_is_withdrawn_too()
    {
        var rejected = Confirmed.When(First(new EnterCentreAccount(Other))).When(Second(new WithdrawCentreAccount(Other)));

        Assert.Equal(Confirmed.State, rejected.When(Second(new WithdrawCentreAccount(Other))).State);
        Assert.Null(rejected.When(First(new WithdrawCentreAccount(Account))).State.Account);
    }

    [Fact]
    public void The_platform_never_replaces_the_account_of_a_ledger()
    {
        var open = new OpenLedger(TenderId.Create("T-1"), LotId.Create("L1"), null, Other, Digest.OfUtf8("codes"));

        LedgerFixture.Open.AssertRefused(LedgerFixture.By(Actor.Platform, open), LedgerRefusal.LedgerInUse);
    }

    [Fact]
    public void Stored_events_stay_readable()
    {
        GoldenFiles.Write(ICentreAccountGrain.Kind, [.. Confirmed.When(First(new WithdrawCentreAccount(Account))).Events]);
        GoldenFiles.Check<CentreAccountEvent>(ICentreAccountGrain.Kind);
    }

    private static CommandEnvelope<CentreAccountCommand> First(CentreAccountCommand command) =>
        By(LedgerFixture.FirstOfficer, command);

    private static CommandEnvelope<CentreAccountCommand> Second(CentreAccountCommand command) =>
        By(LedgerFixture.SecondOfficer, command);

    private static CommandEnvelope<CentreAccountCommand> By(Actor actor, CentreAccountCommand command) =>
        new(CommandId.Create("c1"), actor, LedgerFixture.Deadline, command);
}

using Trading.Evaluation.Statements;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;

namespace Trading.Grains.CentreAccounts;

/// <summary>
/// Enters the centre's deposit account (录入保证金账户). The account in force stays until a colleague confirms the new one.
/// </summary>
[Act("录入中心保证金账户", "Enters the account for the centre's new lots. Another finance officer confirms it.")]
[By(Role.Finance)]
public sealed record EnterCentreAccount(BankAccount Account) : CentreAccountCommand
{
    internal override Decision<CentreAccountEvent> Decide(
        CentreAccount state, CommandEnvelope<CentreAccountCommand> act) => Account.IsWhole
            ? new CentreAccountEntered(Account) { At = act.ReceivedAt, By = act.Actor }
            : LedgerRefusal.AccountMalformed;
}

[Title("录入中心保证金账户", "Centre's deposit account entered")]
[Visible(Visibility.Restricted)]
public sealed record CentreAccountEntered(BankAccount Account) : CentreAccountEvent
{
    internal override CentreAccount Evolve(CentreAccount state) => state with { Entered = this };
}

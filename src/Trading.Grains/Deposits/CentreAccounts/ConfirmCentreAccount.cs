using Trading.Evaluation.Statements;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;

namespace Trading.Grains.CentreAccounts;

/// <summary>A second finance officer confirms the centre's deposit account (复核保证金账户).</summary>
/// <param name="Account">The account as entered, so that the signature does not cover a later entry.</param>
[Act("复核中心保证金账户", "Confirms the account that another finance officer entered.", IsFinal = true)]
[By(Role.Finance)]
public sealed record ConfirmCentreAccount(BankAccount Account) : CentreAccountCommand
{
    internal override Decision<CentreAccountEvent> Decide(
        CentreAccount state, CommandEnvelope<CentreAccountCommand> act)
    {
        if (state.Entered?.Account != Account)
        {
            return LedgerRefusal.CentreAccountNotEntered;
        }

        if (state.IsEnteredBy(act.Actor))
        {
            return LedgerRefusal.CentreAccountOfOwn;
        }

        return new CentreAccountConfirmed(Account) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("复核中心保证金账户", "Centre's deposit account confirmed")]
[Visible(Visibility.Restricted)]
public sealed record CentreAccountConfirmed(BankAccount Account) : CentreAccountEvent
{
    internal override CentreAccount Evolve(CentreAccount state) => state with { Account = Account, Entered = null };
}

using System.Collections.Immutable;
using Trading.Evaluation.Statements;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.CentreAccounts;

/// <summary>
/// Rejects an unconfirmed entry, or stops using the centre's deposit account (停用保证金账户). One officer suffices, because
/// this directs no money anywhere. Does nothing if the account is neither entered nor in force.
/// </summary>
[Act("撤下中心保证金账户", "Rejects an entered account, or stops using the confirmed one for new lots.")]
[By(Role.Finance)]
public sealed record WithdrawCentreAccount(BankAccount Account) : CentreAccountCommand
{
    internal override Decision<CentreAccountEvent> Decide(
        CentreAccount state, CommandEnvelope<CentreAccountCommand> act)
    {
        if (Account != state.Entered?.Account && Account != state.Account)
        {
            return ImmutableArray<CentreAccountEvent>.Empty;
        }

        return new CentreAccountWithdrawn(Account) { At = act.ReceivedAt, By = act.Actor };
    }
}

[Title("撤下中心保证金账户", "Centre's deposit account withdrawn")]
[Visible(Visibility.Restricted)]
public sealed record CentreAccountWithdrawn(BankAccount Account) : CentreAccountEvent
{
    internal override CentreAccount Evolve(CentreAccount state) =>
        state.Entered?.Account == Account ? state with { Entered = null } : state with { Account = null };
}

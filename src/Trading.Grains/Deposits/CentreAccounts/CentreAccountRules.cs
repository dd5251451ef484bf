using Trading.Evaluation.Statements;
using Trading.Grains.Ledgers;
using Trading.Grains.Settings;
using Trading.Grains.Shell;

namespace Trading.Grains.CentreAccounts;

/// <summary>The bank account (保证金账户) with which the ledgers of a centre's new lots are opened.</summary>
/// <param name="Centre">The centre; null for the installation's first centre.</param>
public sealed record CentreAccount(CentreId? Centre)
{
    /// <summary>The account that two finance officers agreed on; null if there is none.</summary>
    public BankAccount? Account { get; init; }

    /// <summary>The entry that awaits a second officer; null if there is none.</summary>
    public CentreAccountEntered? Entered { get; init; }

    /// <summary>Whether this person, with the current or an earlier key, made the unconfirmed entry.</summary>
    public bool IsEnteredBy(Actor actor) =>
        Entered is { By: var by } && (actor.Is(by.Certificate) || by.Is(actor.Certificate));
}

public sealed class CentreAccountRules : IDecider<CentreAccount, CentreAccountCommand, CentreAccountEvent>
{
    public static CentreAccount Initial(string key) =>
        new(key == InstalledCentre.FirstWord ? null : CentreId.Create(key));

    public static CentreAccount Evolve(CentreAccount state, CentreAccountEvent @event) => @event.Evolve(state);

    public static Decision<CentreAccountEvent> Decide(CentreAccount state, CommandEnvelope<CentreAccountCommand> act)
    {
        if (act.Actor.Role != Role.Finance)
        {
            return LedgerRefusal.LedgerRoleOther.With("role", act.Actor.Role);
        }

        return CentreRefusal.Check(state.Centre, act.Actor) is { } other ? other : act.Command.Decide(state, act);
    }
}

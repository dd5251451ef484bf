using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>
/// A second finance officer confirms an entry that no bank line shows (复核保证金登记). Either officer can strike it out
/// instead, unless it is frozen or settled. The platform confirms an entry once the bank's statement shows it, and
/// strikes out one whose payment turns out to be another party's.
/// </summary>
/// <param name="Amount">The amount as entered, so that the signature does not cover a later entry.</param>
/// <param name="Reference">The reference as entered.</param>
[Act("复核保证金登记", "Confirms or strikes out a deposit that another officer entered by hand.", IsFinal = true)]
[By(Role.Finance, Role.Platform)]
public sealed record ConfirmDeposit(PartyId Party, Money Amount, string Reference, bool IsConfirmed) : DepositCommand
{
    internal override Decision<DepositEvent> Decide(DepositRegisterState book, CommandEnvelope<DepositCommand> act)
    {
        var isWithdrawal = !IsConfirmed && act.Actor.Role == Role.Platform && DepositRules.ChecksManualDeposits(act);
        if (book.Deposits.GetValueOrDefault(Party) is not { } deposit
            || !(deposit.AwaitsConfirmation || isWithdrawal)
            || (deposit.Amount, deposit.Reference) != (Amount, Reference))
        {
            return DepositRefusal.DepositEntryUnknown;
        }

        if (!IsConfirmed)
        {
            return DepositRules.DecideForDeposit(book, Party, _ => deposit.IsFrozen
                ? DepositRefusal.DepositIsFrozen
                : new DepositStruckOut(Party) { At = act.ReceivedAt, By = act.Actor });
        }

        if (deposit.RestsOn(act.Actor))
        {
            return DepositRefusal.DepositOfOwn;
        }

        return new DepositConfirmed(Party) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A second officer or a bank line confirmed an entry (复核保证金登记).</summary>
[Title("复核保证金登记", "Deposit confirmed")]
[Visible(Visibility.Restricted)]
public sealed record DepositConfirmed(PartyId Party) : DepositEvent
{
    internal override DepositRegisterState Evolve(DepositRegisterState book) =>
        book.With(Party, deposit => deposit with { Unconfirmed = null });
}

/// <summary>An entry was struck out (撤销保证金登记). The entry that it replaced is valid again.</summary>
[Title("撤销保证金登记", "Entry of a deposit struck out")]
[Visible(Visibility.Restricted)]
public sealed record DepositStruckOut(PartyId Party) : DepositEvent
{
    internal override DepositRegisterState Evolve(DepositRegisterState book)
    {
        var (earlier, rest) = (book.Replaced?.GetValueOrDefault(Party), book with { Replaced = book.Replaced?.Remove(Party) });
        var wasUnconfirmed = book.Deposits.GetValueOrDefault(Party)?.Unconfirmed is not null;
        return earlier is not null && (wasUnconfirmed || earlier.Returned is not null)
            ? rest.With(Party, _ => earlier with { IsFrozen = false })
            : rest with { Deposits = book.Deposits.Remove(Party) };
    }
}

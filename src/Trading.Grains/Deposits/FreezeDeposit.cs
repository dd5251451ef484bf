using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>
/// Puts a hold (冻结) on a bidder's auction deposit. Refused if the deposit is less than the required amount.
/// </summary>
[Act("冻结保证金", "Freezes a deposit that an auction needs.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record FreezeDeposit(PartyId Party, Money Needed) : DepositCommand
{
    internal override Decision<DepositEvent> Decide(DepositRegisterState book, CommandEnvelope<DepositCommand> act) =>
        DepositRules.DecideForDeposit(book, Party, deposit => deposit.Amount < Needed ? DepositRefusal.DepositTooSmall
            : new DepositWasFrozen(Party) { At = act.ReceivedAt, By = act.Actor });
}

/// <summary>A deposit was frozen (冻结保证金).</summary>
[Title("冻结保证金", "Deposit frozen")]
[Visible(Visibility.Restricted)]
public sealed record DepositWasFrozen(PartyId Party) : DepositEvent
{
    internal override DepositRegisterState Evolve(DepositRegisterState book) =>
        book.With(Party, deposit => deposit.UsedAt(At) with { IsFrozen = true });
}

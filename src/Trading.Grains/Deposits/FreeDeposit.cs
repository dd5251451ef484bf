using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>Releases a frozen deposit (解冻).</summary>
[Act("解冻保证金", "Releases a deposit that the auction no longer needs.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record FreeDeposit(PartyId Party) : DepositCommand
{
    internal override Decision<DepositEvent> Decide(DepositRegisterState book, CommandEnvelope<DepositCommand> act) =>
        DepositRules.DecideForDeposit(book, Party, _ => new DepositFreed(Party) { At = act.ReceivedAt, By = act.Actor });
}

/// <summary>A frozen deposit was released (解冻保证金).</summary>
[Title("解冻保证金", "Deposit unfrozen")]
[Visible(Visibility.Restricted)]
public sealed record DepositFreed(PartyId Party) : DepositEvent
{
    internal override DepositRegisterState Evolve(DepositRegisterState book) => book.With(Party, deposit => deposit with { IsFrozen = false });
}

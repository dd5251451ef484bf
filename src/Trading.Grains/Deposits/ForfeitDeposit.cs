using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>不予退还: forfeits the deposit of a buyer in default, such as for not signing in time.</summary>
[Act("不予退还保证金", "Forfeits the deposit of a buyer that did not sign in time.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record ForfeitDeposit(PartyId Party) : DepositCommand
{
    /// <summary>
    /// The amount to forfeit, which is the deposit required by the auction notice. If null, the whole amount paid is
    /// forfeited.
    /// </summary>
    public Money? Amount { get; init; }

    internal override Decision<DepositEvent> Decide(DepositRegisterState book, CommandEnvelope<DepositCommand> act) =>
        DepositRules.DecideForDeposit(book, Party, _ => new DepositForfeited(Party) { At = act.ReceivedAt, By = act.Actor, Amount = Amount });
}

/// <summary>A deposit was forfeited (保证金不予退还).</summary>
[Title("保证金不予退还", "Deposit forfeited")]
[Visible(Visibility.Restricted)]
public sealed record DepositForfeited(PartyId Party) : DepositEvent
{
    /// <summary>
    /// The amount forfeited, which is the deposit required by the auction notice. If null, the whole amount paid is
    /// forfeited.
    /// </summary>
    public Money? Amount { get; init; }

    internal override DepositRegisterState Evolve(DepositRegisterState book) =>
        book.With(Party, deposit => deposit with { IsForfeited = true, Taken = Amount < deposit.Amount ? Amount : deposit.Amount });
}

using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>
/// Records when a deposit reached the account, as shown on the bank's receipt. This time decides whether the deposit
/// met the deadline in two cases: the deposit was recorded after the deadline, or the bank statement gives only a date.
/// </summary>
[Act("确认保证金到账时间", "Records the time of arrival from the bank's receipt.")]
[By(Role.Finance)]
public sealed record ConfirmArrival(PartyId Party, DateTimeOffset ArrivedAt) : DepositCommand
{
    internal override Decision<DepositEvent> Decide(DepositRegisterState book, CommandEnvelope<DepositCommand> act) =>
        DepositRules.DecideForDeposit(book, Party, deposit => ArrivedAt > deposit.EnteredAt ? DepositRefusal.ArrivalInFuture
            : new ArrivalConfirmed(Party, ArrivedAt)
            {
                At = act.ReceivedAt, By = act.Actor, IsByHand = DepositRules.IsByHand(act),
            });
}

/// <summary>A deposit's time of arrival was confirmed (确认保证金到账时间).</summary>
[Title("确认保证金到账时间", "Arrival of a deposit confirmed")]
[Visible(Visibility.Restricted)]
public sealed record ArrivalConfirmed(PartyId Party, DateTimeOffset ArrivedAt) : DepositEvent
{
    internal override DepositRegisterState Evolve(DepositRegisterState book) =>
        book.Remember(Party, Unconfirmed)
            .With(Party, deposit => deposit with { ArrivedAt = ArrivedAt, Unconfirmed = Unconfirmed });
}

using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>
/// Records a refund (退还). The platform copies it from the ledger's batch. Finance records the return of a guarantee;
/// its record of a refund of money alerts the supervisor.
/// </summary>
/// <param name="Reference">The bank reference: one line of 1 to 100 characters.</param>
[Act("退还保证金", "Records the refund of a deposit that is not frozen.", IsFinal = true)]
[By(Role.Finance, Role.Platform)]
public sealed record ReturnDeposit(PartyId Party, string Reference) : DepositCommand
{
    internal override Decision<DepositEvent> Decide(DepositRegisterState book, CommandEnvelope<DepositCommand> act) =>
        book.Deposits.GetValueOrDefault(Party) is { Refundable.Fen: > 0 } && DepositRules.IsReference(Reference)
            ? new DepositReturned(Party, Reference)
            {
                At = act.ReceivedAt, By = act.Actor, IsByHand = DepositRules.IsByHand(act),
            }
            : DepositRules.DecideForDeposit(
                book,
                Party,
                _ =>
                    DepositRules.IsReference(Reference)
                        ? DepositRefusal.DepositIsFrozen
                        : DepositRefusal.DepositMalformed);
}

/// <summary>A deposit was refunded (退还).</summary>
[Title("退还保证金", "Deposit refunded")]
[Visible(Visibility.Restricted)]
public sealed record DepositReturned(PartyId Party, string Reference) : DepositEvent
{
    internal override DepositRegisterState Evolve(DepositRegisterState book) =>
        book.With(Party, deposit => deposit.PaidBy(this) with { Returned = Reference });
}

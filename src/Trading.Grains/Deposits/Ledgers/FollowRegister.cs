using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Deposits;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>
/// Updates the ledger after the auction's deposit register has counted a deposit towards the price or forfeited it, in
/// whole or in part. Repeating the command has no effect.
/// </summary>
/// <param name="Settled">The ids of the payments that were settled outside the ledger.</param>
[Act("按保证金登记记账", "Books a set-off or forfeiture from the auction's deposit register.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record FollowRegister(Deposit Deposit, ImmutableArray<string> Settled) : LedgerCommand
{
    /// <summary>
    /// Returns how much must still be taken from each payment to match the amount that the deposit register has set off
    /// or forfeited.
    /// </summary>
    public ImmutableArray<KeptPart> Unbooked(IEnumerable<Payment> payments)
    {
        var own = payments.Where(Deposit.Includes).OrderBy(payment => payment.At.From).ToLookup(payment => payment.IsSpent);
        return KeptPart.Of(
            own[false].Where(payment => payment.Stage == PaymentStage.Held && !Settled.Contains(payment.Id)),
            (Deposit.Taken ?? Money.Zero) - Money.Sum(own[true].Select(payment => payment.Amount)));
    }

    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act) =>
        Unbooked(ledger.Payments.Values) is not { IsEmpty: false } parts ? LedgerRefusal.NothingToKeep
        : Deposit.IsForfeited
            ? (Decision<LedgerEvent>)new DepositKept(
                Deposit.Party, DepositRulePack.ContractRefused, "竞价公告", "竞得人违约",
                parts) { At = act.ReceivedAt, By = act.Actor }
        : new DepositUsed(Deposit.Party, DepositUse.Price, ledger.Auction!, parts, []) { At = act.ReceivedAt, By = act.Actor };
}

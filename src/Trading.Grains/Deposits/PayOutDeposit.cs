using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>
/// Records that a deposit was transferred (划转) to the seller or treasury, after it was forfeited or counted towards the
/// price. Finance staff send this command, or the platform does when the transfer is approved in the deposit ledger.
/// </summary>
/// <param name="Reference">The bank's reference: one line of 1 to 100 characters.</param>
[Act("划转保证金", "Records the transfer of a forfeited or set-off deposit to the seller or treasury.", IsFinal = true)]
[By(Role.Finance, Role.Platform)]
public sealed record PayOutDeposit(PartyId Party, string Reference) : DepositCommand
{
    /// <summary>
    /// Set by the server: true if the deposit is held in the ledger. The command is then refused, because the transfer
    /// must go through the ledger.
    /// </summary>
    public bool? IsInLedger { get; init; }

    internal override Decision<DepositEvent> Decide(DepositRegisterState book, CommandEnvelope<DepositCommand> act)
    {
        if (!DepositRules.IsReference(Reference))
        {
            return DepositRefusal.DepositMalformed;
        }

        if (book.Deposits.GetValueOrDefault(Party) is not { AwaitsPayout: true })
        {
            return DepositRefusal.NothingToPayOut;
        }

        if (IsInLedger == true)
        {
            return DepositRefusal.PayoutInLedger;
        }

        return new DepositPaidOut(Party, Reference)
        {
            At = act.ReceivedAt, By = act.Actor, IsByHand = DepositRules.IsByHand(act),
        };
    }
}

/// <summary>A forfeited or set-off deposit was transferred to the seller or treasury (划转保证金).</summary>
[Title("划转保证金", "Deposit paid out")]
[Visible(Visibility.Restricted)]
public sealed record DepositPaidOut(PartyId Party, string Reference) : DepositEvent
{
    internal override DepositRegisterState Evolve(DepositRegisterState book) =>
        book.With(Party, deposit => deposit.PaidBy(this) with
        {
            PaidOut = Reference, IsPaidOutManually = By.Role != Role.Platform,
        });
}

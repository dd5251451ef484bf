using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>
/// Sets the buyer's deposit off against the price (抵作价款). Sent by the seller, or by the platform to record a set-off
/// made in the ledger.
/// </summary>
[Act("竞买保证金抵作价款", "Sets the buyer's deposit off against the price.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency, Role.Platform)]
public sealed record SetOffDeposit(PartyId Party) : DepositCommand
{
    /// <summary>
    /// The amount to set off: the required deposit, capped at the unpaid price of the party's contract. Set by the
    /// server.
    /// </summary>
    public Money? Amount { get; init; }

    /// <summary>True if nothing shows that the money arrived. Set by the server.</summary>
    public bool? IsUnproven { get; init; }

    internal override Decision<DepositEvent> Decide(DepositRegisterState book, CommandEnvelope<DepositCommand> act)
    {
        // Check the amount, which comes from the contract, before looking up the deposit, so that the refusal does not
        // reveal who paid a deposit.
        if (Amount is not { Fen: > 0 } amount)
        {
            return DepositRefusal.NothingToSetOff;
        }

        return DepositRules.DecideForDeposit(book, Party, deposit =>
        {
            if (deposit.Usable < amount)
            {
                return DepositRefusal.NothingToSetOff;
            }

            if (IsUnproven == true && DepositRules.ChecksManualDeposits(act))
            {
                return DepositRefusal.DepositUnproven;
            }

            return new DepositSetOff(Party, amount) { At = act.ReceivedAt, By = act.Actor };
        });
    }
}

/// <summary>The buyer's auction deposit was set off against the price (竞买保证金抵作价款).</summary>
[Title("竞买保证金抵作价款", "Deposit set off")]
[Visible(Visibility.Restricted)]
public sealed record DepositSetOff(PartyId Party, Money Amount) : DepositEvent
{
    internal override DepositRegisterState Evolve(DepositRegisterState book) =>
        book.With(Party, deposit => deposit.UsedAt(At) with
        {
            Taken = Amount, IsFrozen = false, IsSetOffInLedger = By.Role == Role.Platform,
        });
}

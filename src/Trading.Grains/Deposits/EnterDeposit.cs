using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;

namespace Trading.Grains.Deposits;

/// <summary>
/// Finance records a received deposit (登记到账), or a guarantee that renews an earlier one. The entry awaits
/// <see cref="ConfirmDeposit"/>. The system enters what the bank's statement shows, and replaces an entry that the
/// statement contradicts, unless it is frozen or settled.
/// </summary>
/// <param name="Reference">The bank reference: one line of 1 to 100 characters.</param>
[Act("登记保证金到账", "Enters a deposit or a guarantee's renewal, for a second officer or a bank line to confirm.")]
[By(Role.Finance, Role.Platform)]
public sealed record EnterDeposit(PartyId Party, Money Amount, string Reference) : DepositCommand
{
    /// <summary>
    /// The time at which the money reached the bank account; null if only the time of recording is known.
    /// </summary>
    public DateTimeOffset? ArrivedAt { get; init; }

    /// <summary>
    /// The last valid day of the bank guarantee given as the deposit; null if the deposit was paid in money.
    /// </summary>
    public DateOnly? GuaranteeUntil { get; init; }

    internal override Decision<DepositEvent> Decide(DepositRegisterState book, CommandEnvelope<DepositCommand> act)
    {
        if (!CitizenIdNumber.IsPublicId(Party) || Amount <= Money.Zero || !DepositRules.IsReference(Reference))
        {
            return DepositRefusal.DepositMalformed;
        }

        if (ArrivedAt > act.ReceivedAt)
        {
            return DepositRefusal.ArrivalInFuture;
        }

        var earlier = book.Deposits.GetValueOrDefault(Party);
        var isCorrection = act.Actor.Role == Role.Platform && earlier?.Status == DepositStatus.Held;
        if (isCorrection || earlier is null or { Returned: not null, Taken: null })
        {
            return new DepositEntered(Party, Amount, Reference)
            {
                At = act.ReceivedAt, By = act.Actor, ArrivedAt = ArrivedAt, GuaranteeUntil = GuaranteeUntil,
                IsByHand = DepositRules.IsByHand(act),
            };
        }

        var isRenewal = earlier.Taken is null && GuaranteeUntil > earlier.GuaranteeUntil && Amount >= earlier.Amount;
        return isRenewal
            ? new GuaranteeRenewed(Party, Amount, Reference, GuaranteeUntil!.Value)
            {
                At = act.ReceivedAt, By = act.Actor, IsByHand = DepositRules.IsByHand(act),
            }
            : DepositRefusal.DepositEnteredAlready;
    }
}

/// <summary>A received deposit was recorded (登记到账).</summary>
[Title("登记保证金到账", "Deposit entered")]
[Visible(Visibility.Restricted)]
public sealed record DepositEntered(PartyId Party, Money Amount, string Reference) : DepositEvent
{
    /// <summary>
    /// The time at which the money reached the bank account; null if only the time of recording is known.
    /// </summary>
    public DateTimeOffset? ArrivedAt { get; init; }

    /// <summary>
    /// The last valid day of the bank guarantee given as the deposit; null if the deposit was paid in money.
    /// </summary>
    public DateOnly? GuaranteeUntil { get; init; }

    internal override DepositRegisterState Evolve(DepositRegisterState book) =>
        book.Remember(Party, Unconfirmed) with
        {
            Deposits = book.Deposits.SetItem(
                Party,
                new Deposit(Party, Amount, Reference, At)
                {
                    ArrivedAt = ArrivedAt, GuaranteeUntil = GuaranteeUntil, Unconfirmed = Unconfirmed,
                })
        };
}

/// <summary>A guarantee was renewed (保函续期). It stays frozen if it was, and keeps its time of arrival.</summary>
/// <param name="Until">The guarantee's new last day.</param>
[Title("登记保函续期", "Guarantee renewed")]
[Visible(Visibility.Restricted)]
public sealed record GuaranteeRenewed(PartyId Party, Money Amount, string Reference, DateOnly Until) : DepositEvent
{
    internal override DepositRegisterState Evolve(DepositRegisterState book) =>
        book.Remember(Party, Unconfirmed).With(Party, deposit => deposit with
        {
            Amount = Amount, Reference = Reference, GuaranteeUntil = Until, Unconfirmed = Unconfirmed,
        });
}

using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>
/// Reconciles an auction's deposit register, which decides whether each deposit is refunded, set off or forfeited, with
/// the auction's ledger, which tracks the bank payments.
/// </summary>
public sealed class DepositReconciliation(ImmutableArray<Deposit> deposits, ImmutableArray<ManualRefund> refunds, LedgerView ledger)
{
    /// <summary>The ids of the payments that finance refunded or paid out by hand. The ledger must not pay them again.</summary>
    public ImmutableArray<string> Settled { get; } =
    [
        .. ManualRefund.CoveredPaymentIds(refunds, ledger.Payments),
        .. from deposit in deposits
           where deposit.IsPaidOutManually == true
           from payment in ledger.Payments
           where payment.IsSpent && deposit.Includes(payment)
           select payment.Id,
    ];

    /// <summary>
    /// Returns one entry per deposit, stating whether the ledger must withhold its refund. A frozen deposit is
    /// withheld. A deposit that was applied to the purchase price or forfeited is withheld until the ledger has
    /// recorded that use.
    /// </summary>
    public ImmutableArray<BidderDuty> Duties() =>
    [
        .. from deposit in deposits
           let own = PaymentsOf(deposit)
           let isNeeded = deposit.Status == DepositStatus.Frozen || deposit.Taken > Sum(own.Where(one => one.IsSpent))
           select new BidderDuty(deposit.Party, isNeeded, BearsInterest: false, Due: null) { Payments = [.. own.Select(one => one.Id)] },
    ];

    /// <summary>
    /// Whether the set-off or forfeited part of a party's deposit is booked in the ledger. If so, the money can be paid
    /// out only through a payment batch.
    /// </summary>
    public bool IsInLedger(PartyId party) => deposits.Any(one => one.Party == party && PaymentsOf(one).Exists(payment => payment.IsSpent));

    /// <summary>
    /// Returns the commands that update the ledger for deposits that the register shows as forfeited or set off against
    /// the price. A deposit is included even if an overpayment on it was refunded manually.
    /// </summary>
    public IEnumerable<FollowRegister> LedgerCommands() => deposits.Where(deposit => deposit.Taken is not null)
        .Select(deposit => new FollowRegister(deposit, ManualRefund.CoveredPaymentIds(refunds.Where(one => one.Deposit.Taken is null), ledger.Payments)))
        .Where(command => !command.Unbooked(ledger.Payments).IsEmpty);

    /// <summary>Returns the ledger's view, with the entries that its bank lines do not show.</summary>
    public LedgerView View() => Unreconciled().ToImmutableArray() is { IsEmpty: false } entries
        ? ledger with { Unreconciled = entries }
        : ledger;

    /// <summary>Whether a deposit of money has no bank line, or too small a one.</summary>
    public bool LacksBankLine(Deposit deposit) =>
        deposit is { GuaranteeUntil: null } and ({ Returned: null } or { Taken: not null }) && !IsShownByBank(deposit);

    /// <summary>
    /// Whether a party's deposit may pay the price. Once there is a statement, only its bank line proves the money.
    /// Before that a second officer does. An auction without an account has only its register, and alerts instead.
    /// </summary>
    public bool CanPay(PartyId party) => deposits.Any(deposit => deposit.Party == party
        && (ledger.Terms is null ? ledger.Account is null || deposit.Unconfirmed is null : IsShownByBank(deposit)));

    internal ImmutableArray<Deposit> Entries => deposits;

    /// <summary>Returns the entries that the imported statements do not show; none before the first import.</summary>
    internal IEnumerable<Deposit> Unreconciled() => ledger.Terms is null ? [] : deposits.Where(LacksBankLine);

    /// <summary>Returns the time of each refund by hand whose money the ledger still holds.</summary>
    internal IEnumerable<DateTimeOffset> UnprovenRefunds() =>
        from refund in refunds
        where ledger.Payments.Any(one => one is { Stage: PaymentStage.Held, IsSpent: false }
            && refund.Deposit.Includes(one) && Settled.Contains(one.Id))
        select refund.At;

    /// <summary>Whether the register or the bank shows that a party paid the full deposit.</summary>
    internal bool HasPaid(PartyId party, Money needed) =>
        deposits.Any(one => one.Party == party && one.Amount >= needed)
        || ledger.Standings.Any(one => one.Party == party && one.Paid >= needed);

    /// <summary>Returns the command that books the debits of payments made by hand; null if there are none.</summary>
    public MatchManualPayments? MatchCommand() =>
        new MatchManualPayments(Settled) is var command && command.Matches(ledger).Any() ? command : null;

    /// <summary>
    /// Returns the commands that update the deposit register to match the ledger's bank payments. The platform sends
    /// them all, which tells them apart from an officer's own records.
    /// </summary>
    public IEnumerable<(PartyId Party, Role By, DepositCommand Command)> RegisterCommands(DateTimeOffset now) =>
        ledger.Terms is not { Needed: var needed }
            ? []
            : [.. BuildWithdrawals(), .. BuildDepositCommands(needed, now), .. deposits.SelectMany(one => BuildOutflowCommands(one, needed))];

    private static Money Sum(IEnumerable<Payment> payments) => Money.Sum(payments.Select(payment => payment.Amount));

    /// <summary>
    /// Joins the payment ids into a reference, or uses only the first id if the result exceeds the deposit register's
    /// limit of 100 characters.
    /// </summary>
    private static string BuildReference(List<Payment> payments) =>
        string.Join(' ', payments.Select(one => one.Id)) is { Length: <= 100 } whole ? whole : payments[0].Id;

    private List<Payment> PaymentsOf(Deposit deposit) => [.. ledger.Payments.Where(deposit.Includes)];

    /// <summary>A line of an unknown payer counts only if no other entry names it too.</summary>
    private bool IsShownByBank(Deposit deposit)
    {
        var shown = Sum(
            from payment in PaymentsOf(deposit)
            where payment.IsSpent || (payment.Stage == PaymentStage.Held && !Settled.Contains(payment.Id))
            where payment.Party is not null || deposits.Count(other => other.Includes(payment)) == 1
            select payment);
        return shown > Money.Zero && (shown >= deposit.Amount || shown >= ledger.Terms?.Needed);
    }

    /// <summary>An entry goes when its payment has gone to another party, so that the line counts once.</summary>
    private IEnumerable<(PartyId, Role, DepositCommand)> BuildWithdrawals() =>
        from entry in deposits
        where entry.Status == DepositStatus.Held && LacksBankLine(entry) && PaymentsOf(entry).TrueForAll(one => one.Stage == PaymentStage.Held)
        where ledger.Payments.Any(one => one.Party is { } owner && owner != entry.Party && entry.ReferencesPayment(one))
        where ledger.EntriesToCheck.All(one => one.Party != entry.Party)
        select (entry.Party, Role.Platform, (DepositCommand)new ConfirmDeposit(entry.Party, entry.Amount, entry.Reference, false));

    private IEnumerable<(PartyId, Role, DepositCommand)> BuildDepositCommands(Money needed, DateTimeOffset now)
    {
        // A late payment is entered with its time, because a pause or an amendment can still move the deadline.
        foreach (var (party, state, _, _) in ledger.Standings.Where(one =>
            one is { State: DepositState.Valid or DepositState.Undecided or DepositState.Late, IsUnconfirmed: null }))
        {
            var held = ledger.Payments.Where(one => one.Party == party && !Settled.Contains(one.Id)
                && one is { Stage: PaymentStage.Held, IsSpent: false, IsInterest: false }
                && (state == DepositState.Valid || one.Payer == PayerStanding.Own)).ToList();
            if (Sum(held) < needed)
            {
                continue;
            }

            // A bank statement may give only a date, so assume the latest possible arrival time until finance staff
            // confirm the actual time.
            var complete = held.Take(KeptPart.Of(held, needed).Length)
                .Max(one => (DateTimeOffset?)one.At.Until.AddMilliseconds(-1).ToUniversalTime());
            var entry = new EnterDeposit(party, Sum(held), BuildReference(held)) { ArrivedAt = complete < now ? complete : null };
            if (deposits.FirstOrDefault(one => one.Party == party && one.Status != DepositStatus.Refunded) is not { } entered)
            {
                yield return (party, Role.Platform, entry);
            }
            else if (entered.Status == DepositStatus.Held && (Understates(entered, entry, needed) || IsBackdated(entered, state)))
            {
                yield return (party, Role.Platform, entry);
            }
            else if (entered is { AwaitsConfirmation: true, GuaranteeUntil: null } && state == DepositState.Valid)
            {
                yield return (party, Role.Platform, new ConfirmDeposit(party, entered.Amount, entered.Reference, true));
            }
        }
    }

    /// <summary>Whether one officer's entry is in time, although the bank shows that the money came late.</summary>
    private bool IsBackdated(Deposit entered, DepositState state) => state == DepositState.Late
        && entered is { AwaitsConfirmation: true, GuaranteeUntil: null }
        && (entered.ArrivedAt ?? entered.EnteredAt) < ledger.Terms!.Deadline;

    /// <summary>Whether an entry could keep a bidder out although the bank shows its payment.</summary>
    private static bool Understates(Deposit entered, EnterDeposit bank, Money needed) =>
        entered.Amount < needed || entered.GuaranteeUntil is not null || (entered.ArrivedAt ?? entered.EnteredAt) > bank.ArrivedAt;

    private IEnumerable<(PartyId, Role, DepositCommand)> BuildOutflowCommands(Deposit deposit, Money needed)
    {
        var (party, own) = (deposit.Party, PaymentsOf(deposit).FindAll(one => !Settled.Contains(one.Id)));
        var (spent, rest) = (own.FindAll(one => one.IsSpent), own.FindAll(one => !one.IsSpent));
        if (spent.Count > 0 && deposit.Usable > Money.Zero)
        {
            yield return (party, Role.Platform, new SetOffDeposit(party) { Amount = Sum(spent) });
            deposit = deposit with { Taken = Sum(spent) };
        }

        if (deposit.AwaitsPayout && spent.Count > 0 && spent.TrueForAll(one => one.Stage is PaymentStage.Refunding or PaymentStage.Refunded))
        {
            yield return (party, Role.Platform, new PayOutDeposit(party, BuildReference(spent)));
        }

        // A refund whose batch is only prepared can still be cancelled. Count it as refunded only if cancelling the
        // batch would put the deposit back in the deposit register.
        var refunded = rest.FindAll(one =>
            one.Stage != PaymentStage.Held
            && (one.Stage != PaymentStage.Prepared || (one.Party is not null && deposit.Taken is null)));
        var isShort = deposit.Taken is null && refunded.Exists(deposit.ReferencesPayment) && Sum(rest) - Sum(refunded) < needed;
        if (deposit.Refundable > Money.Zero && refunded.Count > 0 && (refunded.Count == rest.Count || isShort))
        {
            yield return (party, Role.Platform, new ReturnDeposit(party, BuildReference(refunded)));
        }
    }
}

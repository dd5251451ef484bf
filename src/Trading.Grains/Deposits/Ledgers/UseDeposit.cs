using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>How a winner's deposit is applied to the contract.</summary>
public enum DepositUse
{
    /// <summary>Converted into the performance bond (转作履约保证金).</summary>
    PerformanceBond,

    /// <summary>抵作价款: set off against the price.</summary>
    Price,
}

/// <summary>Records how a deposit payment was applied to a contract, by whom and when.</summary>
/// <param name="Contract">The contract number.</param>
/// <param name="By">The user who applied the deposit. The contract records the same user for this action.</param>
public sealed record UsedFor(DepositUse As, string Contract, Actor By, DateTimeOffset At);

/// <summary>
/// 投标保证金转作履约保证金，或者抵作价款: the tenderee converts a bid deposit into the contract's performance bond, or credits it towards
/// the price. The centre holds the money until its finance staff pay it out. Accrued interest goes to the party that paid the
/// deposit.
/// </summary>
/// <param name="Contract">Set by the server: the party's signed contract, or null.</param>
[Act("投标保证金转作履约保证金或者抵作价款", "Turns the winner's deposit into its performance bond, or into a part of the price of what it bought.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency)]
public sealed record UseDeposit(PartyId Party, DepositUse As, string? Contract = null) : LedgerCommand
{
    /// <summary>
    /// For an auction, the amount of the deposit that was credited to the sale contract. Set by the server.
    /// </summary>
    public Money? Amount { get; init; }

    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act)
    {
        // Check for a contract before looking at payments, so that the refusal does not reveal who paid a deposit.
        if (Contract is null || !Enum.IsDefined(As))
        {
            return LedgerRefusal.DepositWithoutContract;
        }

        var held = ledger.HeldFor(Party).ToList();
        if (held.Count == 0 || Amount == Money.Zero
            || (ledger.Auction is not null && ledger.PaymentsOf(Party).Any(one => one.IsSpent)) || ledger.Terms is not { } terms)
        {
            return LedgerRefusal.NothingToKeep;
        }

        var (parts, today) = (KeptPart.Of(held, Amount ?? terms.Needed), BeijingDay.Of(act.ReceivedAt));
        return new DepositUsed(Party, As, Contract, parts,
        [
            .. from part in parts
               let interest = terms.Kind is { } kind
                   ? DepositRulePack.For(kind)
                       .InterestOn(part.Amount, ledger.Payments[part.Payment].At.Day, today, null)
                   : Money.Zero
               where interest > Money.Zero
               select part with { Amount = interest },
        ]) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>
/// A bid deposit was converted into the performance bond (转作履约保证金) or set off against the price (抵作价款).
/// </summary>
/// <param name="Interest">The interest to refund to the bidder, for each payment that made up the deposit.</param>
[Title("投标保证金转作履约保证金或者抵作价款", "Bid deposit used for the contract")]
[Visible(Visibility.Restricted)]
public sealed record DepositUsed(PartyId Party, DepositUse As, string Contract, ImmutableArray<KeptPart> Parts, ImmutableArray<KeptPart> Interest) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger)
    {
        var used = ledger.Take(At, Parts, "used", payment => payment with { Used = new UsedFor(As, Contract, By, At) });
        return Interest.Aggregate(used, (after, part) => !after.Payments.TryGetValue(part.Payment, out var payment) ? after
            : (after with
            {
                Payments = after.Payments.SetItem(
                    $"{part.Payment}/interest",
                    new Payment(
                        $"{part.Payment}/interest", part.Amount, payment.At, payment.From,
                        payment.Text) { Party = payment.Party, IsInterest = true }),
            }).Post(At, BookAccount.Interest, BookAccount.Held, part.Amount, part.Payment));
    }
}

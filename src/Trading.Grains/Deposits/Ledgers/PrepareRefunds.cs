using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>A payment to refund.</summary>
/// <param name="Payment">The bank's serial number of the payment to refund.</param>
/// <param name="Interest">The interest credited by the bank; null to use the formula.</param>
/// <param name="To">The refund account; null for the paying account.</param>
/// <param name="Reason">The reason for a different account or interest, or null.</param>
public sealed record RefundRequest(string Payment, Money? Interest = null, BankAccount? To = null, string? Reason = null);

/// <summary>The lot's current refund terms for a bidder's deposit.</summary>
/// <param name="IsNeeded">
/// Whether the deposit must still be held, because the bidder can still win or has not yet signed the contract.
/// </param>
/// <param name="BearsInterest">
/// Whether the refund includes interest. A bidder that withdrew before the deadline may get none.
/// </param>
/// <param name="Due">The refund deadline; null if none is running.</param>
/// <param name="IsEnded">True if the tenderee terminated the lot (终止); otherwise null.</param>
public sealed record BidderDuty(PartyId Party, bool IsNeeded, bool BearsInterest, DateOnly? Due, bool? IsEnded = null)
{
    /// <summary>
    /// The ids of payments that the ledger has not assigned to any bidder, but that the auction's deposit register
    /// counts as this bidder's deposit.
    /// </summary>
    public ImmutableArray<string>? Payments { get; init; }

    public bool Covers(Payment payment) => payment.Party == Party || Payments?.Contains(payment.Id) == true;
}

/// <summary>A finance officer prepares a batch of refunds (制作退款批次) for a second officer to approve.</summary>
/// <param name="Day">The payment date.</param>
/// <param name="Bidders">
/// The refund terms of each bidder. Payers that did not bid get back the amount paid, without interest.
/// </param>
[Act("制作退款批次", "Prepares a refund batch for another finance officer to approve.")]
[By(Role.Finance)]
public sealed record PrepareRefunds(ImmutableArray<RefundRequest> Refunds, DateOnly Day, ImmutableArray<BidderDuty> Bidders) : LedgerCommand
{
    /// <summary>
    /// Maximum refunds per batch, because a refund reference has only three digits for the position in the batch.
    /// </summary>
    public const int Limit = 999;

    private const int MaxDaysAhead = 10;

    /// <summary>
    /// How far the interest that the bank reports may differ from the interest calculated here. Small differences arise
    /// because banks round each day's interest.
    /// </summary>
    private static readonly Money Tolerance = new(2);

    /// <summary>Set by the server: the ids of the payments that were refunded outside this ledger.</summary>
    public ImmutableArray<string>? RefundedManually { get; init; }

    /// <summary>Set by the server: the payments that another ledger has booked too.</summary>
    public ImmutableArray<ContestedPayment>? Contested { get; init; }

    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act)
    {
        if (ContestedPayment.Check(Contested, Refunds.Select(one => one.Payment)) is { } contested)
        {
            return contested;
        }

        var today = BeijingDay.Of(act.ReceivedAt);
        if (Refunds.Length is 0 or > Limit || Refunds.DistinctBy(one => one.Payment).Count() != Refunds.Length)
        {
            return LedgerRefusal.RefundsEmpty;
        }

        if (Day < today || Day > today.AddDays(MaxDaysAhead))
        {
            return LedgerRefusal.RefundDayPast;
        }

        var refunds = ImmutableArray.CreateBuilder<Refund>(Refunds.Length);
        foreach (var request in Refunds)
        {
            var (refund, refusal) = BuildRefund(ledger, request);
            if (refund is null)
            {
                return refusal!.With("payment", request.Payment);
            }

            refunds.Add(refund);
        }

        return new RefundsPrepared(ledger.Batches.Length + 1, Day, refunds.MoveToImmutable()) { At = act.ReceivedAt, By = act.Actor };
    }

    private (Refund? Refund, Refusal? Refusal) BuildRefund(Ledger ledger, RefundRequest request)
    {
        if (!ledger.Payments.TryGetValue(request.Payment, out var payment))
        {
            return (null, LedgerRefusal.PaymentUnknown);
        }

        if (payment.Stage != PaymentStage.Held)
        {
            return (null, LedgerRefusal.PaymentMoved);
        }

        var duty = Bidders.FirstOrDefault(one => one.Covers(payment));
        if (duty is { IsNeeded: true } && payment is { IsSpent: false, IsInterest: false })
        {
            return (null, LedgerRefusal.DepositIsNeeded);
        }

        if (RefundedManually?.Contains(payment.Id) == true)
        {
            return (null, LedgerRefusal.PaymentRefundedManually);
        }

        // A deposit that was forfeited or set off against an amount owed must not go back to the payer's account. One
        // that became a performance bond may. An ordinary refund must go to the account that paid, unless an earlier
        // refund to it bounced.
        var isOtherAccount = request.To is not null && request.To != payment.From;
        if (payment.IsSpent ? !isOtherAccount && payment.Used?.As != DepositUse.PerformanceBond : isOtherAccount && payment.CameBack is null)
        {
            return (null, LedgerRefusal.RefundElsewhere);
        }

        if (isOtherAccount && !request.To!.IsWhole)
        {
            return (null, LedgerRefusal.AccountMalformed);
        }

        var computed = payment is { IsSpent: false, IsInterest: false } && duty is { BearsInterest: true } && ledger.Terms?.Kind is { } kind
            ? DepositRulePack.For(kind).InterestOn(payment.Amount, payment.At.Day, Day, duty.Due, duty.IsEnded == true) : Money.Zero;
        var interest = request.Interest ?? computed;
        var differs = interest - computed > Tolerance || computed - interest > Tolerance;
        return (isOtherAccount || differs) && !LedgerRules.IsReason(request.Reason)
            ? (
                null,
                differs
                    ? LedgerRefusal.InterestUnexplained.With("computed", computed)
                    : LedgerRefusal.LedgerReasonMissing)
            : interest < Money.Zero ? (null, LedgerRefusal.InterestUnexplained.With("computed", computed))
            : (
                new Refund(
                    payment.Id, isOtherAccount ? request.To! : payment.From, payment.Amount, interest,
                    interest == computed ? null : computed, isOtherAccount || differs ? request.Reason!.Trim() : null),
                null);
    }
}

/// <summary>A refund batch was prepared for review (制作退款批次).</summary>
[Title("制作退款批次", "Refunds prepared")]
[Visible(Visibility.Restricted)]
public sealed record RefundsPrepared(int Number, DateOnly Day, ImmutableArray<Refund> Refunds) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger) => Refunds.Aggregate(
        ledger with { Batches = ledger.Batches.Add(new RefundBatch(Number, Day, By, At, Refunds)) },
        (after, refund) => after.With(refund.Payment, payment => payment with { Stage = PaymentStage.Prepared }));
}

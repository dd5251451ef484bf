using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>
/// 复核并放行退款批次: a second finance officer approves a batch, which makes its bank file available for download.
/// </summary>
[Act("复核并放行退款批次", "Approves a refund batch that another person prepared.", IsFinal = true)]
[By(Role.Finance)]
public sealed record ReleaseRefunds(int Number) : LedgerCommand
{
    /// <summary>Set by the server: the ids of the payments that were refunded outside this ledger.</summary>
    public ImmutableArray<string>? RefundedManually { get; init; }

    /// <summary>The payments that are recorded both in this ledger and in another one. Set by the server.</summary>
    public ImmutableArray<ContestedPayment>? Contested { get; init; }

    /// <summary>
    /// The bidders' current refund terms, which show the deposits that must still be held. Set by the server.
    /// </summary>
    public ImmutableArray<BidderDuty>? Bidders { get; init; }

    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act)
    {
        if (ledger.Batches.FirstOrDefault(batch => batch.Number == Number && batch.Stage == BatchStage.Prepared)
            is not { } batch)
        {
            return LedgerRefusal.BatchUnknown;
        }

        if (ContestedPayment.Check(Contested, batch.Refunds.Select(refund => refund.Payment)) is { } contested)
        {
            return contested;
        }

        if (batch.Refunds.FirstOrDefault(refund => IsNeeded(ledger.Payments[refund.Payment])) is { } needed)
        {
            return LedgerRefusal.DepositIsNeeded.With("payment", needed.Payment);
        }

        if (batch.Refunds.FirstOrDefault(refund => RefundedManually?.Contains(refund.Payment) == true) is { } repeated)
        {
            return LedgerRefusal.PaymentRefundedManually.With("payment", repeated.Payment);
        }

        var isPreparedByCaller = act.Actor.Is(batch.By.Certificate) || batch.By.Is(act.Actor.Certificate);
        if (isPreparedByCaller)
        {
            return LedgerRefusal.BatchOfOwn;
        }

        return new RefundsReleased(Number) { At = act.ReceivedAt, By = act.Actor };
    }

    private bool IsNeeded(Payment payment) =>
        payment is { IsSpent: false, IsInterest: false } && Bidders?.Any(duty => duty.IsNeeded && duty.Covers(payment)) == true;
}

/// <summary>
/// A refund batch was released (放行退款批次). A refund counts as paid only once a bank statement shows it.
/// </summary>
[Title("放行退款批次", "Refunds released")]
[Visible(Visibility.Restricted)]
public sealed record RefundsReleased(int Number) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger)
    {
        if (ledger.Batches.ElementAtOrDefault(Number - 1) is not { } batch)
        {
            return ledger;
        }

        return batch.Refunds.Aggregate(
            ledger.With(Number, one => one with { Stage = BatchStage.Released, ReleasedBy = By }),
            (after, refund) => !after.Payments.TryGetValue(refund.Payment, out var payment) ? after : after
                .With(refund.Payment, one => one with { Stage = PaymentStage.Refunding })
                .Post(At, payment.Place, BookAccount.Refunding, refund.Principal, refund.Payment)
                .Post(At, BookAccount.Interest, BookAccount.Refunding, refund.Interest, refund.Payment));
    }
}

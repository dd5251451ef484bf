using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>Cancels an unreleased refund batch (退回退款批次). Any finance officer may send it.</summary>
[Act("退回退款批次", "Sends prepared refunds back before they are released.")]
[By(Role.Finance)]
public sealed record DropRefunds(int Number, string Reason) : LedgerCommand
{
    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act) =>
        !ledger.Batches.Any(batch => batch.Number == Number && batch.Stage == BatchStage.Prepared) ? LedgerRefusal.BatchUnknown
        : !LedgerRules.IsReason(Reason) ? LedgerRefusal.LedgerReasonMissing
        : new RefundsDropped(Number, Reason.Trim()) { At = act.ReceivedAt, By = act.Actor };
}

/// <summary>An unreleased refund batch was cancelled (退回退款批次).</summary>
[Title("退回退款批次", "Refund batch returned")]
[Visible(Visibility.Restricted)]
public sealed record RefundsDropped(int Number, string Reason) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger) => ledger.Batches.ElementAtOrDefault(Number - 1) is not { } batch ? ledger : batch.Refunds.Aggregate(
        ledger.With(Number, one => one with { Stage = BatchStage.Dropped }),
        (after, refund) => after.With(refund.Payment, payment => payment with { Stage = PaymentStage.Held }));
}

using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>Finance explains a debit that matches no refund (查明支出).</summary>
/// <param name="Payment">The payment that the bank took back (冲正); null for a fee.</param>
[Act("查明支出", "Classifies a debit as a fee or a bank reversal.")]
[By(Role.Finance)]
public sealed record ExplainLine(string Line, string? Payment, string Reason) : LedgerCommand
{
    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act)
    {
        if (!ledger.Others.TryGetValue(Line, out var line) || line.Explained is not null)
        {
            return LedgerRefusal.PaymentUnknown.With("line", Line);
        }

        if (!LedgerRules.IsReason(Reason))
        {
            return LedgerRefusal.LedgerReasonMissing;
        }

        var explained = new LineExplained(Line, Payment, Reason.Trim()) { At = act.ReceivedAt, By = act.Actor };
        return Payment is null
            ? explained
            : LedgerRules.DecideForPayment(
                ledger,
                Payment,
                payment =>
                    payment.Amount != -line.Amount
                        ? LedgerRefusal.PaymentUnknown.With("amount", payment.Amount)
                        : explained);
    }
}

/// <summary>
/// A finance officer recorded the reason for an outgoing bank payment that matched no deposit refund (查明支出).
/// </summary>
[Title("查明支出", "Outgoing payment explained")]
[Visible(Visibility.Restricted)]
public sealed record LineExplained(string Line, string? Payment, string Reason) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger)
    {
        if (!ledger.Others.TryGetValue(Line, out var line))
        {
            return ledger;
        }

        var place = Payment is { } id && ledger.Payments.TryGetValue(id, out var payment) ? payment.Place : BookAccount.Fees;
        var changed = ledger with { Others = ledger.Others.SetItem(Line, line with { Explained = Reason }) };
        return (Payment is null ? changed : changed.With(Payment, one => one with { Stage = PaymentStage.Reversed }))
            .Post(At, place, BookAccount.Unexplained, -line.Amount, Line);
    }
}

using Trading.Evaluation.Statements;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>
/// 确认入账时刻: finance staff enter the exact time at which the bank credited a payment. This is needed when the bank
/// statement does not show whether the payment arrived before the deadline.
/// </summary>
/// <param name="At">The credit time confirmed by the bank, to the second.</param>
/// <param name="Reason">The source of the confirmation, such as a letter from the bank or a contact there.</param>
[Act("确认入账时刻", "Enters the second at which the bank credited a payment.")]
[By(Role.Finance)]
public sealed record ConfirmHour(string Payment, DateTimeOffset At, string Reason) : LedgerCommand
{
    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act) =>
        LedgerRules.DecideForPayment(ledger, Payment, payment =>
            !LedgerRules.IsReason(Reason) ? LedgerRefusal.LedgerReasonMissing
            : At < payment.At.From || At >= payment.At.Until ? LedgerRefusal.HourOutside.With("bank", payment.At)
            : new HourConfirmed(Payment, new BankTime(At.ToUniversalTime(), BankTime.ToTheSecond), Reason.Trim()) { At = act.ReceivedAt, By = act.Actor });
}

/// <summary>The exact time at which a payment was credited was confirmed (确认入账时刻).</summary>
[Title("确认入账时刻", "Payment time confirmed")]
[Visible(Visibility.Restricted)]
public sealed record HourConfirmed(string Payment, BankTime Credited, string Reason) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger) => ledger.With(Payment, payment => payment with { At = Credited, Reason = Reason });
}

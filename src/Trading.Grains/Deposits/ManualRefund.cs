using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>A refund of an auction deposit that finance recorded by hand, outside the auction's ledger.</summary>
/// <param name="Deposit">The deposit as it was recorded just before the refund.</param>
public sealed record ManualRefund(Deposit Deposit, DateTimeOffset At)
{
    /// <summary>
    /// Returns the id prefix of the commands with which earlier releases copied a ledger's changes to the deposit
    /// register. Do not change the format, because stored command ids use it.
    /// </summary>
    public static string LedgerCommandPrefix(Type command, PartyId party) => $"{GrainJson.NameOf(command)}-{party}-";

    /// <summary>
    /// Returns the ids of the ledger payments that these manual refunds have already paid back. Each refund's amount is
    /// allocated first to the payments listed in the deposit's reference, then to the payer's other payments made
    /// before the refund, oldest first.
    /// </summary>
    public static ImmutableArray<string> CoveredPaymentIds(IEnumerable<ManualRefund> refunds, IEnumerable<Payment> payments)
    {
        var covered = new List<string>();
        foreach (var (deposit, at) in refunds)
        {
            var rest = deposit.Amount - (deposit.Taken ?? Money.Zero);
            var candidates =
                from payment in payments.ExceptBy(covered, payment => payment.Id)
                where deposit.GuaranteeUntil is null && (deposit.Taken is null || !payment.IsSpent)
                let isNamed = deposit.ReferencesPayment(payment) && (payment.Party is null || payment.Party == deposit.Party)
                where isNamed || (payment.Party == deposit.Party && payment.At.From <= at
                    && payment is { IsSpent: false, IsInterest: false }
                    && (payment.Stage is PaymentStage.Held or PaymentStage.Prepared || payment.IsPaidManually == true))
                orderby isNamed descending, payment.At.From
                select payment;
            foreach (var payment in candidates.TakeWhile(_ => rest > Money.Zero))
            {
                covered.Add(payment.Id);
                rest -= payment.Amount;
            }
        }

        return [.. covered];
    }
}

using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>Finance assigns an unidentified or misidentified payment to its owner (认领款项).</summary>
/// <param name="Party">
/// The bidder that owns the payment; null if the payment belongs to no bidder and is to be refunded.
/// </param>
/// <param name="Payer">Whose bank account the payment came from, according to the supporting documents.</param>
[Act("认领款项", "Assigns a payment to a bidder and records whose account it came from.")]
[By(Role.Finance)]
public sealed record AssignPayment(string Payment, PartyId? Party, PayerStanding Payer, string Reason) : LedgerCommand
{
    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act) => LedgerRules.DecideForPayment(ledger, Payment, _ =>
        !LedgerRules.IsReason(Reason)
            ? LedgerRefusal.LedgerReasonMissing
            : new PaymentAssigned(Payment, Party, Payer, Reason.Trim()) { At = act.ReceivedAt, By = act.Actor });
}

/// <summary>Finance assigned a payment to a bidder, or to none (认领款项).</summary>
[Title("认领款项", "Payment assigned")]
[Visible(Visibility.Restricted)]
public sealed record PaymentAssigned(string Payment, PartyId? Party, PayerStanding Payer, string Reason) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger)
    {
        if (!ledger.Payments.TryGetValue(Payment, out var before))
        {
            return ledger;
        }

        var after = before with { Party = Party, Payer = Payer, Reason = Reason, IsAccountUnchecked = null };
        var changed = ledger.With(Payment, _ => after);
        return before.Place == after.Place ? changed : changed.Post(At, before.Place, after.Place, before.Amount, Payment);
    }
}

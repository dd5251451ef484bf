using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>
/// Releases the deposit of a winner that had a good reason (正当理由) not to sign the contract. The refund waits for
/// <see cref="AnswerWaiver"/>.
/// </summary>
[Act("认定有正当理由并退还保证金", "Releases the deposit of a winner that had a good reason not to sign.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency)]
public sealed record WaiveForfeiture(PartyId Party, string Reason) : LedgerCommand
{
    /// <summary>
    /// The grounds for forfeiting this company's deposit, checked against what happened in the lot. Set by the server.
    /// </summary>
    public ForfeitureFacts? Facts { get; init; }

    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act)
    {
        if (Facts is null)
        {
            return LedgerRefusal.BiddersStillSecret;
        }

        if (!Facts.IsAwaited || ledger.Decisions.Any(one => one.Party == Party))
        {
            return LedgerRefusal.NoForfeiturePending;
        }

        if (ledger.RefusedWaivers.Contains(Party))
        {
            return LedgerRefusal.WaiverRefused;
        }

        if (!LedgerRules.IsReason(Reason))
        {
            return LedgerRefusal.LedgerReasonMissing;
        }

        return new ForfeitureWaived(Party, Reason.Trim()) { HeldUntil = Facts.HeldUntil, At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>
/// The winner's reason for not signing was accepted, so its deposit is to be refunded (认定有正当理由并退还保证金).
/// </summary>
[Title("认定有正当理由并退还保证金", "Deposit released for a good reason")]
[Visible(Visibility.Restricted)]
public sealed record ForfeitureWaived(PartyId Party, string Reason) : LedgerEvent
{
    /// <summary>The last day on which the refund waits for the supervisor; null in older events.</summary>
    public DateOnly? HeldUntil { get; init; }

    internal override Ledger Evolve(Ledger ledger) =>
        ledger.With(new ForfeitureDecision(Party, null, Reason, [], At) { HeldUntil = HeldUntil });
}

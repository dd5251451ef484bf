using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>
/// The supervisor answers the tenderee's release of a forfeitable deposit. Approval lets finance refund it. An objection
/// cancels the release for good, so that the deposit awaits its forfeiture again.
/// </summary>
[Act("答复保证金退还决定", "Approves or cancels the tenderee's release of a forfeitable deposit.", IsFinal = true)]
[By(Role.Supervisor)]
public sealed record AnswerWaiver(PartyId Party, bool IsApproved, string Reason) : LedgerCommand
{
    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act)
    {
        if (!ledger.Decisions.Any(one => one.Party == Party && BeijingDay.Of(act.ReceivedAt) <= one.HeldUntil))
        {
            return LedgerRefusal.NoForfeiturePending;
        }

        if (!LedgerRules.IsReason(Reason))
        {
            return LedgerRefusal.LedgerReasonMissing;
        }

        return new WaiverAnswered(Party, IsApproved, Reason.Trim()) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>The supervisor approved or cancelled the release of a forfeitable deposit.</summary>
[Title("答复保证金退还决定", "Release of a deposit answered")]
[Visible(Visibility.Restricted)]
public sealed record WaiverAnswered(PartyId Party, bool IsApproved, string Reason) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger) => IsApproved
        ? ledger with { Decisions = [.. ledger.Decisions.Select(one => one.Party == Party ? one with { HeldUntil = null } : one)] }
        : ledger with { Decisions = ledger.Decisions.RemoveAll(one => one.Party == Party), RefusedWaivers = ledger.RefusedWaivers.Add(Party) };
}

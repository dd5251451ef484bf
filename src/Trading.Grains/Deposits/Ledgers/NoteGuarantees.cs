using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

/// <summary>核验电子保函: records the guarantees found in a lot's opened bids.</summary>
/// <param name="Found">
/// The guarantees found in the bids. An empty list is also recorded, so that the bids are not scanned again.
/// </param>
/// <param name="Tender">
/// The lot's tender. It is passed here because a lot that has only guarantees may have no deposit account, and then the
/// ledger does not know its tender yet.
/// </param>
[Act("核验电子保函", "Records the guarantees that were found in opened bids, and whether each is valid as a deposit.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record NoteGuarantees(ImmutableArray<FoundGuarantee> Found, TenderId? Tender = null, LotId? Lot = null) : LedgerCommand
{
    internal override bool NeedsAccount => false;

    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act) =>
        new GuaranteesNoted(Found, Tender, Lot) { At = act.ReceivedAt, By = act.Actor };
}

/// <summary>The electronic guarantees in the opened bids were checked and recorded (核验电子保函).</summary>
[Title("核验电子保函", "Guarantees verified")]
[Visible(Visibility.Restricted)]
public sealed record GuaranteesNoted(ImmutableArray<FoundGuarantee> Found, TenderId? Tender = null, LotId? Lot = null) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger) => ledger with { Guarantees = Found, Tender = ledger.Tender ?? Tender, Lot = ledger.Lot ?? Lot };
}

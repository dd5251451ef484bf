using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Ledgers;

/// <summary>
/// Submits an encrypted bank statement (递交密封流水). The bank's connector may send it at any time, after which its content
/// cannot change. After the deadline, the bank provides the key and the statement is booked normally.
/// </summary>
/// <param name="Box">The stored encrypted file.</param>
[Act("递交密封流水", "Submits a sealed bank statement that only the bank can read for now.")]
[By(Role.Finance)]
public sealed record HandInBox(Digest Box) : LedgerCommand
{
    /// <summary>
    /// The maximum number of encrypted bank statements per ledger. It is enough for one statement an hour for forty
    /// days.
    /// </summary>
    public const int Limit = 1_000;

    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act) =>
        ledger.Boxes.Contains(Box) || ledger.Boxes.Length >= Limit ? LedgerRefusal.BoxNotTaken : new BoxHandedIn(Box) { At = act.ReceivedAt, By = act.Actor };
}

/// <summary>Finance submitted an encrypted bank statement (递交密封流水).</summary>
[Title("递交密封流水", "Sealed bank statement submitted")]
[Visible(Visibility.Restricted)]
public sealed record BoxHandedIn(Digest Box) : LedgerEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => [Box];

    internal override Ledger Evolve(Ledger ledger) => ledger with { Boxes = ledger.Boxes.Add(Box) };
}

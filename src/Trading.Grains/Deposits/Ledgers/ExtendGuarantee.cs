using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Ledgers;

/// <summary>
/// 保函展期: the bidder extends its guarantee without a gap. If the award or contract is delayed, the bid stays valid
/// only while its deposit does (招标投标法实施条例 第二十六条).
/// </summary>
/// <param name="File">The stored guarantee file.</param>
/// <param name="Letter">Set by the server: the parsed guarantee.</param>
[Act("保函展期", "Submits a guarantee that extends the previous one.")]
[By(Role.Bidder)]
public sealed record ExtendGuarantee(Digest File, FoundGuarantee? Letter = null) : LedgerCommand
{
    internal override bool NeedsAccount => false;

    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act)
    {
        if (ledger.GuaranteeOf(act.Actor.Party) is not { Fault: null } last || Letter is null)
        {
            return LedgerRefusal.GuaranteeUnknown;
        }

        if (Letter.Fault is { } fault)
        {
            return LedgerRefusal.GuaranteeNotTaken.With("fault", fault);
        }

        var expiresLater = Letter.Until > last.Until;
        if (!expiresLater)
        {
            return LedgerRefusal.GuaranteeNotTaken.With("until", UtcText.Of(last.Until!.Value));
        }

        var extended = Letter with { Bidder = act.Actor.Party, File = File };
        return new GuaranteeExtended(extended) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A bidder's guarantee was extended (保函展期).</summary>
[Title("保函展期", "Guarantee extended")]
[Visible(Visibility.Restricted)]
public sealed record GuaranteeExtended(FoundGuarantee Letter) : LedgerEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => [Letter.File];

    internal override Ledger Evolve(Ledger ledger) => ledger with { Guarantees = (ledger.Guarantees ?? []).Add(Letter) };
}

using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Ledgers;

/// <summary>
/// 登记保函撤销: finance records that the guarantor revoked a guarantee or denies issuing it. It no longer counts as a
/// deposit; the evaluators decide the effect on the bid.
/// </summary>
/// <param name="Papers">One or more letters from the guarantor.</param>
[Act("登记保函撤销", "Records that a guarantor revoked a guarantee or denies issuing it.")]
[By(Role.Finance)]
public sealed record RevokeGuarantee(PartyId Party, string Reason, ImmutableArray<LedgerPaper> Papers) : LedgerCommand
{
    internal override bool NeedsAccount => false;

    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act)
    {
        if (ledger.GuaranteeOf(Party) is not { Fault: null } letter)
        {
            return LedgerRefusal.GuaranteeUnknown;
        }

        if (!LedgerRules.IsReason(Reason))
        {
            return LedgerRefusal.LedgerReasonMissing;
        }

        if (!LedgerPaper.AreValid(Papers))
        {
            return LedgerRefusal.LedgerPapersMissing;
        }

        return new GuaranteeRevoked(Party, letter.File, Reason.Trim(), Papers) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>The guarantor revoked a guarantee or denied issuing it (保函撤销).</summary>
[Title("登记保函撤销", "Guarantee revoked")]
[Visible(Visibility.Restricted)]
public sealed record GuaranteeRevoked(PartyId Party, Digest File, string Reason, ImmutableArray<LedgerPaper> Papers) : LedgerEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => Papers.Select(paper => paper.File);

    internal override Ledger Evolve(Ledger ledger) => ledger with
    {
        Guarantees = [.. (ledger.Guarantees ?? []).Select(letter => letter.Bidder == Party && letter.File == File && letter.Fault is null
            ? letter with { Fault = GuaranteeFault.Revoked, Revoked = Reason, RevokedBy = Papers } : letter)],
    };
}

using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// A bidder submits plaintext copies of its bid parts as a remedy for failed decryption (补救). Each copy must match the
/// digest recorded in its sealed file.
/// </summary>
/// <param name="Checks">The result of checking each copy against its sealed file. Set by the server.</param>
[Act("提交明文副本", "Submits plaintext copies that match the sealed digests, as a remedy.")]
[Within(TenderPhase.Opening)]
[By(Role.Bidder), During(LotStage.BidderRelease)]
public sealed record HandInCopy(LotId Lot, ImmutableArray<HandedInCopy> Copies, ImmutableArray<ReleaseCheck> Checks) : LotCommand(Lot)
{
    /// <summary>
    /// Accepts a bidder's unencrypted copies of its bid as a remedy for failed decryption (补救; 电子招标投标办法 第三十一条). Each
    /// copy must match the digest recorded when the bid was sealed.
    /// </summary>
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (DecryptionWindowRules.CheckBidder(act) is { } bidderRefusal)
        {
            return bidderRefusal;
        }

        var parts = act.Parts;
        if (Copies.IsDefault || !Copies.Select(copy => copy.Part).SequenceEqual(parts))
        {
            return TenderRefusal.PartialRelease;
        }

        if (!act.Notice.Policy.Remedies.Contains(Remedy.PlaintextCopy))
        {
            return TenderRefusal.RemedyNotAllowed;
        }

        if (Checks.IsDefault || !Checks.Select(check => check.Part).SequenceEqual(parts))
        {
            return TenderRefusal.ChecksMissing;
        }

        return Checks.All(check => check.Cause is null)
            ? new CopyHandedIn(act.Id, act.Actor.Party, Copies) { At = act.At, By = act.Actor }
            : new ReleaseFailed(act.Id, act.Actor.Party, Checks) { At = act.At, By = act.Actor };
    }
}

[Title("提交明文副本", "Plaintext copy submitted")]
[ReplayCheck("releases")]
public sealed record CopyHandedIn(LotId Lot, PartyId Bidder, ImmutableArray<HandedInCopy> Copies) : LotEvent(Lot), IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => Copies.Select(copy => copy.Document);

    internal override Lot Evolve(Lot lot) =>
        lot.InOpening(this, opening => opening.Of(Bidder, release => release with { Copy = this, IsFetched = true }));

    internal override TenderCommand ToCommand(IReplayContext replay) =>
        new HandInCopy(Lot, Copies, [.. Copies.Select(copy => new ReleaseCheck(copy.Part, copy.Document, null))]);
}

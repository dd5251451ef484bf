using System.Collections.Immutable;
using Trading.Client.Messages;
using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Client;

public sealed partial class CentreClient
{
    /// <summary>Supplier: its signed response in a round of talks.</summary>
    /// <param name="talk">What the group said to it, from <see cref="Mine(TenderId, CancellationToken)"/>.</param>
    /// <param name="files">What goes with it, uploaded before as restricted documents; null for nothing.</param>
    public Task<ActAnswer> AnswerRound(
        TenderId tender, LotId lot, Talk talk, ImmutableArray<string> paragraphs, ImmutableArray<AttachedFile>? files = null, CancellationToken cancellation = default)
    {
        var record = new ResponseRecord(tender.Value, lot.Value, Identity.Party.Value, talk.Round, talk.Changes, paragraphs, Now) { Files = files ?? [] };
        return Execute(tender, new AnswerRound(lot, Identity.Sign(record), Identity.Certificate.ToPem()), cancellation: cancellation);
    }

    /// <summary>Supplier: leaves the talks before its last offer.</summary>
    public Task<ActAnswer> LeaveTalks(TenderId tender, LotId lot, string? reason = null, CancellationToken cancellation = default)
    {
        var record = new LeaveRecord(tender.Value, lot.Value, Identity.Party.Value, reason, Now);
        return Execute(tender, new LeaveTalks(lot, Identity.Sign(record), Identity.Certificate.ToPem()), cancellation: cancellation);
    }

    /// <summary>Supplier: a last offer with a fresh secret. Nothing is sent; without what it releases the offer is lost, so keep that before you send the other.</summary>
    /// <param name="changes">How many changes of the needs it has read.</param>
    public (SealLastOffer Seal, ReleaseLastOffer Release) LastOffer(TenderId tender, LotId lot, int changes, Money price)
    {
        var random = new byte[Digest.Size];
        _entropy(random);
        var (salt, supplier) = (new Digest(random), Identity.Party.Value);
        var record = new LastOfferRecord(tender.Value, lot.Value, supplier, changes, LastOfferRecord.Commit(salt, tender.Value, lot.Value, supplier, price.Fen), Now);
        return (new SealLastOffer(lot, Identity.Sign(record), Identity.Certificate.ToPem()), new ReleaseLastOffer(lot, price, salt));
    }
}

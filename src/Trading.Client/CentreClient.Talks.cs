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
    /// <summary>Supplier: signs and submits its response in a negotiation round.</summary>
    /// <param name="talk">
    /// The panel's message to the supplier, from <see cref="Mine(TenderId, CancellationToken)"/>.
    /// </param>
    /// <param name="files">Attachments already uploaded as restricted documents, or null.</param>
    public Task<ActAnswer> AnswerRound(
        TenderId tender,
        LotId lot,
        Talk talk,
        ImmutableArray<string> paragraphs,
        ImmutableArray<AttachedFile>? files = null,
        CancellationToken cancellation = default)
    {
        var record = new ResponseRecord(tender.Value, lot.Value, Identity.Party.Value, talk.Round, talk.Changes, paragraphs, Now) { Files = files ?? [] };
        return Execute(tender, new AnswerRound(lot, Identity.Sign(record), Identity.Certificate.ToPem()), cancellation: cancellation);
    }

    /// <summary>Supplier: withdraws from the negotiation before its final offer.</summary>
    public Task<ActAnswer> LeaveTalks(TenderId tender, LotId lot, string? reason = null, CancellationToken cancellation = default)
    {
        var record = new LeaveRecord(tender.Value, lot.Value, Identity.Party.Value, reason, Now);
        return Execute(tender, new LeaveTalks(lot, Identity.Sign(record), Identity.Certificate.ToPem()), cancellation: cancellation);
    }

    /// <summary>
    /// Creates, but does not send, the two commands of a supplier's final offer: <c>Seal</c> commits to the price, and
    /// <c>Release</c> reveals it later. Store <c>Release</c> before sending <c>Seal</c>, because the offer cannot be
    /// revealed without the salt in <c>Release</c>.
    /// </summary>
    /// <param name="changes">The number of changes to the requirements that the supplier has read.</param>
    public (SealLastOffer Seal, ReleaseLastOffer Release) LastOffer(TenderId tender, LotId lot, int changes, Money price)
    {
        var random = new byte[Digest.Size];
        _entropy(random);
        var (salt, supplier) = (new Digest(random), Identity.Party.Value);
        var record = new LastOfferRecord(
            tender.Value, lot.Value, supplier, changes,
            LastOfferRecord.Commit(salt, tender.Value, lot.Value, supplier, price.Fen), Now);
        return (new SealLastOffer(lot, Identity.Sign(record), Identity.Certificate.ToPem()), new ReleaseLastOffer(lot, price, salt));
    }
}

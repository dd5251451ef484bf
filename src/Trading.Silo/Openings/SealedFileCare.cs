using Microsoft.Extensions.Logging;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Silo.Journal;

namespace Trading.Silo.Openings;

/// <summary>
/// Keeps the files of recorded acts, those of notices and those of bids, and destroys the sealed files of withdrawn and replaced
/// bids (sealing.md C.3): what nobody may open any more, nobody can. It follows the journal from its beginning, so that nothing is
/// forgotten over a restart, and a file is claimed by nothing but an act that was recorded.
/// </summary>
internal sealed class SealedFileCare(IJournal journal, IDocumentStore store, ILogger<SealedFileCare> log) : JournalFollower(journal, log)
{
    private readonly Dictionary<(StreamId, LotId, PartyId), Digest[]> _live = [];

    protected override async ValueTask Take(RecordedEvent recorded, CancellationToken cancellation)
    {
        if (recorded.Type is "tender_published" or "documents_amended"
            or "bid_submitted" or "bid_replaced" or "bid_withdrawn" or "copy_handed_in" or "clarification_answered" or "credit_looked_up" or "stop_ordered"
            or "contract_drafted" or "contract_published")
        {
            await Follow(recorded.Stream, EventCodec<TenderEvent>.Instance.Decode(recorded), cancellation);
        }
    }

    private Task Follow(StreamId stream, TenderEvent @event, CancellationToken cancellation) => @event switch
    {
        TenderPublished e => Claim(stream, Files(e.Documents), cancellation),
        DocumentsAmended e => Claim(stream, Files(e.Documents), cancellation),
        BidSubmitted e => Keep((stream, e.Lot, e.Bidder), Files(e.Parts), cancellation),
        BidReplaced e => Keep((stream, e.Lot, e.Bidder), Files(e.Parts), cancellation),
        BidWithdrawn e => Keep((stream, e.Lot, e.Bidder), [], cancellation),
        RoundAnswered e => Claim(stream, [.. (e.Files ?? []).Select(file => file.Sm3)], cancellation),
        ClarificationAnswered e => Claim(stream, [.. (e.Files ?? []).Select(file => file.Sm3)], cancellation),
        CreditLookedUp e => Claim(stream, [.. e.Answers.Select(answer => answer.Page).OfType<Digest>()], cancellation),
        StopOrdered e => Claim(stream, e.File is { } notice ? [notice] : [], cancellation),
        ContractDrafted e => Claim(stream, [.. e.Terms.Files.Select(file => file.Digest)], cancellation),
        ContractPublished e => Claim(stream, [.. e.Files.Select(file => file.Digest)], cancellation),
        CopyHandedIn e => Claim(stream, [.. e.Copies.Select(copy => copy.Document)], cancellation),
        _ => throw new ArgumentOutOfRangeException(nameof(@event), @event.GetType().Name, "Not an event of files."),
    };

    private async Task Keep((StreamId Stream, LotId, PartyId) bid, Digest[] files, CancellationToken cancellation)
    {
        await Claim(bid.Stream, files, cancellation);
        foreach (var file in _live.GetValueOrDefault(bid, []).Except(files))
        {
            await store.Delete(file, cancellation);
        }

        _live[bid] = files;
    }

    /// <summary>What was replaced or withdrawn later in the journal is gone since an earlier start.</summary>
    private Task Claim(StreamId stream, Digest[] files, CancellationToken cancellation) =>
        store.ClaimAll(files, stream.Value, cancellation).AsTask();

    private static Digest[] Files(TenderDocuments documents) => [.. documents.Files.Select(file => file.Digest)];

    private static Digest[] Files(IEnumerable<SealedPart> parts) => [.. parts.Select(part => part.File)];
}

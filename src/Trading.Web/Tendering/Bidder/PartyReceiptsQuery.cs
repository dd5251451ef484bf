using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Pipeline;
using Trading.Grains.Acts;
using Trading.Grains.Auctions;
using Trading.Grains.Draws;
using Trading.Grains.Journal;
using Trading.Grains.Log;
using Trading.Grains.Rounds;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Web.Tendering.Bidder;

/// <summary>
/// Reissues a party's receipts from the journal. Bid receipts have their original text and signature, plus the public
/// log's proof. Auction offers and all other commands get a generic receipt in the <c>act-receipt/1</c> format.
/// </summary>
internal sealed class PartyReceiptsQuery(
    BidderLotsQuery tenders,
    IBidHistory bids,
    IGrainFactory grains,
    IAuditTrail history,
    IJournal journal,
    IPublicLog log,
    ReceiptSigner signer,
    TimeProvider clock,
    IAuctionIndex auctions)
{
    /// <summary>
    /// The maximum number of audit trail pages read to find the event streams in which the party acted.
    /// </summary>
    private const int MaxHistoryPages = 100;

    /// <summary>Returns the receipts of the bids for these lots, each with its tender's name.</summary>
    public async Task<ImmutableArray<OwnReceipt>> OfBids(CurrentUser visitor, IEnumerable<BidRow> rows, CancellationToken cancellation)
    {
        var found = ImmutableArray.CreateBuilder<OwnReceipt>();
        foreach (var tender in rows.Where(row => row.Own is not null).Select(row => row.Notice).GroupBy(row => row.Tender))
        {
            await foreach (var (recorded, @event) in Read<TenderEvent>(StreamId.Of(TenderGrain.Kind, tender.Key.Value), cancellation))
            {
                if (@event.By.Party == visitor.Id && tender.Any(row => row.Lot == (@event as LotEvent)?.Lot)
                    && await IssueBidReceipt(recorded, @event, cancellation) is { } receipt)
                {
                    found.Add(new OwnReceipt(tender.First().TenderName, receipt.Record, receipt));
                }
            }
        }

        return [.. found.OrderByDescending(receipt => receipt.Record.Received)];
    }

    /// <summary>Returns all of the party's receipts in chronological order.</summary>
    public async Task<ImmutableArray<IReceipt>> All(CurrentUser visitor, CancellationToken cancellation)
    {
        var (party, found) = (visitor.Id, new List<IReceipt>());
        foreach (var stream in await FindStreams(visitor))
        {
            if (stream.KeyOf(TenderGrain.Kind) is not null)
            {
                found.AddRange(await OfTender(stream, party, cancellation));
            }
            else if (stream.KeyOf(AuctionGrain.Kind) is not null)
            {
                await AddAuction(stream, party, found, cancellation);
            }
            else if (stream.KeyOf(DrawGrain.Kind) is not null)
            {
                await Add<DrawEvent>(stream, party, found, cancellation);
            }
            else if (stream.KeyOf(SelectionGrain.Kind) is not null)
            {
                await Add<SelectionEvent>(stream, party, found, cancellation);
            }
        }

        return [.. found.OrderBy(receipt => receipt.Received)];
    }

    /// <summary>Returns the party's receipts for one tender in chronological order.</summary>
    public async Task<List<IReceipt>> OfTender(StreamId stream, PartyId party, CancellationToken cancellation)
    {
        var found = new List<IReceipt>();
        await foreach (var (recorded, @event) in Read<TenderEvent>(stream, cancellation))
        {
            if (@event is BidWithdrawn withdrawn && withdrawn.Bidder == party)
            {
                found.Add(signer.IssueWithdrawal(stream, ActOf(recorded), withdrawn.Lot, party));
            }
            else if (@event.By.Party == party || @event is QuestionAsked { Asker: { } asker } && asker == party)
            {
                found.Add((IReceipt?)await IssueBidReceipt(recorded, @event, cancellation) ?? IssueCommandReceipt(recorded));
            }
        }

        return found;
    }

    /// <summary>
    /// Finds the journal streams that contain the party's actions. The audit history omits events that are secret until
    /// the bid opening, so the party's own views of tenders are searched too.
    /// </summary>
    private async Task<ImmutableSortedSet<StreamId>> FindStreams(CurrentUser visitor)
    {
        var streams = ImmutableSortedSet.CreateBuilder<StreamId>(Comparer<StreamId>.Create((a, b) => string.CompareOrdinal(a.Value, b.Value)));
        streams.UnionWith((await tenders.Current(visitor)).Where(row => row.Own is not null || row.HasEnquired).Select(row => row.Notice.Tender)
            .Concat(bids.Of(visitor.Id, 1, int.MaxValue).Rows.Select(bid => bid.Tender)).Concat(bids.MayHaveEnquired(visitor.Id))
            .Select(tender => StreamId.Of(TenderGrain.Kind, tender.Value)));
        streams.UnionWith(
            (await OwnAuctionOffers.Page(auctions, history, grains, visitor, clock.GetUtcNow(), before: null)).Rows
                .Select(own => StreamId.Of(AuctionGrain.Kind, own.Room.Id.Value)));
        ActPlace? before = null;
        for (var page = 0; page < MaxHistoryPages; page++)
        {
            var acts = history.Find(new AuditTrailQuery(
                AuditTrailScope.Supervision, Party: visitor.Id, Result: ActRow.Done, Before: before,
                Count: AuditTrailQuery.MaximumCount));
            streams.UnionWith(acts.Rows.Select(row => StreamId.Create(row.Source.Stream)));
            if ((before = acts.Next) is null)
            {
                break;
            }
        }

        return streams.ToImmutable();
    }

    /// <summary>
    /// Adds the party's receipts for one auction. Offer events identify a bidder only by number, so the party's number
    /// is first taken from its application event.
    /// </summary>
    private async Task AddAuction(StreamId stream, PartyId party, List<IReceipt> found, CancellationToken cancellation)
    {
        int? own = null;
        await foreach (var (recorded, @event) in Read<AuctionEvent>(stream, cancellation))
        {
            own = @event is BidderApplied applied && applied.By.Party == party ? applied.Number : own;
            var number = @event switch
            {
                OfferAccepted e => e.Number,
                BidderWentOn e => e.Number,
                EndCountersigned e => e.Number,
                _ => (int?)null,
            };
            if (@event.By.Party == party || number is not null && number == own)
            {
                found.Add(IssueCommandReceipt(recorded));
            }
        }
    }

    private async Task Add<TEvent>(StreamId stream, PartyId party, List<IReceipt> found, CancellationToken cancellation) where TEvent : class, IActEvent
    {
        await foreach (var (recorded, @event) in Read<TEvent>(stream, cancellation))
        {
            if (@event.By.Party == party)
            {
                found.Add(IssueCommandReceipt(recorded));
            }
        }
    }

    private IAsyncEnumerable<(RecordedEvent Recorded, TEvent Event)> Read<TEvent>(StreamId stream, CancellationToken cancellation) where TEvent : class =>
        journal.Read(stream, cancellation: cancellation).Select(recorded => (recorded, EventCodec<TEvent>.Instance.Decode(recorded)));

    /// <summary>Returns the receipt for an event that submits or replaces a bid; null for any other event.</summary>
    private async Task<Receipt?> IssueBidReceipt(RecordedEvent recorded, TenderEvent @event, CancellationToken cancellation)
    {
        if (@event switch { BidSubmitted e => e.Statement, BidReplaced e => e.Statement, _ => null } is not { } statement)
        {
            return null;
        }

        var receipt = Receipt.Parse(signer.Issue(SubmitRecord.Parse(statement.Text), statement, ActOf(recorded)));
        return await log.ProofOf(receipt.Record.LeafEntry, cancellation) is { } proof ? receipt.With(proof) : receipt;
    }

    private ActReceipt IssueCommandReceipt(RecordedEvent recorded) => signer.Issue(recorded.Stream, ActOf(recorded))!;

    private static RecordedAct ActOf(RecordedEvent recorded) =>
        new(recorded.Type, EventHashChain.DigestOf(recorded), EventHashChain.LeafSalt(recorded.Salt), recorded.RecordedAt);
}

/// <summary>A receipt with the name of its tender.</summary>
internal sealed record OwnReceipt(string TenderName, ReceiptRecord Record, Receipt Receipt)
{
    public string FileName => $"{Record.Tender}-{Record.Lot}-v{Record.Version}.receipt.txt";
}

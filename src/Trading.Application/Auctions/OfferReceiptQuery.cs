using Trading.Application.Platform;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Proofs.Records;

namespace Trading.Application.Auctions;

/// <summary>
/// Issues an open offer's receipt again, in the form that can restore the offer if the centre loses it. The receipt names
/// the bidder only by number, so the seller or a rival may keep the leading offer's even though its bidder stays silent.
/// </summary>
internal sealed class OfferReceiptQuery(IJournal journal, OfferReceiptSigner receipts) : IPageQuery
{
    /// <summary>Returns null if the event is not an offer with a signed text.</summary>
    public async Task<string?> Of(AuctionId auction, RecordedEvent recorded) =>
        EventCodec<AuctionEvent>.Instance.Decode(recorded) switch
        {
            OfferAccepted { Statement: { } statement } e => await receipts.Issue(
                new OfferReceiptRecord(
                    auction.Value, "reissued", statement.Sm3(), e.At, OfferReceiptRecord.Accepted,
                    EventHashChain.DigestOf(recorded)),
                statement.Text),
            OfferRestored e => e.Receipt,
            _ => null,
        };

    /// <summary>Returns null if there is no offer.</summary>
    public async Task<string?> OfLeader(AuctionRoom room, CancellationToken cancellation)
    {
        if (room.Top is not { } top)
        {
            return null;
        }

        // Each offer is one event, so the leading one cannot precede the version that equals its height.
        await foreach (var recorded in journal.Read(StreamId.Of(AuctionGrain.Kind, room.Id.Value), top.Height, cancellation))
        {
            var isLeading = EventCodec<AuctionEvent>.Instance.Decode(recorded) switch
            {
                OfferAccepted e => IsTop(e.Number, e.Price, e.Quantity, e.At),
                OfferRestored e => IsTop(e.Number, e.Price, e.Quantity, e.ReceivedAt),
                _ => false,
            };
            if (isLeading)
            {
                return await Of(room.Id, recorded);
            }
        }

        return null;

        bool IsTop(int number, Money price, long? quantity, DateTimeOffset at) =>
            (number, price, quantity, at) == (top.Number, top.Price, top.Quantity, top.At);
    }
}

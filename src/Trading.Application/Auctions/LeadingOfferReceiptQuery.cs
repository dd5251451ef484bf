using Trading.Application.Platform;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Proofs.Records;

namespace Trading.Application.Auctions;

/// <summary>
/// Issues the leading offer's receipt to somebody other than its bidder. If the centre loses the offer, the seller or a
/// rival can then restore it even though the bidder stays silent. The receipt names the bidder only by number.
/// </summary>
internal sealed class LeadingOfferReceiptQuery(IJournal journal, OfferReceiptSigner receipts) : IPageQuery
{
    /// <summary>Returns null if there is no offer.</summary>
    public async Task<string?> Of(AuctionRoom room, CancellationToken cancellation)
    {
        if (room.Top is not { } top)
        {
            return null;
        }

        // Each offer is one event, so the leading one cannot precede the version that equals its height.
        await foreach (var recorded in journal.Read(StreamId.Of(AuctionGrain.Kind, room.Id.Value), top.Height, cancellation))
        {
            switch (EventCodec<AuctionEvent>.Instance.Decode(recorded))
            {
                case OfferAccepted { Statement: { } statement } e when IsTop(e.Number, e.Price, e.Quantity, e.At):
                    var record = new OfferReceiptRecord(
                        room.Id.Value, "leading-offer", statement.Sm3(), e.At, OfferReceiptRecord.Accepted,
                        EventHashChain.DigestOf(recorded));
                    return await receipts.Issue(record, statement.Text);
                case OfferRestored e when IsTop(e.Number, e.Price, e.Quantity, e.ReceivedAt):
                    return e.Receipt;
                default:
                    break;
            }
        }

        return null;

        bool IsTop(int number, Money price, long? quantity, DateTimeOffset at) =>
            (number, price, quantity, at) == (top.Number, top.Price, top.Quantity, top.At);
    }
}

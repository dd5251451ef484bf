using System.Text;
using Trading.Grains.Signatures;
using Trading.Proofs.Log;
using Trading.Proofs.Records;

namespace Trading.Grains.Auctions;

/// <summary>
/// Lets an offer's receipt carry the offer's text, so that the receipt alone can restore it (sealing.md F.4). Released
/// readers refuse an unknown line in a receipt, but ignore a signature line under an unknown name. The text needs no
/// signature, because the receipt states its digest. It names the bidder only by number.
/// </summary>
public static class OfferReceipts
{
    private const string LineName = "offer-text";

    public static OfferReceipt Attach(OfferReceipt receipt, string offer)
    {
        var note = receipt.Proof.Note;
        var line = new NoteSignature(LineName, KeyId: 0, [.. Encoding.UTF8.GetBytes(offer)]);
        return receipt with { Proof = receipt.Proof with { Note = note with { Signatures = note.Signatures.Add(line) } } };
    }

    /// <summary>Returns a positive number if the offer is better than the leading one, and 0 if they are equal.</summary>
    internal static int Compare(OfferRecord offer, AcceptedOffer top, bool isReverse) => offer.PriceFen == top.Price.Fen
        ? (offer.Quantity ?? 0).CompareTo(top.Quantity ?? 0)
        : offer.PriceFen.CompareTo(top.Price.Fen) * (isReverse ? -1 : 1);

    /// <summary>Returns the offer that the receipt was issued for; null if it carries none, or another one.</summary>
    public static OfferRecord? OfferOf(OfferReceipt receipt) => receipt.Proof.Note.Signatures
        .Where(line => line.Name == LineName)
        .Select(line => SignedStatementVerifier.TryParse(Encoding.UTF8.GetString(line.Value.AsSpan()), OfferRecord.Parse))
        .FirstOrDefault(offer => offer?.Sm3() == receipt.Record.Offer);
}

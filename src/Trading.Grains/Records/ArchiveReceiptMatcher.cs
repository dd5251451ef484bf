using Trading.Grains.Auctions;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Records;

/// <summary>Compares a receipt with a published archive, to detect an omitted or altered event.</summary>
public static class ArchiveReceiptMatcher
{
    /// <summary>
    /// Whether the archive and receipt concern the same procedure; false if the archive's subject is unreadable.
    /// </summary>
    public static bool IsSameProcedure(PublishedRecord record, IReceipt receipt)
    {
        try
        {
            return record.Stream == StreamOf(receipt);
        }
        catch (Exception e) when (ArchiveAssert.IsCausedByArchive(e))
        {
            return false;
        }
    }

    /// <summary>
    /// Returns null if the receipt matches the archive, otherwise a description of the first difference.
    /// </summary>
    public static string? FindMismatch(PublishedRecord record, IReceipt receipt)
    {
        try
        {
            using var rules = record.CodeRules.Use();
            return Compare(record, receipt);
        }
        catch (Exception e) when (ArchiveAssert.IsCausedByArchive(e))
        {
            return $"the archive cannot be read for comparison: {e.Message}";
        }
    }

    /// <summary>
    /// Returns a message that tells the user what a match between the receipt and the archive proves.
    /// </summary>
    public static string DescribeMatch(IReceipt receipt) => receipt switch
    {
        OfferReceipt { Record: { Event: null } refused } =>
            $"signed by the centre that issued this archive: the offer was refused ({refused.Outcome}), and the archive does not contain it",
        Receipt => "signed by the centre that issued this archive, for a submission and an event that the archive contains",
        OfferReceipt => "signed by the centre that issued this archive, for an offer and an event that the archive contains",
        _ => "signed by the centre that issued this archive, for an event that the archive contains",
    };

    /// <summary>Describes a match, which may be with the act that made up for one that a restore lost.</summary>
    public static string DescribeMatch(PublishedRecord record, IReceipt receipt) =>
        receipt.Event is { } digest && record.Events.All(shown => shown.Digest != digest)
            ? "signed by the centre that issued this archive: the receipt's event was lost in a database restore, "
                + "and the action was later restored or superseded"
            : DescribeMatch(receipt);

    internal static bool IsSignedByCentre(PublishedRecord record, IReceipt receipt) => record.Certificates.Values
        .Select(key => key[0])
        .Where(c => c.CreditCode is { } code && code == record.Centre && c.Usage.HasFlag(CertificateUsage.Sign))
        .Any(c => receipt.Check(c.PublicKey) is null);

    private static string? Compare(PublishedRecord record, IReceipt receipt)
    {
        if (StreamOf(receipt) != record.Stream)
        {
            return $"the receipt is for {FormatStreamName(StreamOf(receipt))}, but the archive is for {FormatStreamName(record.Stream)}";
        }

        if (!IsSignedByCentre(record, receipt))
        {
            return "the receipt was not signed by the centre that issued this archive";
        }

        if (receipt.Event is not { } digest)
        {
            return (record as AuctionArchive)?.Acts.Any(act => IsOffer(act.Event, ((OfferReceipt)receipt).Record.Offer)) == true
                ? "the receipt says that the offer was refused, but the archive contains it" : null;
        }

        if (record.Events.FirstOrDefault(shown => shown.Digest == digest) is not { } found)
        {
            return CheckRestored(record, receipt);
        }

        return receipt switch
        {
            Receipt bid => CheckSalt(found, bid.Record.LeafSalt) ?? CheckProof(record, bid) ?? CheckBid((TenderArchive)record, found, bid.Record),
            ActReceipt act => CheckSalt(found, act.Record.LeafSalt) ?? CheckProof(record, act),
            OfferReceipt offer => IsOffer(((AuctionArchive)record).Acts.First(act => act.Shown == found).Event, offer.Record.Offer)
                ? null : "the offer in the receipt differs from the offer in the corresponding archived event",
            _ => null,
        };
    }

    /// <summary>Checks a receipt whose own event the archive lacks.</summary>
    private static string? CheckRestored(PublishedRecord record, IReceipt receipt)
    {
        var events = record.Said.Select(act => act.Event).ToList();
        var isRestored = events.OfType<IRestorable>().Any(one =>
            one.Receipt?.Read() is SignedReceipt presented && presented.Note.Text == (receipt as SignedReceipt)?.Note.Text);
        if (isRestored || events.OfType<OfferRestored>().Any(one => one.Event == receipt.Event))
        {
            return null;
        }

        var isLost = events.OfType<IInterruptionEvent>().Select(one => one.Period())
            .Any(one => one.IsRestore == true && one.Since <= receipt.Received && receipt.Received < one.Until);
        var latest = record is TenderArchive archive && receipt is Receipt { Record: var bid }
            ? archive.Tender.Lots.GetValueOrDefault(new LotId(bid.Lot))?.Bids.GetValueOrDefault(new PartyId(bid.Bidder)) : null;
        var isSuperseded = (latest?.WithdrawnAt ?? latest?.ReceivedAt) > receipt.Received;
        if (isLost && (isSuperseded || IsOutbid(record, receipt)))
        {
            return null;
        }

        return $"the receipt's event {receipt.Event} is missing from the archive"
            + (isLost ? ": it was lost in a database restore, and the archive does not show it as restored" : "");
    }

    private static bool IsOutbid(PublishedRecord record, IReceipt receipt) =>
        record is AuctionArchive { Auction: { Top: { } top, Terms: { } terms } }
        && receipt is OfferReceipt lost && OfferReceipts.OfferOf(lost) is { } offer
        && OfferReceipts.Compare(offer, top, terms.IsReverse) is var order
        && (order < 0 || (order == 0 && offer.Number == top.Number));

    private static string? CheckSalt(ArchivedEvent found, Digest leafSalt) => found.LeafSalt == leafSalt
        ? null
        : "the random value (salt) in the event's audit log entry differs between the receipt and the archive";

    private static string? CheckProof(PublishedRecord record, SignedReceipt receipt) =>
        receipt.Proof is { } proof
        && record.LogKeys.Select(key => proof.Check(receipt.LeafEntry.AsSpan(), key)).ToArray() is var faults
        && !faults.Contains(null)
            ? "the receipt's proof of inclusion in the public log fails verification with the archive's log "
                + $"key ({faults[0]})"
            : null;

    private static string? CheckBid(TenderArchive record, ArchivedEvent found, ReceiptRecord stated)
    {
        var (bidder, version, statement, parts) = record.Acts.First(act => act.Shown == found).Event switch
        {
            BidSubmitted e => (e.Bidder, e.Version, e.Statement, e.Parts),
            BidReplaced e => (e.Bidder, e.Version, e.Statement, e.Parts),
            _ => default,
        };

        // If a bid was withdrawn, the archive omits the body of its submission event. The receipt can then be compared
        // only with the event's digest.
        if (found.Body is null)
        {
            return null;
        }

        if (statement is null)
        {
            return "the receipt is for a bid, but the archived event that it refers to is not a bid submission";
        }

        var matchesSubmission = stated.Bidder == bidder.Value
            && stated.Version == version
            && stated.SubmissionSm3 == statement.Sm3()
            && stated.Parts.Select(p => (p.Part, p.FileSm3, p.FileSize))
                .SequenceEqual(parts.Select(p => (p.Part, p.File, p.Size)));
        if (matchesSubmission)
        {
            return null;
        }

        return "the receipt's bidder, version, statement or files differ from the submission in the archive";
    }

    private static bool IsOffer(AuctionEvent? @event, Digest offer) => @event switch
    {
        OfferAccepted e => e.Statement?.Sm3() == offer,
        FinalOfferSealed e => e.Offer.File == offer,
        _ => false,
    };

    private static string StreamOf(IReceipt receipt) => ArchiveKinds.StreamOf(receipt.Subject, receipt.Id).Value;

    /// <summary>Formats a stream name for messages, such as <c>tender E1</c>.</summary>
    private static string FormatStreamName(string stream) => string.Join(' ', stream.Split('-', 2));
}

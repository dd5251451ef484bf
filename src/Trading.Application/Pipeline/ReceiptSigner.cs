using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Grains.Journal;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Application.Pipeline;

/// <summary>
/// Signs receipts with the centre's key (sealing.md F): at once, and the same text and signature whenever the same act is answered.
/// </summary>
public sealed class ReceiptSigner(ICentreKeys keys)
{
    // The stamp is the machine's clock; its offset from a reference is not measured by this process, and the receipt says so.
    private const string ClockSource = "system-clock, offset not measured here";

    public string Issue(SubmitRecord statement, SignedText signed, RecordedAct recorded)
    {
        var receipt = new ReceiptRecord(
            statement.Tender, statement.Lot, statement.Bidder, statement.Version,
            [.. statement.Parts.Select(part => new ReceivedPart(part.Part, part.FileSm3, part.FileSize))],
            recorded.Digest, signed.Sm3(), recorded.RecordedAt, ClockSource, recorded.LeafSalt);
        return Receipt.Sign(receipt, keys.Signer).ToText();
    }

    /// <summary>The receipt of any other act; null where nobody publishes a record of what it is of, such as a party.</summary>
    /// <param name="act">Of the events of one act the first.</param>
    public ActReceipt? Issue(StreamId stream, RecordedAct act) =>
        RecordKinds.SubjectOf(stream) is var (subject, id)
            ? ActReceipt.Sign(new ActReceiptRecord(subject, id, act.Type, act.Digest, act.LeafSalt, act.RecordedAt), keys.Signer) : null;

    /// <summary>The receipts of an act as its answer has them.</summary>
    public ImmutableArray<string> Issue(StreamId stream, Answer answer) =>
        answer.Events is [var first, ..] && Issue(stream, first) is { } receipt ? [receipt.ToText()] : [];
}

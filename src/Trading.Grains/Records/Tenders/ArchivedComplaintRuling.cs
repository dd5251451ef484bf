using System.Text.Json;
using Trading.Grains.Complaints;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Log;

namespace Trading.Grains.Records;

/// <summary>
/// A ruling on a complaint (投诉处理决定), or a later event of that complaint, as included in the tender's archive. Only
/// complaints with a published ruling are included, because a complaint is confidential until then.
/// </summary>
/// <param name="Complaint">The stream of the complaint.</param>
public sealed record ArchivedComplaintRuling(StreamId Complaint, ComplaintEvent Event)
{
    /// <summary>The event type of a published ruling, which links the complaint to its tender.</summary>
    public static string Publishing { get; } = GrainJson.NameOf(typeof(RulingPublished));

    private static readonly HashSet<string> Types =
        [
            .. new[]
            {
                typeof(RulingIssued), typeof(RulingServed), typeof(RulingPublished), typeof(RulingCarriedOut),
                typeof(ReviewNoted)
            }.Select(GrainJson.NameOf)
        ];

    /// <summary>Whether a complaint's event belongs in the tender's archive.</summary>
    public static bool BelongsInArchive(RecordedEvent recorded, bool restricted) =>
        Types.Contains(recorded.Type) && (restricted || recorded.Visibility == Visibility.Public);

    /// <summary>Reads an event and checks its inclusion in the log.</summary>
    /// <exception cref="CheckFailedException">The event or its proof is invalid.</exception>
    internal static ArchivedComplaintRuling Read(PublishedRecord record, ArchivedEvent archived, EventInclusionProof proof)
    {
        var (line, checkpoint) = (archived.Line, record.Checkpoint);
        var complaintEvent = archived.BodyFits && Types.Contains(line.Type) ? archived.Body!.Value.Deserialize<ComplaintEvent>(GrainJson.Options) : null;
        ArchiveAssert.That(
            complaintEvent is not null
                && GrainJson.NameOf(complaintEvent.GetType()) == line.Type
                && complaintEvent.At == line.RecordedAt
                && new StreamId(line.Stream).KeyOf(ComplaintGrain.Kind) is not null,
            () => $"{ArchivePaths.Rulings}: event {line.Version} of {line.Stream} is damaged or is not part of a "
                + "complaint decision");
        ArchiveAssert.That(
            record.Manifest.Restricted || EventCodec<ComplaintEvent>.Instance.VisibilityOf(line.Type) == Visibility.Public,
            () => $"{ArchivePaths.Rulings}: event {line.Version} of {line.Stream} is confidential and must not be in a public archive");
        ArchiveAssert.That(
            proof.Version == line.Version
                && new InclusionProof(proof.Index, checkpoint.Size, proof.Path).Check(MerkleHash.Leaf(archived.LogEntry.AsSpan()), checkpoint.Root),
            () => $"{ArchivePaths.RulingProofs}: the archive fails to prove that event {line.Version} of {line.Stream} "
                + $"is entry {proof.Index} of the centre's public audit log");
        CertificateChecks.CheckActor(record, new VisibleArchivedEvent(line, complaintEvent!, complaintEvent!.At, complaintEvent.By));
        return new ArchivedComplaintRuling(new StreamId(line.Stream), complaintEvent);
    }
}

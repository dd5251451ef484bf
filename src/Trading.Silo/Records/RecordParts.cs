using Trading.Grains.Journal;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Silo.Records;

/// <summary>What one record is of, and has of its own.</summary>
/// <param name="Events">The whole stream up to where the record ends.</param>
/// <param name="Actors">Who acted in each event, in their order; certificates are looked up.</param>
/// <param name="Certificates">Those beside, which its events name.</param>
/// <param name="Files">Documents and sealed files.</param>
public sealed record RecordParts(
    RecordHead Head, IReadOnlyList<RecordedEvent> Events, IEnumerable<Actor> Actors, IEnumerable<Certificate> Certificates,
    IEnumerable<RecordFile> Files)
{
    /// <summary>Whether the archive includes the sealed official documents of its stream.</summary>
    public bool HasIssuedDocuments { get; init; }

    /// <summary>Companies that it names in public and that others may have signed for, beside those that acted.</summary>
    public IEnumerable<PartyId> Companies { get; init; } = [];

    /// <summary>投诉处理决定: events of complaints about it, with who acted in each.</summary>
    public IReadOnlyList<(RecordedEvent Event, Actor By)> Rulings { get; init; } = [];

    /// <summary>Who acted in what this form shows: a certificate names its holder, and the public is not told who evaluated (招标投标法 第三十七条).</summary>
    public IEnumerable<Actor> ActorsShown(bool restricted)
    {
        var openings = ShownEvent.OpeningsIn(Events);
        return Events.Zip(Actors).Where(act => restricted || ShownEvent.IsPublic(act.First, openings)).Select(act => act.Second)
            .Concat(Rulings.Select(ruling => ruling.By));
    }
}

/// <summary>A file of a record: a document of the store, or bytes that are in no store.</summary>
public sealed record RecordFile(string Path, Proofs.Primitives.Digest Document, byte[]? Bytes = null);

using System.Collections.Immutable;
using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Issuing;

/// <summary>
/// The list of official documents for one tender, auction or agency selection, computed by replaying its events.
/// Building the list renders and stores nothing.
/// </summary>
public abstract record DocumentPlan(StreamId Stream)
{
    /// <summary>The version of the last applied event.</summary>
    public long Version { get; private init; }

    /// <summary>The documents, oldest first.</summary>
    public ImmutableList<PlannedDocument> Documents { get; private protected init; } = [];

    public abstract string Key { get; }

    public abstract string? Name { get; }

    public abstract CentreId? Centre { get; }

    public static DocumentPlan Empty(StreamId stream) => stream.KeyOf(TenderGrain.Kind) is { } tender
        ? new TenderDocumentPlan(Tender.Initial(tender))
        : stream.KeyOf(SelectionGrain.Kind) is { } selection ? new SelectionDocumentPlan(SelectionRules.Initial(selection))
        : new AuctionDocumentPlan(new Auction(AuctionId.Create(stream.KeyOf(AuctionGrain.Kind)!)));

    public DocumentPlan Apply(RecordedEvent recorded, LawInForce law) => Evolve(recorded, law) with { Version = recorded.Version };

    /// <summary>Derives a document's status from the current facts.</summary>
    public DocumentStatus StatusOf(PlannedDocument document)
    {
        if (document.Withdrawal is not null)
        {
            return DocumentStatus.Withdrawn;
        }

        if (document.ReplacedBy is not null)
        {
            return DocumentStatus.Corrected;
        }

        if (document.IsPending)
        {
            return DocumentStatus.Pending;
        }

        return StatusOfLatest(document);
    }

    /// <summary>
    /// Returns the latest amendment that follows the given notice or amendment, or null. The given document remains
    /// valid in all points that the amendment does not change.
    /// </summary>
    public PlannedDocument? AmendmentOf(PlannedDocument document) => document.Kind is IssuedKind.Notice or IssuedKind.Amendment
        && Documents.FindLast(one => one.Kind == IssuedKind.Amendment) is { } latest && latest.Id != document.Id ? latest : null;

    /// <summary>Returns the first of a person's roles that may read a non-public document, or null.</summary>
    public Actor? ReaderOf(PlannedDocument document, IEnumerable<Actor> roles) => roles.FirstOrDefault(actor => IsReadableBy(document, actor));

    public IEnumerable<PlannedDocument> ReadableBy(IReadOnlyCollection<Actor> roles) =>
        Documents.Where(document => document.IsPublic || ReaderOf(document, roles) is not null);

    /// <summary>
    /// Returns the documents to include in the public archive. If <c>restricted</c> is true, returns those for the
    /// restricted archive and the dossier instead.
    /// </summary>
    public IEnumerable<PlannedDocument> Archived(bool restricted) =>
        ReadableBy(restricted ? [Actor.Platform with { Role = Role.Supervisor, Centre = Centre }] : [])
            .Where(document => !document.IsPending && (restricted || document.Kind != IssuedKind.ResultLetter));

    private protected abstract DocumentPlan Evolve(RecordedEvent recorded, LawInForce law);

    private protected abstract DocumentStatus StatusOfLatest(PlannedDocument document);

    private protected abstract bool IsReadableBy(PlannedDocument document, Actor actor);
}
